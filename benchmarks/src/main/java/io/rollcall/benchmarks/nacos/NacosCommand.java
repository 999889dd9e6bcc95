package io.rollcall.benchmarks.nacos;

import io.rollcall.benchmarks.Disk;
import io.rollcall.benchmarks.Figures;
import io.rollcall.benchmarks.Flags;
import io.rollcall.benchmarks.Flags.Default;
import io.rollcall.benchmarks.Pace;
import io.rollcall.benchmarks.ProcessUsage;
import io.rollcall.benchmarks.Server;
import io.rollcall.benchmarks.Spread;
import io.rollcall.benchmarks.StartScript;
import io.rollcall.benchmarks.Table;
import io.rollcall.benchmarks.TableReport;
import io.rollcall.benchmarks.Turns;
import io.rollcall.testkit.Ports;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Compares a node with a Nacos server that runs on this machine, is newly started, and needs no login. */
public record NacosCommand(NacosSettings settings) {
    private static final double MIB = 1 << 20;
    private static final int INSTANCES_A_SERVICE = 10;
    private static final int WRITERS = 32;
    private static final int SERVICES_A_WRITER = 100;

    /** The flags. {@code address} and {@code pid} are those of the Nacos server; {@code changes} is for each round. */
    public record NacosSettings(
            @Default("127.0.0.1:8848") String address,
            @Default("0") int pid,
            @Default("5000") int connections,
            @Default("15") int warmUp,
            @Default("3") int rounds,
            @Default("5") int seconds,
            @Default("10") int changes,
            @Default("server/target/rollcall.jar") Path server,
            @Default("benchmarks/results") Path out) {}

    private record Target(String host, int port, ProcessUsage usage) {
        NacosConnection connect(Consumer<String> pushes) {
            return new NacosConnection(host, port, pushes);
        }
    }

    private record Footprint(double residentMib, double heapMib, long open) {}

    private record Writes(double perSecond, double cpuMicros) {}

    public static void run(String[] arguments) throws IOException, InterruptedException {
        NacosSettings settings = Flags.read(NacosSettings.class, List.of(arguments), Map.of());
        if (ProcessHandle.of(settings.pid()).isEmpty() || settings.pid() == 0) {
            throw new IllegalArgumentException(
                    "--pid must be the process id of the Nacos server at " + settings.address());
        }
        URI nacos = URI.create("http://" + settings.address());
        TableReport report = TableReport.begin("nacos", arguments);
        int port = Ports.freePair(1_000);
        Path folder = Files.createTempDirectory("rollcall-benchmark-");
        try (Server node = Server.rollcall(
                settings.server(),
                StartScript.flags(settings.server(), List.of()),
                "--nacos.port=" + port,
                "--data-dir=" + folder)) {
            node.awaitListening();
            node.awaitAnswer("/health/ready");
            new NacosCommand(settings)
                    .compare(
                            List.of(
                                    new Target("127.0.0.1", port, node.usage()),
                                    new Target(nacos.getHost(), nacos.getPort(), new ProcessUsage(settings.pid()))),
                            report.table("Nacos clients over gRPC", "figure", "Rollcall", "Nacos", "ratio"));
            report.write(Files.createDirectories(settings.out()).resolve("nacos.json"));
        } finally {
            Disk.remove(folder);
        }
    }

    private void compare(List<Target> sides, Table table) throws IOException, InterruptedException {
        // First, because the garbage of the other measurements enlarges the heaps.
        List<List<Footprint>> memory = Turns.measure(sides, 1, (side, round) -> footprint(side));
        table.compare("resident MiB with " + settings.connections() + " connections", memory, Footprint::residentMib);
        table.compare("live heap MiB with them", memory, Footprint::heapMib);
        // A busy server closes connections whose answer to its detection request it reads too late.
        table.compare("connections still open then", memory, Footprint::open);

        List<List<Double>> delays = Turns.measure(sides, settings.rounds(), (side, round) -> pushMillis(side, round));
        table.compare("ms from a change to a subscriber, median", delays, Double::doubleValue);

        List<List<NacosConnection>> writers = sides.stream()
                .map(side -> Stream.generate(() -> side.connect(push -> {}))
                        .limit(WRITERS)
                        .toList())
                .toList();
        Turns.measure(sides, 1, (side, round) -> writes(side, writers.get(sides.indexOf(side)), settings.warmUp()));
        List<List<Writes>> writes = Turns.measure(
                sides,
                settings.rounds(),
                (side, round) -> writes(side, writers.get(sides.indexOf(side)), settings.seconds()));
        writers.forEach(all -> all.forEach(NacosConnection::close));
        table.compare("registrations a second", writes, Writes::perSecond);
        table.compare("CPU µs a registration", writes, Writes::cpuMicros);
        table.print();
        Figures.say("Load average: %.1f", Figures.loadAverage());
    }

