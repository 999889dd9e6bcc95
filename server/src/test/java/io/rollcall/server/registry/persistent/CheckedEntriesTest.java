package io.rollcall.server.registry.persistent;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.node.LocalNode;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.InstanceBody;
import io.rollcall.testkit.Ports;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a complete node with a real Raft log and real health checks. */
class CheckedEntriesTest {
    private static final String DB = "/api/v1/instances/DB/db-1";

    @TempDir
    Path directory = Path.of(".");

    @AutoClose
    private LocalNode node;

    @BeforeEach
    void start() {
        node = started();
    }

    private LocalNode started() {
        return LocalNode.inRealTime(
                "data-dir=" + directory,
                "health.checks=DB: tcp interval=1s timeout=500ms unhealthy-after=2 healthy-after=1");
    }

    private HttpAnswer register(String address, int port, Map<String, String> metadata) {
        InstanceBody body = InstanceBody.empty()
                .with("hostName", "db.example")
                .with("ipAddr", address)
                .with("port", Map.of("$", port, "@enabled", "true"))
                .with("metadata", metadata);
        return node.putJson(DB + "?ephemeral=false", body);
    }

    private String shownStatus() {
        return node.json("/eureka/apps/DB").at("/application/instance/0/status").asText();
    }

    private void awaitShown(String status) {
        Eventually.until(() -> shownStatus().equals(status));
    }

    @Test
    @Tag("system")
    void an_unreachable_entry_is_shown_as_down_and_later_as_up_without_a_log_entry() throws Exception {
        int port = Ports.free();
        ServerSocket listening = new ServerSocket(port, 50, InetAddress.getLoopbackAddress());
        register("127.0.0.1", port, Map.of()).expect(200);
        Eventually.until(() -> node.json(DB).path("health").asText().equals("UP"));
        long seq = node.json("/api/v1/raft").path("seq").asLong();

        listening.close();
        awaitShown("DOWN");
        assertThat(node.json(DB).at("/check/standing").asText()).isEqualTo("CHECKED");
        assertThat(node.json("/api/v1/applications/DB")
                        .at("/instances/0/health")
                        .asText())
                .isEqualTo("DOWN");

        try (ServerSocket again = new ServerSocket(port, 50, InetAddress.getLoopbackAddress())) {
            awaitShown("UP");
            assertThat(again.isBound()).isTrue();
        }
        assertThat(node.json("/api/v1/raft").path("seq").asLong()).isEqualTo(seq);
    }

    @Test
    void a_check_outside_the_allowed_networks_is_refused_and_reported() {
        register("10.99.0.1", 5432, Map.of()).expect(200);

        Eventually.until(() -> node.json(DB).at("/check/standing").asText().equals("REFUSED"));
        assertThat(node.json(DB).at("/check/says").asText()).contains("health.allow");
        assertThat(node.json(DB).path("health").isNull()).isTrue();
        assertThat(node.json("/api/v1/cluster").at("/counters/health.refused").asLong())
                .as("the counter for alerts")
                .isPositive();
        assertThat(shownStatus()).isEqualTo("UP");
    }

    @Test
    void a_registration_with_an_invalid_check_is_rejected() {
        Map<String, String> bad = Map.of("rollcall.check", "http", "rollcall.check.path", "http://169.254.169.254/");

        register("127.0.0.1", 5432, bad).expectProblem(400, "rollcall.check.path");
        assertThat(node.json("/api/v1/raft").path("state").asText())
                .as("the Raft group has not started")
                .isEqualTo("ASLEEP");
    }

    @Test
    void a_restarted_node_answers_no_reads_before_it_has_its_entries() throws Exception {
        register("127.0.0.1", Ports.free(), Map.of("rollcall.check", "none")).expect(200);
        node.close();

        node = started();
        Eventually.asserted(() -> {
            HttpAnswer read = node.get("/eureka/apps");
            assertThat(read.status() == 200 && !read.text().contains("db-1"))
                    .as("a list without the committed entry: %s", read.text())
                    .isFalse();
            assertThat(read.status()).isEqualTo(200);
        });
    }
}
