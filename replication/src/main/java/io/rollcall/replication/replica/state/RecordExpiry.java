package io.rollcall.replication.replica.state;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.replication.lease.LongTombstones;
import io.rollcall.replication.record.Footprint;
import io.rollcall.replication.record.InstanceRecord;
import io.rollcall.replication.record.OverrideRecord;
import io.rollcall.replication.record.RecordTable;
import io.rollcall.replication.record.RegistryRecord;
import io.rollcall.replication.replica.values.Piece;
import io.rollcall.replication.wire.RecordName;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Determines when tombstones, and overrides without a live instance, are old enough to be removed. */
public final class RecordExpiry {
    private final ReplicaState state;
    private final RecordTable table;
    /** Oldest first, and one for each record: a caller can replace a tombstone any number of times. */
    private final LinkedHashMap<RecordName, Aging> tombstones = new LinkedHashMap<>();

    private final LongTombstones longTombstones = new LongTombstones();
    /** Overrides without a live instance, in the order in which they lost it. */
    private final LinkedHashMap<InstanceKey, Aging> leftOverrides = new LinkedHashMap<>();

    private long lastTombstoneAt;

    private record Aging(RegistryRecord record, long since) {}

    public RecordExpiry(ReplicaState state) {
        this.state = state;
        this.table = state.table();
    }

    /** Starts the retention time of a stored record, if it has one. Must precede the removal of a live instance. */
    void stored(RegistryRecord record) {
        if (!record.isLive()) {
            startRetention(record);
            if (record instanceof InstanceRecord tombstone) {
                keepForLongLease(tombstone);
            }
        } else if (record instanceof OverrideRecord && Piece.of(record.key()) == null) {
            instanceGone(record.key());
        }
    }

    /**
     * This node may know the lease itself. Otherwise, for example after a restart, it believes the tombstone. Nodes of
     * earlier releases write tombstones without the end of the lease.
     */
    private void keepForLongLease(InstanceRecord tombstone) {
        long wall = state.wallMillis();
        long stated = Math.max(tombstone.version().leaseEndMillis(), wall) - wall;
        long millis = Math.max(
                state.longLease(tombstone.key()).toMillis(),
                Math.min(stated, ReplicaSettings.LONGEST_LEASE_ALLOWED.toMillis()));
        if (millis > 0) {
            longTombstones.keep(
                    tombstone.key(), state.now() + TimeUnit.MILLISECONDS.toNanos(millis), Footprint.of(tombstone));
        }
    }

    private void startRetention(RegistryRecord tombstone) {
        RecordName name = RecordName.of(tombstone);
        tombstones.remove(name);
        lastTombstoneAt = state.now();
        tombstones.put(name, new Aging(tombstone, lastTombstoneAt));
    }

    void endRetention(InstanceKey key) {
        if (!tombstones.isEmpty()) {
            tombstones.remove(new RecordName(key, RecordName.Of.INSTANCE));
        }
        leftOverrides.remove(key);
    }

    void instanceGone(InstanceKey key) {
        OverrideRecord override = table.override(key);
        if (override != null && override.isLive() && state.live().get(key) == null) {
            leftOverrides.remove(key);
            leftOverrides.put(key, new Aging(override, state.now()));
        }
    }

    /**
     * Returns the keys of overrides that had no live instance for {@link ReplicaSettings#orphanTtl}. Until then, an
     * evicted instance may return and keeps its override. The note of a persistent key stays.
     */
    public List<InstanceKey> takeLeftOverrides() {
        long before = state.now() - state.settings().orphanTtl().toNanos();
        List<InstanceKey> due = new ArrayList<>();
        List<InstanceKey> kept = new ArrayList<>();
        for (Iterator<Aging> oldest = leftOverrides.values().iterator(); oldest.hasNext(); ) {
            Aging left = oldest.next();
            if (left.since > before) {
                break;
            }
            oldest.remove();
            InstanceKey key = left.record.key();
            if (state.persistent().isPersistent(key)) {
                kept.add(key);
            } else if (left.record.equals(table.override(key))) {
                due.add(key);
            }
        }
        kept.forEach(this::instanceGone);
        return due;
    }

    /** The heap that long tombstones need beyond their records. Any thread may call it. */
    public long bytes() {
        return longTombstones.bytes();
    }

    /**
     * Whether a tombstone was added within the last second. If so, more may follow and exceed the limits on tombstones.
     */
    public boolean isGrowing() {
        return state.now() - lastTombstoneAt < TimeUnit.SECONDS.toNanos(1);
    }

    public void collectTombstones(GrowthLimits limits) {
        endLongLeases(limits.longTombstoneBytes());
        collectExcessPieces(limits.valueTombstoneBytes());
        long before = state.now() - state.settings().tombstoneTtl().toNanos();
        for (Iterator<Aging> oldest = tombstones.values().iterator(); oldest.hasNext(); ) {
            Aging old = oldest.next();
            if (old.since > before) {
                break;
            }
            oldest.remove();
            if (old.record instanceof OverrideRecord || !longTombstones.contains(old.record.key())) {
                table.remove(old.record);
                state.count(ReplicationCounter.COLLECTED);
            }
        }
    }

    /** A peer that has missed such a tombstone is below its writer's floor, so it learns of the removal by a full copy. */
    private void collectExcessPieces(long mostBytes) {
        RegistryRecord excess;
        while ((excess = state.values().excessTombstone(mostBytes)) != null) {
            tombstones.remove(RecordName.of(excess));
            table.remove(excess);
            state.count(ReplicationCounter.COLLECTED);
        }
    }

    /** Starts the usual retention time of the tombstones whose long lease is over, or for which there is no room. */
    private void endLongLeases(long mostBytes) {
        long now = state.now();
        for (InstanceKey key : longTombstones.takeDue(now, mostBytes)) {
            InstanceRecord record = table.instance(key);
            if (record != null && !record.isLive()) {
                startRetention(record);
            }
        }
    }
}
