package io.rollcall.server.diagnosis.findings;

import io.rollcall.server.api.ClusterDocument;
import io.rollcall.server.cluster.RemoteReport;
import io.rollcall.server.feature.Finding;
import io.rollcall.server.platform.memory.HeapBudget;
import io.rollcall.server.platform.memory.Share;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Judges the heap of a node and its budget. The alerts in {@code prometheus-rules.yml} have the same thresholds. */
final class HeapRules {
    /** Part of the heap that instances and caches may take. Above it, garbage collections slow the node down. */
    static final double FULL_HEAP = 0.85;

    /** Part of a share of the budget from which refusals are near. */
    static final double NEARLY_USED_UP = 0.8;

    /** The shares that only shrink when callers leave. */
    static final List<Share> LASTING_SHARES = List.of(Share.REGISTRY, Share.CONNECTIONS);

    private static final int MIB = 1 << 20;

    private HeapRules() {}

    static List<Finding> of(String node, ClusterDocument.Heap heap) {
        List<Finding> found = new ArrayList<>(List.of(liveHeap(node, heap)));
        LASTING_SHARES.forEach(share -> budget(node, heap, share).ifPresent(found::add));
        return found;
    }

    /** Each remote has its own part of the share for copies, so the sum of that share says too little. */
    static List<Finding> ofCopies(String node, ClusterDocument.Heap heap, List<RemoteReport> remotes) {
        return remotes.stream()
                .filter(remote -> remote.usedBytes() > NEARLY_USED_UP * remote.capacityBytes())
                .map(remote -> Finding.problem(
                        "Node " + node + " uses " + remote.usedBytes() / MIB + " of the " + remote.capacityBytes() / MIB
                                + " MiB that its heap budget has for remote " + remote.name()
                                + ". Beyond that, it keeps only a part, and failovers can be late or missing.",
                        "ROLLCALL_JAVA_OPTS=-Xmx" + 2 * heap.maxBytes() / MIB + "m   (node " + node + ")"))
                .toList();
    }

    private static Finding liveHeap(String node, ClusterDocument.Heap heap) {
        if (heap.liveBytes() < MIB) {
            return Finding.ok("Node " + node + " has a heap of " + heap.maxBytes() / MIB
                    + " MiB, and has not measured its use yet.");
        }
        String use = heap.liveBytes() / MIB + " of " + heap.maxBytes() / MIB + " MiB";
        return heap.liveBytes() > FULL_HEAP * heap.maxBytes()
                ? Finding.problem(
                        "The heap of node " + node + " stays full after garbage collections: " + use + ".",
                        "ROLLCALL_JAVA_OPTS=-Xmx" + 2 * heap.maxBytes() / MIB + "m   (node " + node
                                + "; or lower its cache-mib)")
                : Finding.ok("The heap of node " + node + " has room: " + use + " are in use.");
    }

    private static Optional<Finding> budget(String node, ClusterDocument.Heap heap, Share share) {
        ClusterDocument.HeapShare use = heap.shares().get(share.label());
        if (use == null) {
            return Optional.empty();
        }
        String uses = "Node " + node + " uses " + use.usedBytes() / MIB + " of the " + use.capacityBytes() / MIB
                + " MiB that its heap budget has for " + share.description() + ".";
        if (use.usedBytes() > NEARLY_USED_UP * use.capacityBytes()) {
            long mib = Math.max(2 * heap.maxBytes() / MIB, HeapBudget.heapMibFor(use.usedBytes()));
            return Optional.of(Finding.problem(
                    uses + " Beyond that, it rejects new ones.",
                    "ROLLCALL_JAVA_OPTS=-Xmx" + mib + "m   (node " + node + ")"));
        }
        return share == Share.REGISTRY ? Optional.of(Finding.ok(uses)) : Optional.empty();
    }
}
