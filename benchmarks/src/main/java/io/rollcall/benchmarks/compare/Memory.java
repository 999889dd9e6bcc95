package io.rollcall.benchmarks.compare;

import io.rollcall.benchmarks.Fleet;
import io.rollcall.benchmarks.Pace;
import io.rollcall.benchmarks.Server;
import io.rollcall.benchmarks.load.Load;
import io.rollcall.benchmarks.load.LoadRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/**
 * Measures the heap per instance: the used heap of a fresh server after full collections, minus that with 200
 * instances, when all code has run once. All answers are read before each measurement, so that the server's caches are
 * included.
 */
final class Memory {
    private static final int BASE = 200;
    private static final List<String> FLAGS = List.of("-Xmx4g", "-XX:+UseG1GC");
    private static final int RETENTION_SECONDS = 2;
    private static final Duration AFTER_RETENTION = Duration.ofSeconds(RETENTION_SECONDS + 3);

    private static final List<Integer> COUNTS = List.of(1_000, 10_000, 100_000);
    private static final Fleet WHOLE = new Fleet(1_000, 100);

    private Memory() {}

    static void run(CompareSettings settings, Servers servers, Report report) throws IOException {
        List<List<Double>> ours = measure(Side.ROLLCALL, settings, servers);
        List<List<Double>> theirs = measure(Side.SPRING, settings, servers);
        for (int i = 0; i < COUNTS.size(); i++) {
            Row row = Row.less(
                    String.format(Locale.ROOT, "heap per instance, %,d instances", COUNTS.get(i)),
                    "bytes",
                    "heap in use by jcmd GC.heap_info after two GC.run, less that with 200 instances, by the instances"
                            + " between; with full answer, delta and one application asked for before, -Xmx4g; the"
                            + " rounds are readings of one registry");
            report.add(List.of(row.measured(ours.get(i), theirs.get(i))));
        }
    }

    /** Returns the readings for each number of instances. */
    private static List<List<Double>> measure(Side side, CompareSettings settings, Servers servers) throws IOException {
        List<List<Double>> all = new ArrayList<>();
        try (Server server = servers.withRetention(side, FLAGS, RETENTION_SECONDS)) {
            server.awaitAnswer("/eureka/apps");
            grow(server, settings, 0, BASE);
            long base = server.usage().settledHeap();
            int registered = BASE;
            for (int count : COUNTS) {
                System.err.println("measuring: heap of " + side.label() + " with " + count + " instances");
                grow(server, settings, registered, count);
                registered = count;
                List<Double> readings = new ArrayList<>();
                for (int round = 0; round < settings.rounds(); round++) {
                    ask(server);
                    readings.add((double) (server.usage().settledHeap() - base) / (count - BASE));
                }
                all.add(readings);
            }
        }
        return all;
    }

    private static void grow(Server server, CompareSettings settings, int from, int to) throws IOException {
        LoadRequest[] requests = IntStream.range(from, to)
                .mapToObj(i -> LoadRequest.register(WHOLE.instance(i)))
                .toArray(LoadRequest[]::new);
        Load.send(server.port(), settings.connections(), requests);
        server.awaitShown(to);
        Pace.pause(AFTER_RETENTION);
        ask(server);
    }

    private static void ask(Server server) throws IOException {
        LoadRequest application = LoadRequest.application(WHOLE.instance(0).app());
        Load.send(server.port(), 1, LoadRequest.full(), LoadRequest.delta(), application);
    }
}
