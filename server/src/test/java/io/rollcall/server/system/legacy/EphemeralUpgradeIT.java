package io.rollcall.server.system.legacy;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.CommandRun;
import io.rollcall.server.process.ProcessCluster;
import io.rollcall.server.process.RollcallJar;
import io.rollcall.server.process.RollcallProcess;
import io.rollcall.server.process.traffic.ExpectedFleet;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that an upgrade and a rollback keep instances, drains and weights. No client renews or registers again. */
@Tag("system")
class EphemeralUpgradeIT {
    private static final Map<String, Duration> LEASES =
            Map.of("short-", Duration.ofMinutes(11), "long-", ExpectedFleet.LONG_LEASE);

    private final ExpectedFleet fleet = new ExpectedFleet();

    @TempDir
    Path folder = Path.of(".");

    @Test
    void one_node_after_the_other() {
        try (ProcessCluster cluster =
                new ProcessCluster(folder).of(RollcallJar.LAST).start()) {
            upgradeAndRollBack(
                    cluster.nodes,
                    release -> cluster.nodes.forEach(node -> {
                        node.of(release).restart();
                        cluster.awaitWhole();
                        fleet.awaitListed(node + " runs " + release, cluster.nodes);
                        assertThat(CommandRun.of("doctor", "--at", cluster.a.url() + "," + cluster.c.url())
                                        .out())
                                .contains("The lists of 2 nodes have no lasting difference.");
                    }));
        }
    }

    @Test
    void all_nodes_at_once() {
        try (ProcessCluster cluster =
                new ProcessCluster(folder).of(RollcallJar.LAST).start()) {
            upgradeAndRollBack(cluster.nodes, release -> {
                cluster.nodes.forEach(RollcallProcess::stop);
                cluster.of(release).start();
            });
        }
    }

    @Test
    void a_single_node() {
        try (RollcallProcess node = new RollcallProcess("name=a", "data-dir=" + folder, "remember=true")) {
            node.of(RollcallJar.LAST).started();
            upgradeAndRollBack(List.of(node), release -> node.of(release).restart());
        }
    }

    private void upgradeAndRollBack(List<RollcallProcess> nodes, Consumer<RollcallJar> replaceNodes) {
        RollcallProcess first = nodes.get(0);
        LEASES.forEach((kind, lease) -> {
            List.of("kept", "drained", "undrained", "cancelled").forEach(id -> fleet.register(first, kind + id, lease));
            fleet.drain(first, kind + "kept");
            fleet.setWeight(first, kind + "kept", 2);
            fleet.drain(first, kind + "undrained");
        });
        fleet.awaitListed("before the upgrade", nodes);

        replaceNodes.accept(RollcallJar.CURRENT);
        assertKept("after the upgrade", nodes);

        RollcallProcess last = nodes.get(nodes.size() - 1);
        LEASES.forEach((kind, lease) -> {
            fleet.register(last, kind + "new", lease);
            fleet.drain(last, kind + "drained");
            fleet.setWeight(last, kind + "drained", 3);
            fleet.undrain(last, kind + "undrained");
            fleet.cancel(last, kind + "cancelled");
        });
        fleet.awaitListed("before the rollback", nodes);

        replaceNodes.accept(RollcallJar.LAST);
        assertKept("after the rollback", nodes);
    }

    private void assertKept(String step, List<RollcallProcess> nodes) {
        fleet.awaitListed(step, nodes);
        for (RollcallProcess node : nodes) {
            assertThat(node.json("/api/v1/applications/FLEET").findParents("leaseSecondsLeft"))
                    .as("the long leases %s, at %s", step, node)
                    .filteredOn(instance -> instance.path("id").asText().startsWith("long-"))
                    .hasSize(4)
                    .allMatch(instance -> instance.path("leaseSecondsLeft").asLong()
                            > ExpectedFleet.LONG_LEASE.minusHours(1).toSeconds());
        }
    }
}
