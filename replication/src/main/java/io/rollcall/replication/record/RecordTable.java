package io.rollcall.replication.record;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * All records of a node, the newest for each key, and the stream of each writer. Merging is idempotent, commutative and
 * associative: any order gives the same table.
 *
 * <p>Writes and reads of streams are guarded by the lock of {@link io.rollcall.replication.replica.Replica}. Any thread may
 * read single records.
 */
public final class RecordTable {
    /** By key, an instance before its override. */
    private static final Comparator<RegistryRecord> KEY_ORDER =
            Comparator.comparing(RegistryRecord::key).thenComparing(OverrideRecord.class::isInstance);

    private final List<ConcurrentHashMap<InstanceKey, InstanceRecord>> instances = new ArrayList<>(Bucket.COUNT);
    private final List<ConcurrentHashMap<InstanceKey, OverrideRecord>> overrides = new ArrayList<>(Bucket.COUNT);
    private final TreeMap<NodeId, WriterStream> streams = new TreeMap<>();
    private final WriterStream unknown = new WriterStream();
    private Observer[] observers;
    private volatile NodeId self;
    private long lastSeq;
    private final NamespaceBytes bytes = new NamespaceBytes();

    /** Is notified of each change to the table, under the owner's lock. */
    @FunctionalInterface
    public interface Observer {
        /** Called after a change. {@code before} is null for a new record, {@code now} for a removed one. */
        void replaced(@Nullable RegistryRecord before, @Nullable RegistryRecord now);
    }

    /** @param self the node whose own writes this table numbers */
    public RecordTable(NodeId self, Observer... observers) {
        this.self = self;
        this.observers = observers.clone();
        for (int bucket = 0; bucket < Bucket.COUNT; bucket++) {
            instances.add(new ConcurrentHashMap<>(4));
            overrides.add(new ConcurrentHashMap<>(1));
        }
        stream(self);
    }

    /** Adds an observer that needs this table itself. Call it before the first change. */
    public void observe(Observer observer) {
        observers = Stream.concat(Stream.of(observers), Stream.of(observer)).toArray(Observer[]::new);
    }

    public NodeId self() {
        return self;
    }

    /** Starts a new incarnation of this node, whose writes are numbered from 1. */
    public void becomes(NodeId newSelf) {
        self = newSelf;
        lastSeq = 0;
        stream(newSelf);
    }

    /** Resets the progress of a writer, because two processes used its id. */
    public void distrust(NodeId writer) {
        stream(writer).distrust();
    }

    /** Returns the record of an instance, live or a tombstone; null if there is none. */
    public @Nullable InstanceRecord instance(InstanceKey key) {
        return instances.get(Bucket.of(key)).get(key);
    }

    public @Nullable InstanceRecord live(InstanceKey key) {
        InstanceRecord record = instance(key);
        return record != null && record.isLive() ? record : null;
    }

    public InstanceRecord requireInstance(InstanceKey key) {
        InstanceRecord record = instance(key);
        if (record == null) {
            throw new IllegalStateException(key + " has no record");
        }
        return record;
    }

    /** The process of an instance or of its tombstone; 0 if it is unknown. */
    public long process(InstanceKey key) {
        InstanceRecord record = instance(key);
        return record == null ? ProcessMatch.NO_PROCESS : record.process();
    }

    public boolean isHome(InstanceRecord record) {
        return record.version().home().equals(self);
    }

    /** Returns the record of the same type and key as {@code other}; null if there is none. */
    public @Nullable RegistryRecord counterpart(RegistryRecord other) {
        return other instanceof InstanceRecord ? instance(other.key()) : override(other.key());
    }

    /** Returns the status that is set as the override or note of a key; null if there is none. */
    public @Nullable InstanceStatus overrideStatus(InstanceKey key) {
        OverrideRecord override = override(key);
        return override == null ? null : override.status();
    }

    /** Returns the keys whose override or note is set, in no particular order. */
    public Stream<InstanceKey> overriddenKeys() {
        return overrides.stream()
                .filter(bucket -> !bucket.isEmpty())
                .flatMap(bucket -> bucket.values().stream())
                .filter(OverrideRecord::isLive)
                .map(OverrideRecord::key);
    }

    /** Returns the override or note of a key, set or removed; null if there is none. */
    public @Nullable OverrideRecord override(InstanceKey key) {
        return overrides.get(Bucket.of(key)).get(key);
    }

    /** Returns the dot of this node's next write. Its record must be merged before the next call. */
    public Dot nextDot() {
        return new Dot(self, ++lastSeq);
    }

    /** The {@link Footprint} of all records. Any thread may call it. */
    public NamespaceBytes bytes() {
        return bytes;
    }

    public long lastSeq() {
        return lastSeq;
    }

    /** Merges a record written by this node, and advances the vector to it. */
    public boolean write(RegistryRecord own) {
        boolean taken = merge(own);
        stream(self).reach(own.dot().seq());
        return taken;
    }

    /** Stores a record if it is newer than the stored one with the same key, and returns whether it was. */
    public boolean merge(RegistryRecord arriving) {
        return arriving instanceof InstanceRecord instance
                ? merge(instances, instance)
                : merge(overrides, (OverrideRecord) arriving);
    }

