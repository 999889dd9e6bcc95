package io.rollcall.benchmarks.scale;

import io.rollcall.benchmarks.Pace;
import io.rollcall.benchmarks.Spread;
import io.rollcall.benchmarks.Table;
import io.rollcall.benchmarks.TableReport;
import io.rollcall.benchmarks.Turns;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.xbill.DNS.Rcode;

/** Compares a fleet with one ten times as large, by the CPU time that a node uses for small requests and while idle. */
final class ByStates {

    /** The number of requests to send before the clock is read again. */
    private static final int BATCH = 100;

    private ByStates() {}

    @FunctionalInterface
    private interface Batch {
        void send(FleetNode node) throws IOException;
    }

    private record Work(String name, Batch batch) {}

    private static final List<Work> WORK = List.of(
            new Work("change, query for its application", node -> node.changeAndResolve("probe", Rcode.NOERROR, BATCH)),
            new Work("change, query for an unknown name", node -> node.changeAndResolve("gone", Rcode.NXDOMAIN, BATCH)),
            new Work(
                    "change, query for a virtual address", node -> node.changeAndResolve("cart", Rcode.NOERROR, BATCH)),
            new Work("read of an application", node -> node.read(BATCH)));

    static void run(ScaleSettings settings, TableReport report) throws IOException, InterruptedException {
        int size = settings.fleet();
        Table table = report.table(
                "one node, by states",
                "state",
                "work",
                "µs of CPU with " + size,
                "µs of CPU with " + 10 * size,
                "ratio");
        for (FleetNode.State state : settings.states()) {
            System.err.println("measuring the state " + state.label);
            try (FleetNode small = new FleetNode(settings.server(), size, state);
                    FleetNode large = new FleetNode(settings.server(), 10 * size, state)) {
                small.fill();
                large.fill();
                small.awaitState();
                large.awaitState();
                measure(
                        settings,
                        List.of(small, large),
                        (work, micros) -> table.row(
                                state.label, work, micros.get(0), micros.get(1), micros.get(1) / micros.get(0)));
                // Check the state again: the run must fail if leases have ended during the measurement.
                small.awaitState();
                large.awaitState();
            } // Print the results so far, because each state takes minutes to measure and the next one may fail.
            table.print();
        }
    }

    private static void measure(ScaleSettings settings, List<FleetNode> nodes, BiConsumer<String, List<Double>> row)
            throws IOException, InterruptedException {
        for (Work work : WORK) {
            Turns.Window<FleetNode, Double> window = (node, round) -> micros(node, work.batch, settings.window());
            row.accept(
                    work.name,
                    Turns.afterWarmUp(nodes, 1, settings.rounds(), window).stream()
                            .map(rounds -> Spread.of(rounds).median())
                            .toList());
        }
        Pace.pause(settings.window());
        List<Long> before = nodes.stream().map(FleetNode::cpuMillis).toList();
        Pace.pause(Duration.ofSeconds(settings.rest()));
        row.accept(
                "second of rest",
                IntStream.range(0, nodes.size())
                        .mapToObj(i -> 1_000.0 * (nodes.get(i).cpuMillis() - before.get(i)) / settings.rest())
                        .toList());
    }

    private static double micros(FleetNode node, Batch batch, Duration window) throws IOException {
        long before = node.cpuMillis();
        long end = System.nanoTime() + window.toNanos();
        int sent = 0;
        do {
            batch.send(node);
            sent += BATCH;
        } while (System.nanoTime() < end);
        return 1_000.0 * (node.cpuMillis() - before) / sent;
    }
}
