package io.rollcall.replication.replica.state;

import io.rollcall.client.model.InstanceKey;

/**
 * Decides whether the registry may grow. The {@code Replica} asks under its lock before it changes anything, so the
 * methods must return quickly. It never asks about a change that takes no more heap than before.
 */
public interface GrowthLimits {
    GrowthLimits UNLIMITED = new GrowthLimits() {};

    /**
     * Checks a change that adds {@code bytes} of heap.
     *
     * @param isNew whether the change adds an instance
     * @throws RegistryFullException if a limit forbids the change
     */
    default void admit(InstanceKey key, long bytes, boolean isNew, RequestOrigin origin) {}

    /** Whether a record that another node has accepted may add {@code bytes} of heap. */
    default boolean admitsFromPeer(long bytes) {
        return true;
    }

    /**
     * Checks the size to which a change of metadata grows a statement.
     *
     * @throws io.rollcall.client.model.InvalidInstanceException if it is too large
     */
    default void admitGrown(int statementBytes) {}

    /** The heap that tombstones of long leases may take. They stay for up to a day, and must leave room for instances. */
    default long longTombstoneBytes() {
        return Long.MAX_VALUE;
    }

    /** The heap that the tombstones of an operator's values may take. */
    default long valueTombstoneBytes() {
        return Long.MAX_VALUE;
    }
}
