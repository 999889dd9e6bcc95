package io.rollcall.server.system.ephemeral;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.process.ClusterNetwork;
import io.rollcall.server.process.ClusterNode;
import io.rollcall.server.process.ProcessCluster;
import io.rollcall.server.process.traffic.FleetInstance;
import io.rollcall.server.process.traffic.Traffic;
import io.rollcall.server.process.traffic.Watch;
import io.rollcall.testkit.Eventually;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests three real nodes. Each change reaches all nodes, and no client that renews is lost when nodes or links fail.
 * Leases are short to keep the tests fast. With {@code -Drollcall.cluster.stop=60}, a node is suspended as long as in
 * a bad pause of a real machine.
 */
abstract class ClusterContract {
    private static final Duration LEASE = Duration.ofSeconds(6);
    private static final Duration SOON = Duration.ofSeconds(2);

    @AutoClose
    private ProcessCluster cluster;

    @BeforeEach
    void start(@TempDir Path folder) {
        cluster = new ProcessCluster(network(), folder, "--shutdown.grace", "2s");
    }

    /** Creates a new network for the nodes of one test. */
    abstract ClusterNetwork network();

    @Test
    void a_change_at_one_node_reaches_the_others() {
        FleetInstance instance = FleetInstance.of("one", Duration.ofSeconds(90));
        assertThat(instance.register(cluster.a)).isEqualTo(204);
        assertThat(cluster.a.shows("one")).isTrue();
        cluster.awaitShown(Set.of("one"), SOON);

        FleetInstance changed = instance.changed("second");
        assertThat(changed.register(cluster.b)).isEqualTo(204);
        Awaitility.await()
                .atMost(SOON)
                .until(() -> changed.renew(cluster.c) == 200
                        && cluster.a.metadata(changed, "note").equals("second")
                        && cluster.c.metadata(changed, "note").equals("second"));

        assertThat(changed.cancel(cluster.c)).isEqualTo(200);
        cluster.awaitShown(Set.of(), SOON);
    }

    @Test
    void clients_of_a_killed_node_continue_at_another_and_dead_instances_disappear_after_a_lease() {
        try (Traffic clients = Traffic.of(30, LEASE, cluster.nodes)) {
            Set<String> all = new TreeSet<>(clients.ids());
            clients.add(FleetInstance.of("knows-a-only", LEASE), List.of(cluster.a));
            cluster.awaitShown(clients.ids(), LEASE);
            List<ClusterNode> others = List.of(cluster.b, cluster.c);
            try (Watch watch = new Watch(others, all);
                    Watch lost = new Watch(others, Set.of("knows-a-only"))) {
                cluster.a.kill();
                Eventually.pass(LEASE.dividedBy(2));
                lost.assertNothingLost(cluster::output);
                Eventually.pass(LEASE.multipliedBy(3));

                watch.assertNothingLost(cluster::output);
                watch.assertLooks(50, others);
                assertThat(clients.moves()).isGreaterThanOrEqualTo(10);
                assertThat(lost.losses()).isNotEmpty();
                assertThat(cluster.b.instances()).contains(all);
                assertThat(cluster.c.instances()).contains(all);
            }
        }
    }

    @Test
    void a_node_that_was_suspended_for_longer_than_a_lease_evicts_no_live_instance() {
        long configured = Long.getLong("rollcall.cluster.stop", 0);
        Duration pause = configured > 0 ? Duration.ofSeconds(configured) : LEASE.plusSeconds(3);
        Duration lease = configured > 0 ? Duration.ofSeconds(configured * 2 / 3) : LEASE;
        try (Traffic clients = Traffic.of(30, lease, cluster.nodes)) {
            cluster.awaitShown(clients.ids(), SOON);
            try (Watch watch = new Watch(List.of(cluster.b, cluster.c), clients.ids())) {
                cluster.a.pause();
                Eventually.pass(pause);
                try (Watch all = new Watch(cluster.nodes, clients.ids())) {
                    cluster.a.goOn();
                    Eventually.pass(lease.plusSeconds(3));
                    cluster.awaitWhole();

                    all.assertNothingLost(cluster::output);
                    all.assertLooks(10, cluster.nodes);
                }
                watch.assertNothingLost(cluster::output);
            }
            cluster.awaitShown(clients.ids(), SOON);
        }
    }

