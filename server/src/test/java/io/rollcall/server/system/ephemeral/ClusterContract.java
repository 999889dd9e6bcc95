package io.rollcall.server.system.ephemeral;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.process.ClusterNetwork;
import io.rollcall.server.process.ProcessCluster;
import io.rollcall.server.process.RollcallProcess;
import io.rollcall.server.process.traffic.FleetInstance;
import io.rollcall.server.process.traffic.Traffic;
import io.rollcall.server.process.traffic.Watch;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.LongRun;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests three real nodes. No client that renews is lost when nodes or links fail.
 * Leases are short to keep the tests fast. With {@code -Drollcall.cluster.stop=60}, a node is suspended as long as in
 * a bad pause of a real machine.
 */
abstract class ClusterContract {
    private static final Duration LEASE = Duration.ofSeconds(8);
    private static final Duration BEYOND_LEASE = LEASE.plusSeconds(2);

    @AutoClose
    private ClusterNetwork network;

    @AutoClose
    private ProcessCluster cluster;

    /** Creates the network for the nodes of one test. */
    abstract ClusterNetwork network();

    @BeforeEach
    void start(@TempDir Path folder) {
        network = network();
        cluster = new ProcessCluster(folder, network).with("shutdown.grace=2s").start();
    }

    private static String note(RollcallProcess node, FleetInstance instance) {
        return node.instance(instance).at("/metadata/note").asText();
    }

    @Test
    void clients_of_a_killed_node_continue_at_another_and_dead_instances_are_held_after_a_lease() {
        List<RollcallProcess> others = List.of(cluster.b, cluster.c);
        try (Traffic clients = Traffic.of(30, LEASE, cluster.nodes);
                Traffic stranded = Traffic.of(1, LEASE, List.of(cluster.a))) {
            others.forEach(node -> node.awaitListed(stranded.ids()));
            Set<String> all = clients.ids();
            try (Watch watch = new Watch(others, all)) {
                long killed = System.nanoTime();
                cluster.a.kill();
                network.passRefusalsOf("a");

                others.forEach(node -> Eventually.asserted(
                        () -> assertThat(node.get("/api/v1/protection").text())
                                .contains("node a stopped")
                                .contains(stranded.ids())));
                assertThat(Duration.ofNanos(System.nanoTime() - killed)).isGreaterThan(LEASE.dividedBy(2));
                cluster.b.post("/api/v1/eviction", "").expect(200);
                others.forEach(
                        node -> Eventually.until(() -> stranded.ids().stream().noneMatch(node::shows)));
                clients.renewFor(LEASE);
                watch.awaitLooks(50, others);
                watch.assertNothingLost(cluster::output);
                assertThat(clients.moves()).isGreaterThanOrEqualTo(10);

                assertThat(cluster.b.instances()).contains(all);
                assertThat(cluster.c.instances()).contains(all);
            }
        }
    }

    @Test
    @LongRun
    void a_node_that_was_suspended_for_longer_than_a_lease_evicts_no_live_instance() {
        long configured = Long.getLong("rollcall.cluster.stop", 0);
        Duration pause = configured > 0 ? Duration.ofSeconds(configured) : BEYOND_LEASE;
        Duration lease = configured > 0 ? Duration.ofSeconds(configured * 2 / 3) : LEASE;
        try (Traffic clients = Traffic.of(30, lease, cluster.nodes);
                Watch watch = new Watch(List.of(cluster.b, cluster.c), clients.ids())) {
            cluster.a.pause();
            clients.renewFor(pause);
            try (Watch all = new Watch(cluster.nodes, clients.ids())) {
                cluster.a.resume();
                clients.renewFor(lease.plusSeconds(2));
                cluster.awaitWhole();

                all.awaitLooks(10, cluster.nodes);
                all.assertNothingLost(cluster::output);
            }
            watch.assertNothingLost(cluster::output);
            cluster.awaitShown(clients.ids());
        }
    }

