package io.rollcall.server.system.legacy;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.CommandRun;
import io.rollcall.server.process.ProcessCluster;
import io.rollcall.server.process.RollcallJar;
import io.rollcall.server.process.RollcallProcess;
import io.rollcall.server.process.traffic.ExpectedFleet;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.InstanceBody;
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
    void both_releases_share_lasting_drains_and_a_node_shows_the_release_of_each_peer() {
        try (ProcessCluster cluster = new ProcessCluster(folder).start()) {
            List<String> drain = List.of("drain", "--host", "web-1", "--lasting", "--at");
            cluster.a
                    .post(
                            "/eureka/apps/SHOP",
                            InstanceBody.up("SHOP", "1")
                                    .with("hostName", "web-1")
                                    .with("leaseInfo", Map.of("durationInSecs", 600)))
                    .expect(204);
            CommandRun.of(drain, cluster.a.url(), "--take-last").expect(0);
            cluster.c.of(RollcallJar.LAST).restart();
            cluster.awaitWhole();

            awaitReleases(
                    cluster.a,
                    "Release " + RollcallJar.LAST.number() + ": c",
                    "Release " + RollcallJar.CURRENT.number() + ": a, b");
            awaitStatus(cluster, "OUT_OF_SERVICE");
            CommandRun.of("undrain", "--host", "web-1", "--at", cluster.a.url()).expect(0);
            awaitStatus(cluster, "UP");
            CommandRun.of(drain, cluster.c.url(), "--take-last").expect(0);
            awaitStatus(cluster, "OUT_OF_SERVICE");
            assertThat(cluster.output()).doesNotContain("that cannot be read", "is no message");

            cluster.c.of(RollcallJar.CURRENT).restart();
            awaitReleases(cluster.a, "Release " + RollcallJar.CURRENT.number() + ": a, b, c");
            awaitStatus(cluster, "OUT_OF_SERVICE");
        }
    }

    private static void awaitReleases(RollcallProcess node, String... lines) {
        Eventually.asserted(() -> assertThat(
                        CommandRun.of("cluster", "--at", node.url()).out().lines())
                .contains(lines));
    }

    private static void awaitStatus(ProcessCluster cluster, String status) {
        Eventually.asserted(() -> cluster.nodes.forEach(
                node -> assertThat(node.json("/eureka/apps/SHOP").findValuesAsText("status"))
                        .containsExactly(status)));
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