    @Test
    void a_restarted_node_is_ready_only_when_it_lists_all_instances() {
        try (Traffic clients = Traffic.of(30, LEASE, cluster.nodes)) {
            cluster.awaitShown(clients.ids(), SOON);
            try (Watch watch = new Watch(cluster.nodes, clients.ids())) {
                cluster.a.kill();
                Eventually.pass(Duration.ofSeconds(3));
                cluster.a.start();
                cluster.a.awaitReady();
                cluster.awaitWhole();
                Eventually.pass(LEASE.plusSeconds(3));

                watch.assertNothingLost(cluster::output);
                watch.assertLooks(20, cluster.nodes);
            }
        }
    }

    @Test
    void both_sides_of_a_partition_agree_after_it_heals() {
        Duration lease = Duration.ofSeconds(90);
        List<FleetInstance> before = new ArrayList<>();
        for (int i = 0; i < 30; i++) {
            FleetInstance instance = FleetInstance.of("i-" + i, lease);
            assertThat(instance.register(cluster.nodes.get(i % 3))).isEqualTo(204);
            before.add(instance);
        }
        Set<String> expected =
                new TreeSet<>(before.stream().map(FleetInstance::id).toList());
        cluster.awaitShown(expected, SOON);
        cluster.network.isolate("a");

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
        Eventually.pass(Duration.ofSeconds(15));
        assertThat(cluster.a.shows("right")).isFalse();
        assertThat(cluster.a.cluster().at("/mesh/whole").asBoolean()).isFalse();

        cluster.network.heal();
        expected.addAll(Set.of("left", "right"));
        expected.removeAll(Set.of("i-0", "i-1"));
        cluster.awaitShown(expected, Duration.ofSeconds(30));
        for (ClusterNode node : cluster.nodes) {
            assertThat(node.metadata(newer, "note")).isEqualTo("by the right");
        }
        cluster.awaitEqualDigests();
        cluster.awaitWhole();
    }

    @Test
    void a_link_that_drops_delays_and_resets_in_one_direction_loses_no_instance() {
        try (Traffic clients = Traffic.of(30, LEASE, cluster.nodes)) {
            cluster.awaitShown(clients.ids(), SOON);
            try (Watch watch = new Watch(cluster.nodes, clients.ids())) {
                cluster.network.lose("a", "b");
                Eventually.pass(LEASE.plusSeconds(3));
                assertThat(cluster.a.cluster().at("/mesh/whole").asBoolean()).isFalse();
                cluster.network.heal();
                cluster.network.delay(Duration.ofMillis(200));
                cluster.network.reset();
                Eventually.pass(LEASE.plusSeconds(3));
                cluster.network.heal();
                cluster.network.cut("b", "c");
                Eventually.pass(LEASE.plusSeconds(3));
                cluster.network.heal();
                cluster.awaitWhole();

                watch.assertNothingLost(cluster::output);
            }
        }
    }

    @Test
    void during_a_rolling_restart_no_ready_node_ever_lacks_one_of_200_live_clients() {
        try (Traffic clients = Traffic.of(200, LEASE, cluster.nodes)) {
            cluster.awaitShown(clients.ids(), Duration.ofSeconds(5));
            long start = System.nanoTime();
            try (Watch watch = new Watch(cluster.nodes, clients.ids())) {
                for (ClusterNode node : cluster.nodes) {
                    assertThat(node.stop()).isZero();
                    node.start();
                    node.awaitReady();
                    cluster.awaitWhole();
                }
                Eventually.pass(LEASE.plusSeconds(3));

                watch.assertNothingLost(cluster::output);
                watch.assertLooks(50, cluster.nodes);
            }
            System.out.println("rolling restart: " + TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - start) + " s, "
                    + clients.moves() + " moves, " + clients.registrations() + " registrations of 200 clients");
            cluster.awaitEqualDigests();
        }
    }
}
