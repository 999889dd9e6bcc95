package io.rollcall.server.system.ephemeral;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.process.ProcessCluster;
import io.rollcall.server.process.RollcallProcess;
import io.rollcall.server.process.traffic.FleetInstance;
import io.rollcall.server.process.traffic.Traffic;
import io.rollcall.server.process.traffic.Watch;
import io.rollcall.testkit.Eventually;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a suspended node, with clients that have a long time-out. */
@Tag("system")
class SilentNodeIT {
    private static final Duration LEASE = Duration.ofSeconds(7);
    private static final Duration PATIENCE = Duration.ofSeconds(16);
    private static final Duration SILENT_HOME = Duration.ofSeconds(35);

    @TempDir
    Path folder = Path.of(".");

    private ProcessCluster cluster() {
        return new ProcessCluster(folder)
                .with("self-preservation.silent-home=" + SILENT_HOME)
                .start();
    }

    /** Suspends node a and ends the client of the instance "dead", which renews there until then. */
    private static void suspendWithClient(ProcessCluster cluster) {
        try (Traffic client = new Traffic()) {
            client.add(1, i -> FleetInstance.of("dead", LEASE), Duration.ofSeconds(1), List.of(cluster.a), 1);
            Eventually.until(() -> cluster.b.shows("dead") && cluster.c.shows("dead"));
            // A request that has just timed out would make the node count as silent.
            cluster.awaitWhole();
            cluster.a.pause();
        }
    }

    private static void awaitGone(String id, List<RollcallProcess> nodes) {
        nodes.forEach(node -> Eventually.until(id + " is gone from " + node, () -> !node.shows(id)));
    }

    @Test
    void no_instance_is_missing_while_its_client_waits_for_a_suspended_node() {
        // The clients wait longer than two leases before they renew at another node.
        try (ProcessCluster cluster = cluster();
                Traffic clients = Traffic.of(9, LEASE, cluster.nodes).patient(PATIENCE);
                Watch watch = new Watch(cluster.without(cluster.a), clients.ids())) {
            List<RollcallProcess> others = List.of(cluster.b, cluster.c);
            suspendWithClient(cluster);

            Eventually.until("the clients of node a renew at other nodes", () -> clients.moves() >= 3);
            assertThat(cluster.c.shows("dead")).isTrue();
            Eventually.asserted(() -> {
                assertThat(cluster.b.get("/api/v1/protection").text())
                        .contains("\"silentNodes\":[{\"node\":\"a\"", "{\"app\":\"FLEET\",\"id\":\"dead\"}");
                assertThat(cluster.b.output())
                        .contains("a has been silent since", "stay listed until", "rollcall evict");
            });

            awaitGone("dead", others);
            watch.awaitLooks(50, others);
            watch.assertNothingLost(cluster::output);
        }
    }
}
