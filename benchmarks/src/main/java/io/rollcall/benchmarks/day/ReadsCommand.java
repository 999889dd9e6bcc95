package io.rollcall.benchmarks.day;

import io.rollcall.benchmarks.Flags;
import io.rollcall.benchmarks.Fleet;
import io.rollcall.benchmarks.ParallelTasks;
import io.rollcall.benchmarks.Server;
import io.rollcall.benchmarks.Table;
import io.rollcall.benchmarks.load.Load;
import io.rollcall.benchmarks.load.LoadRequest;
import io.rollcall.benchmarks.load.Pressure;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.LeaseTerms;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

/**
 * Measures each kind of read under 10 changes and 10 reads a second. Each kind has its own server of each side, because
 * Eureka renders every answer that was ever read again every 30 s. All servers run at the same time.
 */
public final class ReadsCommand {
    /** Changes and reads alternate, so that no read finds an unchanged registry. */
    private static final int REQUESTS_A_SECOND = 20;

    /** Outlasts a run, so that no renewals add to the CPU time. */
    private static final LeaseTerms LEASE = new LeaseTerms(3_600, 10_800);

    private enum Kind {
        JSON_DELTA,
        JSON_LIST,
        VIRTUAL_ADDRESS,
        XML_DELTA,
        XML_LIST,
        APPLICATION;

        LoadRequest request(Instance any) {
            return switch (this) {
                case JSON_DELTA -> LoadRequest.delta();
                case JSON_LIST -> LoadRequest.full();
                case VIRTUAL_ADDRESS ->
                    LoadRequest.read("/eureka/vips/" + any.app().toLowerCase(Locale.ROOT), "application/json");
                case XML_DELTA -> LoadRequest.read("/eureka/apps/delta", "application/xml");
                case XML_LIST -> LoadRequest.read("/eureka/apps/", "application/xml");
                case APPLICATION -> LoadRequest.application(any.app());
            };
        }
    }

    /** CPU times are in ms for 10 changes and 10 reads. */
    private record Round(double cpu, double cpuWithoutJit, double answerKilobytes) {}

    private record Target(Cluster cluster, LoadRequest read) {
        Server node() {
            return cluster.nodes.get(0);
        }
    }

    private final ReadsSettings settings;
    private final Fleet fleet;

    private ReadsCommand(ReadsSettings settings) {
        this.settings = settings;
        fleet = Fleet.of(settings.instances(), settings.shape());
    }

    public static void run(String[] arguments) throws IOException, InterruptedException {
        ReadsSettings settings = Flags.read(ReadsSettings.class, List.of(arguments), Map.of());
        List<Kind> kinds = settings.only().stream()
                .map(name -> Flags.constant("--only", Kind.values(), name))
                .toList();
        try (Run run = new Run("reads", arguments, settings)) {
            ReadsCommand reads = new ReadsCommand(settings);
            List<List<Round>> rounds = reads.measure(reads.start(run, kinds));
            reads.print(run.table("CPU ms a second"), rounds, Round::cpu);
            reads.print(run.table("the same without the JIT compilers"), rounds, Round::cpuWithoutJit);
            reads.print(run.table("KB of an answer"), rounds, Round::answerKilobytes);
            run.write("reads-" + settings.instances());
            run.cleanUp();
        }
    }

    /** Returns the servers by kind, and within a kind by side. */
    private List<Target> start(Run run, List<Kind> kinds) throws IOException {
        List<Target> targets = new ArrayList<>();
        for (Kind kind : kinds) {
            for (String side : settings.sides()) {
                targets.add(new Target(run.start(side, 1, settings.retention()), kind.request(fleet.instance(0))));
            }
        }
        return targets;
    }

    private List<List<Round>> measure(List<Target> targets) throws IOException, InterruptedException {
        LoadRequest[] registrations =
                fleet.all().stream().map(ReadsCommand::register).toArray(LoadRequest[]::new);
        for (Target target : targets) {
            target.cluster.awaitListed(0);
            Load.send(target.node().port(), 4, registrations);
        }
        long registered = System.nanoTime();
        System.err.println("the fleet has registered, and the servers warm up");
        // Only reads, because changes at full speed would fill the deltas. The registrations have warmed up the writes.
        for (Target target : targets) {
            Pressure.closed(target.node(), 2, target::read, Duration.ofSeconds(settings.warmUp()));
        }
        // The fleet must leave the deltas and Eureka's cache of 30 s, and the changes of this load must fill them.
        long left = Run.longestInDelta(settings.retention())
                .plusSeconds(30)
                .minusNanos(System.nanoTime() - registered)
                .toSeconds();
        Duration wait = Duration.ofSeconds(Math.max(left, settings.retention()));
        System.err.println("the rounds begin in " + wait.toSeconds() + " s");
        return ParallelTasks.run(targets.stream()
                .<Callable<List<Round>>>map(target -> () -> rounds(target, wait))
                .toList());
    }

    private List<Round> rounds(Target target, Duration wait) throws IOException {
        Server node = target.node();
        List<Round> rounds = new ArrayList<>();
        try (Load load = new Load(node.port(), 1, amongChanges(target.read))) {
            load.atRate(REQUESTS_A_SECOND, wait);
            for (int i = 0; i < settings.rounds(); i++) {
                long cpuBefore = node.cpuMillis();
                long jitBefore = node.usage().compilerMillis();
                Load.Result result = load.atRate(REQUESTS_A_SECOND, Duration.ofSeconds(settings.seconds()));
                double cpu = node.cpuMillis() - cpuBefore;
                double jit = node.usage().compilerMillis() - jitBefore;
                int reads = settings.seconds() * REQUESTS_A_SECOND / 2;
                rounds.add(new Round(
                        cpu / settings.seconds(), (cpu - jit) / settings.seconds(), result.bytes() / 1e3 / reads));
            }
        }
        return rounds;
    }

    private Supplier<LoadRequest> amongChanges(LoadRequest read) {
        Supplier<Instance> changes = fleet.endlessChanges();
        AtomicInteger sent = new AtomicInteger();
        return () -> sent.getAndIncrement() % 2 == 0 ? register(changes.get()) : read;
    }

    private static LoadRequest register(Instance instance) {
        return LoadRequest.register(instance.withLease(LEASE));
    }

    private void print(Table table, List<List<Round>> rounds, ToDoubleFunction<Round> figure) {
        int sides = settings.sides().size();
        for (int i = 0; i < settings.only().size(); i++) {
            Run.row(table, settings.only().get(i), rounds.subList(i * sides, (i + 1) * sides), figure);
        }
        table.print();
    }
}
