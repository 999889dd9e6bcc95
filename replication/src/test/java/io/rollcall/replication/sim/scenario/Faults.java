package io.rollcall.replication.sim.scenario;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.replication.record.InstanceRecord;
import io.rollcall.replication.replica.Replica;
import io.rollcall.replication.replica.cluster.KnownNode;
import io.rollcall.replication.replica.state.RequestOrigin;
import io.rollcall.replication.sim.Bias;
import io.rollcall.replication.sim.CallFault;
import io.rollcall.replication.sim.Chance;
import io.rollcall.replication.sim.Cluster;
import io.rollcall.replication.sim.Disk;
import io.rollcall.replication.sim.Doors;
import io.rollcall.replication.sim.FleetClient;
import io.rollcall.replication.sim.Kernel;
import io.rollcall.replication.sim.Machine;
import io.rollcall.replication.sim.Network;
import io.rollcall.replication.sim.NodeLife;
import io.rollcall.replication.sim.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.BiPredicate;

/** Causes faults in a cluster and its fleet, one after another, during the chaos of a run. */
final class Faults {
    private final Kernel kernel;
    private final Cluster cluster;
    private final Network network;
    private final Doors doors;
    private final List<FleetClient> fleet;
    private final Plan plan;
    private final Chance chance;
    private final Trace trace;
    private final List<Kind> kinds = new ArrayList<>();
    private int sumOfWeights;
    private boolean over;
    /** Whether no client reaches any node. Nodes then hold back evictions only in memory, so none may crash. */
    private boolean outage;

    /** A possible event, and its frequency relative to the others. */
    private record Kind(int weight, Runnable happen) {}

    Faults(
            Cluster cluster,
            Network network,
            Doors doors,
            List<FleetClient> fleet,
            Plan plan,
            Chance chance,
            Trace trace) {
        this.kernel = cluster.kernel();
        this.cluster = cluster;
        this.network = network;
        this.doors = doors;
        this.fleet = fleet;
        this.plan = plan;
        this.chance = chance;
        this.trace = trace;
    }

    void start() {
        network.weather(plan.weather());
        doors.answerLoss(plan.answerLoss());
        for (Machine machine : cluster.machines()) {
            machine.setWallAhead(Duration.ofSeconds(chance.oneOf(0, 0, -60, 40)));
        }
        mix();
        kernel.after(Duration.ofSeconds(plan.apartFrom()), null, this::partition);
        if (plan.bias() == Bias.FORGOTTEN) {
            kernel.after(Duration.ofSeconds(plan.apartFrom() - 110), null, this::label);
        }
        if (plan.bias() == Bias.NARROW) {
            kernel.after(Duration.ofSeconds(40), null, () -> network.narrow(!over));
        }
        if (plan.selfPreservation()) {
            kernel.after(Duration.ofSeconds(40), null, this::outage);
        }
        next();
    }

    private void next() {
        kernel.after(chance.exponential(plan.faultSeconds()), null, () -> {
            if (!over && sumOfWeights > 0) {
                something();
                next();
            }
        });
    }

    /** Starts no new faults. */
    void stop() {
        over = true;
    }

    /** Ends all faults. Messages in flight are still delivered. */
    void end() {
        over = true;
        trace.line(() -> "the faults end");
        network.weather(Network.Weather.FAIR);
        network.heal();
        network.endLastingCuts();
        network.narrow(false);
        doors.openAll();
        doors.answerLoss(0);
        doors.outage(false);
        for (Machine machine : cluster.machines()) {
            machine.beSlow(0);
            if (machine.life() == null) {
                machine.start(cluster);
            }
        }
    }

    private void something() {
        int drawn = chance.below(sumOfWeights);
        for (Kind kind : kinds) {
            drawn -= kind.weight;
            if (drawn < 0) {
                kind.happen.run();
                return;
            }
        }
    }

