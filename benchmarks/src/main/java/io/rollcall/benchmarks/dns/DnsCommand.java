package io.rollcall.benchmarks.dns;

import io.rollcall.benchmarks.Disk;
import io.rollcall.benchmarks.Figures;
import io.rollcall.benchmarks.Flags;
import io.rollcall.benchmarks.Flags.Default;
import io.rollcall.benchmarks.Server;
import io.rollcall.benchmarks.Spread;
import io.rollcall.benchmarks.StartScript;
import io.rollcall.benchmarks.Table;
import io.rollcall.benchmarks.TableReport;
import io.rollcall.benchmarks.Turns;
import io.rollcall.testkit.Ports;
import io.rollcall.testkit.TestProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Lets dnsperf query a node and dnsmasq in turns. Both serve the same records, and must be on the PATH. */
public final class DnsCommand {

    private static final List<String> TYPES = List.of("A", "SRV");

    private DnsCommand() {}

    /** The flags. {@code instances} is for each application; {@code warmUp} and {@code seconds} are for each type. */
    public record DnsSettings(
            @Default("100") int applications,
            @Default("5") int instances,
            @Default("5") int warmUp,
            @Default("4") int rounds,
            @Default("3") int seconds,
            @Default("server/target/rollcall.jar") Path server,
            @Default("benchmarks/results") Path out) {}

    private record Responder(Server server, int dnsPort) {}

    private record Round(double queriesPerSecond, double cpuMicros, long lost) {}

    public static void run(String[] arguments) throws IOException, InterruptedException {
        DnsSettings settings = Flags.read(DnsSettings.class, List.of(arguments), Map.of());
        TableReport report = TableReport.begin("dns", arguments);
        SampleZone zone = new SampleZone(settings.applications(), settings.instances());
        Path folder = Files.createTempDirectory("rollcall-benchmark-");
        List<Integer> ports = Ports.free(2);
        try (Server node = Server.rollcall(
                        settings.server(),
                        StartScript.flags(settings.server(), List.of()),
                        "--dns.port=" + ports.get(0),
                        "--data-dir=" + folder);
                Server dnsmasq = startDnsmasq(zone, folder, ports.get(1))) {
            zone.registerAt(node);
            zone.requireSameAnswers(ports.get(0), ports.get(1));
            List<Responder> sides = List.of(new Responder(node, ports.get(0)), new Responder(dnsmasq, ports.get(1)));
            compare(settings, sides, zone, folder, report);
            report.write(Files.createDirectories(settings.out()).resolve("dns.json"));
        } finally {
            Disk.remove(folder);
        }
    }

    private static Server startDnsmasq(SampleZone zone, Path folder, int port) throws IOException {
        Path file = Files.write(folder.resolve("dnsmasq.conf"), zone.dnsmasqLines());
        ProcessBuilder program = new ProcessBuilder(
                "dnsmasq",
                "--no-daemon",
                "--conf-file=" + file,
                "--no-resolv",
                "--no-hosts",
                "--bind-interfaces",
                "--listen-address=127.0.0.1",
                "--local-ttl=1",
                "--port=" + port);
        Server dnsmasq = Server.start("dnsmasq", port, program.redirectErrorStream(true));
        dnsmasq.process().awaitLine(Pattern.compile("started"), Duration.ofMinutes(1));
        return dnsmasq;
    }

    private static void compare(
            DnsSettings settings, List<Responder> sides, SampleZone zone, Path folder, TableReport report)
            throws IOException, InterruptedException {
        Table table = report.table(
                "Queries over UDP",
                "type",
                "queries/s, Rollcall",
                "queries/s, dnsmasq",
                "ratio",
                "CPU µs a query, Rollcall",
                "CPU µs a query, dnsmasq",
                "lost, Rollcall",
                "lost, dnsmasq");
        for (String type : TYPES) {
            measure(sides.get(0), Files.write(folder.resolve(type), zone.queries(type)), settings.warmUp());
        }
        for (String type : TYPES) {
            List<List<Round>> rounds = Turns.measure(
                    sides, settings.rounds(), (side, round) -> measure(side, folder.resolve(type), settings.seconds()));
            List<Round> ours = rounds.get(0);
            List<Round> theirs = rounds.get(1);
            table.row(
                    type,
                    Spread.of(ours, Round::queriesPerSecond).median(),
                    Spread.of(theirs, Round::queriesPerSecond).median(),
                    Spread.ofRatios(ours, theirs, Round::queriesPerSecond).text(),
                    Spread.of(ours, Round::cpuMicros).median(),
                    Spread.of(theirs, Round::cpuMicros).median(),
                    ours.stream().mapToLong(Round::lost).sum(),
                    theirs.stream().mapToLong(Round::lost).sum());
        }
        table.print();
        Figures.say("Load average: %.1f", Figures.loadAverage());
    }

    private static Round measure(Responder side, Path queries, int seconds) {
        long before = side.server.cpuMillis();
        String report = TestProcess.run(
                Duration.ofSeconds(seconds + 60L),
                List.of(
                        "dnsperf",
                        "-s",
                        "127.0.0.1",
                        "-p",
                        "" + side.dnsPort,
                        "-e",
                        "-l",
                        "" + seconds,
                        "-d",
                        "" + queries));
        long cpuMillis = side.server.cpuMillis() - before;
        double answered = figure(report, "Queries completed:");
        if (figure(report, "NOERROR") != answered) {
            throw new IllegalStateException(side.server.name() + " answered with errors:\n" + report);
        }
        return new Round(figure(report, "Queries per second:"), 1_000 * cpuMillis / answered, (long)
                figure(report, "Queries lost:"));
    }

    private static double figure(String report, String label) {
        return Figures.find(report, label + " +([0-9.]+)");
    }
}
