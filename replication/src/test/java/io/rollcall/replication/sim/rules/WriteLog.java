package io.rollcall.replication.sim.rules;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.replication.record.Dot;
import io.rollcall.replication.record.HoldState;
import io.rollcall.replication.record.InstanceRecord;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.record.RegistryRecord;
import io.rollcall.replication.record.TombstoneReason;
import io.rollcall.replication.record.Vector;
import io.rollcall.replication.replica.Replica;
import io.rollcall.replication.wire.RecordName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** All writes of all nodes in a run. No node has this knowledge; the checks of vectors use it. */
public final class WriteLog {
    private final Map<NodeId, Long> seen = new HashMap<>();
    private final Map<RecordName, List<RegistryRecord>> byName = new HashMap<>();
    private final Map<Dot, Long> writtenAt = new HashMap<>();
    private final Map<Dot, Vector> knownToCancel = new HashMap<>();

    /** The cancels that have reached no peer. */
    private final Set<Dot> unshared = new HashSet<>();

    private final Set<Dot> lost = new HashSet<>();

    /** Records the writes of a node since the last call. */
    void observe(Replica replica, long now) {
        NodeId self = replica.self();
        long last = replica.peering().lastSeq();
        long before = seen.getOrDefault(self, 0L);
        unshared.removeIf(dot -> !dot.writer().name().equals(self.name())
                && replica.peering().vector().covers(dot));
        if (last < before) {
            unshared.stream()
                    .filter(dot -> dot.writer().equals(self) && dot.seq() > last)
                    .forEach(lost::add);
        }
        if (last > before) {
            seen.put(self, last);
            for (RegistryRecord record : replica.records()) {
                if (record.dot().writer().equals(self) && record.dot().seq() > before) {
                    byName.computeIfAbsent(RecordName.of(record), unseen -> new ArrayList<>())
                            .add(record);
                    writtenAt.put(record.dot(), now);
                    if (isCancel(record)) {
                        knownToCancel.put(record.dot(), replica.peering().vector());
                        unshared.add(record.dot());
                    }
                }
            }
        }
    }

    /** Whether a cancel reached neither a peer nor the disk, and a later run with the same incarnation may use its dot. */
    boolean wasLostInCrash(InstanceRecord cancel) {
        return lost.contains(cancel.dot());
    }

    /** Returns the newest cancel of an instance, null if there was none. */
    @Nullable
    InstanceRecord newestCancel(InstanceKey key) {
        InstanceRecord newest = null;
        for (RegistryRecord record : byName.getOrDefault(new RecordName(key, RecordName.Of.INSTANCE), List.of())) {
            if (record instanceof InstanceRecord instance
                    && isCancel(record)
                    && (newest == null || instance.isNewerThan(newest))) {
                newest = instance;
            }
        }
        return newest;
    }

    private static boolean isCancel(RegistryRecord record) {
        return record instanceof InstanceRecord instance && instance.reason() == TombstoneReason.CANCEL;
    }

    /**
     * Whether a cancel did not have to remove a record: the node that cancelled did not know the record, and the
     * tombstone was collected before the two could meet.
     *
     * @param collected tombstones written before this time may have been collected
     */
    boolean hadNotMet(InstanceRecord cancel, RegistryRecord shown, long collected) {
        Vector known = knownToCancel.getOrDefault(cancel.dot(), Vector.EMPTY);
        return writtenAt.getOrDefault(cancel.dot(), collected) <= collected && !known.covers(shown.dot());
    }

    /**
     * Returns a write that the vector of {@code replica} covers, but that it neither holds nor has replaced or
     * collected; null if there is none.
     *
     * @param collected tombstones written before this time may have been collected, so that no node knows them
     */
    @Nullable
    Dot unsound(Replica replica, long collected) {
        Vector vector = replica.peering().vector();
        Map<String, Long> retired = replica.peering().summary().retired();
        Map<RecordName, RegistryRecord> stored = new HashMap<>();
        for (RegistryRecord record : replica.records()) {
            stored.put(RecordName.of(record), record);
        }
        for (Map.Entry<RecordName, List<RegistryRecord>> writes : byName.entrySet()) {
            RegistryRecord mine = stored.get(writes.getKey());
            for (RegistryRecord written : writes.getValue()) {
                Dot dot = written.dot();
                if (vector.covers(dot)
                        && (mine == null || written.isNewerThan(mine))
                        && !wasCollected(written, writes.getValue(), collected)
                        && !wasRetired(written, writes.getValue(), retired)) {
                    return dot;
                }
            }
        }
        return null;
    }

    /** Whether this record, or a newer one, counts as deleted because its writer is retired. */
    private static boolean wasRetired(RegistryRecord written, List<RegistryRecord> all, Map<String, Long> retired) {
        Predicate<NodeId> isRetired = node -> node.incarnation() <= retired.getOrDefault(node.name(), -1L);
        return !retired.isEmpty()
                && all.stream().anyMatch(other -> !written.isNewerThan(other) && endsWithWriter(other, isRetired));
    }

    /** A hold ends with the record that it was written for, once that record's writer and home are both retired. */
    private static boolean endsWithWriter(RegistryRecord record, Predicate<NodeId> isRetired) {
        return isRetired.test(record.dot().writer())
                || (record instanceof InstanceRecord instance
                        && isRetired.test(instance.origin().writer())
                        && isRetired.test(instance.version().home()));
    }

    private boolean wasCollected(RegistryRecord written, List<RegistryRecord> all, long before) {
        return all.stream()
                .anyMatch(other -> !other.isLive()
                        && !written.isNewerThan(other)
                        && writtenAt.getOrDefault(other.dot(), before) <= before);
    }

    /** Returns all writes for the key of this dot's record. */
    String historyOf(Dot dot) {
        for (Map.Entry<RecordName, List<RegistryRecord>> writes : byName.entrySet()) {
            if (writes.getValue().stream().anyMatch(record -> record.dot().equals(dot))) {
                return history(writes.getKey().key());
            }
        }
        return "";
    }

    String history(InstanceKey key) {
        StringBuilder text = new StringBuilder();
        for (RecordName.Of of : RecordName.Of.values()) {
            for (RegistryRecord record : byName.getOrDefault(new RecordName(key, of), List.of())) {
                text.append("\n    ")
                        .append(writtenAt.getOrDefault(record.dot(), 0L) / 1_000_000_000.0)
                        .append(" s: ")
                        .append(describe(record));
            }
        }
        return text.toString();
    }

    static String describe(@Nullable RegistryRecord record) {
        if (record instanceof InstanceRecord instance) {
            return instance.dot() + " " + instance.version()
                    + (instance.encoded() == null
                            ? " " + instance.reason()
                            : " " + instance.encoded().instance().metadata()
                                    + (instance.hold().equals(HoldState.NONE) ? "" : " " + instance.hold()));
        }
        return String.valueOf(record);
    }
}
