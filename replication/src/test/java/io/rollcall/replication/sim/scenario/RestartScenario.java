package io.rollcall.replication.sim.scenario;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.settings.Settings;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.replica.Expiry;
import io.rollcall.replication.sim.Bias;
import io.rollcall.replication.sim.Chance;
import io.rollcall.replication.sim.Cluster;
import io.rollcall.replication.sim.Disk;
import io.rollcall.replication.sim.FleetClient;
import io.rollcall.replication.sim.Kernel;
import io.rollcall.replication.sim.Machine;
import io.rollcall.replication.sim.Network;
import io.rollcall.replication.sim.NodeLife;
import io.rollcall.replication.sim.SimSettings;
import io.rollcall.replication.sim.Trace;
import io.rollcall.replication.sim.rules.Rule;
import io.rollcall.replication.sim.rules.RuleBroken;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One run of overlapping restarts. In each round, some nodes miss changes, nodes crash, lists suffer faults, and the nodes
 * return in any order. One node that has all changes keeps its list, so the run knows exactly what each node must list.
 */
final class RestartScenario {
    private static final int ROUNDS = 2;

    /** The time in which a write reaches the peers and their disks. */
    private static final int SAVED_SECONDS = 2;

    /** A first sync without peers, and two digest rounds. */
    private static final int MET_SECONDS = 25;

    private final Kernel kernel = new Kernel();
    private final Chance chance;
    private final Trace trace;
    private final Network network;
    private final Cluster cluster;
    private final List<Workload> workloads = new ArrayList<>();

    /** The machines that no client reaches. */
    private final Set<Machine> cutOff = new HashSet<>();

    private final Set<NodeId> runs = new HashSet<>();

    /** The runs whose records a node has lost with its list. No later run gets the same millisecond. */
    private final Set<NodeId> forgottenRuns = new HashSet<>();

    /** The nodes that have all changes, and have run since. They must be right at every moment. */
    private List<NodeLife> healthy = List.of();

    /** Whether clients may renew at a node that the healthy ones have never heard. No design can list them there. */
    private boolean hasStartedApart;

    private RestartScenario(long seed, Trace trace) {
        this.chance = new Chance(seed);
        this.trace = trace;
        trace.clock(kernel::now);
        network = new Network(kernel, chance.fork(), Trace.off());
        SimSettings settings =
                SimSettings.of(Bias.RESTARTS, false, chance.oneOf(192 * 1024, 600), SimSettings.SILENT_HOME);
        cluster = new Cluster(
                kernel,
                new SimSettings(
                        Settings.with(settings.replica(), "longestLease", Workload.LONG_LEASE), settings.replicator()),
                network);
        for (int left = chance.oneOf(1, 2, 2, 3, 3, 3, 4); left > 0; left--) {
            cluster.add("n" + left, chance.fork()).addDisk();
        }
        for (int number = 0; number < 8; number++) {
            workloads.add(new Workload("i" + number, kernel, chance.fork(), trace));
        }
    }

    static void run(long seed, Trace trace) {
        new RestartScenario(seed, trace).run();
    }

    private void run() {
        cluster.machines().forEach(machine -> machine.start(cluster));
        pass(SAVED_SECONDS);
        workloads.forEach(
                workload -> kernel.after(Duration.ofMillis(chance.below(30_000)), null, () -> renew(workload)));
        for (int round = 0; round < ROUNDS; round++) {
            change(cluster.machines());
            round();
        }
        requireHoldsEnd();
    }

    private void renew(Workload workload) {
        workload.renew(running()
                .filter(machine -> !cutOff.contains(machine))
                .map(Machine::replica)
                .toList());
        kernel.after(FleetClient.BEAT, null, () -> renew(workload));
    }

    private void round() {
        List<Machine> all = shuffled();
        List<Machine> current = all.subList(0, 1 + chance.below(all.size()));
        List<Machine> outdated = all.subList(current.size(), all.size());
        outdated.forEach(machine -> chance.<Consumer<Machine>>oneOf(this::crash, this::crash, this::cutOff)
                .accept(machine));
        change(current);
        pass(chance.oneOf(0, 20));
        outdated.forEach(this::crash);
        // The longer time lets the tombstones expire.
        pass(chance.oneOf(0, 0, 150));
        boolean stopsAll = chance.of(0.75);
        current.stream().filter(machine -> stopsAll || chance.of(0.3)).forEach(this::crash);
        healthy = running().map(Machine::running).toList();
        all.stream()
                .skip(1)
                .filter(machine -> machine.life() == null && chance.of(0.4))
                .forEach(machine -> damage(machine, current.contains(machine)));
        pass(chance.oneOf(1, 30, 120));
        startAll();
        judge();
    }

    private void change(List<Machine> at) {
        healthy = List.of();
        for (int left = 1 + chance.below(3); left > 0; left--) {
            workloads.stream()
                    .filter(workload -> chance.of(0.6))
                    .forEach(workload -> workload.change(chance.oneOf(at).replica()));
            pass(SAVED_SECONDS);
        }
    }

    private void crash(Machine machine) {
        trace.line(() -> machine + " crashes");
        if (machine.life() != null) {
            runs.add(machine.replica().self());
        }
        machine.crash();
    }

    private void cutOff(Machine machine) {
        cutOff.add(machine);
        isolate(machine);
    }

    private void isolate(Machine machine) {
        trace.line(() -> machine + " is cut off from its peers");
        for (Machine other : cluster.machines()) {
            network.cut(machine, other);
            network.cut(other, machine);
        }
    }

