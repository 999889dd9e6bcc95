package io.rollcall.replication.replica;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.replication.lease.Lease;
import io.rollcall.replication.record.OverrideRecord;
import io.rollcall.replication.replica.request.RememberedInstances;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.replication.replica.state.ReplicaState;
import io.rollcall.replication.replica.state.SavedInstance;
import java.time.Duration;
import java.util.Iterator;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Saves the listed instances of a {@link Replica}, and restores them after a restart as {@link RememberedInstances}.
 * Any thread may call it. Only the methods that restore take the replica's lock.
 */
public final class LastList {
    private final Replica replica;
    private final ReplicaState state;
    private final RememberedInstances remembered;

    LastList(Replica replica, ReplicaState state, RememberedInstances remembered) {
        this.remembered = remembered;
        this.replica = replica;
        this.state = state;
    }

    /** Returns a remembered instance, or null. */
    public @Nullable LiveInstance remembered(InstanceKey key) {
        return state.live().remembered(key);
    }

    /** Returns the keys of the remembered instances. Instances that register meanwhile may be included. */
    public Stream<InstanceKey> rememberedKeys() {
        return state.live().allRemembered().stream().map(LiveInstance::key);
    }

    public int rememberedCount() {
        return state.live().allRemembered().size();
    }

    // Saving

    /**
     * Returns the keys of all listed instances. An instance that changes meanwhile may be missing or appear twice; the
     * listener of the replica learns of that change.
     */
    public Iterable<InstanceKey> keys() {
        return () -> new Iterator<>() {
            private final Iterator<LiveInstance> first =
                    state.live().allRemembered().iterator();
            private final Iterator<LiveInstance> listed =
                    state.live().allListed().iterator();

            @Override
            public boolean hasNext() {
                return first.hasNext() || listed.hasNext();
            }

            @Override
            public InstanceKey next() {
                return (first.hasNext() ? first : listed).next().key();
            }
        };
    }

    /** Returns what to keep of an instance; null if it is not listed. */
    public @Nullable SavedInstance saved(InstanceKey key) {
        LiveInstance shown = replica.registered(key);
        if (shown == null) {
            return null;
        }
        OverrideRecord override = state.table().override(key);
        Lease lease = shown.lease();
        // Only the home knows when an instance has renewed. Other nodes must assume a whole lease.
        boolean isLong =
                state.settings().isLong(state.leases().lifetime(shown.encoded().lease()))
                        && replica.leases().otherHome(lease).isEmpty();
        return new SavedInstance(
                key,
                shown.encoded(),
                override == null ? null : override.status(),
                override == null ? 0 : override.stamp(),
                lease.registeredAtMillis(),
                lease.serviceUpAtMillis(),
                isLong ? replica.leases().remaining(lease) : null,
                state.values().inForce(key),
                state.values().removals(key));
    }

    /**
     * Passes on the instances with a long lease that have renewed here, and were alive within the given time. No change reports a
     * renewal, so the saved rest of these leases is too short. It examines all instances.
     */
    public void renewedLongLeases(Duration within, Consumer<InstanceKey> action) {
        for (LiveInstance listed : state.live().allListed()) {
            Lease lease = listed.lease();
            if (lease.renewedAt() > 0
                    && state.settings().isLong(state.leases().lifetime(lease))
                    && replica.leases().sinceRenewal(lease).compareTo(within) <= 0) {
                action.accept(listed.key());
            }
        }
    }

    // Restoring

    /** Announces, before the first request, that the node may restore its last list. {@link #settle} must follow. */
    public void expect() {
        synchronized (replica) {
            remembered.expect();
        }
    }

    /** Whether a record decides about a key, so that a saved statement of it is not needed. */
    public boolean hasRecord(InstanceKey key) {
        return state.table().instance(key) != null;
    }

    /** Lists an instance for one lease and at least for {@code least}, unless its key has a record. */
    public void restore(SavedInstance saved, Duration least, Duration downtime) {
        synchronized (replica) {
            remembered.restore(saved, least, downtime);
        }
    }

    /** Corrects the override and the values of an instance that another server has provided. */
    public void correct(SavedInstance saved) {
        synchronized (replica) {
            remembered.correct(saved);
        }
    }

    /** Ends the restoring. Other nodes may remember further instances for the given time. */
    public void settle(Duration peersRemember) {
        synchronized (replica) {
            remembered.settle(peersRemember);
        }
    }
}
