package io.rollcall.benchmarks.footprint;

import io.rollcall.benchmarks.Disk;
import io.rollcall.benchmarks.Flags;
import io.rollcall.benchmarks.Fleet;
import io.rollcall.benchmarks.Pace;
import io.rollcall.benchmarks.Spread;
import io.rollcall.benchmarks.Table;
import io.rollcall.benchmarks.TableReport;
import io.rollcall.benchmarks.Turns;
import io.rollcall.benchmarks.load.Load;
import io.rollcall.benchmarks.load.LoadRequest;
import io.rollcall.testkit.Ports;
import io.rollcall.testkit.TestProcess;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.Type;

/**
 * Compares three Rollcall nodes with three nodes of Consul or of another build. It measures the command-line tools, the
 * start, the idle nodes and three kinds of load.
 */
public final class FootprintCommand {
    private static final Fleet FLEET = new Fleet(200, 5);
    private static final int NODES = 3;
    private static final int CONNECTIONS = 16;
    private static final int COMMAND_RUNS = 9;
    private static final int STARTS = 3;

    private interface Figure {
        double of(RunningCluster cluster) throws IOException;
    }

    /** A load that returns its number of requests. */
    private interface Work {
        long run(RunningCluster cluster, Duration time) throws IOException;
    }

    private final FootprintSettings settings;
    private final Table table;
    private final RunningCluster ours;
    private final RunningCluster theirs;
    private final AtomicInteger writes = new AtomicInteger();

    private FootprintCommand(FootprintSettings settings, Table table, RunningCluster ours, RunningCluster theirs) {
        this.settings = settings;
        this.table = table;
        this.ours = ours;
        this.theirs = theirs;
    }

    public static void run(String[] arguments) throws IOException, InterruptedException {
        FootprintSettings settings = Flags.read(FootprintSettings.class, List.of(arguments), Map.of());
        TableReport report = TableReport.begin("footprint", arguments);
        boolean isConsul = settings.before().isEmpty();
        String other = isConsul ? "Consul" : "before";
        Table table = report.table("Beside " + other, "less is better", "Rollcall", other, "Rollcall / " + other);
        Path folder = Files.createTempDirectory("rollcall-benchmark-");
        Product own = new Product.Rollcall(settings.script(), folder.resolve("cache"), "");
        Product beside = isConsul
                ? new Product.Consul(settings.consul())
                : new Product.Rollcall(
                        Path.of(settings.before()), folder.resolve("cache-before"), settings.beforeJvm());
        try (RunningCluster ours = new RunningCluster(own, NODES);
                RunningCluster theirs = new RunningCluster(beside, NODES)) {
            FootprintCommand command = new FootprintCommand(settings, table, ours, theirs);
            command.starts(folder);
            long started = System.nanoTime();
            Pace.pause(Duration.ofSeconds(settings.idle()));
            command.idle(settings.idle());
            command.loads();
            if (settings.age() > 0) {
                // Measure again on older nodes, because the JIT compiler takes much of a new node's CPU time.
                Pace.pause(Duration.ofSeconds(settings.age()).minusNanos(System.nanoTime() - started));
                command.idle(settings.age());
                command.cpuRow("a durable registration after " + settings.age() + " s", command::register);
            }
        } finally {
            table.print();
            Disk.remove(folder);
        }
        report.write(
                Files.createDirectories(settings.out()).resolve(isConsul ? "footprint.json" : "footprint-builds.json"));
    }

    private void starts(Path folder) throws IOException, InterruptedException {
        List<RunningCluster> sides = List.of(ours, theirs);
        for (RunningCluster side : sides) {
            startAndStop(side.product, NODES, folder); // Leaves the class archive that every later start has.
            side.product.awaitArchive("java");
        }
        row("one node is ready, s", side -> startAndStop(side.product, 1, folder));
        List<List<Double>> seconds =
                Turns.measure(sides, STARTS, (side, round) -> startAndStop(side.product, NODES, folder));
        row(
                "three nodes are ready, s",
                side -> Spread.of(seconds.get(sides.indexOf(side))).median());
        theirs.start(folder);
        ours.start(folder);
    }

    /** Starts and stops a new cluster. Returns how many seconds its nodes took to become ready. */
    private static double startAndStop(Product product, int nodes, Path folder) throws IOException {
        try (RunningCluster cluster = new RunningCluster(product, nodes)) {
            double seconds = cluster.start(folder);
            cluster.stop();
            return seconds;
        }
    }

