package io.rollcall.server.cli.doctor;

import io.rollcall.server.platform.memory.HeapBudget;
import io.rollcall.server.platform.memory.Share;
import io.rollcall.server.protocol.Finding;
import io.rollcall.server.protocol.v1.document.ClusterDocument;
import java.util.ArrayList;
import java.util.List;

/** Finds running nodes whose heap stays full, or whose heap budget is nearly used up. Earlier releases do not report them. */
record HeapCheck(List<NodeReport> nodes) implements Check {
    /** Part of the heap that instances and caches may take. Above it, garbage collections slow the node down. */
    private static final double MAX_SHARE = 0.85;

    /** Part of a share of the budget from which refusals are near. The alert uses the same number. */
    private static final double NEARLY_USED_UP = 0.8;

    private static final int MIB = 1 << 20;

    @Override
    public List<Finding> run() {
        List<Finding> found = new ArrayList<>();
        for (NodeReport node : nodes) {
            ClusterDocument.Heap heap = node.cluster().heap();
            if (heap == null) {
                continue;
            }
            long live = heap.liveBytes();
            long max = heap.maxBytes();
            String share = live / MIB + " of " + max / MIB + " MiB";
            if (live > MAX_SHARE * max) {
                found.add(Finding.problem(
                        "The heap of node " + node.name() + " stays full after garbage collections: " + share + ".",
                        "ROLLCALL_JAVA_OPTS=-Xmx" + 2 * max / MIB + "m   (node " + node.name()
                                + "; or lower its cache-mib)"));
            } else {
                found.add(Finding.ok("The heap of node " + node.name() + " has room: " + share + " are in use."));
            }
            checkBudget(node.name(), heap, found);
        }
        return found;
    }

    /** Checks the shares that only shrink when callers leave. */
    private static void checkBudget(String node, ClusterDocument.Heap heap, List<Finding> found) {
        for (Share share : List.of(Share.REGISTRY, Share.CONNECTIONS)) {
            ClusterDocument.HeapShare report =
                    heap.shares().getOrDefault(share.label(), new ClusterDocument.HeapShare(0, 0));
            long used = report.usedBytes();
            long capacity = report.capacityBytes();
            String uses = "Node " + node + " uses " + used / MIB + " of the " + capacity / MIB
                    + " MiB that its heap budget has for " + share.description() + ".";
            if (used > NEARLY_USED_UP * capacity) {
                long mib = Math.max(2 * heap.maxBytes() / MIB, HeapBudget.heapMibFor(used));
                found.add(Finding.problem(
                        uses + " Beyond that, it refuses new ones.",
                        "ROLLCALL_JAVA_OPTS=-Xmx" + mib + "m   (node " + node + ")"));
            } else if (capacity > 0 && share == Share.REGISTRY) {
                found.add(Finding.ok(uses));
            }
        }
    }
}