    /** Chooses the mixture of events for a run. If some events never occur, the effects of others last longer. */
    private void mix() {
        may(13, this::cut);
        may(13, this::heal);
        // The records of a dead node must last until the node is forgotten.
        may(plan.bias() == Bias.FORGOTTEN ? 0 : 8, () -> crash(chance.oneOf(cluster.machines())));
        may(4, () -> standStill(chance.oneOf(cluster.machines())));
        may(5, () -> chance.oneOf(cluster.machines()).beSlow(chance.oneOf(0.0, 0.0, 0.02, 0.4)));
        may(3, () -> jumpWall(chance.oneOf(cluster.machines())));
        may(11, this::shutDoor);
        may(8, doors::openAll);
        may(12, () -> chance.oneOf(fleet).update());
        may(6, () -> chance.oneOf(fleet).cancel());
        may(5, () -> chance.oneOf(fleet).die());
        may(6, () -> chance.oneOf(fleet).comeBack());
        may(2, () -> chance.oneOf(fleet).repeatOldRegistration());
        if (plan.broken()) {
            may(4, this::loseRecord);
        }
        may(6, () -> operate(chance.oneOf(cluster.machines()), chance.oneOf(fleet)));
        if (plan.disks()) {
            may(1, () -> cluster.machines().forEach(this::crash));
            may(4, this::damageDisk);
        }
        if (plan.silentHosts()) {
            may(8, () -> losePower(chance.oneOf(cluster.machines())));
            may(
                    8,
                    () -> network.failCalls(
                            chance.oneOf(cluster.machines()),
                            chance.oneOf(cluster.machines()),
                            chance.oneOf(List.of(CallFault.values()))));
        }
    }

    private void may(int weight, Runnable happen) {
        Kind kind = new Kind(weight * chance.oneOf(0, 1, 2, 2, 2, 6), happen);
        kinds.add(kind);
        sumOfWeights += kind.weight;
    }

    void heal() {
        trace.line(() -> "the network is whole again");
        network.heal();
    }

    private void shutDoor() {
        FleetClient client = chance.oneOf(fleet);
        Machine machine = chance.oneOf(cluster.machines());
        trace.line(() -> client.key().id() + " cannot reach " + machine);
        doors.shut(client, machine);
    }

    private void partition() {
        if (plan.apartSeconds() > 0) {
            Machine first = cluster.machines().get(0);
            boolean deaf = chance.of(0.3);
            for (Machine other : cluster.machines().subList(1, plan.nodes())) {
                network.cutForLong(first, other);
                if (!deaf) {
                    network.cutForLong(other, first);
                }
            }
            kernel.after(Duration.ofSeconds(plan.apartSeconds()), null, network::endLastingCuts);
        }
    }

    /** Cuts all clients off for a limited time, and possibly crashes the home of most instances. */
    private void outage() {
        trace.line(() -> "no client reaches any node");
        doors.outage(true);
        outage = true;
        boolean longer = chance.of(0.5);
        if (longer) {
            cluster.machines().stream()
                    .max(Comparator.comparingInt(Faults::homes))
                    .ifPresent(Machine::crash);
        }
        kernel.after(Duration.ofSeconds(longer ? 540 : 200), null, () -> {
            doors.outage(false);
            outage = false;
        });
    }

    private static int homes(Machine machine) {
        NodeLife life = machine.life();
        return life == null
                ? 0
                : life.replica().peering().nodes().stream()
                        .filter(node -> node.id().equals(life.replica().self()))
                        .mapToInt(KnownNode::homes)
                        .sum();
    }

    private void cut() {
        Machine from = chance.oneOf(cluster.machines());
        Machine to = chance.oneOf(cluster.machines());
        if (from != to) {
            boolean both = chance.of(0.6);
            trace.line(() -> "cut " + from + (both ? " <-> " : " -> ") + to);
            network.cut(from, to);
            if (both) {
                network.cut(to, from);
            }
        }
    }

    /**
     * Makes calls fail. A random choice selects the calls to one node, the calls from it, both, or all calls between
     * nodes.
     */
    void failCalls() {
        Machine one = chance.oneOf(cluster.machines());
        CallFault fault = chance.oneOf(List.of(CallFault.values()));
        List<BiPredicate<Machine, Machine>> shapes =
                new ArrayList<>(List.of((from, to) -> to == one, (from, to) -> from == one));
        if (fault != CallFault.REJECTED_BY_FIREWALL) {
            shapes.add((from, to) -> from == one || to == one);
            shapes.add((from, to) -> true);
        }
        BiPredicate<Machine, Machine> shape = chance.oneOf(shapes);
        for (Machine from : cluster.machines()) {
            cluster.machines().stream()
                    .filter(to -> shape.test(from, to))
                    .forEach(to -> network.failCalls(from, to, fault));
        }
    }

