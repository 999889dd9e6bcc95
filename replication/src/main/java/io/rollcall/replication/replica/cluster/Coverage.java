package io.rollcall.replication.replica.cluster;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.replication.lease.Vouches;
import io.rollcall.replication.record.Bucket;
import io.rollcall.replication.record.Dot;
import io.rollcall.replication.record.InstanceRecord;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.record.RecordTable;
import io.rollcall.replication.record.RegistryRecord;
import io.rollcall.replication.record.Vector;
import io.rollcall.replication.replica.state.RecordWriter;
import io.rollcall.replication.replica.state.ReplicaState;
import io.rollcall.replication.replica.state.ReplicationCounter;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Decides which writes this node has received, even if it no longer holds their records: those that it has merged, those
 * of retired incarnations, and those that a running sync has copied.
 */
public final class Coverage {
    private static final Duration RETIREMENT_INTERVAL = Duration.ofSeconds(10);
    /** After this time, a live node writes the current records of a dead incarnation again. */
    private static final Duration REWRITTEN_AFTER = Duration.ofDays(1);

    private final ReplicaState state;
    private final RecordWriter writer;
    private final RecordTable table;
    private final Vouches vouches;
    private long lastRetirement;
    /** By node name, the latest incarnation that no record refers to any more. It includes all earlier ones. */
    private final TreeMap<String, Long> retired = new TreeMap<>();
    /** What the loaded last list had retired; null if this node has started empty. */
    private @Nullable Map<String, Long> retiredAtSaving;

    /** For each bucket, the writes that a running sync has copied. */
    private final Vector[] copied = new Vector[Bucket.COUNT];

    public Coverage(ReplicaState state, RecordWriter writer) {
        this.state = state;
        this.writer = writer;
        this.table = state.table();
        this.vouches = state.vouches();
        endSync();
    }

    /** Whether this node knows everything about {@code key} up to the write {@code dot}. */
    public boolean covers(InstanceKey key, Dot dot) {
        return table.reached(dot.writer()) >= dot.seq()
                || isRetired(dot.writer())
                || copied[Bucket.of(key)].covers(dot);
    }

    /**
     * Whether a node has received a record, or the write that created its version. Otherwise a hold that was written beyond
     * a partition would bring back an instance whose tombstone is gone.
     *
     * @param covers whether that node covers a write
     */
    public boolean isCovered(RegistryRecord record, Predicate<Dot> covers) {
        return covers.test(record.dot())
                || (record instanceof InstanceRecord instance
                        && covers.test(instance.origin())
                        // A record keeps its home from being retired, but not its origin.
                        && (!isRetired(instance.origin().writer())
                                || isRetired(instance.version().home())));
    }

    /** Whether a node that covers the record {@code live} has deleted it: it holds nothing, or an older tombstone. */
    static boolean isDeleted(RegistryRecord live, @Nullable RegistryRecord stored) {
        return live.isLive() && (stored == null || (!stored.isLive() && live.isNewerThan(stored)));
    }

    public boolean isRetired(NodeId writer) {
        Long latest = retired.get(writer.name());
        return latest != null && writer.incarnation() <= latest;
    }

    public SortedMap<String, Long> retired() {
        return Collections.unmodifiableSortedMap(retired);
    }

    /** Records that no record refers to an incarnation, or to earlier ones of that name, any more. */
    void retire(String name, long incarnation) {
        if (retired.getOrDefault(name, Long.MIN_VALUE) < incarnation) {
            retired.put(name, incarnation);
            state.count(ReplicationCounter.RETIRED);
        }
        for (NodeId writer : table.writers()) {
            if (isRetired(writer) && table.isSilenced(writer) && !writer.equals(table.self())) {
                table.retire(writer);
                vouches.forget(writer);
            }
        }
    }

    public void loaded(Map<String, Long> savedRetired) {
        retired.putAll(savedRetired);
        retiredAtSaving = savedRetired;
    }

    /**
     * Whether a peer has retired a writer since the last list was saved. The peer then has no floor that would show that
     * the list lacks this writer's removals.
     */
    public boolean hasRetiredSinceSaving(Map<String, Long> retiredThere) {
        Map<String, Long> saved = retiredAtSaving;
        return saved != null
                && retiredThere.entrySet().stream()
                        .anyMatch(each -> each.getValue() > saved.getOrDefault(each.getKey(), Long.MIN_VALUE));
    }

    void copied(int bucket, Vector upTo) {
        copied[bucket] = upTo;
    }

    void endSync() {
        Arrays.fill(copied, Vector.EMPTY);
    }

    /** Retires incarnations that no record refers to any more. Otherwise vectors would grow with each restart. */
    public void tick() {
        long now = state.now();
        if (now - lastRetirement < RETIREMENT_INTERVAL.toNanos()) {
            return;
        }
        lastRetirement = now;
        Duration age = state.settings().orphanTtl().plus(state.settings().tombstoneTtl());
        Set<NodeId> dead = new TreeSet<>();
        for (NodeId node : table.writers()) {
            if (node.equals(table.self())) {
                continue;
            }
            vouches.add(node, now);
            boolean isRemembered = state.stays().has(node);
            // If a peer has retired the writer of a loaded record, the record has ended there. A new dot would revive
            // it.
            if (isRetired(node) ? !isRemembered : !vouches.isAlive(node, now, REWRITTEN_AFTER)) {
                writer.replaceRecordsOf(node);
            }
            // A node that is down may have further writes of a remembered writer, until its last list is too old.
            if (!vouches.isAlive(node, now, isRemembered ? age.multipliedBy(2) : age)) {
                dead.add(node);
            }
        }
        for (NodeId node : dead) {
            // Retiring an incarnation also retires all earlier ones.
            boolean unused = table.writers().stream()
                    .filter(other -> other.name().equals(node.name()))
                    .filter(other -> other.incarnation() <= node.incarnation())
                    .allMatch(other -> table.isSilenced(other) && state.homes().of(other) == 0 && dead.contains(other));
            if (unused) {
                retire(node.name(), node.incarnation());
            }
        }
        state.stays()
                .forget(node -> isRetired(node)
                        && table.isSilenced(node)
                        && state.homes().of(node) == 0);
    }
}
