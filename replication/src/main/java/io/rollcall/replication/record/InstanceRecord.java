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
 */
public record InstanceRecord(
        InstanceKey key,
        Version version,
        @Nullable EncodedInstance encoded,
        @Nullable TombstoneReason reason,
        Dot dot,
        long process)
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

    /** Creates the record of an unknown process. */
    public InstanceRecord(
            InstanceKey key,
            Version version,
            @Nullable EncodedInstance encoded,
            @Nullable TombstoneReason reason,
            Dot dot) {
        this(key, version, encoded, reason, dot, ProcessMatch.NO_PROCESS);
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

    /** The version decides, then the dot: of two simultaneous tombstones, all nodes must keep the same one. */
    @Override
    public boolean isNewerThan(RegistryRecord other) {
        InstanceRecord that = (InstanceRecord) other;
        return order(version, dot, that.version, that.dot) > 0;
    }

    /** Compares two records of which only version and dot are known. */
    public static int order(Version version, Dot dot, Version otherVersion, Dot otherDot) {
        int byVersion = version.compareTo(otherVersion);
        return byVersion != 0 ? byVersion : dot.compareTo(otherDot);
    }
}