    private void crash(Machine machine) {
        NodeLife life = machine.life();
        if (life == null || outage) {
            return;
        }
        trace.line(() -> life + " crashes");
        machine.crash();
        boolean setBack = plan.broken() && chance.of(0.5);
        kernel.after(Duration.ofSeconds(chance.oneOf(1, 20, 300)), null, () -> {
            if (machine.life() == null) {
                trace.line(() -> machine + " starts" + (setBack ? ", set back" : ""));
                if (setBack) {
                    machine.start(cluster, life.replica().self().incarnation());
                } else {
                    machine.start(cluster);
                }
            }
        });
    }

    /** An import can list a cancelled instance again, so only {@link RestartScenario} has lists that are too large. */
    private void damageDisk() {
        Machine machine = chance.oneOf(cluster.machines());
        Machine other = chance.oneOf(cluster.machines());
        Disk.Fault fault = chance.oneOf(Disk.Fault.MISSING, Disk.Fault.TORN, Disk.Fault.OLD, Disk.Fault.COPIED);
        if (machine.life() == null) {
            trace.line(() -> "the list of " + machine + " is " + fault);
            machine.disk().orElseThrow().suffer(fault, other.disk().orElseThrow());
        }
    }

    private void losePower(Machine machine) {
        if (machine.life() == null) {
            return;
        }
        trace.line(() -> machine + " loses power");
        machine.goDark();
        kernel.after(Duration.ofSeconds(chance.oneOf(20, 100, 300)), null, () -> {
            if (machine.life() == null) {
                trace.line(() -> machine + " starts");
                machine.start(cluster);
            }
        });
    }

    private void standStill(Machine machine) {
        if (machine.life() != null && !machine.isStandingStill()) {
            int seconds = 5 + chance.below(56);
            trace.line(() -> machine + " stands still for " + seconds + " s");
            machine.standStill(Duration.ofSeconds(seconds));
        }
    }

    /** Simulates memory that loses a live record of another home, which production code cannot do. */
    private void loseRecord() {
        NodeLife life = chance.oneOf(cluster.machines()).life();
        FleetClient client = chance.oneOf(fleet);
        InstanceRecord stored = life == null || client.isOwedBy(life) ? null : life.record(client.key());
        if (life != null
                && stored != null
                && stored.isLive()
                && !stored.version().home().equals(life.replica().self())) {
            life.replica().peering().runLocked(parts -> parts.merger.drop(stored));
            trace.line(() -> life + " loses " + client.key());
        }
    }

    /** An operator changes every instance at one node, which then dies. */
    private void label() {
        Machine machine = chance.oneOf(cluster.machines());
        NodeLife life = machine.life();
        if (life != null && !machine.isStandingStill()) {
            trace.line(() -> "everything is labelled at " + life);
            fleet.forEach(FleetClient::touched);
            fleet.forEach(
                    client -> life.replica().putMetadata(client.key(), Map.of("label", "all"), RequestOrigin.CLIENT));
            kernel.after(Duration.ofSeconds(3), null, () -> crash(machine));
        }
    }

    private void jumpWall(Machine machine) {
        int ahead = chance.below(241) - 120;
        trace.line(() -> "the clock of " + machine + " is set " + ahead + " s ahead");
        machine.setWallAhead(Duration.ofSeconds(ahead));
    }

    private void operate(Machine machine, FleetClient client) {
        NodeLife life = machine.life();
        if (life == null || machine.isStandingStill()) {
            return;
        }
        client.touched();
        int what = chance.below(4);
        trace.line(() -> "operator at " + life + ": " + what + " for " + client.key());
        Replica replica = life.replica();
        InstanceKey key = client.key();
        switch (what) {
            case 0 -> replica.setStatus(key, InstanceStatus.OUT_OF_SERVICE, OptionalLong.empty(), RequestOrigin.CLIENT);
            case 1 -> replica.clearStatus(key, InstanceStatus.UP, OptionalLong.empty(), RequestOrigin.CLIENT);
            case 2 -> replica.clearStatus(key, InstanceStatus.UNKNOWN, OptionalLong.empty(), RequestOrigin.CLIENT);
            default -> replica.putMetadata(key, Map.of("note", "" + chance.below(1_000)), RequestOrigin.CLIENT);
        }
    }
}
