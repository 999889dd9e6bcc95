package io.rollcall.replication.lease;

import io.rollcall.replication.record.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * The first registration of an instance, which may count once as the replacement of an instance that self-preservation
 * holds. All leases of the instance at this node share it. Only one node, its owner, gives the replacement away: the
 * home that received the registration. Guarded by the {@link io.rollcall.replication.replica.Replica}'s lock.
 */
public final class Arrival {
    private final long at;
    private boolean owned;
    private @Nullable NodeId countsFor;

    /** @param at when this node learned of the registration, by the {@link ActiveClock} */
    public Arrival(long at) {
        this.at = at;
    }

    public long at() {
        return at;
    }

    public void setOwned(boolean isOwned) {
        owned = isOwned;
    }

    /** Whether the replacement may still be free, as far as this node knows. */
    public boolean isOpen() {
        return countsFor == null;
    }

    /** Gives the replacement to a node, if this node owns it. A node whose answer was lost may ask again. */
    public boolean grantTo(NodeId node) {
        if (owned && countsFor == null) {
            countsFor = node;
        }
        return owned && node.equals(countsFor);
    }

    /** Records that this node has used the replacement, or cannot get it. */
    public void close(NodeId self) {
        countsFor = self;
    }
}
