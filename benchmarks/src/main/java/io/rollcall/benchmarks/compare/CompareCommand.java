package io.rollcall.benchmarks.compare;

import io.rollcall.benchmarks.Disk;
import io.rollcall.benchmarks.Figures;
import io.rollcall.benchmarks.Flags;
import io.rollcall.benchmarks.Hardware;
import io.rollcall.benchmarks.TimeLimit;
import io.rollcall.benchmarks.compare.CompareSettings.Part;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Compares Rollcall with a real Spring Cloud Eureka server row by row, and writes the results. */
public final class CompareCommand {
    private static final Duration LONGEST = Duration.ofMinutes(60);

    private CompareCommand() {}

    public static void run(String[] arguments) throws IOException, InterruptedException {
        List<String> flags = new ArrayList<>(List.of(arguments));
        boolean quick = flags.remove("--quick");
        CompareSettings settings = CompareSettings.read(flags, quick);
        TimeLimit.set(LONGEST);
        Path directory = Files.createTempDirectory("rollcall-compare-");
        boolean whole = false;
        long started = System.nanoTime();
        try {
            Servers servers = new Servers(settings.server(), Reference.find(settings.reference(), directory));
            Report report = new Report("Rollcall and Spring Cloud Eureka" + (quick ? ", quick" : ""));
            facts(report, settings, quick, servers.reference(), String.join(" ", arguments));
            leaveOut(report, settings, quick);
            System.out.print(report.head());
            for (Part part : settings.only()) {
                measure(part, settings, quick, servers, report);
                report.fact("load average at the end", String.format(Locale.ROOT, "%.1f", Figures.loadAverage()));
                report.fact("took", String.format(Locale.ROOT, "%.1f minutes", (System.nanoTime() - started) / 60e9));
                String name = quick ? "compare-quick" : "compare";
                report.write(settings.out(), name);
                System.err.println("written so far: " + settings.out().resolve(name + ".md") + ", .json and .svg");
            }
            System.out.print(report.foot());
            whole = true;
        } finally {
            if (whole) {
                Disk.remove(directory);
            } else {
                System.err.println("it failed; the servers' logs are in " + directory);
            }
        }
    }

    private static void measure(Part part, CompareSettings settings, boolean quick, Servers servers, Report report)
            throws IOException, InterruptedException {
        switch (part) {
            case START -> StartTime.run(settings, servers, report);
            case MEMORY -> {
                if (!quick) {
                    Memory.run(settings, servers, report);
                }
            }
            case NODE -> {
                try (OneNode node = new OneNode(settings, quick, servers, report)) {
                    node.run();
                }
            }
            case CLUSTER -> {
                try (TwoClusters clusters = new TwoClusters(settings, servers.reference(), report)) {
                    clusters.run(quick);
                }
            }
        }
    }

    private static void facts(
            Report report, CompareSettings settings, boolean quick, Reference reference, String command) {
        report.fact("command", "compare " + command);
        report.fact("begun", Instant.now().truncatedTo(ChronoUnit.SECONDS));
        report.fact("machine", Hardware.describe().replace("machine: ", ""));
        report.fact("compared with", reference.version() + ", on the same JDK");
        report.fact("flags of each server's JVM", String.join(" ", settings.jvm()));
        report.fact(
                "rounds",
                settings.rounds() + " of " + settings.seconds() + " s for each side in turns, with the first side"
                        + " changing; each row has a window of each side before, which does not count");
        report.fact(
                "warm-up",
                settings.warmUp() + " s of the same requests for each server, and for each cluster"
                        + (quick ? " (60 s in a full run)" : ""));
        report.fact("connections", settings.connections());
        report.fact("settings of Eureka that are not its defaults", String.join("; ", Reference.WHY));
        report.fact(
                "settings of Rollcall that are not its defaults",
                "delta.retention, as Eureka's; peers and cluster-secret-file in clusters");
    }

    private static void leaveOut(Report report, CompareSettings settings, boolean quick) {
        for (Part part : Part.values()) {
            if (!settings.only().contains(part)) {
                report.leaveOut("all of " + Flags.word(part), "by --only");
            }
        }
        if (quick) {
            String slow = "takes minutes; in a full run, without --quick";
            report.leaveOut("heap per instance", slow);
            report.leaveOut("a registration at A to Spring Cloud's clients", slow);
            report.leaveOut("kill -9 of an instance to gone", slow);
            report.leaveOut(
                    "renewals by the resource alone; full reads of 1,000 instances; one application; latencies at a fixed rate; reads while Eureka's are up to 30 s old",
                    "for the time; in a full run, without --quick");
        }
    }
}
