package io.rollcall.server.protocol.metrics;

import io.rollcall.server.node.LocalNode;
import io.rollcall.server.process.RollcallProcess;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.InstanceBody;
import io.rollcall.testkit.Ports;
import io.rollcall.testkit.TestAuthority;
import io.rollcall.testkit.TestIdentity;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** Three nodes that use everything with metrics of its own: peers, a certificate, a Raft group and watchers. */
final class ScrapedCluster implements AutoCloseable {
    private static final int SIZE = 3;

    private final List<LocalNode> nodes = new ArrayList<>();

    ScrapedCluster(Path folder) {
        TestIdentity identity = TestAuthority.create(folder, "authority").issue("nodes");
        Path secret = RollcallProcess.secretFile(folder);
        List<Integer> ports = Ports.free(2 * SIZE);
        String peers = ports.stream()
                .limit(SIZE)
                .map(port -> "http://127.0.0.1:" + port)
                .collect(Collectors.joining(","));
        for (int i = 0; i < SIZE; i++) {
            nodes.add(LocalNode.inRealTime(
                    "name=n" + i,
                    "port=" + ports.get(i),
                    "peers=" + peers,
                    "cluster-secret-file=" + secret,
                    "sync.timeout=1s",
                    "start.warm-up=0s",
                    "data-dir=" + folder.resolve("data"),
                    // A group of one member starts at once, and has the same metrics.
                    "raft.members=n" + i + "@127.0.0.1:" + ports.get(SIZE + i),
                    "tls.key-file=" + identity.key(),
                    "tls.certificates-file=" + identity.certificate(),
                    "tls.required=false"));
        }
    }

    /** Registers a persistent entry, and an instance that a client watches, once all nodes are ready. */
    void use() {
        for (LocalNode node : nodes) {
            Eventually.until("a node is ready", () -> node.get("/health/ready").status() == 200);
        }
        LocalNode node = nodes.get(0);
        // A busy machine may not store the first entry in time.
        Eventually.until(() -> node.putJson("/api/v1/instances/DB/db-1?ephemeral=false", InstanceBody.up("DB", "db-1"))
                        .status()
                == 200);
        String since = node.json("/api/v1/watch").path("token").asText();
        CompletableFuture<HttpAnswer> watch =
                CompletableFuture.supplyAsync(() -> node.getJson("/api/v1/watch?since=" + since));
        node.post("/eureka/apps/SHOP", InstanceBody.up("SHOP", "s-1")).expect(204);
        watch.join().expect(200);
    }

    /** Scrapes all nodes, and returns the labels by the name of the samples that have them. */
    Map<String, Set<String>> labels() {
        Map<String, Set<String>> labels = new TreeMap<>();
        for (LocalNode node : nodes) {
            for (ScrapedPage.Sample sample : ScrapedPage.of(node).samples()) {
                labels.computeIfAbsent(sample.name(), first -> new HashSet<>())
                        .addAll(sample.labels().keySet());
            }
        }
        return labels;
    }

    @Override
    public void close() {
        nodes.forEach(LocalNode::close);
    }
}
