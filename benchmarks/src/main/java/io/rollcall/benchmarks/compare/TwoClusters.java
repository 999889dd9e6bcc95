package io.rollcall.benchmarks.compare;

import io.rollcall.benchmarks.Figures;
import io.rollcall.benchmarks.Fleet;
import io.rollcall.benchmarks.Pace;
import io.rollcall.benchmarks.Turns;
import io.rollcall.benchmarks.load.Load;
import io.rollcall.benchmarks.load.LoadRequest;
import io.rollcall.benchmarks.load.Pressure;
import io.rollcall.benchmarks.load.Visibility;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.HdrHistogram.Histogram;

/** Compares two clusters of three nodes: how soon the other nodes show a change, and the cost of renewals. */
final class TwoClusters implements AutoCloseable {
    private static final Fleet FLEET = new Fleet(30, 100);
    private static final double RENEWALS_A_SECOND = 1_000;
    /** Rate for measuring the cost of renewals. High enough that the nodes' cost at rest matters little. */
    private static final int COSTED_RENEWALS_A_SECOND = 2_000;

    /** Long enough for the resolution of CPU time, which is 10 ms. */
    private static final Duration REST_WINDOW = Duration.ofSeconds(5);

    private static final int RESTING_MILLIS_A_SECOND = 400;

    private static final Duration SLICE = Duration.ofMillis(500);
    /** Longer than a Eureka node delays replication to fill a batch. */
    private static final Duration SETTLING = Duration.ofMillis(1_500);

    private final CompareSettings settings;
    private final Reference reference;
    private final Report report;
    private final PerSide<ThreeNodeCluster> clusters;
    private final LeaseRenewal leases;

    TwoClusters(CompareSettings settings, Reference reference, Report report) throws IOException {
        this.settings = settings;
        this.reference = reference;
        this.report = report;
        System.err.println("starting two clusters of three");
        clusters = new PerSide<>(ThreeNodeCluster.rollcall(settings), ThreeNodeCluster.spring(settings, reference));
        leases = new LeaseRenewal(
                clusters.both().stream().map(ThreeNodeCluster::a).toList(), settings.connections());
    }

    void run(boolean quick) throws IOException, InterruptedException {
        leases.register(FLEET);
        for (ThreeNodeCluster cluster : clusters.both()) {
            // Only node C of Eureka has no delaying cache. B received the registrations at the same time.
            cluster.c().awaitShown(FLEET.size());
        }
        warmUp();
        awaitRest();
        visible();
        // The rounds before have given the compilers of Eureka's nodes new work.
        awaitRest();
        watched();
        renewals();
        if (!quick) {
            new SlowPropagation(settings, reference, report, clusters, FLEET).run();
        }
    }

    private void warmUp() throws IOException, InterruptedException {
        List<Supplier<LoadRequest>> kinds =
                List.of(Load.inTurns(LoadRequest.renewals(FLEET)), Load.inTurns(LoadRequest.changes(FLEET)));
        for (ThreeNodeCluster cluster : clusters.both()) {
            System.err.println("warming up a cluster for " + settings.warmUp() + " s");
            long until =
                    System.nanoTime() + Duration.ofSeconds(settings.warmUp()).toNanos();
            for (int i = 0; System.nanoTime() < until; i++) {
                renewIfDue();
                Pressure.atRate(
                        cluster.a(), settings.connections(), kinds.get(i % kinds.size()), RENEWALS_A_SECOND, SLICE);
                if (i % 4 == 3) {
                    Visibility.ofNewcomers(cluster.a(), cluster.b(), 500_000 + i * 100, SLICE);
                }
            }
        }
    }

    /** On slow CPUs, the six JVMs go on compiling and replicating for minutes, which would delay both sides. */
    private void awaitRest() throws IOException {
        double used;
        do {
            renewIfDue();
            used = atRest(clusters.rollcall()) + atRest(clusters.spring());
            System.err.println(
                    "waiting for the clusters to rest; they use " + Math.round(used) + " ms of CPU time a second");
        } while (used > RESTING_MILLIS_A_SECOND);
    }

    private void renewIfDue() throws IOException {
        if (leases.renewIfDue()) {
            Pace.pause(SETTLING);
        }
    }

