package io.rollcall.server.protocol.v1;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.server.node.LocalNode;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Tests {@code /api/v1/protection} for nodes that have fallen silent. */
class SilentNodesTest {
    @AutoClose
    private final LocalNode node = new LocalNode();

    private int listed() {
        return node.get("/eureka/apps/AWAY").status() == 404
                ? 0
                : node.get("/eureka/apps/AWAY").text().split("\"instanceId\"|<instanceId>", -1).length - 1;
    }

    @Test
    void instances_within_their_lease_are_not_held() {
        SilentPeer.fallSilent(node, Duration.ofSeconds(80), "a-1", "a-2");

        assertThat(listed()).isEqualTo(2);
        assertThat(node.json("/api/v1/protection").has("silentNodes")).isFalse();
    }

    @Test
    void the_report_has_the_silent_node_the_times_the_reason_and_the_instances() {
        SilentPeer.fallSilent(node, Duration.ofSeconds(100), "a-1", "a-2");

        JsonNode protection = node.json("/api/v1/protection");

        assertThat(listed()).isEqualTo(2);
        assertThat(protection.path("active").asBoolean()).isFalse();
        assertThat(protection.path("held")).isEmpty();
        assertThat(protection.path("silentNodes")).hasSize(1);
        JsonNode silent = protection.path("silentNodes").get(0);
        assertThat(silent.path("node").asText()).isEqualTo("silent");
        assertThat(silent.path("since").asText()).isEqualTo("2026-03-01T12:00:00Z");
        assertThat(silent.path("until").asText()).isEqualTo("2026-03-01T12:10:00Z");
        assertThat(silent.path("reason").asText()).contains("has been silent", "not known to be dead");
        assertThat(silent.path("held").findValuesAsText("id")).containsExactlyInAnyOrder("a-1", "a-2");
    }

    @Test
    void an_eviction_hides_the_instances_at_once_and_for_good() {
        SilentPeer.fallSilent(node, Duration.ofSeconds(100), "a-1", "a-2");

        node.post("/api/v1/eviction", "").expect(200);
        node.pass(Duration.ofSeconds(1));

        assertThat(listed()).isZero();
        assertThat(node.json("/api/v1/protection").has("silentNodes")).isFalse();
        node.pass(Duration.ofMinutes(5));
        assertThat(listed()).isZero();
    }

    @Test
    void the_instances_are_hidden_after_ten_minutes() {
        SilentPeer.fallSilent(node, Duration.ofSeconds(590), "a-1");
        assertThat(listed()).isOne();

        node.pass(Duration.ofSeconds(15));

        assertThat(listed()).isZero();
    }
}
