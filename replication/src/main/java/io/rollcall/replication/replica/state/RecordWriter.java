package io.rollcall.replication.replica.state;

import io.rollcall.client.model.ActionType;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.replication.lease.Lease;
import io.rollcall.replication.record.DirtyCheck;
import io.rollcall.replication.record.HoldState;
import io.rollcall.replication.record.InstanceRecord;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.record.OverrideRecord;
import io.rollcall.replication.record.RecordTable;
import io.rollcall.replication.record.RegistryRecord;
import io.rollcall.replication.record.TombstoneReason;
import io.rollcall.replication.record.Version;
import io.rollcall.replication.replica.state.InstanceEventListener.Cause;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Writes this node's own records, each with the next dot, and updates the live instances. */
public final class RecordWriter {
    private final ReplicaState state;
    private final InstancePublisher publisher;
    private final RecordTable table;
    private Consumer<OwnWrite> listener = write -> {};

    public RecordWriter(ReplicaState state, InstancePublisher publisher) {
        this.state = state;
        this.publisher = publisher;
        this.table = state.table();
    }

    /** Sets the listener for own writes, called in order before the operation returns. It must return quickly. */
    public void onWrite(Consumer<OwnWrite> newListener) {
        listener = newListener;
    }

    // Instances

    public void writeLive(
            InstanceKey key,
            Version version,
            EncodedInstance encoded,
            long process,
            HoldState hold,
            Lease lease,
            ActionType action) {
        write(new InstanceRecord(key, version, encoded, null, table.nextDot(), process, hold.carriedOver()));
        publisher.publish(key, lease, action);
    }

    /** Writes a live record again with another hold. That changes neither its version nor its lease. */
    public void writeHold(InstanceRecord stored, HoldState hold) {
        write(stored.withHold(hold, table.nextDot()));
        publisher.holdChanged(stored.key());
    }

    /** Writes a changed registration, with a higher version than that of the stored record. */
    public void writeEncoded(
            InstanceKey key,
            EncodedInstance encoded,
            long dirty,
            long process,
            @Nullable InstanceRecord stored,
            NodeId home,
            HoldState hold,
            Lease lease,
            ActionType action) {
        long life = state.wallMillis();
        long epoch = 0;
        if (stored != null) {
            Version old = stored.version();
            dirty = Math.max(dirty, old.dirty());
            life = Math.max(life, old.life() + 1);
            epoch = old.epoch() + (!old.home().equals(home) || old.dirty() == dirty ? 1 : 0);
        }
        Version version = new Version(dirty, life, false, epoch, false, encoded.contentHash(), home);
        writeLive(key, version, encoded, process, hold, lease, action);
    }

    /** Writes a statement again with another status, and with a later timestamp if one is given. */
    public void changeStatus(LiveInstance stored, EncodedInstance changed, OptionalLong dirty) {
        InstanceKey key = stored.key();
        InstanceRecord record = table.requireInstance(key);
        EncodedInstance encoded = changed;
        long versionDirty = record.version().dirty();
        if (DirtyCheck.of(dirty, encoded.lastDirtyTimestamp()) == DirtyCheck.NEWER_404) {
            encoded = EncodedInstance.of(encoded.instance().withLastDirtyTimestamp(dirty.getAsLong()));
            versionDirty = Math.max(versionDirty, limitTimestamp(dirty.getAsLong(), record, true));
        }
        Lease lease = publisher.continueLease(record, encoded, stored);
        if (encoded.equals(stored.encoded())) {
            publisher.publish(key, lease, ActionType.MODIFIED);
        } else {
            NodeId home = record.version().home();
            writeEncoded(
                    key,
                    encoded,
                    versionDirty,
                    record.process(),
                    record,
                    home,
                    record.hold(),
                    lease,
                    ActionType.MODIFIED);
        }
    }

    /**
     * Returns the timestamp by which a registration is ordered against others. A timestamp that is more than
     * {@link ReplicaSettings#maxClockSkew} in the future would beat all later registrations. It is therefore replaced
     * by the present time, or by the successor of the stored timestamp if that is later.
     */
    public long limitTimestamp(long dirty, @Nullable InstanceRecord stored, boolean changed) {
        long now = state.wallMillis();
        if (dirty <= now + state.settings().maxClockSkew().toMillis()) {
            return dirty;
        }
        state.count(ReplicationCounter.CLAMPED);
        long after = stored == null ? 0 : stored.version().dirty() + (changed ? 1 : 0);
        return Math.max(now, after);
    }

    public void takeOver(InstanceRecord stored, Lease lease, ReplicationCounter why) {
        state.count(why, stored.key());
        lease.takenOver(stored.version().home(), state.leases().lastRenewal(lease));
        writeNextEpoch(stored, lease);
    }

    /** Restores this node as the home. The client has not moved, so the hold of the replaced home does not apply. */
    public void takeBack(InstanceRecord stored, Lease lease) {
        state.count(ReplicationCounter.TAKEOVER_DEAD, stored.key());
        writeNextEpoch(stored, lease);
    }

    public void writeNextEpoch(InstanceRecord stored, Lease lease) {
        Version version = stored.version().movedTo(table.self());
        writeLive(
                stored.key(),
                version,
                stored.requireEncoded(),
                stored.process(),
                table.isHome(stored) ? stored.hold() : HoldState.NONE,
                lease,
                state.live().nextAction(stored.key(), stored.requireEncoded()));
    }

