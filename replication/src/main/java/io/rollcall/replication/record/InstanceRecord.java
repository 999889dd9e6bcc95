package io.rollcall.replication.record;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.EncodedInstance;
import org.jspecify.annotations.Nullable;

/**
 * The state of an instance: its statement, or a tombstone.
 *
 * @param version decides which of two records of the same key is newer
 * @param encoded what the instance reports about itself; null for a tombstone
 * @param reason why the instance is gone; null if it is live
 * @param dot the write that created this record
 * @param process the start of the process that has registered, in milliseconds by its own clock; 0 if unknown. Compare
 *     it only by {@link ProcessMatch}. It is no part of versions and digests, because release 8 drops it
 * @param hold whether a live instance seems dead
 */
public record InstanceRecord(
        InstanceKey key,
        Version version,
        @Nullable EncodedInstance encoded,
        @Nullable TombstoneReason reason,
        Dot dot,
        long process,
        HoldState hold)
        implements RegistryRecord {

    public InstanceRecord {
        boolean tombstone = version.tombstone();
        if (tombstone != (encoded == null) || tombstone != (reason != null)) {
            throw new IllegalArgumentException(
                    key + ": a record is either live with data or a tombstone with a reason");
        }
        if (version.cancelled() != (reason == TombstoneReason.CANCEL)) {
            throw new IllegalArgumentException(key + ": cancelled, and the reason is " + reason);
        }
    }

    /** Creates a record without a hold. */
    public InstanceRecord(
            InstanceKey key,
            Version version,
            @Nullable EncodedInstance encoded,
            @Nullable TombstoneReason reason,
            Dot dot,
            long process) {
        this(key, version, encoded, reason, dot, process, HoldState.NONE);
    }

    /** Creates the record of an unknown process. */
    public InstanceRecord(
            InstanceKey key,
            Version version,
            @Nullable EncodedInstance encoded,
            @Nullable TombstoneReason reason,
            Dot dot) {
        this(key, version, encoded, reason, dot, ProcessMatch.NO_PROCESS);
    }

    /** Returns the same version with another hold, as a further write. */
    public InstanceRecord withHold(HoldState next, Dot write) {
        HoldState kept = new HoldState(next.number(), next.reason(), next.port(), next.conclusion(), origin());
        return new InstanceRecord(key, version, encoded, reason, write, process, kept);
    }

    /** The write that created this version. */
    public Dot origin() {
        return hold.origin() == null ? dot : hold.origin();
    }

    /** Whether this record is only a write of the hold of {@code before}. */
    public boolean changesOnlyHoldOf(@Nullable RegistryRecord before) {
        return hold.origin() != null && before instanceof InstanceRecord other && version.equals(other.version);
    }

    @Override
    public boolean isLive() {
        return encoded != null;
    }

    public EncodedInstance requireEncoded() {
        if (encoded == null) {
            throw new IllegalStateException(key + " is a tombstone");
        }
        return encoded;
    }

    /** Whether a node that received a renewal within the lease may refute this tombstone. */
    public boolean isRefutable() {
        return reason == TombstoneReason.EVICT || reason == TombstoneReason.ORPHAN;
    }

    /** Whether this is a cancel that came after a write at the given time, in milliseconds by the nodes' clocks. */
    public boolean cancelsWriteAt(long millis) {
        return version.cancelled() && millis < version.life();
    }

    /** The version decides, then the hold, then the dot: of two simultaneous tombstones, all nodes must keep the same one. */
    @Override
    public boolean isNewerThan(RegistryRecord other) {
        InstanceRecord that = (InstanceRecord) other;
        return compareTo(that.version, that.hold, that.dot) > 0;
    }

    /** Compares this record with one of which only these fields are known. */
    public int compareTo(Version otherVersion, HoldState otherHold, Dot otherDot) {
        int order = version.compareTo(otherVersion);
        order = order != 0 ? order : HoldState.ORDER.compare(hold, otherHold);
        return order != 0 ? order : dot.compareTo(otherDot);
    }
}
