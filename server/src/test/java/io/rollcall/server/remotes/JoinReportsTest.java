package io.rollcall.server.remotes;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.LeaseTerms;
import io.rollcall.server.CommandRun;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.node.VirtualCluster;
import io.rollcall.server.node.VirtualNode;
import io.rollcall.server.registry.routing.Backends;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The reports about an application that has own instances and those of a joined remote. */
@Tag("system")
class JoinReportsTest {
    private final LocalNode old = new LocalNode();
    private final InstanceKey copy = old.register(Backends.at("ORDERS", "a-old", "10.1.0.1", 80));
    private final VirtualCluster cluster;
    private final LocalNode node;
    private final InstanceKey own;

    JoinReportsTest(@TempDir Path folder) {
        cluster = new VirtualCluster(folder, 1)
                .set("remotes=old=" + old.url(), "fallback=public=+old", "remotes-poll=2s");
        cluster.member("a").linkToRemotes(VirtualNode.Link.OPEN);
        node = cluster.start().node("a");
        own = node.register(Backends.at("ORDERS", "b-own", "10.0.0.1", 80));
    }

    @AfterEach
    void close() {
        cluster.close();
        old.close();
    }

    private String verdictAfter(int seconds) {
        node.pass(Duration.ofSeconds(seconds));
        JsonNode verdict = node.json("/api/v1/applications/orders/verdict");
        return verdict.path("verdict").asText() + ": " + verdict.path("reason").asText();
    }

    @Test
    void commands_name_the_source_of_the_joined_instances() {
        assertThat(verdictAfter(2)).isEqualTo("HEALTHY: 2 of 2 up");
        assertThat(CommandRun.at(node, "ls").out()).contains("2 up; 1 from old");
        assertThat(CommandRun.at(node, "ls", "orders").out())
                .containsPattern("FROM\\Ra-old .* old\\Rb-own .* public\\R")
                .doesNotContain("falls back", "from the fallback");
        assertThat(CommandRun.at(node, "why", "orders").out())
                .contains(
                        "Callers get joined instances: 1 from old.",
                        "rank 1 of 4: own or joined",
                        "Remote old was read")
                .doesNotContain("served from");
        assertThat(CommandRun.at(node, "why", "orders", "a-old").out())
                .contains("It comes from old")
                .doesNotContain("served from");
        assertThat(CommandRun.at(node, "why", "orders", "b-own").out()).contains("callers see it as up");
    }

    @Test
    void a_finished_move_is_no_failover() {
        node.override(own, InstanceStatus.OUT_OF_SERVICE);
        assertThat(verdictAfter(2)).isEqualTo("HEALTHY: 1 of 2 up, 1 out of service");
        assertThat(CommandRun.at(node, "why", "orders", "b-own").out())
                .contains("is hidden, and callers get the instances of old");
        assertThat(node.json("/page/unlisted").findValuesAsText("id")).containsExactly("b-own");

        node.cancel(own);
        assertThat(verdictAfter(0)).isEqualTo("HEALTHY: 1 of 1 up");
        assertThat(verdictAfter(20)).isEqualTo("HEALTHY: 1 of 1 up");
        assertThat(node.json("/api/v1/cluster").path("failovers")).isEmpty();
        assertThat(node.get("/page/findings").text()).doesNotContain("ORDERS");
        assertThat(CommandRun.at(node, "why", "orders").out())
                .contains("is healthy")
                .doesNotContain("Lost instances");
    }

    @Test
    void a_crash_of_all_own_instances_only_degrades_the_application() {
        node.register(Backends.at("ORDERS", "b-own", "10.0.0.1", 80).withLease(new LeaseTerms(1, 3)));
        assertThat(verdictAfter(10))
                .isEqualTo("DEGRADED: 1 of 1 up, 1 more expired in the last 10 min and did not return");
    }

    @Test
    void an_outage_begins_when_the_last_joined_instance_fails() {
        node.override(own, InstanceStatus.OUT_OF_SERVICE);
        node.pass(Duration.ofSeconds(20));
        old.override(copy, InstanceStatus.DOWN);
        assertThat(verdictAfter(5)).isEqualTo("UNAVAILABLE: 0 of 2 up, 1 down, 1 out of service");
        assertThat(node.json("/api/v1/applications/orders/verdict").hasNonNull("since"))
                .isTrue();
    }

    @Test
    void a_stale_copy_is_listed_but_does_not_count_as_living() {
        cluster.member("a").linkToRemotes(VirtualNode.Link.CUT);
        assertThat(verdictAfter(20)).isEqualTo("HEALTHY: 1 of 1 up");
        assertThat(node.json("/eureka/apps").findValuesAsText("instanceId")).containsExactly("a-old", "b-own");

        node.cancel(own);
        assertThat(verdictAfter(2)).isEqualTo("FAILED_OVER: no instance is left, callers get the instances of old");
    }
}
