package io.rollcall.server.system.legacy;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.LeaseTerms;
import io.rollcall.client.model.Port;
import io.rollcall.server.CommandRun;
import io.rollcall.server.process.ProcessCluster;
import io.rollcall.server.process.RollcallJar;
import io.rollcall.server.process.RollcallProcess;
import io.rollcall.server.process.traffic.ExpectedFleet;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.InstanceBody;
import io.rollcall.testkit.TestProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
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
    void maintenance_rules_work_through_an_upgrade_and_a_rollback() {
        try (ProcessCluster cluster =
                new ProcessCluster(folder).of(RollcallJar.LAST).start()) {
            Stream.of("web-1", "web-2", "web-3", "web-4")
                    .forEach(host -> cluster.a
                            .post(
                                    "/eureka/apps/SHOP",
                                    InstanceBody.of(Instance.of("SHOP", host, host, "127.0.0.1", new Port(0, false))
                                            .withLease(new LeaseTerms(300, 600))))
                            .expect(204));
            runOldCommand(cluster.a, "drain --host web-1 --lasting");

            cluster.a.of(RollcallJar.CURRENT).restart();
            cluster.awaitWhole();
            awaitReleases(
                    cluster.a,
                    "Release " + RollcallJar.LAST.number() + ": b, c",
                    "Release " + RollcallJar.CURRENT.number() + ": a");
            runOldCommand(cluster.c, "maintenance on shop web-4 --delay 0s");
            awaitUp(cluster, "web-2", "web-3");
            // A home of release 8 cannot report a sign of life.
            Instance restarted = Instance.of("SHOP", "web-4", "web-4", "127.0.0.1", new Port(0, false))
                    .withLease(new LeaseTerms(300, 600))
                    .withLastDirtyTimestamp(System.currentTimeMillis());
            cluster.b.post("/eureka/apps/SHOP", InstanceBody.of(restarted)).expect(204);
            maintenance(cluster.a, "off shop web-4 --stable 1s --wait 1m").expect(0);
            maintenance(cluster.a, "on --host web-2 --delay 0s").expect(0);
            awaitUp(cluster, "web-3", "web-4");
            assertThat(cluster.output()).doesNotContain("that cannot be read", "is no message");

            cluster.without(cluster.a)
                    .forEach(node -> node.of(RollcallJar.CURRENT).restart());
            awaitReleases(cluster.a, "Release " + RollcallJar.CURRENT.number() + ": a, b, c");
            maintenance(cluster.a, "on shop web-3 --delay 0s").expect(0);
            maintenance(cluster.b, "off --host web-1 --no-restart").expect(0);
            awaitUp(cluster, "web-1", "web-4");

            // All nodes stop, so that only the files have the rules.
            replaceAtOnce(cluster, RollcallJar.LAST);
            awaitUp(cluster, "web-1", "web-4");
            replaceAtOnce(cluster, RollcallJar.CURRENT);
            awaitUp(cluster, "web-1", "web-4");

            assertThat(runOldCommand(cluster.b, "ls shop")).containsPattern("web-3 +out of service");
            runOldCommand(cluster.b, "maintenance off --host web-2 --force");
            awaitUp(cluster, "web-1", "web-2", "web-4");

            cluster.of(RollcallJar.LAST).roll();
            awaitUp(cluster, "web-1", "web-2", "web-4");
            assertThat(cluster.output()).doesNotContain("that cannot be read", "is no message");
        }
    }

    private static CommandRun maintenance(RollcallProcess node, String words) {
        return CommandRun.of(("maintenance " + words + " --at " + node.url()).split(" ", -1));
    }

    private String runOldCommand(RollcallProcess node, String words) {
        TestProcess command = RollcallJar.LAST.start(folder, (words + " --at " + node.url()).split(" ", -1));
        assertThat(command.awaitEnd(Eventually.PATIENCE)).as(command::output).isZero();
        return command.output();
    }

    private static void awaitUp(ProcessCluster cluster, String... ids) {
        Eventually.asserted(() -> cluster.nodes.forEach(
                node -> assertThat(node.json("/eureka/apps/SHOP").findParents("instanceId"))
                        .as("at %s", node)
                        .hasSize(4)
                        .filteredOn(instance -> instance.path("status").asText().equals("UP"))
                        .extracting(instance -> instance.path("instanceId").asText())
                        .containsExactlyInAnyOrder(ids)));
    }

    private static void replaceAtOnce(ProcessCluster cluster, RollcallJar release) {
        cluster.nodes.forEach(RollcallProcess::stop);
        cluster.of(release).start();
    }

    private static void awaitReleases(RollcallProcess node, String... lines) {
        Eventually.asserted(() -> assertThat(
                        CommandRun.of("cluster", "--at", node.url()).out().lines())
                .contains(lines));
    }

    @Test
    void all_nodes_at_once() {
        try (ProcessCluster cluster =
                new ProcessCluster(folder).of(RollcallJar.LAST).start()) {
            upgradeAndRollBack(cluster.nodes, release -> replaceAtOnce(cluster, release));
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
