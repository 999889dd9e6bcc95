package io.rollcall.server.system.ephemeral;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.process.ClusterNode;
import io.rollcall.server.process.ProcessCluster;
import io.rollcall.server.process.ProxyNetwork;
import io.rollcall.server.process.traffic.FleetInstance;
import io.rollcall.server.process.traffic.Traffic;
import io.rollcall.server.process.traffic.Watch;
import io.rollcall.testkit.Eventually;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a suspended node and a killed one, with clients that have a long time-out. */
@Tag("system")
class SilentNodeIT {
    private static final Duration LEASE = Duration.ofSeconds(6);
    private static final Duration PATIENCE = Duration.ofSeconds(16);
    private static final Duration SILENT_HOME = Duration.ofSeconds(28);

    @TempDir
    Path folder = Path.of(".");

    private ProcessCluster cluster() {
        return new ProcessCluster(
                new ProxyNetwork(), folder, "--self-preservation.silent-home", SILENT_HOME.toSeconds() + "s");
    }

    private static void awaitGone(String id, ClusterNode node, Duration atMost) {
        Awaitility.await(id + " is gone from " + node)
                .atMost(atMost)
                .pollInterval(Duration.ofMillis(100))
                .until(() -> !node.shows(id));
    }

    @Test
    void no_instance_is_missing_while_its_client_waits_for_a_suspended_node() {
        try (ProcessCluster cluster = cluster();
                Traffic clients = new Traffic(
                        9,
                        i -> // The clients wait longer than two leases before they renew at another node.
                        FleetInstance.of("live-" + i, LEASE).patient(PATIENCE),
                        cluster.nodes,
                        3)) {
            assertThat(FleetInstance.of("dead", LEASE).register(cluster.a)).isEqualTo(204);
            Eventually.until(() -> cluster.b.shows("dead") && cluster.c.shows("dead"));
            List<ClusterNode> others = List.of(cluster.b, cluster.c);
            try (Watch watch = new Watch(others, clients.ids())) {
                cluster.a.pause();
                long suspended = System.nanoTime();
                Awaitility.await("the clients of node a renew at other nodes")
                        .atMost(PATIENCE.plusSeconds(15))
                        .until(() -> clients.moves() >= 3);
                assertThat(cluster.c.shows("dead")).isTrue();
                assertThat(cluster.b
                                .trySend("GET", "/api/v1/protection", "", Duration.ofSeconds(5))
                                .text())
                        .contains("\"silentNodes\":[{\"node\":\"a\"", "{\"app\":\"FLEET\",\"id\":\"dead\"}");
                assertThat(cluster.b.output())
                        .contains("a has not answered since", "stay listed until", "DELETE /api/v1/protection");

                Duration left = SILENT_HOME.minusNanos(System.nanoTime() - suspended);
                awaitGone("dead", cluster.b, left.plusSeconds(8));
                awaitGone("dead", cluster.c, Duration.ofSeconds(2));

                watch.assertNothingLost(cluster::output);
                watch.assertLooks(50, others);
            }
        }
    }

    @Test
    void instances_that_died_with_a_killed_node_disappear_after_their_lease() {
        try (ProcessCluster cluster = cluster()) {
            assertThat(FleetInstance.of("dead", LEASE).register(cluster.a)).isEqualTo(204);
            Eventually.until(() -> cluster.b.shows("dead") && cluster.c.shows("dead"));

            cluster.a.kill();

            // A heartbeat of a node counts for at least ten seconds.
            awaitGone("dead", cluster.b, Duration.ofSeconds(18));
            awaitGone("dead", cluster.c, Duration.ofSeconds(2));
        }
    }
}
