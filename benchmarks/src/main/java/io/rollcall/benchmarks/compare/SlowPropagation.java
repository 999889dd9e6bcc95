package io.rollcall.benchmarks.compare;

import io.rollcall.benchmarks.Fleet;
import io.rollcall.benchmarks.Pace;
import io.rollcall.benchmarks.ParallelTasks;
import io.rollcall.benchmarks.Server;
import io.rollcall.benchmarks.load.Load;
import io.rollcall.benchmarks.load.LoadRequest;
import io.rollcall.client.model.Instance;
import io.rollcall.testkit.Instances;
import io.rollcall.testkit.TestProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Measures what takes seconds to minutes, on both sides at the same time: until Spring Cloud clients see a
 * registration, and until a killed instance is removed. All other instances keep renewing.
 */
final class SlowPropagation {
    private static final String APPLICATION = "NEWS";
    /** Renews each of 3,000 instances every 30 s. */
    private static final double RENEWALS_A_SECOND = 100;

    /** Not a multiple of any polling or cache interval. */
    private static final Duration REGISTRATION_INTERVAL = Duration.ofMillis(13_300);

    private static final Duration START = Duration.ofMinutes(2);
    private static final Duration TIMEOUT = Duration.ofSeconds(150);

    private final CompareSettings settings;
    private final Reference reference;
    private final Report report;
    private final PerSide<ThreeNodeCluster> clusters;
    private final Fleet fleet;
    /** The tasks that must end before the other instances may stop renewing. */
    private final AtomicInteger unfinished = new AtomicInteger(3);

    SlowPropagation(
            CompareSettings settings,
            Reference reference,
            Report report,
            PerSide<ThreeNodeCluster> clusters,
            Fleet fleet) {
        this.settings = settings;
        this.reference = reference;
        this.report = report;
        this.clusters = clusters;
        this.fleet = fleet;
    }

    void run() throws IOException, InterruptedException {
        System.err.println(
                "measuring: Spring Cloud's clients, and killed instances until they are gone: some five" + " minutes");
        List<Callable<List<Double>>> tasks = List.of(
                () -> evictions(clusters.rollcall()),
                () -> evictions(clusters.spring()),
                this::clients,
                () -> renew(clusters.rollcall()),
                () -> renew(clusters.spring()));
        List<List<Double>> results = ParallelTasks.run(tasks);
        report.add(List.of(Row.less(
                        "kill -9 of an instance with a lease of 90 s to gone everywhere",
                        "s",
                        "its process is killed right after it registered and renewed once; until GET of it is"
                                + " answered 404 by all three nodes; 3,000 others go on renewing each 30 s")
                .measured(results.get(0), results.get(1))));
    }

    private List<Double> evictions(ThreeNodeCluster cluster) throws IOException {
        List<Double> seconds = EvictionTimes.of(cluster.nodes(), settings.rounds());
        unfinished.decrementAndGet();
        return seconds;
    }

    private List<Double> renew(ThreeNodeCluster cluster) throws IOException {
        try (Load load = new Load(cluster.a().port(), 2, Load.inTurns(LoadRequest.renewals(fleet)))) {
            while (unfinished.get() > 0) {
                load.atRate(RENEWALS_A_SECOND, Duration.ofSeconds(1));
            }
        }
        return List.of();
    }

    /** Clients with the same settings, one on each side. */
    private final class Readers implements AutoCloseable {
        private final Row row;
        private final PerSide<Sightings> seen = new PerSide<>(new Sightings(), new Sightings());
        private final PerSide<TestProcess> processes;

        Readers(Row row, Function<ThreeNodeCluster, Server> node, Map<String, String> properties) {
            this.row = row;
            this.processes =
                    new PerSide<>(start(Side.ROLLCALL, node, properties), start(Side.SPRING, node, properties));
            processes.both().forEach(process -> process.awaitLine(Pattern.compile("READS"), START));
        }

        private TestProcess start(Side side, Function<ThreeNodeCluster, Server> node, Map<String, String> properties) {
            int port = node.apply(clusters.of(side)).port();
            return reference.reader(port, APPLICATION, properties, line -> {
                if (line.startsWith("SEEN ")) {
                    seen.of(side).add(line.substring("SEEN ".length()));
                }
            });
        }

        /** Returns the seconds from each registration until the client saw it. */
        private List<Double> seconds(Side side, List<Long> begun) throws IOException {
            List<Double> seconds = new ArrayList<>();
            for (int round = 0; round < begun.size(); round++) {
                seconds.add((seen.of(side).await("news-" + round, TIMEOUT) - begun.get(round)) / 1e9);
            }
            return seconds;
        }

        @Override
        public void close() {
            processes.both().forEach(TestProcess::close);
        }
    }

    private List<Double> clients() throws IOException {
        String how =
                "Spring Cloud's client %s, in a process of its own, as its DiscoveryClient shows it, looked at each"
                        + " 5 ms; the same client for both sides";
        Row fast = Row.less(
                "registration at A to a fast client of C",
                "s",
                String.format(
                        how, "with registry-fetch-interval-seconds=1, node C of Eureka without its read-only cache"));
        Row slow = Row.less(
                "registration at A to a default client of B",
                "s",
                String.format(how, "as it comes: it asks each 30 s; Eureka's answers are up to 30 s old"));
        try (Readers ofC = new Readers(
                        fast, ThreeNodeCluster::c, Map.of("eureka.client.registry-fetch-interval-seconds", "1"));
                Readers ofB = new Readers(slow, ThreeNodeCluster::b, Map.of())) {
            PerSide<List<Long>> begun = new PerSide<>(new ArrayList<>(), new ArrayList<>());
            for (int round = 0; round < settings.rounds(); round++) {
                Instance instance = Instances.up(APPLICATION, "news-" + round).withLastDirtyTimestamp(Fleet.DIRTY);
                for (Side side : Side.values()) {
                    begun.of(side).add(System.nanoTime());
                    Load.send(clusters.of(side).a().port(), 1, LoadRequest.register(instance));
                }
                Pace.pause(REGISTRATION_INTERVAL);
            }
            for (Readers readers : List.of(ofC, ofB)) {
                report.add(List.of(readers.row.measured(
                        readers.seconds(Side.ROLLCALL, begun.rollcall()),
                        readers.seconds(Side.SPRING, begun.spring()))));
            }
        }
        unfinished.decrementAndGet();
        return List.of();
    }
}
