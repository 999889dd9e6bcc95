package io.rollcall.replication.replica.cluster;

import io.rollcall.client.model.ActionType;
import io.rollcall.replication.record.InstanceRecord;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.record.RecordTable;
import io.rollcall.replication.replica.state.InstancePublisher;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.replication.replica.state.RecordWriter;
import io.rollcall.replication.replica.state.ReplicaState;
import io.rollcall.replication.replica.state.ReplicationCounter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This node's incarnation, and whether it may take writes. If reports of other nodes show that an earlier run used the
 * same incarnation, this node takes a new one. If another process with this node's name is running, this node is
 * fenced: it takes no writes. Guarded by the {@code Replica}'s lock, except where stated.
 */
public final class NodeIdentity {
    private static final Logger log = LoggerFactory.getLogger(NodeIdentity.class);

    /**
     * Another process with this node's name is alive if its beat rose this often. One rise is no proof: several nodes
     * may report a dead process, each with the last beat that it received.
     */
    private static final int NAMESAKE_PROOF = 3;

    /** If the beat has not risen that often within this time, the process was an earlier run of this node. */
    private static final Duration NAMESAKE_GONE = Duration.ofSeconds(12);

    private final ReplicaState state;
    private final InstancePublisher publisher;
    private final RecordWriter writer;
    private final Coverage coverage;
    private final RecordTable table;
    private @Nullable Namesake namesake;
    private long beat;
    private volatile boolean synced = true;
    private volatile @Nullable String refusalUntilSynced;
    private volatile @Nullable String fenced;
    /** While this node is fenced: the latest incarnation of the other processes with its name. */
    private long fencedBy;

    /** A process with this node's name and a later incarnation. */
    private record Namesake(NodeId id, long firstSeen, long beat, int rises) {}

    public NodeIdentity(ReplicaState state, InstancePublisher publisher, RecordWriter writer, Coverage coverage) {
        this.state = state;
        this.publisher = publisher;
        this.writer = writer;
        this.coverage = coverage;
        this.table = state.table();
    }

    /** Whether this node has completed its first sync, or needs none. Any thread may call this. */
    public boolean isSynced() {
        return synced;
    }

    /** Records that a sync begins or has ended. After it, a fenced node continues with a later incarnation. */
    public void setSynced(boolean ended) {
        refusalUntilSynced = null;
        synced = ended;
        if (fenced == null) {
            return;
        }
        if (ended) {
            fenced = null;
            reincarnate(fencedBy);
            log.info("this node takes writes again");
        } else {
            fenced = "the other process named '" + table.self().name()
                    + "' has ended; this node copies the registry, and takes writes again after that";
            log.info("{}", fenced);
        }
    }

    /** Returns why this node takes no writes; null if it does. Any thread may call this. */
    public @Nullable String fenced() {
        return fenced;
    }

    /** Makes this node refuse the writes of clients until its first sync ends. Any thread may call this. */
    public void refuseUntilSynced(String why) {
        refusalUntilSynced = why;
    }

    /** Returns why this node refuses the writes of clients; null if it takes them. */
    public @Nullable String refusal() {
        return fenced != null ? fenced : refusalUntilSynced;
    }

    /** Counts another round of summaries. */
    public void countBeat() {
        beat++;
    }

    public long beat() {
        return beat;
    }

    /**
     * Processes a report that another node has these writes and beats of {@code node}. If this node has not reached
     * them, an earlier run used the same incarnation.
     */
    void reported(NodeId node, long seq, long knownBeat) {
        long written = table.lastSeq();
        if ((seq > written || knownBeat > beat) && node.equals(table.self())) {
            log.warn(
                    "other nodes have {} writes and {} beats of this node, which has made {} and {}: its machine or"
                            + " clock was set back. It goes on under a new incarnation; check its clock",
                    seq,
                    knownBeat,
                    written,
                    beat);
            reincarnate(node.incarnation());
            table.distrust(node);
            state.live().countUnnamedChange(state.now());
        }
    }

    /** Processes a report of another process with this node's name; its beat is 0 if unknown. */
    public void namesakeReported(NodeId other, long knownBeat) {
        NodeId self = table.self();
        if (other.incarnation() <= self.incarnation()) {
            return;
        }
        if (fenced != null) {
            fencedBy = Math.max(fencedBy, other.incarnation());
            return;
        }
        if (!synced) {
            reincarnate(other.incarnation());
            return;
        }
        Namesake known = namesake;
        if (known == null || other.compareTo(known.id) > 0) {
            namesake = new Namesake(other, state.now(), knownBeat, 0);
            return;
        }
        // Of several later incarnations, only the last counts: vectors contain the others for a long time.
        if (!other.equals(known.id) || knownBeat <= known.beat) {
            return;
        }
        int rises = known.beat == 0 ? 0 : known.rises + 1;
        namesake = new Namesake(other, known.firstSeen, knownBeat, rises);
        if (rises >= NAMESAKE_PROOF) {
            fencedBy = other.incarnation();
            fenced = "another process is named '" + self.name() + "' and started later (" + other
                    + "), so this one takes no writes. Stop one of them, or start it with another --name. This one"
                    + " returns by itself after the other has ended";
            state.count(ReplicationCounter.FENCED);
            log.error("{}", fenced);
        }
    }

    /** Retires the incarnations that another node has retired. If this node's is among them, it takes a new one. */
    void retire(Map<String, Long> retiredThere) {
        retiredThere.forEach((name, incarnation) -> {
            coverage.retire(name, incarnation);
            if (coverage.isRetired(table.self())) {
                reincarnate(incarnation);
            }
        });
    }

    /** A later incarnation of this node's name that fell silent was an earlier run, before the clock was set back. */
    public void tick() {
        Namesake known = namesake;
        if (known != null
                && fenced == null
                && known.id.incarnation() > table.self().incarnation()
                && state.now() - known.firstSeen > NAMESAKE_GONE.toNanos()) {
            reincarnate(known.id.incarnation());
        }
    }

    /** Returns a former incarnation of this node that has never run. */
    public NodeId unusedIncarnation() {
        NodeId self = table.self();
        NodeId before = new NodeId(self.name(), self.incarnation() - 1);
        if (!table.writers().contains(before) && !coverage.isRetired(before)) {
            return before;
        }
        reincarnate(self.incarnation() + 1);
        return unusedIncarnation();
    }

    /** Takes an incarnation above {@code above}, and writes this node's records again. */
    private void reincarnate(long above) {
        NodeId before = table.self();
        NodeId self = new NodeId(before.name(), Math.max(above + 1, state.wallMillis()));
        long now = state.now();
        List<InstanceRecord> homed = table.allLive().filter(table::isHome).toList();
        table.becomes(self);
        // Relays may still deliver beats of the former incarnation. With this entry, they do not count as new.
        state.vouches().add(before, beat, now);
        state.count(ReplicationCounter.REINCARNATED);
        namesake = null;
        for (InstanceRecord record : homed) {
            LiveInstance instance = state.live().get(record.key());
            if (instance != null && instance.lease().isHeard(now)) {
                writer.writeNextEpoch(record, instance.lease());
            } else if (instance != null) {
                publisher.publish(record.key(), instance.lease(), ActionType.MODIFIED);
            }
        }
        // Other nodes may count all writes of the former incarnation as merged.
        writer.adoptRecordsOf(before);
        log.info("this node continues as {}, before {}; {} instances written again", self, before, homed.size());
    }
}
