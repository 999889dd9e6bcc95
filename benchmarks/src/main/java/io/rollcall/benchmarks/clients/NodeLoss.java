package io.rollcall.benchmarks.clients;

import io.rollcall.benchmarks.Fleet;
import io.rollcall.benchmarks.NodeGroup;
import io.rollcall.benchmarks.Server;
import io.rollcall.benchmarks.Table;
import io.rollcall.benchmarks.TableReport;
import io.rollcall.benchmarks.load.Load;
import io.rollcall.benchmarks.load.LoadRequest;
import io.rollcall.benchmarks.scale.Crowd;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/**
 * Kills the node of all watchers in a cluster of three, and measures how soon they are current at the second node. Each
 * must receive a change that the third node accepted after the kill. Each round has a new cluster.
 */
final class NodeLoss {
    private static final String MARK = "after-the-kill";

    private NodeLoss() {}

    static void run(ClientsSettings settings, TableReport report) throws IOException {
        Table table = report.table(
                settings.watchers() + " watchers of 10 applications each, after the kill of their node",
                "round",
                "half are current, s",
                "all are current, s",
                "CPU s of the next node",
                "bytes a watcher");
        for (int round = 1; round <= settings.rounds(); round++) {
            System.err.println("measuring the loss of a node, round " + round);
            try (NodeGroup cluster = new NodeGroup(
                            settings.server(),
                            List.of("-Xmx1g"),
                            NodeGroup.NAMES,
                            NodeGroup.Links.DIRECT,
                            name -> List.of());
                    Crowd crowd = new Crowd()) {
                CallGraph graph = settings.watched();
                graph.register(cluster.start(NodeGroup.NAMES).nodes());
                cluster.awaitShown(graph.fleet().size());
                crowd.join(cluster.node("a").port(), settings.watchers(), graph::calledBy);
                measure(graph, cluster, crowd, table, round);
            }
        }
        table.print();
    }

    private static void measure(CallGraph graph, NodeGroup cluster, Crowd crowd, Table table, int round)
            throws IOException {
        LoadRequest[] changes = graph.oneForEachClient()
                .map(instance ->
                        instance.withMoreMetadata(Map.of("mark", MARK)).withLastDirtyTimestamp(Fleet.DIRTY + 1))
                .map(LoadRequest::register)
                .toArray(LoadRequest[]::new);
        Server next = cluster.node("b");
        long bytesBefore = crowd.receivedBytes();
        long cpuBefore = next.cpuMillis();
        long killed = System.nanoTime();
        cluster.kill("a");
        Load.send(cluster.node("c").port(), 1, changes);
        long[] current = crowd.move(next.port(), MARK);
        table.row(
                round,
                (current[current.length / 2] - killed) / 1e9,
                (current[current.length - 1] - killed) / 1e9,
                (next.cpuMillis() - cpuBefore) / 1e3,
                (crowd.receivedBytes() - bytesBefore) / current.length);
    }
}
