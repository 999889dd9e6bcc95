package io.rollcall.replication.replica.state;

import io.rollcall.client.model.InstanceKey;

/**
 * Tells a {@code Replica} which keys have a persistent entry, in another store. The replica holds only a note for such a
 * key. A key has its entry in one of the two, never in both. If both have one for a short time, the owner of the other
 * store calls {@code Replica.supersede}.
 */
public interface PersistentKeys {
    PersistentKeys NONE = new PersistentKeys() {};

    /** Called on any thread, also under the replica's lock, so it must return quickly. */
    default boolean isPersistent(InstanceKey key) {
        return false;
    }

    /**
     * Called when the note of a key was set, changed or removed, here or by a peer, if the key is persistent or has no
     * live instance here. Called under the replica's lock: it must return quickly, and may call {@code Replica.noted}.
     */
    default void noteChanged(InstanceKey key) {}

    /**
     * Called under the replica's lock when a live instance arrives for a persistent key and is hidden at once, so that
     * no change is reported. It must only pass the key on.
     */
    default void duplicateHidden(InstanceKey key) {}
}
