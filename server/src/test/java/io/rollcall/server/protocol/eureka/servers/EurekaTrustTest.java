package io.rollcall.server.protocol.eureka.servers;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.node.VirtualTime;
import io.rollcall.server.platform.config.CredentialsFile;
import io.rollcall.server.platform.network.IpLiteral;
import io.rollcall.server.registry.EurekaPeerRequests.Sender;
import io.rollcall.testkit.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Replicated requests are accepted only from the configured Eureka servers. */
class EurekaTrustTest {
    private static final Map<String, String> OPEN = Map.of("bind", "0.0.0.0", "insecure", "true");
    private static final String BATCH = "{\"replicationList\":[]}";
    /** Another address than the one that the requests of this test come from. */
    private static final String ELSEWHERE = "127.0.0.2";

    private static int batch(NodeBeside node, String... headers) {
        String[] all = Arrays.copyOf(headers, headers.length + 2);
        all[headers.length] = "Content-Type";
        all[headers.length + 1] = "application/json";
        return node.send("POST", "/eureka/peerreplication/batch/", BATCH, all).status();
    }

    private static InetAddress address(int last) {
        return IpLiteral.read("192.0.2." + last).orElseThrow();
    }

    @Test
    void a_caller_is_recognised_by_its_address_or_its_credentials() {
        EurekaTrust trust = new EurekaTrust(false);
        trust.update(Set.of(address(1)), List.of("sam:secret"));

        assertThat(trust.test(new Sender(address(1), null, null))).isTrue();
        assertThat(trust.test(new Sender(address(2), null, null))).isFalse();
        assertThat(trust.test(new Sender(address(2), CredentialsFile.basic("sam:secret"), null)))
                .isTrue();
        assertThat(trust.test(new Sender(null, CredentialsFile.basic("sam:guess"), null)))
                .isFalse();
        assertThat(trust.test(new Sender(null, null, null))).isFalse();
        trust.update(Set.of(), List.of());
        assertThat(trust.test(new Sender(address(1), CredentialsFile.basic("sam:secret"), null)))
                .isFalse();
    }

    /** Nodes of the first release send such credentials if their file begins with a byte order mark. */
    @Test
    void credentials_after_a_byte_order_mark_are_accepted() {
        EurekaTrust trust = new EurekaTrust(false);
        trust.update(Set.of(), List.of("sam:secret"));

        assertThat(trust.test(new Sender(null, CredentialsFile.basic("\uFEFFsam:secret"), null)))
                .isTrue();
        assertThat(trust.test(new Sender(null, CredentialsFile.basic("\uFEFFsam:guess"), null)))
                .isFalse();
    }

    @Test
    @DisabledOnOs(value = OS.MAC, disabledReason = "loopback has only one address")
    void an_unknown_caller_is_refused_and_counted_whatever_its_headers_say() throws IOException {
        try (Socket refusing = new Socket()) {
            refusing.bind(new InetSocketAddress(ELSEWHERE, 0));
            String server = "http://sam:secret@" + ELSEWHERE + ":" + refusing.getLocalPort() + "/eureka/";
            try (NodeBeside node = new NodeBeside(new VirtualTime(), "open", server, OPEN)) {
                node.time.passUntil(() -> batch(node, "Authorization", CredentialsFile.basic("sam:secret")) == 200);
                long refused = node.eureka().at("/received/refusedCallers").asLong();

                assertThat(batch(node)).isEqualTo(403);
                assertThat(batch(node, "Authorization", CredentialsFile.basic("sam:wrong")))
                        .isEqualTo(403);
                assertThat(batch(node, "Authorization", "Bearer secret")).isEqualTo(403);
                assertThat(node.eureka().at("/received/refusedCallers").asLong())
                        .isEqualTo(refused + 3);
                assertThat(List.of("X-Forwarded-For", "X-Real-IP", "Forwarded", "DiscoveryIdentity-Id", "Via"))
                        .allMatch(header -> batch(node, header, ELSEWHERE) == 403);
            }
        }
    }

    @Test
    void a_server_is_recognised_by_the_addresses_of_its_host_name() {
        String server = "http://localhost:" + Ports.refusing() + "/eureka/";
        try (NodeBeside node = new NodeBeside(new VirtualTime(), "open", server, OPEN)) {
            node.time.passUntil(() -> batch(node) == 200);
        }
    }
}
