package io.rollcall.benchmarks.day;

import io.rollcall.benchmarks.Figures;
import io.rollcall.benchmarks.Flags;
import io.rollcall.benchmarks.Fleet;
import io.rollcall.benchmarks.Pace;
import io.rollcall.benchmarks.ProcessUsage;
import io.rollcall.benchmarks.Server;
import io.rollcall.benchmarks.Table;
import io.rollcall.benchmarks.Turns;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Replaces a whole fleet while its clients renew and read the delta, and counts the requests that fail. The sides run
 * one after the other, because each can use all CPUs.
 */
public final class RolloutCommand {
    /** The default read time-out of Eureka's client. */
    private static final Duration TIMEOUT = Duration.ofSeconds(8);

    /** Lets the last successor read and register. Meanwhile, the deltas are at their largest. */
    private static final Duration TAIL = TIMEOUT.multipliedBy(2);

    private static final List<String> REQUESTS = List.of("renew", "delta", "full", "register", "cancel");

    /** One rollout at one side. CPU times are in ms a second. That of a node is NaN if a node has ended. */
    private record Round(long endedNodes, double cpu, double loadCpu, Tally tally) {}

    private RolloutCommand() {}

    public static void run(String[] arguments) throws IOException, InterruptedException {
        RolloutSettings settings = Flags.read(RolloutSettings.class, List.of(arguments), Map.of());
        try (Run run = new Run("rollout", arguments, settings)) {
            List<List<Round>> sides =
                    Turns.measure(settings.sides(), settings.rounds(), (side, round) -> measure(settings, run, side));
            printFailures(settings, run, sides);
            printCosts(run, sides);
            run.write("rollout-" + settings.clients() + "-" + settings.nodes() + "-" + Flags.word(settings.age()));
            if (sides.stream()
                    .flatMap(List::stream)
                    .allMatch(round -> round.tally.faults().isEmpty())) {
                run.cleanUp();
            }
        }
    }

    private static Round measure(RolloutSettings settings, Run run, String side) throws IOException {
        try (Cluster cluster = run.start(side, settings.nodes(), settings.retention());
                Traffic traffic = new Traffic(cluster, Fleet.of(settings.clients(), settings.shape()), TIMEOUT)) {
            cluster.awaitListed(0);
            System.err.println(side + ": the clients arrive for " + settings.arrival() + " s");
            traffic.start(Duration.ofSeconds(settings.arrival()));
            Pace.pause(Duration.ofSeconds(settings.arrival()));
            // If a registration arrives while Eureka renders its list, Eureka can cache the old list for 180 s.
            traffic.awaitArrival();
            cluster.awaitListed(settings.clients());
            if (settings.age() == RolloutSettings.Age.OLD) {
                Pace.pause(Run.longestInDelta(settings.retention()));
            }
            System.err.println(
                    side + " before the rollout: faults " + traffic.nextRound().faults());

            ProcessUsage load = new ProcessUsage(ProcessHandle.current().pid());
            long loadBefore = load.cpuMillis();
            long before = Server.cpuMillis(cluster.nodes);
            traffic.replaceAll(Duration.ofSeconds(settings.seconds()));
            Duration time = TAIL.plusSeconds(settings.seconds());
            Pace.pause(time);
            long ended = cluster.nodes.stream()
                    .filter(node -> !node.process().isAlive())
                    .count();
            double cpu = ended > 0 ? Double.NaN : Server.cpuMillis(cluster.nodes) - before;
            double loadCpu = load.cpuMillis() - loadBefore;
            Tally tally = traffic.nextRound();
            Figures.say("%s in the rollout: %d nodes ended, faults %s", side, ended, tally.faults());
            return new Round(ended, cpu / time.toSeconds() / settings.nodes(), loadCpu / time.toSeconds(), tally);
        }
    }

    private static void printFailures(RolloutSettings settings, Run run, List<List<Round>> sides) {
        List<String> columns = new ArrayList<>(List.of("side", "ended nodes"));
        columns.addAll(REQUESTS);
        Table table = run.report.table("failed requests of each rollout", columns.toArray(String[]::new));
        for (int i = 0; i < sides.size(); i++) {
            for (Round round : sides.get(i)) {
                List<Object> cells = new ArrayList<>(List.of(settings.sides().get(i), round.endedNodes));
                REQUESTS.forEach(request -> cells.add(round.tally.failed(request)));
                table.row(cells.toArray());
            }
        }
        table.print();
    }

    private static void printCosts(Run run, List<List<Round>> sides) {
        Table table = run.table("CPU time, and latency of successful requests");
        Run.row(table, "CPU ms a second of a node", sides, Round::cpu);
        Run.row(table, "CPU ms a second of the load program", sides, Round::loadCpu);
        for (String request : List.of("renew", "delta", "full")) {
            Run.row(table, request + ": ms, median", sides, round -> Figures.millis(round.tally.nanos(request), 50));
            Run.row(
                    table,
                    request + ": ms, 99th percentile",
                    sides,
                    round -> Figures.millis(round.tally.nanos(request), 99));
        }
        table.print();
    }
}
