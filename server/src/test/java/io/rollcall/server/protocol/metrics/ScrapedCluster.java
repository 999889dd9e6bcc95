package io.rollcall.server.protocol.metrics;

import io.rollcall.raft.model.StoreStatus;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.node.VirtualCluster;
import io.rollcall.server.node.VirtualTime;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.TestIdentity;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Two connected nodes that have everything with metrics of its own: peers, a remote, a certificate and persistent entries. */
final class ScrapedCluster {
    private ScrapedCluster() {}

    static VirtualCluster start(Path folder) {
        TestIdentity identity = TestIdentity.create(folder, "nodes");
        // The clock starts now, because the certificate is valid now.
        VirtualCluster cluster = new VirtualCluster(folder, 2, new VirtualTime(Instant.now()), 0, event -> {});

        cluster.set(
                "fallback=dev=public",
                "tls.key-file=" + identity.key(),
                "tls.certificates-file=" + identity.certificate(),
                "tls.required=false",
                "sync.timeout=1s",
                "proxies.restart-grace=0s");
        LocalNode a = cluster.member("a").start();
        a.store.disk = new StoreStatus.Disk(1L << 30, 0, 0, false);
        cluster.time.passUntil(a.node::mayBeRead);
        LocalNode b = cluster.member("b")
                .set("remotes=west=" + a.url(), "fallback=dev=public; joining=+west")
                .start();
        Eventually.until(() -> ScrapedPage.of(b).sum("registry_remote_up") == 1);
        return cluster.start();
    }

    /** Scrapes both nodes, and returns the labels by the name of the samples that have them. */
    static Map<String, Set<String>> labels(VirtualCluster cluster) {
        Map<String, Set<String>> labels = new TreeMap<>();
        for (LocalNode node : cluster.nodes()) {
            for (ScrapedPage.Sample sample : ScrapedPage.of(node).samples()) {
                labels.computeIfAbsent(sample.name(), first -> new HashSet<>())
                        .addAll(sample.labels().keySet());
            }
        }
        return labels;
    }
}