    @Test
    @LongRun
    void a_restarted_node_is_ready_only_when_it_lists_all_instances() {
        try (Traffic clients = Traffic.of(30, LEASE, cluster.nodes);
                Watch watch = new Watch(cluster.nodes, clients.ids())) {
            cluster.a.kill();
            Eventually.until("the clients leave node a", () -> clients.moves() >= 10);
            cluster.a.started();
            cluster.awaitWhole();
            clients.renewFor(BEYOND_LEASE);

            watch.awaitLooks(20, cluster.nodes);
            watch.assertNothingLost(cluster::output);
        }
    }

    private static void awaitPartition(RollcallProcess node) {
        Eventually.until(
                node + " reports the broken link",
                () -> !node.cluster().at("/mesh/whole").asBoolean(true));
    }

    @Test
    void both_sides_of_a_partition_agree_after_it_heals() {
        Duration lease = Duration.ofHours(1);
        List<FleetInstance> before = new ArrayList<>();
        for (int i = 0; i < 30; i++) {
            FleetInstance instance = FleetInstance.of("i-" + i, lease);
            assertThat(instance.register(cluster.nodes.get(i % 3))).isEqualTo(204);
            before.add(instance);
        }
        Set<String> expected =
                new TreeSet<>(before.stream().map(FleetInstance::id).toList());
        cluster.awaitShown(expected);
        network.isolate("a");

        FleetInstance left = FleetInstance.of("left", lease);
        FleetInstance right = FleetInstance.of("right", lease);
        assertThat(left.register(cluster.a)).isEqualTo(204);
        assertThat(right.register(cluster.b)).isEqualTo(204);
        assertThat(before.get(1).cancel(cluster.a)).isEqualTo(200);
        assertThat(before.get(0).cancel(cluster.c)).isEqualTo(200);
        FleetInstance older = before.get(2).changed("by the left");
        FleetInstance newer = older.changed("by the right");
        assertThat(older.register(cluster.a)).isEqualTo(204);
        assertThat(newer.register(cluster.c)).isEqualTo(204);
        cluster.nodes.forEach(ClusterContract::awaitPartition);
        assertThat(cluster.a.shows("right")).isFalse();

        network.heal();
        expected.addAll(Set.of("left", "right"));
        expected.removeAll(Set.of("i-0", "i-1"));
        cluster.awaitShown(expected);
        Eventually.asserted(() ->
                assertThat(cluster.nodes).extracting(node -> note(node, newer)).containsOnly("by the right"));
        cluster.awaitEqualDigests();
        cluster.awaitWhole();
    }

    @Test
    @LongRun
    void a_link_that_drops_delays_and_resets_in_one_direction_loses_no_instance() {
        try (Traffic clients = Traffic.of(30, LEASE, cluster.nodes);
                Watch watch = new Watch(cluster.nodes, clients.ids())) {
            network.lose("a", "b");
            clients.renewFor(BEYOND_LEASE);
            awaitPartition(cluster.a);
            network.heal();
            network.delay(Duration.ofMillis(200));
            network.reset();
            clients.renewFor(BEYOND_LEASE);
            network.heal();
            network.cut("b", "c");
            clients.renewFor(BEYOND_LEASE);
            network.heal();
            cluster.awaitWhole();

            watch.assertNothingLost(cluster::output);
        }
    }

    @Test
    @LongRun
    void during_a_rolling_restart_no_ready_node_ever_lacks_one_of_200_live_clients() {
        Duration lease = Duration.ofSeconds(12);
        try (Traffic clients = new Traffic().add(200, Traffic.unique(lease), lease.dividedBy(4), cluster.nodes, 3)) {
            cluster.awaitShown(clients.ids());

            try (Watch watch = new Watch(cluster.nodes, clients.ids())) {
                cluster.roll();
                clients.renewFor(lease);

                watch.awaitLooks(50, cluster.nodes);
                watch.assertNothingLost(cluster::output);
            }
            cluster.awaitEqualDigests();
        }
    }
}
