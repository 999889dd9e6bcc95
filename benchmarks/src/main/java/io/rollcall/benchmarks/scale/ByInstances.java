package io.rollcall.benchmarks.scale;

import io.rollcall.benchmarks.Fleet;
import io.rollcall.benchmarks.Pace;
import io.rollcall.benchmarks.Server;
import io.rollcall.benchmarks.Spread;
import io.rollcall.benchmarks.Table;
import io.rollcall.benchmarks.TableReport;
import io.rollcall.benchmarks.load.Load;
import io.rollcall.benchmarks.load.LoadRequest;
import io.rollcall.benchmarks.load.Pressure;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.LeaseTerms;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;

/** Measures one node with growing numbers of instances: heap per instance, and the cost of requests. */
final class ByInstances {
    private static final List<String> FLAGS = List.of("-Xmx4g", "-XX:+UseG1GC");
    private static final int CONNECTIONS = 8;
    private static final int BASE = 200;
    /**
     * A long lease: this program shares two processors with the server and cannot renew a million instances within 90
     * s.
     */
    private static final LeaseTerms LONG = new LeaseTerms(30, 600);

    private static final Duration AFTER_RETENTION = Duration.ofSeconds(3);

    private ByInstances() {}

    static void run(ScaleSettings settings, TableReport report) throws IOException {
        Table table = report.table(
                "one node, by instances",
                "instances",
                "registrations/s while filling",
                "heap bytes an instance",
                "renewals/s",
                "µs of CPU a renewal",
                "full reads/s",
                "µs of CPU a full read",
                "MB of a full read",
                "change and full read after it, ms");
        for (int count : settings.instances()) {
            System.err.println("measuring " + count + " instances");
            one(settings, table, count);
        }
        table.print();
    }

    private static void one(ScaleSettings settings, Table table, int count) throws IOException {
        Fleet fleet = new Fleet(count / 100, 100);
        try (Server server = Server.rollcall(settings.server(), FLAGS, "--delta.retention", "2s")) {
            fill(server, fleet, 0, BASE);
            ask(server);
            Pace.pause(AFTER_RETENTION);
            long base = server.usage().settledHeap();
            long started = System.nanoTime();
            fill(server, fleet, BASE, count);
            double filling = (count - BASE) / ((System.nanoTime() - started) / 1e9);
            server.awaitShown(count);
            Pace.pause(AFTER_RETENTION);
            List<Double> heap = new ArrayList<>();
            for (int round = 0; round < settings.rounds(); round++) {
                ask(server);
                heap.add((double) (server.usage().settledHeap() - base) / (count - BASE));
            }
            SplittableRandom random = new SplittableRandom(count);
            List<Pressure.Cost> renew =
                    rounds(settings, server, () -> LoadRequest.renew(instance(fleet, random.nextInt(count))));
            List<Pressure.Cost> read = rounds(settings, server, LoadRequest::full);
            table.row(
                    count,
                    filling,
                    Spread.of(heap).median(),
                    Spread.of(renew, Pressure.Cost::perSecond).median(),
                    Spread.of(renew, Pressure.Cost::cpuMicros).median(),
                    Spread.of(read, Pressure.Cost::perSecond).median(),
                    Spread.of(read, Pressure.Cost::cpuMicros).median(),
                    bytes(server) / 1e6,
                    afterChange(settings, server, fleet));
        }
    }

    private static Instance instance(Fleet fleet, int i) {
        return fleet.instance(i).withLease(LONG);
    }

    private static void fill(Server server, Fleet fleet, int from, int to) throws IOException {
        Load.send(List.of(server.port()), CONNECTIONS, to - from, i -> LoadRequest.register(instance(fleet, from + i)));
    }

    private static void ask(Server server) throws IOException {
        Load.send(server.port(), 1, LoadRequest.full(), LoadRequest.delta());
    }

    /** Returns the windows of all rounds, after one that does not count. */
    private static List<Pressure.Cost> rounds(ScaleSettings settings, Server server, Supplier<LoadRequest> requests)
            throws IOException {
        List<Pressure.Cost> costs = new ArrayList<>();
        for (int round = 0; round <= settings.rounds(); round++) {
            costs.add(Pressure.closed(server, CONNECTIONS, requests, settings.window()));
        }
        return costs.subList(1, costs.size());
    }

    private static double bytes(Server server) throws IOException {
        try (Load load = new Load(server.port(), 1, LoadRequest::full)) {
            return load.once().bytes();
        }
    }

    /** Time of a change and the full read after it, which renders the changed part. */
    private static double afterChange(ScaleSettings settings, Server server, Fleet fleet) throws IOException {
        Supplier<LoadRequest> changes = LoadRequest.endlessChanges(fleet);
        List<Double> millis = new ArrayList<>();
        for (int round = 0; round < 4 * settings.rounds(); round++) {
            long started = System.nanoTime();
            Load.send(server.port(), 1, changes.get(), LoadRequest.full());
            millis.add((System.nanoTime() - started) / 1e6);
        }
        return Spread.of(millis).median();
    }
}
