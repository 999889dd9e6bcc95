package io.rollcall.server.system.ephemeral;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.CommandRun;
import io.rollcall.server.process.ProcessCluster;
import io.rollcall.server.process.RollcallProcess;
import io.rollcall.server.process.traffic.ExpectedFleet;
import io.rollcall.server.registry.restart.SavedLists;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.LongRun;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kills three nodes with 20,000 instances. No client renews, so only the last lists can restore the registry. */
@Tag("system")
@LongRun
class RestartOrdersIT {
    private static final int INSTANCES = 20_000;
    private static final List<String> ORDERS = List.of("cab", "cba", "acb", "bca", "abc", "bac");

    private final ExpectedFleet fleet = new ExpectedFleet();

    @TempDir
    Path folder = Path.of(".");

    @Test
    void all_nodes_list_the_same_after_each_order_of_starts_and_with_a_new_disk() {
        try (ProcessCluster cluster = new ProcessCluster(folder).start()) {
            // The first node must serve its own list before the second one starts.
            cluster.with("sync.timeout=5s", "proxies.restart-grace=0s");
            IntStream.range(0, INSTANCES)
                    .parallel()
                    .forEach(number ->
                            fleet.register(cluster.nodes.get(number % 3), "i-" + number, ExpectedFleet.LONG_LEASE));
            fleet.awaitListed("before the first kill", cluster.nodes);
            awaitSaved(cluster.c, "i-0");

            for (int round = 0; round < ORDERS.size(); round++) {
                killAllWithCBehind(cluster, round);
                start(cluster, ORDERS.get(round));
            }
            killAllWithCBehind(cluster, ORDERS.size());
            cluster.a.with("data-dir=" + folder.resolve("new-disk"));
            start(cluster, "acb");

            String urls = cluster.nodes.stream().map(RollcallProcess::url).collect(Collectors.joining(","));
            assertThat(CommandRun.of("doctor", "--at", urls).out())
                    .contains("The lists of 3 nodes have no lasting difference.");
        }
    }

    /** Node c misses a drain, a weight and a rollout. */
    private void killAllWithCBehind(ProcessCluster cluster, int round) {
        cluster.c.kill();
        fleet.drain(cluster.a, "i-" + round);
        fleet.setWeight(cluster.a, "i-" + (100 + round), 5);
        fleet.cancel(cluster.a, "i-" + (200 + round));
        String successor = "successor-" + round;
        fleet.register(cluster.a, successor, ExpectedFleet.LONG_LEASE);
        cluster.without(cluster.c).forEach(node -> awaitSaved(node, successor));
        cluster.without(cluster.c).forEach(RollcallProcess::kill);
    }

    private void awaitSaved(RollcallProcess node, String id) {
        Eventually.until(node + " has saved " + id, () -> {
            List<String> ids = SavedLists.read(folder.resolve("data"), node.name(), node.port()).stream()
                    .map(saved -> saved.key().id())
                    .toList();
            return ids.size() >= INSTANCES && ids.contains(id);
        });
    }

    private void start(ProcessCluster cluster, String order) {
        order.chars().forEach(name -> cluster.nodes.get(name - 'a').started());
        // A wrong merge could delete instances later, so wait for a comparison of all records first.
        cluster.awaitEqualDigests();
        fleet.awaitListed("after the order " + order, cluster.nodes);
    }
}
