package io.rollcall.server.protocol.eureka.servers;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.node.VirtualTime;
import io.rollcall.server.platform.config.CredentialsFile;
import io.rollcall.server.registry.EurekaPeerRequests.Sender;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Replicated requests are accepted only from the configured Eureka servers. */
class EurekaTrustTest {
    private static final Map<String, String> OPEN = Map.of("bind", "0.0.0.0", "insecure", "true");
    private static final String BATCH = "{\"replicationList\":[]}";
    /** An address reserved for documentation: no server can have it. */
    private static final String ELSEWHERE = "http://sam:secret@192.0.2.1:8761/eureka/";

    private static int batch(NodeBeside node, String... headers) {
        String[] all = Arrays.copyOf(headers, headers.length + 2);
        all[headers.length] = "Content-Type";
        all[headers.length + 1] = "application/json";
        return node.send("POST", "/eureka/peerreplication/batch/", BATCH, all).status();
    }

    private static InetAddress address(int last) {
        try {
            return InetAddress.getByAddress(new byte[] {(byte) 192, 0, 2, (byte) last});
        } catch (UnknownHostException impossible) {
            throw new IllegalStateException(impossible);
        }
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
    void an_unknown_caller_is_refused_and_counted_and_a_configured_server_is_accepted() {
        try (NodeBeside node = new NodeBeside(new VirtualTime(), "open", ELSEWHERE, OPEN)) {
            String right = CredentialsFile.basic("sam:secret");
            node.time.passUntil(() -> batch(node, "Authorization", right) == 200);
            long refused = node.eureka().path("received").path("refusedCallers").asLong();
            assertThat(batch(node)).isEqualTo(403);
            assertThat(batch(node, "Authorization", CredentialsFile.basic("sam:wrong")))
                    .isEqualTo(403);
            assertThat(batch(node, "Authorization", "Bearer secret")).isEqualTo(403);
            assertThat(node.eureka().path("received").path("refusedCallers").asLong())
                    .isEqualTo(refused + 3);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"X-Forwarded-For", "X-Real-IP", "Forwarded", "DiscoveryIdentity-Id", "Via"})
    void no_header_makes_an_unknown_caller_a_eureka_server(String header) {
        try (NodeBeside node = new NodeBeside(new VirtualTime(), "open", ELSEWHERE, OPEN)) {
            String right = CredentialsFile.basic("sam:secret");
            node.time.passUntil(() -> batch(node, "Authorization", right) == 200);
            assertThat(batch(node, header, "192.0.2.1")).isEqualTo(403);
        }
    }

    @Test
    void a_server_is_recognised_by_the_addresses_of_its_host_name() {
        try (NodeBeside node = new NodeBeside(new VirtualTime(), "open", "http://localhost:1/eureka/", OPEN)) {
            node.time.passUntil(() -> batch(node) == 200);
        }
    }
}
