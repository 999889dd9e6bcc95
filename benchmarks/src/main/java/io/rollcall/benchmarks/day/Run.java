package io.rollcall.benchmarks.day;

import io.rollcall.benchmarks.Disk;
import io.rollcall.benchmarks.Flags;
import io.rollcall.benchmarks.Fleet;
import io.rollcall.benchmarks.Hardware;
import io.rollcall.benchmarks.Spread;
import io.rollcall.benchmarks.StartScript;
import io.rollcall.benchmarks.Table;
import io.rollcall.benchmarks.TableReport;
import io.rollcall.benchmarks.compare.Reference;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** One run of a command. It starts the servers of the sides, and reports their figures side by side. */
final class Run implements AutoCloseable {
    /** The seconds for which both products keep a change in their deltas by default. */
    static final int DEFAULT_RETENTION = 180;

    /** The flags that the commands share. */
    interface Settings {
        /** {@code rollcall}, {@code eureka} or {@code before}. The ratios divide the first side by each other one. */
        List<String> sides();

        Fleet.Shape shape();

        /** Rollcall's JVM flags, after those of its start script. */
        List<String> jvm();

        /** Further JVM flags of the side {@code before}. */
        List<String> beforeJvm();

        List<String> eurekaJvm();

        Path server();

        /** The jar of the side {@code before}: another build, or this one with other JVM flags. */
        Path before();

        Path reference();

        Path out();
    }

    private enum Side {
        ROLLCALL,
        BEFORE,
        EUREKA
    }

    final TableReport report;
    private final Settings settings;
    private final Path folder;
    private final List<Cluster> clusters = new ArrayList<>();

    Run(String command, String[] arguments, Settings settings) throws IOException {
        settings.sides().forEach(Run::side);
        this.settings = settings;
        String machine = Hardware.describe();
        System.out.println(machine);
        report = new TableReport(command + " " + String.join(" ", arguments), machine);
        folder = Files.createTempDirectory("rollcall-benchmark-");
        System.err.println("the logs are in " + folder + ", which stays after a failure");
    }

    private static Side side(String name) {
        return Flags.constant("--sides", Side.values(), name);
    }

    /** How long a change can stay in the deltas of Eureka. */
    static Duration longestInDelta(int retentionSeconds) {
        return deltaTimer(retentionSeconds).plusSeconds(retentionSeconds);
    }

    /**
     * The interval at which Eureka removes old changes: its default of 30 s for the default retention. It shrinks with
     * the retention, so that Eureka's deltas do not grow beside Rollcall's.
     */
    private static Duration deltaTimer(int retentionSeconds) {
        return Duration.ofSeconds(retentionSeconds).dividedBy(6);
    }

    /** Starts one plain node or three secured nodes. They may not answer yet. */
    Cluster start(String name, int nodes, int retentionSeconds) throws IOException {
        Side side = side(name);
        Path own = folder.resolve(clusters.size() + "-" + name);
        Path jar = side == Side.BEFORE ? settings.before() : settings.server();
        Cluster cluster = nodes == 1 ? new PlainNode(own) : new SecuredCluster(jar, own);
        clusters.add(cluster);
        if (side == Side.EUREKA) {
            Reference reference = Reference.find(settings.reference(), own);
            report.fact("compared with", reference.version());
            cluster.startEureka(
                    reference,
                    join(settings.eurekaJvm(), List.of("-XX:+ExitOnOutOfMemoryError")),
                    Map.of(
                            "eureka.server.retention-time-in-m-s-in-delta-queue",
                            retentionSeconds + "000",
                            "eureka.server.delta-retention-timer-interval-in-ms",
                            String.valueOf(deltaTimer(retentionSeconds).toMillis())));
        } else {
            List<String> flags = join(settings.jvm(), side == Side.BEFORE ? settings.beforeJvm() : List.of());
            cluster.startRollcall(jar, StartScript.flags(jar, flags), "--delta.retention=" + retentionSeconds + "s");
        }
        return cluster;
    }

    private static List<String> join(List<String> first, List<String> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    /** Adds a table with a column for each side and for each ratio. */
    Table table(String name) {
        List<String> sides = settings.sides();
        List<String> columns = new ArrayList<>(join(List.of("less is better"), sides));
        sides.stream().skip(1).forEach(other -> columns.add(sides.get(0) + " / " + other));
        return report.table(name, columns.toArray(String[]::new));
    }

    /** Adds a row to a {@link #table}, from the rounds of each side. */
    static <T> void row(Table table, String name, List<List<T>> sides, ToDoubleFunction<T> figure) {
        List<String> cells = new ArrayList<>(List.of(name));
        sides.forEach(rounds -> cells.add(Spread.of(rounds, figure).text()));
        for (List<T> other : sides.subList(1, sides.size())) {
            cells.add(Spread.ofRatios(sides.get(0), other, figure).text());
        }
        table.row(cells.toArray());
    }

    /** Writes the report. Its file has this name, followed by an unusual shape. */
    void write(String name) throws IOException {
        String shape = settings.shape() == Fleet.Shape.USUAL ? "" : "-" + Flags.word(settings.shape());
        report.write(Files.createDirectories(settings.out()).resolve(name + shape + ".json"));
    }

    /** Ends the servers, and removes their files and logs. */
    void cleanUp() throws IOException {
        close();
        Disk.remove(folder);
    }

    @Override
    public void close() {
        clusters.forEach(Cluster::close);
        clusters.clear();
    }
}
