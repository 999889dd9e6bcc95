package io.rollcall.benchmarks.scale;

import io.rollcall.benchmarks.Fleet;
import io.rollcall.benchmarks.Pace;
import io.rollcall.benchmarks.Server;
import io.rollcall.benchmarks.Spread;
import io.rollcall.benchmarks.Table;
import io.rollcall.benchmarks.TableReport;
import io.rollcall.benchmarks.load.Load;
import io.rollcall.benchmarks.load.LoadRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Measures one node with growing numbers of watchers without filters: heap per watcher, and how soon they receive a
 * change.
 */
final class ByWatchers {
    private static final Fleet FLEET = new Fleet(10, 100);
    private static final int CHANGES_A_ROUND = 4;
    private static final Duration BETWEEN = Duration.ofMillis(50);

    private ByWatchers() {}

    static void run(ScaleSettings settings, TableReport report) throws IOException {
        Table table = report.table(
                "one node with 1,000 instances, by watchers of all of them",
                "watchers",
                "heap bytes a watcher",
                "first notified, ms",
                "half notified, ms",
                "all notified, ms",
                "CPU ms a change");
        for (int count : settings.watchers()) {
            System.err.println("measuring " + count + " watchers");
            one(settings, table, count);
        }
        table.print();
    }

    private static void one(ScaleSettings settings, Table table, int count) throws IOException {
        try (Server server = Server.rollcall(
                        settings.server(),
                        List.of("-Xmx1g"),
                        "--limits.watchers-per-address",
                        "100000",
                        "--limits.watchers",
                        "100000");
                Crowd crowd = new Crowd()) {
            Load.send(server.port(), 4, LoadRequest.registrations(FLEET));
            long without = server.usage().settledHeap();
            crowd.join(server.port(), count);
            long with = server.usage().settledHeap();
            List<Double> first = new ArrayList<>();
            List<Double> half = new ArrayList<>();
            List<Double> all = new ArrayList<>();
            List<Double> cpu = new ArrayList<>();
            for (int round = -1; round < settings.rounds() * CHANGES_A_ROUND; round++) {
                long before = server.cpuMillis();
                long[] nanos = crowd.change(server.port(), FLEET.instance(0), "mark-" + round + "-");
                Pace.pause(BETWEEN);
                if (round >= 0) {
                    first.add(nanos[0] / 1e6);
                    half.add(nanos[nanos.length / 2] / 1e6);
                    all.add(nanos[nanos.length - 1] / 1e6);
                    cpu.add((double) (server.cpuMillis() - before));
                }
            }
            table.row(
                    count,
                    count < 100 ? "-" : (with - without) / count,
                    Spread.of(first).median(),
                    Spread.of(half).median(),
                    Spread.of(all).median(),
                    cpu.stream().mapToDouble(Double::doubleValue).average().orElse(0));
        }
    }
}
