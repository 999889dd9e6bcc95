package io.rollcall.replication.replica;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Sha256;
import io.rollcall.replication.record.InstanceRecord;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.record.RecordTable;
import io.rollcall.replication.record.RegistryRecord;
import io.rollcall.replication.record.Vector;
import io.rollcall.replication.replica.cluster.Coverage;
import io.rollcall.replication.replica.state.HomeCounts;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.replication.replica.state.LiveInstances;
import io.rollcall.replication.replica.state.ReplicaState;
import io.rollcall.replication.replica.values.Piece;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A replica at one moment, for readers that follow the instances that it lists. Two things determine these: the records,
 * each identified by a write, and the hiding of instances of silent homes, which no write identifies. A
 * {@link ReaderPosition} therefore contains both. Where the positions of two nodes differ, the reader receives all
 * instances that the difference may affect. Guarded by the {@link Replica}'s lock, and valid only while it is held.
 */
public final class LockedReplica {
    /** How long a change without a write invalidates other nodes' positions; then the floors of a full sync do. */
    private static final Duration UNNAMED_VALIDITY = Duration.ofMinutes(10);

    private static final int MAX_NAMES = 4_096;

    private final ReplicaState state;
    private final Coverage coverage;
    private final RecordTable table;
    private final LiveInstances live;
    private final Map<NodeId, Long> names = new HashMap<>();

    LockedReplica(ReplicaState state, Coverage coverage) {
        this.state = state;
        this.coverage = coverage;
        this.table = state.table();
        this.live = state.live();
    }

    /** Returns the position of a reader that has received everything that is listed now. */
    public ReaderPosition position() {
        TreeMap<Long, ReaderPosition.Reach> writers = new TreeMap<>();
        for (NodeId writer : table.writers()) {
            long all = table.reached(writer);
            long most = Math.max(all, table.highest(writer));
            if (most > 0) {
                writers.put(name(writer), new ReaderPosition.Reach(all, most));
            }
        }
        TreeSet<Long> silent = new TreeSet<>();
        live.hiddenHomes().forEach(home -> silent.add(name(home)));
        return new ReaderPosition(name(table.self()), live.unnamedChanges(), writers, silent, basis());
    }

    /** Returns what a reader lacks: everything, if that would be more than {@code most} instances. */
    public MissedChanges since(ReaderPosition past, int most) {
        boolean own = past.node() == name(table.self());
        if (past.retired() != basis()
                || (own
                        ? past.unnamed() != live.unnamedChanges()
                        : live.hasUnnamedChangeSince(state.now() - UNNAMED_VALIDITY.toNanos()))
                || isBelowFloor(past)) {
            return MissedChanges.EVERYTHING;
        }
        if (!own && isAhead(past)) {
            return MissedChanges.NOT_YET;
        }
        Set<InstanceKey> keys = new LinkedHashSet<>();
        List<RegistryRecord> records = table.since(seen(past), most + 1);
        for (RegistryRecord record : records) {
            InstanceKey key = Piece.isPiece(record.key()) ? state.values().instanceOf(record.key()) : record.key();
            if (key == null) {
                return MissedChanges.EVERYTHING;
            }
            keys.add(key);
        }
        keys.addAll(live.allHidden().keySet());
        if (records.size() <= most && keys.size() <= most) {
            addHomedAt(past.silent(), keys);
        }
        return records.size() > most || keys.size() > most ? MissedChanges.EVERYTHING : new MissedChanges.These(keys);
    }

    /** Positions with another basis cannot be compared. A node with remembered instances may have lost writes for good. */
    private long basis() {
        return hash(coverage.retired().toString() + (live.rememberedCount() == 0 ? "" : table.self()))
                ^ live.coverage().digest();
    }

    private boolean isBelowFloor(ReaderPosition past) {
        return table.floors().reached().entrySet().stream()
                .anyMatch(floor -> past.of(name(floor.getKey())).all() < floor.getValue());
    }

    /** Whether the reader has received writes that are not merged here. */
    private boolean isAhead(ReaderPosition past) {
        Map<Long, Long> here = new HashMap<>();
        table.writers().forEach(writer -> here.put(name(writer), table.reached(writer)));
        return past.writers().entrySet().stream()
                .anyMatch(told -> told.getValue().most() > here.getOrDefault(told.getKey(), 0L));
    }

    private Vector seen(ReaderPosition past) {
        TreeMap<NodeId, Long> seen = new TreeMap<>();
        for (NodeId writer : table.writers()) {
            seen.put(writer, past.of(name(writer)).all());
        }
        return new Vector(seen);
    }

    /** Adds the listed instances of homes that were silent at the other node, which may have hidden them. */
    private void addHomedAt(SortedSet<Long> silent, Set<InstanceKey> keys) {
        HomeCounts homes = state.homes();
        List<NodeId> affected = homes.all().stream()
                .filter(home -> silent.contains(name(home)) && homes.of(home) > live.hiddenOf(home))
                .toList();
        if (affected.isEmpty()) {
            return;
        }
        for (LiveInstance listed : live.allListed()) {
            InstanceRecord record = table.live(listed.key());
            if (record != null && affected.contains(record.version().home())) {
                keys.add(listed.key());
            }
        }
    }

    private long name(NodeId node) {
        if (names.size() > MAX_NAMES) {
            names.clear();
        }
        return names.computeIfAbsent(node, unseen -> hash(unseen.toString()));
    }

    private static long hash(String text) {
        return ByteBuffer.wrap(Sha256.newDigest().digest(text.getBytes(StandardCharsets.UTF_8)))
                .getLong();
    }
}
