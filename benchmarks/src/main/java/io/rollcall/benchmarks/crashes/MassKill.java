package io.rollcall.benchmarks.crashes;

import io.rollcall.benchmarks.Jvm;
import io.rollcall.benchmarks.NodeGroup;
import io.rollcall.benchmarks.Pace;
import io.rollcall.benchmarks.Server;
import io.rollcall.benchmarks.StartScript;
import io.rollcall.benchmarks.Table;
import io.rollcall.benchmarks.TableReport;
import io.rollcall.testkit.Ports;
import io.rollcall.testkit.TestProcess;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * Kills a quarter of a fleet at three nodes. All killed instances have the same home, which is the slowest case, because
 * each home limits its connects.
 */
final class MassKill {
    private static final List<String> PART_FLAGS = List.of("-Xmx1g", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC");

    private final CrashesSettings settings;
    private final List<Server> nodes;
    private final int port = Ports.free();
    private final List<TestProcess> parts = new ArrayList<>();
    private final AtomicInteger renewals = new AtomicInteger();
    private final AtomicInteger failures = new AtomicInteger();
    private final AtomicLong slowestMillis = new AtomicLong();

    private MassKill(CrashesSettings settings, List<Server> nodes) {
        this.settings = settings;
        this.nodes = nodes;
    }

    static void run(CrashesSettings settings, TableReport report) throws IOException {
        List<String> flags = StartScript.flags(settings.server(), settings.jvm());
        try (NodeGroup cluster =
                new NodeGroup(settings.server(), flags, NodeGroup.NAMES, NodeGroup.Links.DIRECT, name -> List.of())) {
            MassKill run = new MassKill(settings, cluster.start(NodeGroup.NAMES).nodes());
            Table table = report.table(settings.killed() + " killed at once", "figure", "value");
            try {
                run.startFleet();
                run.kill(table);
            } finally {
                run.parts.forEach(TestProcess::kill);
                table.print();
            }
        }
    }

    private void startFleet() throws IOException {
        for (int part = 0; part < FleetPart.PARTS; part++) {
            List<Server> homes = part == 0 ? nodes.subList(0, 1) : nodes;
            String[] arguments = Stream.concat(
                            Stream.of(part, settings.killed(), port),
                            homes.stream().map(Server::port))
                    .map(String::valueOf)
                    .toArray(String[]::new);
            parts.add(TestProcess.start(Jvm.command(PART_FLAGS, FleetPart.class, arguments), this::count));
        }
        Pace.pause(FleetPart.INTERVAL);
        Gauge.COVERED.await(nodes, FleetPart.PARTS * settings.killed());
        Pace.pause(FleetPart.INTERVAL);
    }

    private void count(String line) {
        renewals.incrementAndGet();
        if (line.equals(FleetPart.FAILED)) {
            failures.incrementAndGet();
        } else {
            slowestMillis.accumulateAndGet(Long.parseLong(line), Math::max);
        }
    }

    private void kill(Table table) throws IOException {
        table.row("failed renewals before the kill", failures.getAndSet(0));
        System.err.println("the fleet has settled");
        renewals.set(0);
        slowestMillis.set(0);
        long begin = System.nanoTime();
        parts.get(0).kill();
        Gauge.SKIPPED.await(nodes, nodes.size() * settings.killed());
        table.row("s until all nodes skip them", (System.nanoTime() - begin) / 1e9);

        Pace.pause(FleetPart.INTERVAL);
        table.row("skipped at each node 30 s later", Gauge.SKIPPED.at(nodes) / nodes.size());
        table.row("renewals since the kill", renewals.get());
        table.row("failed renewals since the kill", failures.get());
        table.row("ms of the slowest renewal", slowestMillis.get());
    }
}