    private void rounds(List<Row> rows, Turns.Window<Side, double[]> window) throws IOException, InterruptedException {
        System.err.println("measuring: " + rows.get(0).name());
        report.add(Rounds.of(rows, settings.rounds(), (side, round) -> {
            renewIfDue();
            return window.measure(side, round);
        }));
    }

    private void visible() throws IOException, InterruptedException {
        String how =
                "50 new instances a second at A, each asked for at B by GET until it is answered 200; Eureka answers"
                        + " this from its registry, not from its caches";
        rounds(
                List.of(
                        Row.less("registration at A to visible at B: p50", "ms", how),
                        Row.less("registration at A to visible at B: p99", "ms", how)),
                (side, round) -> Row.p50AndP99(Visibility.ofNewcomers(
                        clusters.of(side).a(),
                        clusters.of(side).b(),
                        1_000 + round * 10_000,
                        settings.window().multipliedBy(2))));
    }

    private void watched() throws IOException {
        System.err.println("measuring: our watching client");
        List<Double> p50 = new ArrayList<>();
        List<Double> p99 = new ArrayList<>();
        ThreeNodeCluster ours = clusters.rollcall();
        try (Watching watching = new Watching(ours.a(), ours.b())) {
            watching.measure(settings.window());
            for (int round = 0; round < settings.rounds(); round++) {
                Histogram seen = watching.measure(settings.window().multipliedBy(2));
                p50.add(Figures.millis(seen, 50));
                p99.add(Figures.millis(seen, 99));
            }
        }
        String how = "20 new instances a second at A, and a listener of our client, which watches B; Eureka has nothing"
                + " of the kind: its clients ask each 30 s, see the rows of its clients";
        report.add(List.of(
                Row.less("registration at A to our watching client of B: p50", "ms", how)
                        .measured(p50, List.of()),
                Row.less("registration at A to our watching client of B: p99", "ms", how)
                        .measured(p99, List.of())));
    }

    private void renewals() throws IOException, InterruptedException {
        Duration time = settings.window().multipliedBy(2);
        Supplier<LoadRequest> renewals = Load.inTurns(LoadRequest.renewals(FLEET));
        PerSide<Double> atRest = new PerSide<>(leastAtRest(clusters.rollcall()), leastAtRest(clusters.spring()));
        String how = COSTED_RENEWALS_A_SECOND + " renewals a second at A for " + time.toSeconds() + " s";
        rounds(
                List.of(
                        Row.less(
                                "cluster of three, 1,000 renewals: CPU time",
                                "ms",
                                how
                                        + "; what the three processes used meanwhile, less what they use in as long at rest"),
                        Row.less(
                                "cluster of three, 1,000 renewals: bytes between nodes",
                                "bytes",
                                how + "; all that went between nodes meanwhile, both ways, HTTP included, and also what"
                                        + " they say to each other at rest")),
                (side, round) -> {
                    ThreeNodeCluster cluster = clusters.of(side);
                    Pace.pause(SETTLING);
                    long started = System.nanoTime();
                    long cpu = cluster.cpuMillis();
                    long carried = cluster.carried().getAsLong();
                    Pressure.atRate(cluster.a(), settings.connections(), renewals, COSTED_RENEWALS_A_SECOND, time);
                    Pace.pause(SETTLING);
                    double rest = atRest.of(side) * (System.nanoTime() - started) / 1e9;
                    double thousands = COSTED_RENEWALS_A_SECOND * time.toMillis() / 1e6;
                    return new double[] {
                        (cluster.cpuMillis() - cpu - rest) / thousands,
                        (cluster.carried().getAsLong() - carried) / thousands
                    };
                });
    }

    /** The JIT compiler may work in one window, and cost more there than the renewals that are measured. */
    private double leastAtRest(ThreeNodeCluster cluster) throws IOException {
        double least = Double.MAX_VALUE;
        for (int window = 0; window < 3; window++) {
            renewIfDue();
            least = Math.min(least, atRest(cluster));
        }
        return least;
    }

    /** Processor time of an idle cluster in milliseconds a second. */
    private static double atRest(ThreeNodeCluster cluster) {
        Pace.pause(SETTLING);
        long started = System.nanoTime();
        long cpu = cluster.cpuMillis();
        Pace.pause(REST_WINDOW);
        return (cluster.cpuMillis() - cpu) / ((System.nanoTime() - started) / 1e9);
    }

    @Override
    public void close() {
        clusters.both().forEach(ThreeNodeCluster::close);
    }
}
