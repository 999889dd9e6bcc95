package io.rollcall.benchmarks.scale;

import io.rollcall.benchmarks.Figures;
import io.rollcall.benchmarks.Fleet;
import io.rollcall.benchmarks.NodeGroup;
import io.rollcall.benchmarks.Pace;
import io.rollcall.benchmarks.Server;
import io.rollcall.benchmarks.Spread;
import io.rollcall.benchmarks.Table;
import io.rollcall.benchmarks.TableReport;
import io.rollcall.benchmarks.load.Load;
import io.rollcall.benchmarks.load.LoadRequest;
import io.rollcall.benchmarks.load.Pressure;
import io.rollcall.benchmarks.load.Visibility;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import org.HdrHistogram.Histogram;

/**
 * Measures clusters with growing numbers of nodes, each a process: traffic between them, and how soon the last node
 * shows a change.
 */
final class ByNodes {
    private static final List<String> NAMES = List.of("a", "b", "c", "d", "e", "f", "g", "h", "i");
    private static final Fleet FLEET = new Fleet(20, 100);
    private static final double RENEWALS_A_SECOND = 1_000;
    private static final double CHANGES_A_SECOND = 100;
    private static final int WARM_UPS = 3;
    /** Changes are sent in batches, which are larger at higher rates. So the cost of a change depends on the rate. */
    private static final List<Integer> RATES = List.of(100, 1_000, 5_000);

    private static final int NODES_BY_RATES = 3;
    /** Time for delayed messages after a window. */
    private static final Duration DELAYED = Duration.ofMillis(300);

    private ByNodes() {}

    static void run(ScaleSettings settings, TableReport report) throws IOException, InterruptedException {
        Table table = report.table(
                "clusters of 2,000 instances, by nodes",
                "nodes",
                "bytes/s between nodes at rest",
                "CPU ms/s of all nodes at rest",
                "bytes a renewal",
                "CPU µs a renewal",
                "bytes a change",
                "CPU µs a change",
                "visible at the last node: p50 ms",
                "p99 ms");
        Table byRates = report.table(
                "a cluster of " + NODES_BY_RATES + " of 2,000 instances, by changes a second",
                "changes/s",
                "bytes a change",
                "CPU µs a change");
        for (int count : settings.nodes()) {
            System.err.println("measuring " + count + " nodes");
            one(settings, table, byRates, NAMES.subList(0, count));
        }
        table.print();
        byRates.print();
    }

    /** Resources that all nodes used in one window. */
    private record Spent(double bytes, double cpuMicros) {
        /** The cost of one request, without the cost at rest. */
        Spent each(Spent rest, double requests) {
            return new Spent((bytes - rest.bytes) / requests, (cpuMicros - rest.cpuMicros) / requests);
        }
    }

    /** The figures of one round: all nodes at rest, one renewal, one change, and how soon a registration is visible. */
    private record Round(Spent rest, Spent renewal, Spent change, Histogram visible) {}

    private static void one(ScaleSettings settings, Table table, Table byRates, List<String> names)
            throws IOException, InterruptedException {
        try (NodeGroup cluster = new NodeGroup(
                        settings.server(), List.of("-Xmx256m"), names, NodeGroup.Links.COUNTED, name -> List.of())
                .start(names)) {
            Server first = cluster.nodes().get(0);
            Server last = cluster.nodes().get(names.size() - 1);
            Load.send(first.port(), 4, LoadRequest.registrations(FLEET));
            cluster.awaitShown(FLEET.size());
            Supplier<LoadRequest> renewals = Load.inTurns(LoadRequest.renewals(FLEET));
            Supplier<LoadRequest> changes = LoadRequest.endlessChanges(FLEET);
            List<Round> rounds = new ArrayList<>();
            for (int round = -WARM_UPS; round < settings.rounds(); round++) {
                Spent rest = spent(settings, cluster, renewals, 0);
                Spent renewal = each(settings, cluster, rest, renewals, RENEWALS_A_SECOND);
                Spent change = each(settings, cluster, rest, changes, CHANGES_A_SECOND);
                Duration time = settings.window().multipliedBy(2);
                rounds.add(new Round(
                        rest,
                        renewal,
                        change,
                        Visibility.ofNewcomers(first, last, 100_000 + round * 10_000, time)
                                .fromSent()));
            }
            double seconds = settings.window().plus(DELAYED).toMillis() / 1e3;
            table.row(
                    names.size(),
                    median(rounds, round -> round.rest.bytes / seconds),
                    median(rounds, round -> round.rest.cpuMicros / 1e3 / seconds),
                    median(rounds, round -> round.renewal.bytes),
                    median(rounds, round -> round.renewal.cpuMicros),
                    median(rounds, round -> round.change.bytes),
                    median(rounds, round -> round.change.cpuMicros),
                    median(rounds, round -> Figures.millis(round.visible, 50)),
                    median(rounds, round -> Figures.millis(round.visible, 99)));
            if (names.size() == NODES_BY_RATES) {
                for (int rate : RATES) {
                    List<Spent> costs = new ArrayList<>();
                    for (int round = -WARM_UPS; round < settings.rounds(); round++) {
                        costs.add(each(settings, cluster, spent(settings, cluster, changes, 0), changes, rate));
                    }
                    byRates.row(rate, median(costs, Spent::bytes), median(costs, Spent::cpuMicros));
                }
            }
        }
    }

    private static <T> double median(List<T> rounds, ToDoubleFunction<T> figure) {
        return Spread.of(rounds.subList(WARM_UPS, rounds.size()), figure).median();
    }

    private static Spent each(
            ScaleSettings settings, NodeGroup cluster, Spent rest, Supplier<LoadRequest> requests, double rate)
            throws IOException {
        return spent(settings, cluster, requests, rate).each(rest, rate * settings.seconds());
    }

    /** Sends requests to the first node for one window, or none if the rate is 0. */
    private static Spent spent(ScaleSettings settings, NodeGroup cluster, Supplier<LoadRequest> requests, double rate)
            throws IOException {
        long bytes = cluster.carried();
        long cpu = Server.cpuMillis(cluster.nodes());
        if (rate == 0) {
            Pace.pause(settings.window());
        } else {
            Pressure.atRate(cluster.nodes().get(0), 4, requests, rate, settings.window());
        }
        Pace.pause(DELAYED);
        return new Spent(cluster.carried() - bytes, (Server.cpuMillis(cluster.nodes()) - cpu) * 1e3);
    }
}
