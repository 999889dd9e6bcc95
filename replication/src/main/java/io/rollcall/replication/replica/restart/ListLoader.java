package io.rollcall.replication.replica.restart;

import io.rollcall.client.model.ActionType;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.replication.lease.Lease;
import io.rollcall.replication.record.Dot;
import io.rollcall.replication.record.InstanceRecord;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.record.OverrideRecord;
import io.rollcall.replication.record.RegistryRecord;
import io.rollcall.replication.record.Version;
import io.rollcall.replication.replica.cluster.Coverage;
import io.rollcall.replication.replica.cluster.Shortfall;
import io.rollcall.replication.replica.state.HomeHolds;
import io.rollcall.replication.replica.state.InstancePublisher;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.replication.replica.state.RecordWriter;
import io.rollcall.replication.replica.state.ReplicaState;
import io.rollcall.replication.replica.state.SavedInstance;
import io.rollcall.replication.replica.values.OperatorValue;
import io.rollcall.replication.replica.values.Piece;
import io.rollcall.replication.wire.HomeReport;
import io.rollcall.replication.wire.RememberedHome;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Puts a last list into the table of a starting node. The instances stay hidden until their {@link Stays stay} begins, or
 * a peer has heard their home. Guarded by the replica's lock.
 */
public record ListLoader(
        ReplicaState state,
        InstancePublisher publisher,
        RecordWriter writer,
        Coverage coverage,
        Shortfall shortfall,
        HomeHolds holds) {

    // Loading: the records keep their dots, as if the node had only been cut off.

    /** Prepares an empty replica for the records of a checkpoint. */
    public void begin(Checkpoint saved, Duration downtime, Duration leastStay) {
        NodeId self = state.table().self();
        long latest = saved.homes().stream()
                .map(RememberedHome::home)
                .filter(home -> home.name().equals(self.name()))
                .mapToLong(NodeId::incarnation)
                .reduce(saved.retired().getOrDefault(self.name(), Long.MIN_VALUE), Math::max);
        if (latest >= self.incarnation()) {
            // The clock was set back.
            state.table().retire(self);
            state.table().becomes(new NodeId(self.name(), latest + 1));
        }
        state.agreeOnDigestKey(saved.digestKey());
        saved.homes().forEach(home -> remember(home.after(downtime), leastStay));
    }

    public void remember(RememberedHome home, Duration leastStay) {
        state.stays().merge(new HomeReport.Stay(home, leastStay, null));
    }

    public void load(SavedKey saved) {
        OverrideRecord override = saved.records().override();
        InstanceRecord record = saved.records().instance();
        SavedInstance instance = saved.instance();
        if (override != null) {
            store(override);
        }
        if (record != null) {
            store(record);
            if (instance != null) {
                NodeId home = record.version().home();
                publish(home, instance);
                // Only a hidden instance shows in a list that the hold of its home was released or over.
                if (!saved.isListed() && holds.isHoldable(home, state.live().require(instance.key()))) {
                    state.stays().endHold(home);
                }
            }
        }
    }

    /** Adopts the vector. Call it only after all records are loaded. */
    public void end(Checkpoint saved) {
        saved.vector().reached().forEach(state.table()::reach);
        state.table().raiseFloors(saved.floors());
        coverage.loaded(saved.retired());
    }

    private void store(RegistryRecord record) {
        state.table().merge(record);
        if (isOldTombstone(record)) {
            state.table().remove(record);
        } else {
            publisher.stored(record);
        }
    }

    /** A start begins the retention of tombstones again, so a node that restarts often would never collect any. */
    private boolean isOldTombstone(RegistryRecord record) {
        return !record.isLive()
                && state.now() - state.stays().vouchedAt(record.dot().writer())
                        > state.settings()
                                .orphanTtl()
                                .plus(state.settings().tombstoneTtl())
                                .toNanos()
                && !(record instanceof InstanceRecord removed
                        && removed.version().leaseEndMillis() > state.wallMillis());
    }

    private void publish(NodeId home, SavedInstance saved) {
        Duration left = saved.longLeaseLeft();
        if (left != null && home.name().equals(state.table().self().name())) {
            state.stays().longLeaseLeft(home, saved.key(), left);
        }
        Lease lease = state.leases()
                .create(saved.key(), saved.encoded().lease(), 0, saved.registeredAtMillis(), saved.serviceUpAtMillis());
        publisher.publish(saved.key(), lease, ActionType.ADDED);
    }

    // Importing: the list has no usable dots, so an incarnation that never ran writes its content.

    /** Imports the override and the values of an instance. With their old stamps, they lose against all later changes. */
    public void importSettings(NodeId author, SavedInstance saved) {
        InstanceKey key = saved.key();
        InstanceRecord stored = state.table().instance(key);
        if ((stored != null && !stored.isLive()) || state.persistent().isPersistent(key)) {
            return;
        }
        if (saved.overrideStamp() > 0) {
            importOverride(author, key, saved.override(), saved.overrideStamp());
        }
        for (InstanceKey piece : saved.removedPieces()) {
            OverrideRecord live = state.table().override(piece);
            importOverride(author, piece, null, live == null ? state.wallMillis() : live.stamp());
        }
        for (OperatorValue value : saved.values()) {
            Piece.keys(key, value).stream()
                    .filter(piece -> state.table().override(piece) == null)
                    .forEach(piece -> importOverride(author, piece, Piece.LIVE, value.setAtMillis()));
        }
    }

    private void importOverride(NodeId author, InstanceKey key, @Nullable InstanceStatus status, long stamp) {
        OverrideRecord stored = state.table().override(key);
        // The saved override has no dot that could break a tie, so the stored one wins it.
        if (stored == null || new OverrideRecord(key, status, stamp, stored.dot()).isNewerThan(stored)) {
            write(new OverrideRecord(key, status, stamp, nextDot(author)));
            publisher.overrideChanged(key);
        }
    }

    /** Imports an instance if its key has no record, or an older remembered one. Returns false if the heap has no room. */
    public boolean importInstance(NodeId author, SavedInstance saved) {
        InstanceKey key = saved.key();
        EncodedInstance encoded = saved.encoded();
        long dirty = writer.limitTimestamp(encoded.lastDirtyTimestamp(), null, false);
        LiveInstance known = state.live().get(key);
        boolean isLater = known != null
                && known.isRemembered()
                && state.table().requireInstance(key).version().dirty() < dirty;
        if ((state.table().instance(key) != null && !isLater)
                || state.persistent().isPersistent(key)) {
            return true;
        }

        // With the life 0, the record loses against each registration and removal that has the same timestamp.
        Version version = new Version(dirty, 0, false, 0, false, encoded.contentHash(), author);
        boolean fits = write(new InstanceRecord(key, version, encoded, null, nextDot(author)));
        if (fits) {
            publish(author, saved);
        }
        return fits;
    }

    private Dot nextDot(NodeId author) {
        return new Dot(author, state.table().reached(author) + 1);
    }

    private boolean write(RegistryRecord record) {
        boolean fits = shortfall.fits(record);
        if (fits) {
            store(record);
            state.table().reach(record.dot().writer(), record.dot().seq());
        }
        return fits;
    }
}
