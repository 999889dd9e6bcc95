package io.rollcall.benchmarks.crashes;

import io.rollcall.benchmarks.Figures;
import io.rollcall.benchmarks.Fleet;
import io.rollcall.benchmarks.NodeGroup;
import io.rollcall.benchmarks.Pace;
import io.rollcall.benchmarks.Server;
import io.rollcall.benchmarks.StartScript;
import io.rollcall.benchmarks.Table;
import io.rollcall.benchmarks.TableReport;
import io.rollcall.benchmarks.Turns;
import io.rollcall.benchmarks.load.LoadRequest;
import io.rollcall.client.model.Instance;
import io.rollcall.testkit.HttpConnection;
import io.rollcall.testkit.Ports;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Compares the CPU time of two builds, with instances that crash detection covers. It covers none in {@code load builds},
 * because their addresses are fictitious.
 */
final class DetectionCost {
    private static final int CONNECTIONS = 8;
    private static final int NEWCOMERS = 2_000;

    /** Shorter than the renewal interval, so that no instance becomes late. */
    private static final Duration IDLE = Duration.ofSeconds(20);

    /** A node, with connections that stay open because a close would start connects. */
    private static final class Side implements AutoCloseable {
        final Server node;
        private final List<HttpConnection> connections = new ArrayList<>();

        Side(Path jar, List<String> jvm) throws IOException {
            node = Server.rollcall(jar, StartScript.flags(jar, jvm), "--delta.retention", "2s");
            for (int i = 0; i < CONNECTIONS; i++) {
                connections.add(node.connect());
                // A node soon closes a connection that has had no request.
                connections.get(i).ask(HttpConnection.get("/health/ready"));
            }
        }

        /** Each instance stays on one connection, as a real client does. */
        void send(LoadRequest[] all) throws IOException {
            for (int i = 0; i < all.length + CONNECTIONS; i++) {
                HttpConnection connection = connections.get(i % CONNECTIONS);
                if (i >= CONNECTIONS) {
                    LoadRequest earlier = all[i - CONNECTIONS];
                    connection.read().expect(earlier.expected(), earlier.name());
                }
                if (i < all.length) {
                    connection.send(all[i].bytes());
                }
            }
        }

        double microsEach(LoadRequest[] all, Duration shortest) throws IOException {
            long before = node.cpuMillis();
            long count = 0;
            for (long end = System.nanoTime() + shortest.toNanos(); System.nanoTime() - end < 0; count += all.length) {
                send(all);
            }
            return (node.cpuMillis() - before) * 1_000.0 / count;
        }

        @Override
        public void close() throws IOException {
            try (node) {
                for (HttpConnection connection : connections) {
                    connection.close();
                }
            }
        }
    }

    private interface Work {
        void run() throws IOException;
    }

    private final CrashesSettings settings;
    private final Table table;

    /** This build, and then the other. */
    private final List<Side> sides;

    private final List<Instance> settled;
    private final List<Instance> newcomers;
    private final LoadRequest[] renewals;
    private final Listeners listeners;

    private DetectionCost(CrashesSettings settings, Table table, List<Side> sides) throws IOException {
        this.settings = settings;
        this.table = table;
        this.sides = sides;
        Fleet fleet = Fleet.of(settings.instances() + NEWCOMERS);
        int port = Ports.free();
        List<Instance> all = IntStream.range(0, fleet.size())
                .mapToObj(i -> fleet.onLoopback(i, port))
                .collect(Collectors.toCollection(ArrayList::new));
        Collections.shuffle(all, new Random(1));
        newcomers = all.subList(0, NEWCOMERS);
        settled = all.subList(NEWCOMERS, all.size());
        renewals = requests(settled, LoadRequest::renew);
        listeners = Listeners.open(all);
    }

    static void run(CrashesSettings settings, TableReport report) throws IOException, InterruptedException {
        Table table = report.table("CPU time with covered instances", "figure", "now", "before", "ratio");
        try (Side now = new Side(settings.server(), settings.jvm());
                Side before = new Side(settings.before(), settings.jvm())) {
            new DetectionCost(settings, table, List.of(now, before)).measure();
        } finally {
            table.print();
        }
    }

    private void measure() throws IOException, InterruptedException {
        sendToBoth(requests(settled, LoadRequest::register));
        NodeGroup.await("all instances to be covered", () -> {
            sendToBoth(renewals);
            return Gauge.COVERED.at(List.of(sides.get(0).node)) == settled.size();
        });
        int connects = listeners.accepted();
        requestRow("µs of a renewal", renewals);
        requestRow(
                "µs of a registration that changes metadata",
                Stream.of("1", "2")
                        .flatMap(version ->
                                settled.stream().map(instance -> instance.withMoreMetadata(Map.of("version", version))))
                        .map(LoadRequest::register)
                        .toArray(LoadRequest[]::new));
        idleRow();
        Figures.say("connects to the settled fleet: %d", listeners.accepted() - connects);
        newcomerRow();
    }

    private void requestRow(String name, LoadRequest[] requests) throws IOException, InterruptedException {
        Duration time = Duration.ofSeconds(settings.seconds());
        row(name, Turns.measure(sides, 2 * settings.rounds(), (side, round) -> side.microsEach(requests, time)));
    }

    private void idleRow() throws IOException {
        List<List<Double>> figures = List.of(new ArrayList<>(), new ArrayList<>());
        for (int round = 0; round <= settings.rounds(); round++) {
            addMillis(figures, 1.0 / IDLE.toSeconds(), () -> Pace.pause(IDLE));
        }
        row("ms a second of an idle node", figures);
    }

    private void newcomerRow() throws IOException {
        List<List<Double>> figures = List.of(new ArrayList<>(), new ArrayList<>());
        for (int round = 1; round <= 2 * settings.rounds(); round++) {
            // The processes are an hour apart, so that they are no crash loop.
            long dirty = Fleet.DIRTY + Duration.ofHours(round).toMillis();
            int connects = listeners.accepted() + NEWCOMERS;
            addMillis(figures, 1_000.0 / NEWCOMERS, () -> {
                sendToBoth(
                        requests(newcomers, instance -> LoadRequest.register(instance.withLastDirtyTimestamp(dirty))));
                NodeGroup.await("the first connects", () -> listeners.accepted() >= connects);
            });
            sendToBoth(requests(newcomers, LoadRequest::cancel));
        }
        row("µs of a new process, until its first connect", figures);
    }

    /** Measures both nodes at the same time, and adds each one's CPU milliseconds times the factor. */
    private void addMillis(List<List<Double>> figures, double factor, Work work) throws IOException {
        sendToBoth(renewals);
        long[] before = sides.stream().mapToLong(side -> side.node.cpuMillis()).toArray();
        work.run();
        for (int i = 0; i < before.length; i++) {
            figures.get(i).add((sides.get(i).node.cpuMillis() - before[i]) * factor);
        }
    }

    /** Uses only the last rounds, because the earlier ones warm up the nodes. */
    private void row(String name, List<List<Double>> figures) {
        int end = figures.get(0).size();
        table.compare(
                name,
                figures.stream()
                        .map(rounds -> rounds.subList(end - settings.rounds(), end))
                        .toList(),
                Double::doubleValue);
        System.err.println("measured: " + name);
    }

    private void sendToBoth(LoadRequest[] requests) throws IOException {
        for (Side side : sides) {
            side.send(requests);
        }
    }

    private static LoadRequest[] requests(List<Instance> instances, Function<Instance, LoadRequest> request) {
        return instances.stream().map(request).toArray(LoadRequest[]::new);
    }
}