    /** Each connection registers one instance, and subscribes to another service. */
    private Footprint footprint(Target side) throws IOException {
        List<NacosConnection> open = new ArrayList<>();
        try {
            for (int i = 0; i < settings.connections(); i++) {
                NacosConnection connection = side.connect(push -> {});
                open.add(connection);
                int service = i / INSTANCES_A_SERVICE;
                join(connection.register("connected-" + service, 1 + i % INSTANCES_A_SERVICE, 0));
                join(connection.subscribe("connected-" + Math.max(0, service - 1)));
            }
            Pace.pause(Duration.ofSeconds(settings.seconds()));
            double residentMib = side.usage().residentMib();
            long stillOpen = open.stream().filter(each -> !each.hasEnded()).count();
            return new Footprint(
                    residentMib,
                    Figures.find(side.usage().jcmd("GC.class_histogram"), "Total\\s+\\d+\\s+(\\d+)") / MIB,
                    stillOpen);
        } finally {
            open.forEach(NacosConnection::close);
        }
    }

    /** Measures from the start of a registration to the arrival of its push at another connection. */
    private double pushMillis(Target side, int round) throws InterruptedException {
        record Arrival(long nanos, String push) {}
        BlockingQueue<Arrival> arrivals = new LinkedBlockingQueue<>();
        List<Double> millis = new ArrayList<>();
        try (NacosConnection subscriber = side.connect(push -> arrivals.add(new Arrival(System.nanoTime(), push)));
                NacosConnection writer = side.connect(push -> {})) {
            join(subscriber.subscribe("pushed-" + round));
            // A Nacos server pushes once after each subscription, which would carry the first change early.
            Pace.pause(Duration.ofSeconds(1));
            for (int version = 0; version < settings.changes(); version++) {
                long begin = System.nanoTime();
                join(writer.register("pushed-" + round, 1, version));
                Arrival arrival;
                do {
                    arrival = Objects.requireNonNull(arrivals.poll(1, TimeUnit.MINUTES), "no push within a minute");
                } while (!arrival.push().contains("v" + version + "."));
                millis.add((arrival.nanos() - begin) / 1e6);
                Pace.pause(Duration.ofMillis(100));
            }
        }
        return Spread.of(millis).median();
    }

    /** Each writer has one registration in flight, and each registration changes an instance. */
    private static Writes writes(Target side, List<NacosConnection> writers, int seconds) {
        LongAdder count = new LongAdder();
        long cpuMillis = side.usage().cpuMillis();
        long begin = System.nanoTime();
        List<CompletableFuture<Void>> finished = new ArrayList<>();
        for (int i = 0; i < writers.size(); i++) {
            Writer writer = new Writer(
                    writers.get(i), i + 1, begin + seconds * 1_000_000_000L, count, new CompletableFuture<>());
            writer.next(0);
            finished.add(writer.finished());
        }
        finished.forEach(
                writer -> writer.orTimeout(seconds + 60L, TimeUnit.SECONDS).join());
        double perSecond = count.sum() * 1e9 / (System.nanoTime() - begin);
        // A server may finish the work of a registration after its answer.
        Pace.pause(Duration.ofSeconds(1));
        return new Writes(perSecond, (side.usage().cpuMillis() - cpuMillis) * 1e3 / count.sum());
    }

    private record Writer(
            NacosConnection connection, int port, long until, LongAdder count, CompletableFuture<Void> finished) {
        void next(int number) {
            var _ = connection
                    .register("written-" + number % SERVICES_A_WRITER, port, System.nanoTime())
                    .whenComplete((done, failure) -> {
                        count.increment();
                        if (failure != null) {
                            finished.completeExceptionally(failure);
                        } else if (System.nanoTime() < until) {
                            next(number + 1);
                        } else {
                            finished.complete(null);
                        }
                    });
        }
    }

    private static void join(CompletableFuture<Void> answer) {
        answer.orTimeout(1, TimeUnit.MINUTES).join();
    }
}
