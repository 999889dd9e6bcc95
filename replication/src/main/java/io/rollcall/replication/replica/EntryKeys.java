package io.rollcall.replication.replica;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.replication.replica.request.RequestOutcome;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.replication.replica.status.InstanceState;
import org.jspecify.annotations.Nullable;

/** The operations of a {@link Replica} on keys that get, have or lose a persistent entry. Thread-safe. */
public final class EntryKeys {
    private final Replica replica;
    private final ReplicaParts parts;

    EntryKeys(Replica replica, ReplicaParts parts) {
        this.replica = replica;
        this.parts = parts;
    }

    /** Returns all that a change of mode carries to the persistent store; null if the instance is not listed. */
    public @Nullable InstanceState stateOf(InstanceKey key) {
        synchronized (replica) {
            LiveInstance instance = replica.get(key);
            return instance == null ? null : parts.modes.stateOf(instance);
        }
    }

    /** Registers an instance that was a persistent entry until now. No limit applies, because it would be lost. */
    public RequestOutcome registerReleased(InstanceState released) {
        return replica.process(() -> parts.modes.registerReleased(released));
    }

    /**
     * Removes an instance and its override because a persistent entry has taken its key, wherever its home is. No node
     * refutes this, but a later registration is newer. Several nodes may do it at once. Eureka servers are not
     * notified. Returns whether there was an instance and this node takes writes.
     */
    public boolean supersede(InstanceKey key) {
        synchronized (replica) {
            return parts.modes.supersede(key);
        }
    }

    /** Whether a key has values or a drain, which no health check writes. Takes no lock. */
    public boolean hasLeftovers(InstanceKey key) {
        return parts.modes.hasLeftovers(key);
    }

    /**
     * Sets the status that a health check found for a persistent key, or removes it if null. A note is replicated like
     * an override. Nothing is written if the key is not persistent; an operator's override stays.
     */
    public void note(InstanceKey key, @Nullable InstanceStatus status) {
        synchronized (replica) {
            parts.notes.note(key, status);
        }
    }

    /** Returns the note of a persistent key, or the override of any other key; null if there is none. Takes no lock. */
    public @Nullable InstanceStatus noted(InstanceKey key) {
        return parts.state.table().overrideStatus(key);
    }
}
