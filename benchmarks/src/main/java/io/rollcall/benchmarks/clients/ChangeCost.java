package io.rollcall.benchmarks.clients;

import io.rollcall.benchmarks.Server;
import io.rollcall.benchmarks.Spread;
import io.rollcall.benchmarks.Table;
import io.rollcall.benchmarks.TableReport;
import io.rollcall.benchmarks.Turns;
import io.rollcall.benchmarks.scale.Crowd;
import io.rollcall.client.model.Instance;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * Measures what one change costs two nodes: one whose watchers follow ten applications each, and one whose watchers
 * follow all. A change starts when its predecessor has reached all followers, so a node cannot join the two.
 */
final class ChangeCost {
    private static final List<String> FLAGS = List.of("-Xmx1g");

    /** Averages for one change. They include the write, and the beats that the node sends meanwhile. */
    private record Cost(double followers, double cpuMillis, double bytes) {}

    private final CallGraph graph;
    private final Server node;
    private final Crowd crowd;
    private int changes;

    private ChangeCost(CallGraph graph, Server node, Crowd crowd) {
        this.graph = graph;
        this.node = node;
        this.crowd = crowd;
    }

    static void run(ClientsSettings settings, TableReport report) throws IOException, InterruptedException {
        System.err.println("measuring changes with " + settings.watchers() + " watchers");
        CallGraph graph = settings.watched();
        try (Server first = Server.rollcall(settings.server(), FLAGS);
                Server second = Server.rollcall(settings.server(), FLAGS);
                Crowd ofTen = new Crowd();
                Crowd ofAll = new Crowd()) {
            graph.register(List.of(first));
            graph.register(List.of(second));
            ofTen.join(first.port(), settings.watchers(), graph::calledBy);
            ofAll.joinWithoutSnapshots(second.port(), settings.watchers());
            List<ChangeCost> sides = List.of(new ChangeCost(graph, first, ofTen), new ChangeCost(graph, second, ofAll));
            Turns.Window<ChangeCost, Cost> window =
                    (side, round) -> side.measure(Duration.ofSeconds(settings.seconds()));
            for (ChangeCost side : sides) {
                side.measure(Duration.ofSeconds(settings.warmUp()));
            }
            List<List<Cost>> costs = Turns.measure(sides, settings.rounds(), window);
            Table table = report.table(
                    "one change, with " + settings.watchers() + " watchers and " + settings.applications()
                            + " applications",
                    "figure",
                    "each follows 10",
                    "each follows all",
                    "times less, by round");
            addRow(table, "watchers that follow it", costs, Cost::followers);
            addRow(table, "CPU ms of the node", costs, Cost::cpuMillis);
            addRow(table, "bytes to all watchers", costs, Cost::bytes);
            table.print();
        }
    }

    private static void addRow(Table table, String name, List<List<Cost>> costs, ToDoubleFunction<Cost> figure) {
        table.row(
                name,
                Spread.of(costs.get(0), figure).median(),
                Spread.of(costs.get(1), figure).median(),
                Spread.ofRatios(costs.get(1), costs.get(0), figure).text());
    }

    private Cost measure(Duration window) throws IOException {
        long bytesBefore = crowd.receivedBytes();
        long cpuBefore = node.cpuMillis();
        long end = System.nanoTime() + window.toNanos();
        int changesBefore = changes;
        long followers = 0;
        do {
            Instance instance = graph.firstInstance(changes % graph.fleet().applications());
            followers += crowd.change(node.port(), instance, "mark-" + changes++).length;
        } while (System.nanoTime() < end);
        double count = changes - changesBefore;
        return new Cost(
                followers / count,
                (node.cpuMillis() - cpuBefore) / count,
                (crowd.receivedBytes() - bytesBefore) / count);
    }
}