    private <R extends RegistryRecord> boolean merge(List<ConcurrentHashMap<InstanceKey, R>> buckets, R arriving) {
        Map<InstanceKey, R> bucket = buckets.get(Bucket.of(arriving.key()));
        R stored = bucket.get(arriving.key());
        if (stored != null && !arriving.isNewerThan(stored)) {
            return false;
        }
        bucket.put(arriving.key(), arriving);
        if (stored != null) {
            stream(stored.dot().writer()).remove(stored);
        }
        stream(arriving.dot().writer()).add(arriving);
        notifyObservers(stored, arriving);
        return true;
    }

    private void notifyObservers(@Nullable RegistryRecord before, @Nullable RegistryRecord now) {
        bytes.add(Objects.requireNonNull(now == null ? before : now).key(), Footprint.of(now) - Footprint.of(before));
        for (Observer observer : observers) {
            observer.replaced(before, now);
        }
    }

    /**
     * Removes a tombstone that is old enough, or a record that was deleted elsewhere. This raises the writer's floor: a
     * node that has not merged the record by now needs a full copy, because no later write contains the deletion.
     */
    public void remove(RegistryRecord record) {
        var buckets = record instanceof InstanceRecord ? instances : overrides;
        if (buckets.get(Bucket.of(record.key())).remove(record.key(), record)) {
            WriterStream stream = stream(record.dot().writer());
            stream.remove(record);
            stream.raiseFloor(record.dot().seq());
            notifyObservers(record, null);
        }
    }

    public void reach(NodeId writer, long seq) {
        stream(writer).reach(seq);
    }

    /** Returns the seq up to which all writes of {@code writer} were merged; 0 if none. */
    public long reached(NodeId writer) {
        return known(writer).reached();
    }

    /** Returns the greatest seq of a stored record of {@code writer}; 0 if there is none. */
    public long highest(NodeId writer) {
        return known(writer).highest();
    }

    public Vector vector() {
        TreeMap<NodeId, Long> reached = new TreeMap<>();
        streams.forEach((writer, stream) -> reached.put(writer, stream.reached()));
        return new Vector(reached);
    }

    /** Returns the greatest seq that was removed from each writer's stream. */
    public Vector floors() {
        TreeMap<NodeId, Long> floors = new TreeMap<>();
        streams.forEach((writer, stream) -> {
            if (stream.floor() > 0) {
                floors.put(writer, stream.floor());
            }
        });
        return new Vector(floors);
    }

    public void raiseFloors(Vector floors) {
        floors.reached().forEach((writer, seq) -> stream(writer).raiseFloor(seq));
    }

    /** Whether a node with the vector {@code seen} lacks a removed record and so needs a full copy. */
    public boolean isBelowFloor(Vector seen) {
        return streams.entrySet().stream()
                .anyMatch(entry -> seen.of(entry.getKey()) < entry.getValue().floor());
    }

    /** Returns up to {@code most} of the records that {@code seen} does not cover, by writer and in order. */
    public List<RegistryRecord> since(Vector seen, int most) {
        return streams.entrySet().stream()
                .flatMap(entry -> entry.getValue().since(seen.of(entry.getKey())))
                .limit(most)
                .toList();
    }

    public List<RegistryRecord> bucket(int bucket) {
        return Stream.<RegistryRecord>concat(
                        instances.get(bucket).values().stream(), overrides.get(bucket).values().stream())
                .sorted(KEY_ORDER)
                .toList();
    }

    /** Returns all writers in their natural order. */
    public List<NodeId> writers() {
        return List.copyOf(streams.keySet());
    }

    /** Returns the current records of a writer, oldest first. */
    public List<RegistryRecord> writtenBy(NodeId writer) {
        return known(writer).since(0).toList();
    }

    /** Whether no stored record has a dot of {@code writer}. */
    public boolean isSilenced(NodeId writer) {
        return known(writer).isEmpty();
    }

    public void retire(NodeId writer) {
        streams.remove(writer);
    }

    /** Returns every live instance in no particular order. Any thread may call it. */
    public Stream<InstanceRecord> allLive() {
        return instances.stream().flatMap(bucket -> bucket.values().stream()).filter(InstanceRecord::isLive);
    }

    /**
     * Returns the keys that have a record. Any thread may call it; a key that changes meanwhile may be missing, or appear
     * twice.
     */
    public List<InstanceKey> keys() {
        List<InstanceKey> keys = new ArrayList<>();
        instances.forEach(bucket -> keys.addAll(bucket.keySet()));
        overrides.forEach(bucket ->
                bucket.keySet().stream().filter(key -> instance(key) == null).forEach(keys::add));
        return keys;
    }

    /** Returns all records in no particular order. Any thread may call it. */
    public Collection<RegistryRecord> all() {
        List<RegistryRecord> all = new ArrayList<>();
        instances.forEach(bucket -> all.addAll(bucket.values()));
        overrides.forEach(bucket -> all.addAll(bucket.values()));
        return all;
    }

    /** Returns the stream of a writer for reading; an empty one if the writer is unknown. */
    private WriterStream known(NodeId writer) {
        return streams.getOrDefault(writer, unknown);
    }

    private WriterStream stream(NodeId writer) {
        return streams.computeIfAbsent(writer, unseen -> new WriterStream());
    }
}
