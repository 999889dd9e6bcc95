package io.rollcall.server.registry.persistent;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.server.node.LocalNode;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.InstanceBody;
import io.rollcall.testkit.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a complete node with real health checks. */
class CheckedEntriesTest {
    private static final String DB = "/api/v1/instances/DB/db-1";

    @TempDir
    Path directory = Path.of(".");

    @AutoClose
    private ServerSocket target;

    @BeforeEach
    void listen() throws IOException {
        target = new ServerSocket(Ports.free(), 50, InetAddress.getLoopbackAddress());
    }

    private LocalNode withRaftLog() {
        return LocalNode.inRealTime("data-dir=" + directory);
    }

    private HttpAnswer register(LocalNode node, Map<String, String> metadata) {
        InstanceBody body = InstanceBody.empty()
                .with("hostName", "db.example")
                .with("ipAddr", "127.0.0.1")
                .with("port", Map.of("$", target.getLocalPort(), "@enabled", "true"))
                .with("metadata", metadata);
        return node.putJson(DB + "?ephemeral=false", body);
    }

    private static String shownStatus(LocalNode node) {
        return node.json("/eureka/apps/DB").at("/application/instance/0/status").asText();
    }

    @Test
    @Tag("system")
    void an_unreachable_entry_is_shown_as_down_and_later_as_up_without_a_log_entry() throws Exception {
        try (LocalNode node = LocalNode.inRealTime(
                "data-dir=" + directory,
                "health.checks=DB: tcp interval=1s timeout=500ms unhealthy-after=2 healthy-after=1")) {
            register(node, Map.of()).expect(200);
            Eventually.until(() -> node.json(DB).path("health").asText().equals("UP"));
            long seq = node.json("/api/v1/raft").path("seq").asLong();

            int port = target.getLocalPort();
            target.close();
            Eventually.until(() -> shownStatus(node).equals("DOWN"));
            assertThat(node.json(DB).at("/check/standing").asText()).isEqualTo("CHECKED");
            assertThat(node.json("/api/v1/applications/DB")
                            .at("/instances/0/health")
                            .asText())
                    .isEqualTo("DOWN");

            target = new ServerSocket(port, 50, InetAddress.getLoopbackAddress());
            Eventually.until(() -> shownStatus(node).equals("UP"));
            assertThat(node.json("/api/v1/raft").path("seq").asLong()).isEqualTo(seq);
        }
    }

    @Test
    void a_check_outside_the_allowed_networks_is_refused_and_reported() {
        try (LocalNode node = new LocalNode("health.enabled=true", "health.allow=registrar")) {
            register(node, Map.of("rollcall.check", "tcp")).expectProblem(403, "health.allow");
            assertThat(node.registry.size()).isZero();

            // An entry that is stored already keeps its status, and its client may register it again.
            register(node, Map.of()).expect(200);
            node.restore(Objects.requireNonNull(node.registry.entry(new InstanceKey("DB", "db-1")))
                    .instance()
                    .withMoreMetadata(Map.of("rollcall.check", "tcp")));
            register(node, Map.of("rollcall.check", "tcp", "version", "2")).expect(200);
            node.pass(Duration.ofSeconds(1));

            assertThat(node.json(DB).at("/check/standing").asText()).isEqualTo("REFUSED");
            assertThat(node.json(DB).at("/check/says").asText()).contains("health.allow");
            assertThat(node.json(DB).path("health").isNull()).isTrue();
            assertThat(node.json("/api/v1/cluster")
                            .at("/counters/health.refused")
                            .asLong())
                    .as("the counter for alerts")
                    .isPositive();
            assertThat(shownStatus(node)).isEqualTo("UP");
        }
    }

    @Test
    void a_node_that_stops_closes_the_connection_of_a_running_check() throws IOException {
        Socket check;
        try (LocalNode node = new LocalNode("health.enabled=true")) {
            node.time.expectNoAnswer("health-dials"::equals);
            register(node, Map.of("rollcall.check", "http", "rollcall.check.timeout", "5s"))
                    .expect(200);
            node.pass(Duration.ofSeconds(2));
            int patience = (int) Eventually.PATIENCE.toMillis();
            target.setSoTimeout(patience);
            check = target.accept();
            check.setSoTimeout(patience);
            assertThat(check.getInputStream().readNBytes(3)).asString().isEqualTo("GET");
        }

        try (check) {
            assertThat(check.getInputStream().readAllBytes()).asString().endsWith("\r\n\r\n");
        }
    }

    @Test
    void a_registration_with_an_invalid_check_is_rejected() {
        String url = "http://127.0.0.1:" + target.getLocalPort() + "/";
        try (LocalNode node = LocalNode.with("data-dir=" + directory).onDisk().start()) {
            register(node, Map.of("rollcall.check", "http", "rollcall.check.path", url))
                    .expectProblem(400, "rollcall.check.path");
            assertThat(node.json("/api/v1/raft").path("state").asText())
                    .as("the Raft group has not started")
                    .isEqualTo("ASLEEP");
        }
    }

    @Test
    @Tag("system")
    void a_restarted_node_answers_no_reads_before_it_has_its_entries() {
        try (LocalNode node = withRaftLog()) {
            register(node, Map.of()).expect(200);
        }

        try (LocalNode node = withRaftLog()) {
            HttpAnswer first = Eventually.present(
                    "a list", () -> Optional.of(node.get("/eureka/apps")).filter(read -> read.status() == 200));
            assertThat(first.text()).contains("db-1");
        }
    }
}
