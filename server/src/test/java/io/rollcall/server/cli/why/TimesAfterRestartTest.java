package io.rollcall.server.cli.why;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.LeaseTerms;
import io.rollcall.server.CommandRun;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.node.VirtualCluster;
import io.rollcall.server.node.VirtualNode;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that {@code why} and the page never give the time of a restart for an earlier registration or drain. */
@Tag("system")
class TimesAfterRestartTest {
    private static final Instance ORDER = LocalNode.instance("ORDERS", "o-1").withLease(new LeaseTerms(30, 600));

    @AutoClose
    private final VirtualCluster cluster;

    private final VirtualNode a;
    private final VirtualNode b;
    private Instant drainedAt = Instant.EPOCH;

    TimesAfterRestartTest(@TempDir Path folder) {
        cluster = new VirtualCluster(folder, 2).set("remember=true").start();
        a = cluster.member("a");
        b = cluster.member("b");
    }

    private void registerAndDrain() {
        a.local().register(ORDER);
        cluster.time.pass(Duration.ofMinutes(1));
        drainedAt = cluster.time.instant();
        a.local().override(ORDER.key(), InstanceStatus.OUT_OF_SERVICE);
        cluster.time.pass(Duration.ofMinutes(3));
    }

    private void assertTrueTimes(LocalNode node) {
        cluster.time.passUntil(
                "the instance is listed",
                () -> node.get("/eureka/apps/ORDERS/o-1").isGood());
        node.put("/eureka/apps/ORDERS/o-1?lastDirtyTimestamp=" + ORDER.lastDirtyTimestamp())
                .expect(200);
        cluster.passSecond();

        String[] times = {"set out of service 3 min ago", "It was registered before the restart"};
        assertThat(CommandRun.at(node, "why", "ORDERS", "o-1").out()).contains(times);
        assertThat(node.json("/page/story?app=ORDERS&id=o-1").toString()).contains(times);
        assertThat(node.json("/api/v1/applications/ORDERS/outage").findValuesAsText("since"))
                .contains(drainedAt.toString());
        assertThat(node.json("/api/v1/instances/ORDERS/o-1/history").path("events"))
                .filteredOn(event -> event.path("event").asText().matches("REGISTERED|STATUS_SET"))
                .isNotEmpty()
                .allMatch(event -> !Instant.parse(event.path("at").asText()).isAfter(drainedAt));
    }

    @Test
    void a_node_copies_from_its_peer() {
        b.stop();
        registerAndDrain();
        cluster.start();

        assertTrueTimes(b.local());
    }

    @Test
    void a_node_loads_its_last_list() {
        registerAndDrain();
        b.stop();
        a.stop();

        assertTrueTimes(a.start());
    }

    @Test
    void a_node_is_ready_before_it_reaches_its_peer() {
        b.stop();
        registerAndDrain();
        cluster.isolate(b);
        LocalNode node = b.start();
        cluster.time.passUntil("b is ready", () -> node.get("/health/ready").isGood());
        cluster.heal();

        assertTrueTimes(node);
    }

    @Test
    void an_instance_that_does_not_return_is_lost_once_at_each_node() {
        a.local().register("ORDERS", "dead");
        cluster.passSecond();
        b.stop();
        a.stop();
        cluster.start().time.pass(Duration.ofMinutes(11));

        for (LocalNode node : cluster.nodes()) {
            assertThat(node.json("/api/v1/instances/ORDERS/dead/history").findValuesAsText("says"))
                    .containsExactly(
                            "has sent no heartbeat since the nodes restarted. It is held and skipped (no traffic)",
                            "expired, because it did not register again after the node had restarted");
        }
    }

    @Test
    void a_registration_during_the_downtime_replaces_the_saved_time() {
        registerAndDrain();
        b.stop();
        a.local().cancel(ORDER.key());
        a.local().register(ORDER.withLastDirtyTimestamp(cluster.time.millis()));
        cluster.time.pass(Duration.ofMinutes(3));
        cluster.start();

        assertThat(CommandRun.at(b.local(), "get", "ORDERS", "o-1").out()).containsPattern("registered +3 min ago");
    }

    @Test
    void a_persistent_entry_comes_from_a_snapshot() {
        a.local().override(a.local().persist(ORDER), InstanceStatus.OUT_OF_SERVICE);
        cluster.time.pass(Duration.ofMinutes(3));
        a.stop();
        b.stop();
        cluster.start().settle();

        assertThat(CommandRun.at(a.local(), "why", "ORDERS", "o-1").out())
                .contains("set out of service before the restart", "registered 3 min ago");
    }
}