    public void remove(InstanceRecord stored, TombstoneReason reason) {
        remove(stored, reason, Cause.of(reason));
    }

    public void remove(InstanceRecord stored, TombstoneReason reason, Cause cause) {
        Version old = stored.version();
        boolean cancelled = reason == TombstoneReason.CANCEL;
        long life = switch (reason) {
            case CANCEL -> Math.max(state.wallMillis(), old.life());
            // A higher life wins against concurrent changes by the registry, as for a cancel.
            case MOVED -> Math.max(state.wallMillis(), old.life() + 1);
            case EVICT, ORPHAN -> old.life();
        };
        Duration longLease = state.longLease(stored.key());
        long leaseEnd = longLease.isZero() ? 0 : state.wallMillis() + longLease.toMillis();
        Version version = new Version(old.dirty(), life, cancelled, old.epoch(), true, leaseEnd, old.home());
        write(new InstanceRecord(stored.key(), version, null, reason, table.nextDot(), stored.process()));
        publisher.remove(stored.key(), cause);
    }

    /**
     * Cancels an instance that this node does not have. It must precede the end of an override or a value, because a peer
     * may still have the instance, and would list it as UP.
     */
    public void cancelAbsent(InstanceKey key) {
        InstanceRecord stored = table.instance(key);
        Version old = stored == null ? new Version(0, 0, false, 0, true, 0, table.self()) : stored.version();
        writeCancel(key, old, Math.max(state.wallMillis(), old.life() + 1), old.leaseEndMillis(), table.process(key));
    }

    /** Writes a cancel again with the timestamp of a registration that it had missed, so that its version wins. */
    public void repeatCancel(InstanceRecord cancel, InstanceRecord missed) {
        writeCancel(
                cancel.key(),
                missed.version(),
                cancel.version().life(),
                cancel.version().leaseEndMillis(),
                missed.process());
        publisher.remove(cancel.key(), Cause.CANCELLED);
    }

    private void writeCancel(InstanceKey key, Version old, long life, long leaseEnd, long process) {
        Version version = new Version(old.dirty(), life, true, old.epoch(), true, leaseEnd, old.home());
        write(new InstanceRecord(key, version, null, TombstoneReason.CANCEL, table.nextDot(), process));
    }

    // Overrides and notes

    /** Sets an operator's override or a note, or removes it if {@code status} is null. */
    public void writeOverride(InstanceKey key, @Nullable InstanceStatus status) {
        OverrideRecord stored = table.override(key);
        long stamp = Math.max(state.wallMillis(), stored == null ? 0 : stored.stamp() + 1);
        write(new OverrideRecord(key, status, stamp, table.nextDot()));
    }

    /** Removes an override or note with its own stamp: all nodes that do this agree, and a newer override stays. */
    public void withdrawOverride(InstanceKey key) {
        OverrideRecord stored = table.override(key);
        if (stored != null && stored.isLive()) {
            write(new OverrideRecord(key, null, stored.stamp(), table.nextDot()));
        }
    }

    // Records whose dot is no longer valid

    /** Writes the current records of this node's former incarnation again, with dots of the present one. */
    public void adoptRecordsOf(NodeId former) {
        for (RegistryRecord record : table.writtenBy(former)) {
            if (record instanceof InstanceRecord stored) {
                // A hold of another node's record keeps its origin, or it would bring back a removed instance.
                boolean isOwn = stored.origin().writer().equals(former);
                write(new InstanceRecord(
                        stored.key(),
                        stored.version(),
                        stored.encoded(),
                        stored.reason(),
                        table.nextDot(),
                        stored.process(),
                        isOwn ? stored.hold().carriedOver() : stored.hold()));
            } else if (record instanceof OverrideRecord stored) {
                write(new OverrideRecord(stored.key(), stored.status(), stored.stamp(), table.nextDot()));
            }
        }
    }

    /**
     * Writes the current records of a silent writer again. Nodes that have retired that writer without receiving a
     * record would refuse it for ever. Only its home writes a live instance again.
     */
    public void replaceRecordsOf(NodeId silent) {
        for (RegistryRecord record : table.writtenBy(silent)) {
            if (record instanceof OverrideRecord stored) {
                // An override that an operator has set since, on either side of a partition, is newer than this one.
                write(new OverrideRecord(stored.key(), stored.status(), stored.stamp() + 1, table.nextDot()));
            } else if (record instanceof InstanceRecord stored && !stored.isLive()) {
                Version version = stored.version().movedTo(stored.version().home());
                write(new InstanceRecord(
                        stored.key(), version, null, stored.reason(), table.nextDot(), stored.process()));
            } else if (record instanceof InstanceRecord stored && table.isHome(stored)) {
                LiveInstance instance = state.live().get(stored.key());
                if (instance != null) {
                    writeNextEpoch(stored, instance.lease());
                }
            }
        }
    }

    private void write(RegistryRecord record) {
        InstanceRecord before = table.live(record.key());
        boolean sameContent = before != null
                && record instanceof InstanceRecord instance
                && instance.isLive()
                && before.version().contentHash() == instance.version().contentHash();
        table.write(record);
        publisher.stored(record);
        listener.accept(new OwnWrite(record, sameContent));
    }

    /** An own write. {@code sameContent}: it replaced a live record with the same content, which other nodes have. */
    public record OwnWrite(RegistryRecord record, boolean sameContent) {}
}
