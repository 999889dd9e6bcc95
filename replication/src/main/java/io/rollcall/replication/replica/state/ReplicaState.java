package io.rollcall.replication.replica.state;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.replication.lease.ActiveClock;
import io.rollcall.replication.lease.LeaseBook;
import io.rollcall.replication.lease.Vouches;
import io.rollcall.replication.record.DigestKey;
import io.rollcall.replication.record.DigestTable;
import io.rollcall.replication.record.RecordTable;
import io.rollcall.replication.replica.values.ValueTable;
import java.time.Duration;
import java.time.InstantSource;

/**
 * What the parts of a replica share: its records with the sums derived from them, the leases and live instances, and
 * the settings, clocks and counters. Guarded by the replica's lock, except where the components state more.
 */
public record ReplicaState(
        ReplicaSettings settings,
        ActiveClock clock,
        InstantSource wall,
        ReplicationCounters counters,
        PersistentKeys persistent,
        RecordTable table,
        DigestTable digest,
        HomeCounts homes,
        LiveInstances live,
        LeaseBook leases,
        Vouches vouches,
        Stays stays,
        ValueTable values,
        InstanceEvents events) {
    /** Nanoseconds of running time, see {@link ActiveClock}. */
    public long now() {
        return clock.now();
    }

    /** Milliseconds since the epoch by this node's clock, for timestamps only. */
    public long wallMillis() {
        return wall.millis();
    }

    /** How long a live instance lasts after a renewal if its lease is {@link ReplicaSettings#isLong long}; else zero. */
    public Duration longLease(InstanceKey key) {
        LiveInstance instance = live.get(key);
        Duration lifetime = instance == null ? Duration.ZERO : leases.lifetime(instance.lease());
        return settings.isLong(lifetime) ? lifetime : Duration.ZERO;
    }

    public boolean hasOverrideOrValues(InstanceKey key) {
        return table.overrideStatus(key) != null || !values.all(key).isEmpty();
    }

    public void count(ReplicationCounter event) {
        counters.count(event, 1);
    }

    /** Counts an event that concerns one instance. If it causes a write, this must precede the write. */
    public void count(ReplicationCounter event, InstanceKey key) {
        count(event);
        events.counted(event, key);
    }

    /** Adopts a peer's digest key if it is the smaller one, so that all nodes end up with the same key. */
    public void agreeOnDigestKey(DigestKey theirs) {
        if (theirs.compareTo(digest.key()) < 0) {
            digest.rekey(theirs, table.all());
        }
    }
}
