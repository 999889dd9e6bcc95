package io.rollcall.replication.sim.scenario;

import static io.rollcall.testkit.Instances.registered;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.Port;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.replication.replica.request.RequestOutcome;
import io.rollcall.replication.replica.state.RequestOrigin;
import io.rollcall.replication.sim.Chance;
import io.rollcall.replication.sim.Cluster;
import io.rollcall.replication.sim.FleetClient;
import io.rollcall.replication.sim.Kernel;
import io.rollcall.replication.sim.Machine;
import io.rollcall.replication.sim.NodeLife;
import io.rollcall.replication.sim.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Predicate;

/**
 * Keys whose entries move to another store. Each machine learns this at its own time, while the instances continue to
 * register and renew at nodes that do not know it yet. Where it is known, health checks set notes.
 */
final class MovingEntries {
    private static final String APP = "PAYMENTS";

    private final Kernel kernel;
    private final Cluster cluster;
    private final Plan plan;
    private final Chance chance;
    private final Trace trace;
    private final List<InstanceKey> keys = new ArrayList<>();
    private boolean calm;

    MovingEntries(Cluster cluster, Plan plan, Chance chance, Trace trace) {
        this.kernel = cluster.kernel();
        this.cluster = cluster;
        this.plan = plan;
        this.chance = chance;
        this.trace = trace;
        for (int number = 0; number < plan.moving(); number++) {
            keys.add(new InstanceKey(APP, "p" + number));
        }
    }

    List<InstanceKey> keys() {
        return keys;
    }

    void start() {
        for (InstanceKey key : keys) {
            beat(key);
            check(key);
            int from = 60 + chance.below(plan.chaosSeconds() - 160);
            for (Machine machine : cluster.machines()) {
                // The last machines learn this after the faults have ended.
                kernel.after(Duration.ofSeconds(from + chance.below(300)), machine, () -> learn(machine, key));
            }
        }
    }

    private void learn(Machine machine, InstanceKey key) {
        if (!machine.keeps(key)) {
            trace.line(() -> machine + " keeps " + key.id() + " elsewhere");
            machine.keep(key);
        }
    }

    /** Informs every machine, and stops the clients and the random health checks of these keys. */
    void settle() {
        calm = true;
        keys.forEach(key -> cluster.machines().forEach(machine -> learn(machine, key)));
    }

    private List<NodeLife> running(Predicate<Machine> which) {
        return cluster.machines().stream()
                .filter(which)
                .filter(machine -> machine.life() != null && !machine.isStandingStill())
                .map(Machine::running)
                .toList();
    }

    private void beat(InstanceKey key) {
        List<NodeLife> unaware = running(machine -> !machine.keeps(key));
        if (!calm && !unaware.isEmpty()) {
            NodeLife life = chance.oneOf(unaware);
            RequestOutcome renewed = life.replica().renew(key, OptionalLong.empty(), null, RequestOrigin.CLIENT);
            if (!(renewed instanceof RequestOutcome.Done)) {
                RequestOutcome outcome = life.replica().register(statement(key), RequestOrigin.CLIENT);
                trace.line(() -> key.id() + " register at " + life + ": " + outcome);
            } else if (chance.of(0.2)) {
                life.replica()
                        .setStatus(key, InstanceStatus.OUT_OF_SERVICE, OptionalLong.empty(), RequestOrigin.CLIENT);
            }
        }
        if (!calm) {
            kernel.after((long) (FleetClient.BEAT.toNanos() * chance.between(0.3, 1)), null, () -> beat(key));
        }
    }

    private RegisteredInstance statement(InstanceKey key) {
        return registered(Instance.of(key.app(), key.id(), "host-" + key.id(), "10.0.0.2", new Port(8080, true))
                .withLastDirtyTimestamp(Machine.START_MILLIS + kernel.now() / 1_000_000));
    }

    private void check(InstanceKey key) {
        List<NodeLife> aware = running(machine -> machine.keeps(key));
        if (!calm && !aware.isEmpty()) {
            note(chance.oneOf(aware), key, chance.of(0.5));
        }
        if (!calm) {
            kernel.after(chance.exponential(20), null, () -> check(key));
        }
    }

    private void note(NodeLife life, InstanceKey key, boolean healthy) {
        trace.line(() -> life + " finds " + key.id() + (healthy ? " healthy" : " down"));
        life.replica().entryKeys().note(key, healthy ? null : InstanceStatus.DOWN);
    }

    /** A health check finds all entries down, and no check follows. */
    void allGoDown() {
        keys.forEach(key -> note(chance.oneOf(running(machine -> true)), key, false));
    }

    /** Ends the storage elsewhere for all keys. The machines either remove the notes, or leave them to expire. */
    void end() {
        boolean told = chance.of(0.5);
        for (InstanceKey key : keys) {
            for (Machine machine : cluster.machines()) {
                machine.keepNoMore(key);
                NodeLife life = machine.life();
                if (told && life != null) {
                    life.replica().entryKeys().note(key, null);
                }
            }
        }
    }
}
