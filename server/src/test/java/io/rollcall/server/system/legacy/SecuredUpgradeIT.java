package io.rollcall.server.system.legacy;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.LeaseTerms;
import io.rollcall.client.model.Port;
import io.rollcall.client.model.Vips;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.process.ProcessCluster;
import io.rollcall.server.process.RollcallJar;
import io.rollcall.server.process.RollcallProcess;
import io.rollcall.server.process.SecuredSetup;
import io.rollcall.server.process.traffic.SecuredNode;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpTarget;
import io.rollcall.testkit.InstanceBody;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Upgrades a cluster and rolls it back, one node at a time. It has the files that {@code init} of the last release
 * wrote, with TLS and logins, and another region as its fallback. Each release runs with its own defaults.
 */
@Tag("system")
class SecuredUpgradeIT {
    /** The ids of the instances that each node must list as UP. */
    private final Set<String> expected = new TreeSet<>(Set.of("borrowed"));

    private static Instance instance(String app, String id, int port) {
        return Instance.of(app, id, "127.0.0.1", "127.0.0.1", new Port(port, true))
                .withVips(new Vips(app, null))
                .withLease(new LeaseTerms(300, 1_200));
    }

    private void register(HttpTarget at, Instance instance, boolean ephemeral) {
        Eventually.asserted(
                () -> at.post("/eureka/apps/" + instance.app() + "?ephemeral=" + ephemeral, InstanceBody.of(instance))
                        .expect(204));
        expected.add(instance.key().id());
    }

    private static HttpTarget asClient(RollcallProcess node) {
        SecuredSetup setup = node.setup().orElseThrow();
        return new SecuredNode("https://" + node.address(), node.client(), setup.clients());
    }

    private void awaitListed(ProcessCluster cluster) {
        Eventually.asserted(() -> cluster.nodes.forEach(
                node -> assertThat(asClient(node).json("/eureka/apps").findParents("instanceId"))
                        .as("at %s", node)
                        .filteredOn(instance -> instance.path("status").asText().equals("UP"))
                        .extracting(instance -> instance.path("instanceId").asText())
                        .containsExactlyInAnyOrderElementsOf(expected)));
    }

    /** After each step, the new process takes both kinds of writes, and all nodes list everything. */
    private void replaceAll(ProcessCluster cluster, RollcallJar release, int port) {
        for (RollcallProcess node : cluster.nodes) {
            node.of(release).restart();
            cluster.awaitWhole();
            register(asClient(node), instance("SHOP", "shop-" + release + "-" + node.name(), port), true);
            register(node, instance("QUEUE", "queue-" + release + "-" + node.name(), port), false);
            awaitListed(cluster);
            assertThat(cluster.output())
                    .doesNotContain("that cannot be read", "is no message", "cannot connect to this one");
        }
    }

    @Test
    void each_node_lists_all_own_and_borrowed_instances_after_each_step(@TempDir Path folder) {
        try (LocalNode west = LocalNode.with("data-dir=" + folder.resolve("west"))
                        .inRealTime()
                        .start();
                ProcessCluster cluster =
                        new ProcessCluster(folder).securedBy(RollcallJar.LAST).of(RollcallJar.LAST)) {
            // The port of this node stands for those of all instances.
            int port = west.port();
            west.register(instance("CART", "borrowed", port));
            west.register(instance("DB", "db-of-west", port));
            cluster.nodes.forEach(node -> node.without("health.allow"));
            cluster.with("remotes=west=" + west.url(), "fallback=public=west").start();
            // The upgrade takes loopback out of health.allow, which must not take this entry out.
            register(cluster.a, instance("DB", "db", port).withMetadata(Map.of("rollcall.check", "tcp")), false);
            register(asClient(cluster.b), instance("SHOP", "shop", port), true);
            awaitListed(cluster);

            replaceAll(cluster, RollcallJar.CURRENT, port);
            asClient(cluster.c)
                    .post("/eureka/apps/QUEUE", InstanceBody.of(instance("QUEUE", "posing", port)))
                    .expect(403);

            replaceAll(cluster, RollcallJar.LAST, port);
        }
    }
}
