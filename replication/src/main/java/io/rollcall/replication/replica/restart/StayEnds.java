package io.rollcall.replication.replica.restart;

import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.record.TombstoneReason;
import io.rollcall.replication.replica.cluster.ClusterStatus;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.replication.replica.state.LiveInstances;
import io.rollcall.replication.replica.state.RecordWriter;
import io.rollcall.replication.replica.state.ReplicaState;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;

/**
 * Evicts the remembered instances of this node's earlier runs after their stay and their hold. Those of other
 * homes are only hidden, because such a home may run beyond a partition. Guarded by the replica's lock.
 */
public final class StayEnds {
    private static final long INTERVAL_NANOS = Duration.ofSeconds(1).toNanos();
    private static final int MAX_PER_TICK = 20_000;

    private final ReplicaState state;
    private final RecordWriter writer;
    private final ClusterStatus cluster;

    private long nextRound;

    /** When a round last found a peer missing. */
    private long splitAt;

    public StayEnds(ReplicaState state, RecordWriter writer, ClusterStatus cluster) {
        this.state = state;
        this.writer = writer;
        this.cluster = cluster;
    }

    public void tick() {
        if (state.now() >= nextRound && state.live().hiddenHomes().stream().anyMatch(this::isEarlierRun)) {
            nextRound = state.now() + INTERVAL_NANOS;
            splitAt = cluster.missesAPeer() ? state.now() : splitAt;
            evict(this::isDue, MAX_PER_TICK);
        }
    }

    /** A client that returns from beyond a partition would register after an eviction, and so lose its drain or weight. */
    private boolean isDue(LiveInstances.Hidden hidden) {
        LiveInstance instance = hidden.instance();
        return isEarlierRun(hidden.home())
                && state.stays()
                        .isOverHere(
                                hidden.home(),
                                instance.lease(),
                                state.hasOverrideOrValues(instance.key()) ? splitAt : 0);
    }

    private boolean isEarlierRun(NodeId home) {
        return home.name().equals(state.table().self().name()) && state.stays().has(home);
    }

    /** Evicts the instances that wait for their stay, in a namespace whose complete list another registry has provided. */
    public void evictReplaced(Namespace provided) {
        evict(
                hidden -> state.stays().isWaiting(hidden.home())
                        && provided.contains(hidden.instance().key()),
                Integer.MAX_VALUE);
    }

    private void evict(Predicate<LiveInstances.Hidden> isDue, int most) {
        List<LiveInstances.Hidden> due = state.live().allHidden().values().stream()
                .filter(isDue)
                .limit(most)
                .toList();
        due.forEach(hidden ->
                writer.remove(state.table().requireInstance(hidden.instance().key()), TombstoneReason.EVICT));
    }
}
