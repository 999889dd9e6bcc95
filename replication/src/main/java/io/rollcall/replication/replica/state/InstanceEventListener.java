package io.rollcall.replication.replica.state;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.replication.record.InstanceRecord;
import io.rollcall.replication.record.RecordTable;
import io.rollcall.replication.record.RegistryRecord;
import io.rollcall.replication.record.TombstoneReason;
import io.rollcall.replication.replica.values.OperatorValue;
import org.jspecify.annotations.Nullable;

/**
 * Receives what happens to single instances, for people who ask later. Called under the {@code Replica}'s lock, so it
 * must return quickly. A direct renewal is no event.
 */
public interface InstanceEventListener extends RecordTable.Observer {
    /** Reports an event that concerns one instance. An event that causes a write is reported before the write. */
    default void counted(ReplicationCounter event, InstanceKey key) {}

    /** Reports a renewal that a peer has forwarded to this home. */
    default void renewedThroughPeer(InstanceKey key) {}

    /** Reports a departure after its write. A removal that this node refutes is no departure. */
    default void departed(Departure departure) {}

    /** Reports that a value of an operator counts now, or that its name has no value any more. */
    default void valueChanged(InstanceKey key, OperatorValue value, boolean counts, RegistryRecord write) {}

    /**
     * An instance that this node has removed or hidden.
     *
     * @param tombstone null if the instance was hidden or dropped
     * @param wasListed false if the instance was already hidden
     */
    record Departure(
            LiveInstance last, Cause cause, @Nullable InstanceRecord tombstone, boolean wasListed) {
        public boolean isFailure() {
            return !cause.isRequest() && cause != Cause.DROPPED && !last.isDrained();
        }
    }

    /** Why an instance has left. Peers see CANCELLED_BY_EUREKA and DISCONNECTED as EXPIRED, by their tombstone. */
    enum Cause {
        CANCELLED,
        CANCELLED_BY_EUREKA,
        MADE_PERSISTENT,
        DISCONNECTED,
        EXPIRED,
        HIDDEN,
        ORPHANED,
        NOT_RETURNED,
        /** A peer has removed the instance long ago, perhaps by a cancel. Only that peer can report a failure. */
        DROPPED;

        public static Cause of(TombstoneReason reason) {
            return switch (reason) {
                case CANCEL -> CANCELLED;
                case MOVED -> MADE_PERSISTENT;
                case EVICT -> EXPIRED;
                case ORPHAN -> ORPHANED;
            };
        }

        public boolean isRequest() {
            return this == CANCELLED || this == CANCELLED_BY_EUREKA || this == MADE_PERSISTENT;
        }
    }
}
