package io.rollcall.benchmarks.day;

import io.rollcall.benchmarks.Figures;
import io.rollcall.benchmarks.Flags;
import io.rollcall.benchmarks.Fleet;
import io.rollcall.benchmarks.Pace;
import io.rollcall.benchmarks.Server;
import io.rollcall.benchmarks.Table;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/** Runs the same day at the clusters of all sides at once, and compares what it costs them. */
public final class DayCommand implements AutoCloseable {
    /** The counters of a side at one moment. CPU times are those of all its nodes. */
    private record Reading(long nanos, long cpuMillis, long compilerMillis, long carried) {
        static Reading of(Cluster cluster) throws IOException {
            long compilerMillis = 0;
            for (Server node : cluster.nodes) {
                cluster.checkRunning(node);
                compilerMillis += node.usage().compilerMillis();
            }
            return new Reading(System.nanoTime(), Server.cpuMillis(cluster.nodes), compilerMillis, cluster.carried());
        }
    }

    /** One round of a side. CPU time and memory are the mean of its nodes, and CPU time is in ms a second. */
    private record Round(double cpu, double cpuWithoutJit, double residentMib, double kilobytesASecond, Tally tally) {
        static Round between(Reading first, Reading last, List<Server> nodes, Tally tally) {
            double seconds = (last.nanos - first.nanos) / 1e9;
            double cpu = (last.cpuMillis - first.cpuMillis) / seconds / nodes.size();
            return new Round(
                    cpu,
                    cpu - (last.compilerMillis - first.compilerMillis) / seconds / nodes.size(),
                    nodes.stream()
                                    .mapToDouble(node -> node.usage().residentMib())
                                    .sum()
                            / nodes.size(),
                    (last.carried - first.carried) / seconds / 1_000,
                    tally);
        }
    }

    private record Side(String name, Cluster cluster, Traffic traffic, List<Round> rounds) {}

    private final DaySettings settings;
    private final Run run;
    private final List<Side> sides = new ArrayList<>();

    private DayCommand(DaySettings settings, Run run) {
        this.settings = settings;
        this.run = run;
    }

    public static void run(String[] arguments) throws IOException {
        DaySettings settings = Flags.read(DaySettings.class, List.of(arguments), Map.of());
        try (Run run = new Run("day", arguments, settings)) {
            try (DayCommand day = new DayCommand(settings, run)) {
                day.start();
                day.measure();
                day.print();
                day.checkServed();
            }
            run.write("day-" + settings.clients());
            run.cleanUp();
        }
    }

    private void start() throws IOException {
        for (String name : settings.sides()) {
            Cluster cluster = run.start(name, 3, Run.DEFAULT_RETENTION);
            cluster.awaitListed(0);
            Traffic traffic = new Traffic(cluster, Fleet.of(settings.clients(), settings.shape()), Traffic.INTERVAL);
            sides.add(new Side(name, cluster, traffic, new ArrayList<>()));
        }
    }

    private void measure() throws IOException {
        System.err.println("the clients arrive for " + settings.arrival() + " s");
        sides.forEach(side -> side.traffic.start(Duration.ofSeconds(settings.arrival())));
        Pace.pause(Duration.ofSeconds(settings.arrival()));
        sides.forEach(side -> side.traffic.startDay());
        Duration warmUp = Run.longestInDelta(Run.DEFAULT_RETENTION).plusSeconds(settings.warmUp());
        System.err.println("the servers warm up for " + warmUp.toSeconds() + " s");
        Pace.pause(warmUp);
        List<Reading> readings = new ArrayList<>();
        for (Side side : sides) {
            System.err.println(side.name + " before the rounds: faults "
                    + side.traffic.nextRound().faults());
            readings.add(Reading.of(side.cluster));
        }
        for (int number = 1; number <= settings.rounds(); number++) {
            Pace.pause(Duration.ofSeconds(settings.seconds()));
            for (int i = 0; i < sides.size(); i++) {
                Side side = sides.get(i);
                Reading now = Reading.of(side.cluster);
                Round round = Round.between(readings.set(i, now), now, side.cluster.nodes, side.traffic.nextRound());
                side.rounds.add(round);
                System.err.printf(
                        Locale.ROOT,
                        "round %d, %s: %.1f CPU ms a second, %.1f without JIT, %.0f MiB, faults %s%n",
                        number,
                        side.name,
                        round.cpu,
                        round.cpuWithoutJit,
                        round.residentMib,
                        round.tally.faults());
            }
        }
    }

    private void print() {
        Table table = run.table(settings.clients() + " clients");
        row(table, "CPU ms a second of a node", Round::cpu);
        row(table, "the same without the JIT compilers", Round::cpuWithoutJit);
        row(table, "resident MiB of a node", Round::residentMib);
        row(table, "KB a second between the nodes", Round::kilobytesASecond);
        row(table, "ms of a renewal, median", round -> Figures.millis(round.tally.nanos("renew"), 50));
        row(table, "ms of a renewal, 99th percentile", round -> Figures.millis(round.tally.nanos("renew"), 99));
        table.print();
        for (Side side : sides) {
            String live = (side.cluster.nodes.get(0).usage().settledHeap() >> 20) + " MiB";
            run.report.fact("live heap of " + side.name, live);
            Figures.say("live heap of the first node of %s: %s", side.name, live);
        }
    }

    private void row(Table table, String name, ToDoubleFunction<Round> figure) {
        Run.row(table, name, sides.stream().map(Side::rounds).toList(), figure);
    }

    /** A side has served the day if no round has a fault, and if each node lists the whole fleet in the end. */
    private void checkServed() throws IOException {
        sides.forEach(side -> side.traffic.endRollout());
        for (Side side : sides) {
            for (Round round : side.rounds) {
                if (!round.tally.faults().isEmpty()) {
                    throw new IOException(
                            side.name + " did not serve the day; try a larger heap: " + round.tally.faults());
                }
            }
            side.cluster.awaitListed(settings.clients());
        }
    }

    @Override
    public void close() throws IOException {
        for (Side side : sides) {
            side.traffic.close();
        }
    }
}
