package io.rollcall.benchmarks.consensus;

import io.rollcall.benchmarks.Disk;
import io.rollcall.benchmarks.Figures;
import io.rollcall.benchmarks.Fleet;
import io.rollcall.benchmarks.Spread;
import io.rollcall.benchmarks.Table;
import io.rollcall.benchmarks.TableReport;
import io.rollcall.benchmarks.Turns;
import io.rollcall.benchmarks.consensus.ConsensusSettings.Side;
import io.rollcall.benchmarks.load.Protocol;
import io.rollcall.benchmarks.load.UnexpectedAnswerException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.HdrHistogram.Histogram;

/**
 * Measures committed registrations. Each writer sends its next request after the last answer, to one member after the
 * other. Rollcall and etcd run at the same time and get the load in turns, so that other work on the machine affects
 * both. The ratio of neighbouring rounds is therefore more reliable than either figure.
 *
 * <p>The first measurement has new nodes. Rollcall then gets load until its JIT compiler is done, and the second one
 * follows. etcd has no such compiler, and the load would only enlarge its history.
 *
 * <p>etcd has two sides: its native protocol, gRPC, and its JSON gateway. The gateway uses HTTP, like
 * Rollcall, and forwards each request over gRPC within the process.
 */
record Writes(ConsensusSettings settings) {
    private static final Duration WARM_UP_PART = Duration.ofSeconds(10);

    static void run(ConsensusSettings settings, TableReport report) throws IOException, InterruptedException {
        Disk.describe(settings.directory());
        Figures.say(
                "values of %d bytes, %d keys",
                Workload.value(Contender.FLEET.instance(0)).length, Contender.FLEET.size());
        List<Group> groups = new ArrayList<>();
        List<Contender> sides = new ArrayList<>();
        Writes writes = new Writes(settings);
        try {
            if (settings.sides().contains(Side.ROLLCALL)) {
                sides.add(writes.start("Rollcall", settings.server(), settings.jvm(), groups));
            }
            if (settings.sides().contains(Side.BEFORE)) {
                List<String> jvm = settings.beforeJvm().isEmpty() ? settings.jvm() : settings.beforeJvm();
                sides.add(writes.start("Rollcall before", settings.before(), jvm, groups));
            }
            if (settings.sides().contains(Side.GRPC) || settings.sides().contains(Side.GATEWAY)) {
                Figures.say("%s", EtcdGroup.version(settings.etcd()));
                EtcdGroup etcd = EtcdGroup.start(settings.etcd(), settings.directory());
                groups.add(etcd);
                if (settings.sides().contains(Side.GRPC)) {
                    sides.add(new Contender("etcd, gRPC", etcd, Protocol.GRPC, Workload.calls(Contender.FLEET)));
                }
                if (settings.sides().contains(Side.GATEWAY)) {
                    sides.add(new Contender("etcd, gateway", etcd, Protocol.HTTP, Workload.gateway(Contender.FLEET)));
                }
            }
            writes.measure(sides, report, "of new nodes");
            for (Contender side : sides) {
                if (side.group() instanceof RollcallGroup) {
                    writes.warmUp(side, Collections.max(settings.writers()));
                }
            }
            writes.measure(sides, report, "after " + settings.warmUp() + " s of load");
        } finally {
            for (Group group : groups) {
                group.close();
            }
        }
    }

    private Contender start(String name, Path jar, List<String> jvm, List<Group> groups) throws IOException {
        RollcallGroup group = RollcallGroup.start(jar, jvm, settings.directory(), RollcallGroup.Members.ALL);
        groups.add(group);
        group.wake(Contender.FLEET.instance(0));
        return new Contender(name, group, Protocol.HTTP, Workload.persistent(Contender.FLEET.all(), Fleet.DIRTY));
    }

    private void measure(List<Contender> sides, TableReport report, String when)
            throws IOException, InterruptedException {
        Table figures = report.table(
                "writes " + when, "writers", "side", "writes/s", "p50 ms", "p99 ms", "CPU µs a write", "load");
        Table ratios = report.table("ratios " + when, "writers", "ratio of", "rate", "from", "to", "p50", "p99", "CPU");
        for (int writers : settings.writers()) {
            List<List<WriteWindow>> seen = Turns.afterWarmUp(
                    sides, 1, settings.rounds(), (side, round) -> WriteWindow.of(side, writers, settings.window()));
            for (int i = 0; i < sides.size(); i++) {
                add(figures, writers, sides.get(i), seen.get(i));
            }
            for (int i = 1; i < sides.size(); i++) {
                compare(ratios, writers, sides.get(i), seen.get(0), seen.get(i));
            }
        }
        figures.print();
        ratios.print();
    }

    /**
     * Warms up one side. In a fresh JVM, a write may take longer than its timeout; such refusals are reported and do
     * not end the run.
     */
    private void warmUp(Contender side, int writers) throws IOException {
        long until = System.nanoTime() + Duration.ofSeconds(settings.warmUp()).toNanos();
        while (System.nanoTime() < until) {
            Duration left = Duration.ofNanos(until - System.nanoTime());
            try {
                WriteWindow warm =
                        WriteWindow.of(side, writers, left.compareTo(WARM_UP_PART) < 0 ? left : WARM_UP_PART);
                Figures.say(
                        "%s: warm-up, %d writers, %.0f/s, %.0f µs a write",
                        side.name(), writers, warm.perSecond(), warm.cpuMicros());
            } catch (UnexpectedAnswerException answer) {
                if (answer.status() != 503) {
                    throw answer;
                }
                Figures.say("%s: refused a write in its warm-up", side.name());
            }
        }
    }

    private static void add(Table table, int writers, Contender side, List<WriteWindow> windows) {
        Histogram latency = new Histogram(3);
        windows.forEach(window -> latency.add(window.latency()));
        table.row(
                writers,
                side.name(),
                Spread.of(windows, WriteWindow::perSecond).median(),
                Figures.millis(latency, 50),
                Figures.millis(latency, 99),
                Spread.of(windows, WriteWindow::cpuMicros).median(),
                Figures.loadAverage());
        Map<String, Double> counted = new TreeMap<>();
        for (String name : windows.get(0).counted().keySet()) {
            counted.put(
                    name,
                    Spread.of(windows, window -> window.counted().getOrDefault(name, 0.0))
                            .median());
        }
        counted.values().removeIf(each -> each == 0);
        Figures.say(
                "%d writers, %s: %s writes/s; counted for each write at all members together: %s",
                writers,
                side.name(),
                Figures.list(windows.stream().map(WriteWindow::perSecond).toList()),
                counted);
    }

    private static void compare(
            Table table, int writers, Contender side, List<WriteWindow> ours, List<WriteWindow> theirs) {
        Spread rates = Spread.ofRatios(ours, theirs, WriteWindow::perSecond);
        table.row(
                writers,
                side.name(),
                rates.median(),
                rates.least(),
                rates.most(),
                Spread.ofRatios(ours, theirs, window -> Figures.millis(window.latency(), 50))
                        .median(),
                Spread.ofRatios(ours, theirs, window -> Figures.millis(window.latency(), 99))
                        .median(),
                Spread.ofRatios(ours, theirs, WriteWindow::cpuMicros).median());
    }
}
