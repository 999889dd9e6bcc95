package io.rollcall.benchmarks.compare;

import io.rollcall.benchmarks.Fleet;
import io.rollcall.benchmarks.Server;
import io.rollcall.benchmarks.Turns;
import io.rollcall.benchmarks.load.Load;
import io.rollcall.benchmarks.load.LoadRequest;
import io.rollcall.benchmarks.load.Pressure;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Measures requests to one node of each side: throughput, CPU time per request, and latency. */
final class OneNode implements AutoCloseable {
    private static final int RETENTION_SECONDS = 10;
    private static final Fleet SMALL = new Fleet(10, 100);
    private static final Fleet LARGE = new Fleet(100, 100);
    private static final Duration SLICE = Duration.ofMillis(500);
    private static final double RENEWALS_A_SECOND = 1_000;
    private static final double READS_A_SECOND = 100;

    private final CompareSettings settings;
    private final boolean quick;
    private final Report report;
    private final PerSide<Server> defaults;
    /** The same Rollcall server, and a Spring server without the cache that delays its answers. */
    private final PerSide<Server> fresh;
    /** Rollcall without the fast lane, so that its resources answer all requests. Not used in a quick run. */
    private final PerSide<Server> resources;

    private final List<Server> all;
    private final LeaseRenewal leases;
    private final Map<Integer, Supplier<LoadRequest>> changes = new HashMap<>();
    private Fleet fleet = SMALL;

    OneNode(CompareSettings settings, boolean quick, Servers servers, Report report) throws IOException {
        this.settings = settings;
        this.quick = quick;
        this.report = report;
        List<String> flags = settings.jvm();
        defaults = new PerSide<>(
                servers.withRetention(Side.ROLLCALL, flags, RETENTION_SECONDS),
                servers.withRetention(Side.SPRING, flags, RETENTION_SECONDS));
        fresh = new PerSide<>(defaults.rollcall(), servers.freshSpring(flags, RETENTION_SECONDS));
        List<String> withoutLane = new ArrayList<>(flags);
        withoutLane.add("-Drollcall.lane=off");
        resources = quick
                ? defaults
                : new PerSide<>(
                        servers.withRetention(Side.ROLLCALL, withoutLane, RETENTION_SECONDS), defaults.spring());
        all = Stream.of(defaults.rollcall(), defaults.spring(), fresh.spring(), resources.rollcall())
                .distinct()
                .toList();
        leases = new LeaseRenewal(all, settings.connections());
        for (Server server : all) {
            server.awaitAnswer("/eureka/apps");
        }
    }

    void run() throws IOException, InterruptedException {
        fill(quick ? LARGE : SMALL);
        warmUp();
        awaitShown();
        if (!quick) {
            fullReads("1,000");
            changingReads("full read, 1,000 instances, while 10 change a second", fresh, LoadRequest.full());
            fill(LARGE);
            awaitShown();
        }
        renewals("renew", defaults);
        if (!quick) {
            renewals("renew, by the resource alone", resources);
        }
        registrations();
        fullReads("10,000");
        changingReads("full read, 10,000 instances, while 10 change a second", fresh, LoadRequest.full());
        if (!quick) {
            oneApplication();
        }
        changingReads("delta, while 10 of 10,000 change a second", fresh, LoadRequest.delta());
        if (!quick) {
            changingReads("full read, 10,000 instances, while 10 change a second", defaults, LoadRequest.full());
            changingReads("delta, while 10 of 10,000 change a second", defaults, LoadRequest.delta());
            latencies();
        }
    }

    private void fill(Fleet larger) throws IOException {
        fleet = larger;
        leases.register(fleet);
        all.forEach(server -> changes.put(server.port(), LoadRequest.endlessChanges(fleet)));
    }

    /** Waits until all servers show all instances. Answers of a Eureka server may be 30 s old. */
    private void awaitShown() throws IOException {
        for (Server server : all) {
            server.awaitShown(fleet.size());
        }
    }

    /** Warms up all servers with the requests of the measurement. A JVM that still compiles is several times slower. */
    private void warmUp() throws IOException {
        List<Supplier<LoadRequest>> kinds = List.of(
                Load.inTurns(LoadRequest.renewals(fleet)),
                Load.inTurns(LoadRequest.changes(fleet)),
                LoadRequest::full,
                LoadRequest::delta,
                () -> LoadRequest.application(fleet.instance(0).app()));
        for (Server server : all) {
            System.err.println("warming up " + server.name() + " for " + settings.warmUp() + " s");
            long until =
                    System.nanoTime() + Duration.ofSeconds(settings.warmUp()).toNanos();
            for (int i = 0; System.nanoTime() < until; i++) {
                leases.renewIfDue();
                Pressure.closed(server, settings.connections(), kinds.get(i % kinds.size()), SLICE);
            }
        }
    }

