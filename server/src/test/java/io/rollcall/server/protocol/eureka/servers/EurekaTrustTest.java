package io.rollcall.server.protocol.eureka.servers;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.server.api.ClusterDocument;
import io.rollcall.server.api.Documents;
import io.rollcall.server.diagnosis.findings.NodeRules;
import io.rollcall.server.feature.Finding;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.node.VirtualTime;
import io.rollcall.server.platform.config.CredentialsFile;
import io.rollcall.server.platform.http.AccessList;
import io.rollcall.server.platform.logging.CapturedLog;
import io.rollcall.server.platform.network.IpLiteral;
import io.rollcall.server.registry.EurekaPeerRequests.Sender;
import io.rollcall.testkit.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Replicated requests are accepted only from the configured Eureka servers. */
class EurekaTrustTest {
    private static final Map<String, String> OPEN = Map.of("bind", "0.0.0.0", "insecure", "true");
    private static final String BATCH = "{\"replicationList\":[]}";
    /** Another address than the one that the requests of this test come from. */
    private static final String ELSEWHERE = "127.0.0.2";

    private static int batch(LocalNode node, String... headers) {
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
        EurekaTrust trust = new EurekaTrust();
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

    @Test
    void a_batch_from_loopback_is_refused_and_reported_for_a_minute() throws IOException {
        try (LocalNode node = new LocalNode()) {
            assertRefusalIsReported(node, 403, Finding.Result.NOTE);
        }
    }

    @Test
    void a_batch_without_a_login_is_a_problem_at_a_node_with_eureka_peers(@TempDir Path folder) throws IOException {
        String peers = "eureka-peers=http://127.0.0.1:" + Ports.refusing() + "/eureka/";
        try (LocalNode node = new AccessList(folder).add("ops", "admin").node(peers, "sync.timeout=2s")) {
            node.time.passUntil(() -> node.get("/health").status() == 200);
            assertRefusalIsReported(node, 401, Finding.Result.PROBLEM);
        }
    }

    private static void assertRefusalIsReported(LocalNode node, int status, Finding.Result result) throws IOException {
        try (CapturedLog audit = new CapturedLog("rollcall.audit")) {
            assertThat(batch(node)).isEqualTo(status);
            assertThat(batch(node)).isEqualTo(status);

            assertThat(audit.linesWith("WARN"))
                    .singleElement()
                    .asString()
                    .contains("peerreplication/batch", "at 127.0.0.1 with " + status);
        }
        assertThat(refusals(node)).singleElement().satisfies(finding -> {
            assertThat(finding.result()).isEqualTo(result);
            assertThat(finding.what()).contains("at 127.0.0.1 got " + status);
        });
        node.pass(Duration.ofMinutes(1));
        assertThat(refusals(node)).isEmpty();
    }

    private static List<Finding> refusals(LocalNode node) throws IOException {
        JsonNode report = node.get("/api/v1/cluster", "Authorization", AccessList.basic("ops"))
                .expect(200)
                .json();
        return NodeRules.of(Documents.read(report, ClusterDocument.class)).stream()
                .filter(finding -> finding.what().contains("has rejected the changes"))
                .toList();
    }
}
