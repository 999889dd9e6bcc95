package io.rollcall.replication.sim;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.replication.record.HoldReason;
import io.rollcall.replication.record.HoldState;
import io.rollcall.replication.record.HoldState.Conclusion;
import io.rollcall.replication.record.InstanceRecord;
import io.rollcall.replication.replica.HoldRecords;
import io.rollcall.replication.sim.rules.Rule;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Stands for the server: nodes find and conclude holds at random, also for living instances, until the faults end. */
public final class HoldWrites {
    private static final double MEAN_PAUSE_SECONDS = 6;

    private final Cluster cluster;
    private final List<InstanceKey> keys;
    private final Chance chance;
    private boolean hasEnded;

    public HoldWrites(Cluster cluster, List<InstanceKey> keys, long seed) {
        this.cluster = cluster;
        this.keys = keys;
        this.chance = new Chance(~seed);
    }

    public void start() {
        cluster.kernel().after(chance.exponential(MEAN_PAUSE_SECONDS), null, () -> {
            if (!hasEnded) {
                Machine machine = chance.oneOf(cluster.machines());
                NodeLife life = machine.life();
                if (life != null && life.answersReads() && !machine.isStandingStill()) {
                    write(life.replica().holds(), chance.oneOf(keys));
                }
                start();
            }
        });
    }

    private void write(HoldRecords holds, InstanceKey key) {
        InstanceRecord record = holds.live(key);
        switch (chance.below(4)) {
            case 0 -> holds.found(Map.of(key, chance.oneOf(HoldReason.values())), Set.of());
            case 1 -> holds.found(Map.of(), Set.of(key));
            default -> {
                if (record != null) {
                    holds.conclude(record, chance.oneOf(Conclusion.values()));
                }
            }
        }
    }

    /** Withdraws all findings. */
    public void end() {
        hasEnded = true;
        lives().forEach(life -> life.replica().holds().found(Map.of(), Set.of()));
    }

    /** Requires that all nodes have the same holds, and none for the instances that renew. */
    public void requireEnded(List<InstanceKey> renewing) {
        for (InstanceKey key : keys) {
            List<HoldState> holds = lives().stream()
                    .map(life -> life.replica().holds().live(key))
                    .filter(Objects::nonNull)
                    .map(InstanceRecord::hold)
                    .distinct()
                    .toList();
            Rule.HOLDS_END.require(holds.size() <= 1, key + " has the different holds " + holds);
            Rule.HOLDS_END.require(
                    !renewing.contains(key) || holds.stream().allMatch(HoldState::isClear),
                    key + " renews, and has the hold " + holds);
        }
    }

    private List<NodeLife> lives() {
        return cluster.machines().stream()
                .filter(machine -> machine.life() != null)
                .map(Machine::running)
                .toList();
    }
}