    /** Measures rows. The first window of each side does not count. */
    private void measure(List<Row> rows, Turns.Window<Side, double[]> window) throws IOException, InterruptedException {
        System.err.println("measuring: " + rows.get(0).name());
        for (Side side : Side.values()) {
            window.measure(side, 0);
        }
        report.add(Rounds.of(rows, settings.rounds(), (side, round) -> {
            leases.renewIfDue();
            return window.measure(side, round);
        }));
    }

    /** @param requests one supplier for each side, which continues in the next window where it stopped */
    private void closed(List<Row> rows, PerSide<Server> servers, PerSide<Supplier<LoadRequest>> requests)
            throws IOException, InterruptedException {
        measure(
                rows,
                (side, round) -> Pressure.closed(
                                servers.of(side), settings.connections(), requests.of(side), settings.window())
                        .figures());
    }

    private static PerSide<Supplier<LoadRequest>> each(LoadRequest... requests) {
        return new PerSide<>(Load.inTurns(requests), Load.inTurns(requests));
    }

    private static List<Row> rateAndCost(String what, String how) {
        Row rate = Row.more(what, "requests/s", how);
        Row cost = Row.less(what + ": CPU time", "µs a request", how + "; what the server's process used");
        return List.of(rate, cost);
    }

    private void renewals(String what, PerSide<Server> servers) throws IOException, InterruptedException {
        String how = "PUT of one of 10,000 instances in an order that jumps about, each answered 200; closed loop";
        closed(rateAndCost(what, how), servers, each(LoadRequest.renewals(fleet)));
    }

    private void registrations() throws IOException, InterruptedException {
        String how = "POST of 1.2 KB of JSON that changes the metadata of one of 10,000 instances, each answered 204;"
                + " closed loop";
        closed(rateAndCost("register", how), defaults, each(LoadRequest.changes(fleet)));
    }

    private void fullReads(String count) throws IOException, InterruptedException {
        String how = "GET of all instances, gzip, nothing changing, so both answer from their caches; closed" + " loop";
        closed(rateAndCost("full read, " + count + " instances", how), defaults, each(LoadRequest.full()));
    }

    private void oneApplication() throws IOException, InterruptedException {
        String how = "GET with Accept-Encoding: gzip; Eureka answers this one without compression; closed loop";
        LoadRequest read = LoadRequest.application(fleet.instance(0).app());
        closed(rateAndCost("one application of 100 instances", how), defaults, each(read));
    }

    private void changingReads(String what, PerSide<Server> servers, LoadRequest read)
            throws IOException, InterruptedException {
        boolean newest = servers.equals(fresh);
        boolean delta = read.name().equals("delta");
        String how = "GET, gzip, while another connection registers ten changed instances a second; closed loop; "
                + (newest
                        ? "fresh: Eureka's read-only cache is off, so that its answers are as new as Rollcall's"
                        : "Eureka as it comes: its answers are up to 30 s old, Rollcall's are not")
                + (delta ? "; a delta covers the last 10 s, some 100 changes" : "");
        measure(
                rateAndCost(what + (newest ? ", fresh" : ", Eureka's up to 30 s old"), how),
                (side, round) -> Pressure.whileChanging(
                                servers.of(side),
                                settings.connections(),
                                () -> read,
                                Objects.requireNonNull(
                                        changes.get(servers.of(side).port())),
                                settings.window())
                        .figures());
    }

    private void latencies() throws IOException, InterruptedException {
        latency("renew at 1,000 a second", RENEWALS_A_SECOND, LoadRequest.renewals(fleet));
        latency("full read of 10,000 at 100 a second", READS_A_SECOND, LoadRequest.full());
    }

    private void latency(String what, double rate, LoadRequest... requests) throws IOException, InterruptedException {
        String how = "at a fixed rate; time counts from when a request was due, so that a server that stalls is"
                + " charged with all who would have come meanwhile";
        PerSide<Supplier<LoadRequest>> suppliers = each(requests);
        measure(
                List.of(Row.less(what + ": p50", "ms", how), Row.less(what + ": p99", "ms", how)),
                (side, round) -> Row.p50AndP99(Pressure.atRate(
                                defaults.of(side), settings.connections(), suppliers.of(side), rate, settings.window())
                        .latency()));
    }

    @Override
    public void close() {
        all.forEach(Server::close);
    }
}