    private void idle(int ageSeconds) throws IOException {
        Map<RunningCluster, Long> before = Map.of(ours, ours.cpuMillis(), theirs, theirs.cpuMillis());
        Pace.pause(Duration.ofSeconds(settings.idle()));
        row(
                "CPU time of an idle node after " + ageSeconds + " s, ms a second",
                cluster -> (cluster.cpuMillis() - before.getOrDefault(cluster, 0L)) / (double) NODES / settings.idle());
        row("resident memory after " + ageSeconds + " s, MiB", RunningCluster::residentMib);
    }

    private void loads() throws IOException {
        row("the first " + FLEET.size() + " durable registrations by one writer, s", cluster -> {
            LoadRequest[] requests =
                    FLEET.all().stream().map(cluster.product::registerDurably).toArray(LoadRequest[]::new);
            long begin = System.nanoTime();
            Load.send(cluster.first().http(), 1, requests);
            return (System.nanoTime() - begin) / 1e9;
        });
        commands();
        cpuRow("a durable registration", this::register);
        cpuRow("a catalog read of one service", FootprintCommand::readCatalog);
        cpuRow("a DNS query", FootprintCommand::query);
        row("resident memory after these loads, MiB", RunningCluster::residentMib);
    }

    private void commands() throws IOException {
        for (RunningCluster side : List.of(ours, theirs)) {
            millis(side.product.list(side.first()));
            side.product.awaitArchive("commands");
        }
        double empty = medianMillis(new ProcessBuilder(TestProcess.javaHome("java"), "-version"));
        row(
                "`ls`, ms (`java -version` takes " + Math.round(empty) + ")",
                cluster -> medianMillis(cluster.product.list(cluster.first())));
    }

    private void row(String name, Figure figure) throws IOException {
        double rollcall = figure.of(ours);
        double other = figure.of(theirs);
        table.row(name, rollcall, other, rollcall / other);
        System.err.println("measured: " + name);
    }

    private void cpuRow(String request, Work work) throws IOException {
        Duration time = Duration.ofSeconds(settings.seconds());
        row("CPU time of all nodes for " + request + ", µs", cluster -> {
            work.run(cluster, time);
            long before = cluster.cpuMillis();
            long requests = work.run(cluster, time);
            return (cluster.cpuMillis() - before) * 1_000.0 / requests;
        });
    }

    private long register(RunningCluster cluster, Duration time) throws IOException {
        try (Load load = new Load(cluster.first().http(), CONNECTIONS, () -> {
            int write = writes.incrementAndGet();
            return cluster.product.registerDurably(FLEET.changed(write % FLEET.size(), write));
        })) {
            return load.throughput(time).requests();
        }
    }

    private static long readCatalog(RunningCluster cluster, Duration time) throws IOException {
        LoadRequest read = Product.request("GET", "/v1/health/service/" + service(), "");
        try (Load load = new Load(cluster.first().http(), CONNECTIONS, () -> read)) {
            Load.Result result = load.throughput(time);
            if (result.bytes() < 100 * result.requests()) {
                throw new IOException("the catalog has no instance of " + service());
            }
            return result.requests();
        }
    }

    private static String service() {
        return FLEET.instance(0).app().toLowerCase(Locale.ROOT);
    }

    /** Asks for the A records of one service, one query at a time. */
    private static long query(RunningCluster cluster, Duration time) throws IOException {
        Name name = Name.fromString(service() + ".service." + cluster.product.domain(), Name.root);
        byte[] message =
                Message.newQuery(Record.newRecord(name, Type.A, DClass.IN)).toWire();
        DatagramPacket question = new DatagramPacket(message, message.length);
        byte[] answer = new byte[512];
        long queries = 0;
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.connect(Ports.loopback(cluster.first().dns()));
            socket.setSoTimeout(10_000);
            for (long end = System.nanoTime() + time.toNanos(); System.nanoTime() - end < 0; queries++) {
                socket.send(question);
                socket.receive(new DatagramPacket(answer, answer.length));
                if (answer[7] == 0) { // The low byte of the number of answers.
                    throw new IOException("DNS has no address of " + service());
                }
            }
        }
        return queries;
    }

    private static double medianMillis(ProcessBuilder command) {
        return Spread.of(Collections.nCopies(COMMAND_RUNS, command), FootprintCommand::millis)
                .median();
    }

    private static double millis(ProcessBuilder command) {
        long begin = System.nanoTime();
        try (TestProcess process = TestProcess.start(command.redirectErrorStream(true), line -> {})) {
            if (process.awaitEnd(Duration.ofMinutes(1)) != 0) {
                throw new IllegalStateException(command.command() + " failed: " + process.output());
            }
            return (System.nanoTime() - begin) / 1e6;
        }
    }
}