    /** An import cannot know of a removal whose tombstone is gone, so only a list with all changes is imported here. */
    private void damage(Machine machine, boolean hasAllChanges) {
        Disk.Fault fault = chance.oneOf(List.of(Disk.Fault.values()));
        if (fault != Disk.Fault.TOO_LARGE || hasAllChanges) {
            trace.line(() -> "the list of " + machine + " is " + fault);
            runs.stream().filter(run -> run.name().equals(machine.name())).forEach(forgottenRuns::add);
            machine.disk()
                    .orElseThrow()
                    .suffer(fault, chance.oneOf(cluster.machines()).disk().orElseThrow());
        }
    }

    private void startAll() {
        network.heal();
        cutOff.clear();
        for (Machine machine : shuffled()) {
            if (machine.life() != null) {
                continue;
            }
            if (chance.of(0.25)) {
                isolate(machine);
                hasStartedApart = true;
            }
            start(machine);
            if (chance.of(0.2)) {
                crash(machine);
                start(machine);
            }
        }
        trace.line(() -> "all nodes run, and reach each other");
        network.heal();
    }

    private void start(Machine machine) {
        machine.setWallAhead(Duration.ofSeconds(chance.oneOf(0, 0, 0, -60, 40)));
        long incarnation = machine.millis();
        while (forgottenRuns.contains(new NodeId(machine.name(), incarnation))) {
            incarnation++;
        }
        machine.start(cluster, incarnation);
        trace.line(() -> machine.running() + " starts");
        kernel.runFor(Duration.ofMillis(1 + chance.below(300)));
        pass(chance.oneOf(0, 0, 3, 15, 110));
    }

    private void judge() {
        pass(MET_SECONDS);
        for (Workload workload : workloads) {
            requireSame(workload);
            // A client that renews may need one renewal, if the stay has ended before its node returned.
            if (!workload.renews() || workload.state() == Workload.State.CANCELLED) {
                running().forEach(machine -> requireRight(workload, machine.running()));
            }
        }
        pass((int) FleetClient.BEAT.toSeconds());
        hasStartedApart = false;
        healthy = running().map(Machine::running).toList();
        pass((int) FleetClient.LEASE.minus(FleetClient.BEAT).toSeconds());
        for (Workload workload : workloads) {
            healthy.forEach(life -> requireDeadGone(workload, life));
        }
    }

    /** The nodes' ticks differ, so they get a few seconds to remove a dead instance. */
    private void requireSame(Workload workload) {
        Supplier<Set<Optional<String>>> shown = () ->
                running().map(machine -> workload.shown(machine.replica())).collect(Collectors.toSet());
        if (shown.get().size() > 1) {
            pass(3);
        }
        Rule.SAME_LISTS.require(shown.get().size() == 1, workload + " is listed as " + shown.get());
    }

    private void requireRight(Workload workload, NodeLife life) {
        Optional<String> shown = workload.shown(life.replica());
        if (workload.state() == Workload.State.CANCELLED && shown.isPresent()) {
            throw broken(Rule.CANCELLED_STAYS_GONE, workload, life);
        }
        boolean renewsApart =
                hasStartedApart && workload.renews() && shown.isEmpty() && life.record(workload.key()) != null;
        if (workload.state() == Workload.State.RUNNING
                && !renewsApart
                && !shown.equals(Optional.of(workload.expected()))) {
            throw broken(shown.isEmpty() ? Rule.LIVING_STAY : Rule.SETTINGS_LAST, workload, life);
        }
    }

    /** A dead instance may stay only as held: it sends the same as one whose client waits for a silent node. */
    private void requireDeadGone(Workload workload, NodeLife life) {
        if (workload.state() == Workload.State.DEAD
                && workload.shown(life.replica()).isPresent()
                && running().noneMatch(machine -> isHeld(machine.replica().expiry(), workload.key()))) {
            throw broken(Rule.GONE_AFTER_ITS_LEASE, workload, life);
        }
    }

    private void requireHoldsEnd() {
        long end =
                kernel.now() + SimSettings.SILENT_HOME.minus(FleetClient.LEASE).toNanos();
        for (Workload workload : workloads) {
            for (NodeLife life : healthy) {
                while (workload.state() == Workload.State.DEAD
                        && workload.shown(life.replica()).isPresent()) {
                    if (kernel.now() > end) {
                        throw broken(Rule.GONE_AFTER_ITS_LEASE, workload, life);
                    }
                    pass(1);
                }
            }
        }
    }

    private static boolean isHeld(Expiry expiry, InstanceKey key) {
        return expiry.heldHere().contains(key)
                || expiry.untilHeldForSilence(key).equals(Optional.of(Duration.ZERO));
    }

    private static RuleBroken broken(Rule rule, Workload workload, NodeLife life) {
        return new RuleBroken(
                rule,
                life + " lists " + workload + " as " + workload.shown(life.replica()) + ", and has "
                        + life.record(workload.key()));
    }

    private void pass(int seconds) {
        for (int second = 0; second < seconds; second++) {
            kernel.runFor(Duration.ofSeconds(1));
            healthy.forEach(life -> workloads.forEach(workload -> requireRight(workload, life)));
        }
    }

    private Stream<Machine> running() {
        return cluster.machines().stream().filter(machine -> machine.life() != null);
    }

    private List<Machine> shuffled() {
        List<Machine> all = new ArrayList<>(cluster.machines());
        chance.shuffle(all);
        return all;
    }
}
