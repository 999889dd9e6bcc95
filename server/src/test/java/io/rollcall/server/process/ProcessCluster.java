package io.rollcall.server.process;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.testkit.Eventually;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.awaitility.Awaitility;

/** Three nodes a, b and c, each in its own process, on a network that a test can break. */
public final class ProcessCluster implements AutoCloseable {
    public final ClusterNetwork network;
    public final ClusterNode a;
    public final ClusterNode b;
    public final ClusterNode c;
    public final List<ClusterNode> nodes;

    /** Starts the nodes and waits until all are ready and reach each other. */
    public ProcessCluster(ClusterNetwork network, Path folder, String... arguments) {
        this.network = network;
        a = node("a", folder, arguments);
        b = node("b", folder, arguments);
        c = node("c", folder, arguments);
        nodes = List.of(a, b, c);
        try {
            nodes.forEach(ClusterNode::start);
            nodes.forEach(ClusterNode::awaitReady);
            awaitWhole();
        } catch (RuntimeException | Error failed) {
            close();
            throw failed;
        }
    }

    private ClusterNode node(String name, Path folder, String... arguments) {
        List<String> peers = ClusterNetwork.NODES.stream()
                .filter(other -> !other.equals(name))
                .map(other -> network.peer(name, other))
                .toList();
        List<String> all = new ArrayList<>(network.arguments(name));
        all.addAll(List.of("--peers", String.join(",", peers)));
        all.addAll(List.of(
                "--cluster-secret-file", RollcallProcess.secretFile(folder).toString()));
        all.addAll(List.of(arguments));
        return new ClusterNode(name, network.address(name), network.launcher(name), all);
    }

    /** Waits until each node reports that all nodes reach each other. */
    public void awaitWhole() {
        awaitWhole(nodes);
    }

    static void awaitWhole(List<ClusterNode> nodes) {
        Eventually.asserted(() -> {
            for (ClusterNode node : nodes) {
                JsonNode cluster = node.cluster();
                if (!cluster.at("/mesh/whole").asBoolean()
                        || cluster.path("nodes").size() < nodes.size()) {
                    throw new AssertionError(node + " says " + cluster);
                }
            }
        });
    }

    /** Waits until all nodes list exactly these instances. */
    public void awaitShown(Set<String> ids, Duration atMost) {
        Awaitility.await("all nodes list the same instances")
                .atMost(atMost)
                .pollInterval(Duration.ofMillis(50))
                .untilAsserted(() -> {
                    for (ClusterNode node : nodes) {
                        Set<String> shown = node.instances().orElse(Set.of());
                        if (!shown.equals(ids)) {
                            throw new AssertionError(node + " shows " + shown);
                        }
                    }
                });
    }

    /** Waits until each pair of nodes has made a new comparison of all instances without a difference. */
    public void awaitEqualDigests() {
        long start = System.nanoTime();
        Awaitility.await("equal digests")
                .atMost(Duration.ofSeconds(90))
                .pollInterval(Duration.ofMillis(500))
                .untilAsserted(() -> {
                    long millis = (System.nanoTime() - start) / 1_000_000;
                    Set<Set<String>> equal = new HashSet<>();
                    nodes.forEach(node -> equal.addAll(foundEqual(node, millis)));
                    if (equal.size() < nodes.size()) {
                        throw new AssertionError("equal are only " + equal + " of a, b and c; " + a.cluster());
                    }
                });
    }

    /** The pairs of this node and a peer that a comparison within the last {@code millis} found equal. */
    private static Set<Set<String>> foundEqual(ClusterNode node, long millis) {
        Set<Set<String>> equal = new HashSet<>();
        for (JsonNode peer : node.cluster().path("peers")) {
            JsonNode digest = peer.path("digest");
            if (digest.path("result").asText().equals("equal")
                    && digest.path("millisAgo").asLong() <= millis) {
                equal.add(Set.of(node.name(), peer.path("node").asText()));
            }
        }
        return equal;
    }

    /** The output of all nodes, for failure messages. */
    public String output() {
        return ClusterNode.outputOf(nodes);
    }

    @Override
    public void close() {
        nodes.forEach(ClusterNode::close);
        network.close();
    }
}
