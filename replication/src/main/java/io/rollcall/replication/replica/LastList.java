package io.rollcall.replication.replica;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.lease.Lease;
import io.rollcall.replication.record.InstanceRecord;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.record.OverrideRecord;
import io.rollcall.replication.record.RecordTable;
import io.rollcall.replication.replica.restart.Checkpoint;
import io.rollcall.replication.replica.restart.KeyRecords;
import io.rollcall.replication.replica.restart.SavedKey;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.replication.replica.state.ReplicaState;
import io.rollcall.replication.replica.state.SavedInstance;
import io.rollcall.replication.wire.RememberedHome;
import io.rollcall.replication.wire.Silence;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Saves the records of a {@link Replica}, and loads them at the next start. The node then merges with its peers as after a
 * partition. Thread-safe; it takes the replica's lock only for short steps.
 */
public final class LastList {
    /** Higher than the beat 0, which a peer reports of a home that it knows only from a pull. */
    private static final long IMPORTED_BEAT = 1_000;

    private final Replica replica;
    private final ReplicaParts parts;
    private final ReplicaState state;

    /** The records of the changed keys, and the checkpoint of the same moment. */
    public record Changes(Collection<KeyRecords> keys, Checkpoint checkpoint) {}

    /** Passes on the content of a last list, which may be too large for the heap. */
    @FunctionalInterface
    public interface Source<T> {
        void forEach(Consumer<T> action) throws IOException;
    }

    LastList(Replica replica, ReplicaParts parts) {
        this.replica = replica;
        this.parts = parts;
        this.state = parts.state;
    }

    /** Returns the keys of the listed instances that are remembered. */
    public Stream<InstanceKey> rememberedKeys() {
        return rememberedCount() == 0
                ? Stream.empty()
                : state.live().allListed().stream()
                        .filter(LiveInstance::isRemembered)
                        .map(LiveInstance::key);
    }

    public int rememberedCount() {
        return state.live().rememberedCount();
    }

    // Saving

    /** Reports the first change after {@link #takeAll} or {@link #takeChanges}. The listener runs under the replica's lock. */
    public void onChange(Runnable listener) {
        locked(() -> parts.unsaved.onFirstChange(listener));
    }

    /**
     * Returns all records, which it reads while the table changes. Only together with the next {@link #takeChanges}, called
     * after the iteration, do they equal the table at one moment.
     */
    public Iterable<KeyRecords> takeAll() {
        locked(parts.unsaved::take);
        List<InstanceKey> keys = state.table().keys();
        return () -> keys.stream().map(key -> KeyRecords.of(key, state.table())).iterator();
    }

    /** Returns the changes since the last taking. If that is empty, the caller must begin again with {@link #takeAll}. */
    public Optional<Changes> takeChanges() {
        synchronized (replica) {
            return parts.unsaved.take().map(keys -> new Changes(keys, checkpoint()));
        }
    }

    private Checkpoint checkpoint() {
        RecordTable table = state.table();
        Set<NodeId> nodes = new TreeSet<>(table.writers());
        nodes.addAll(state.homes().all());
        List<RememberedHome> homes = nodes.stream()
                .map(node -> node.equals(table.self())
                        ? justAlive(node, parts.identity.beat())
                        : state.stays().saved(node, parts.silentHomes.of(node) == Silence.HELD))
                .toList();
        return new Checkpoint(
                table.vector(),
                table.floors(),
                parts.coverage.retired(),
                homes,
                state.digest().key(),
                table.bytes().total() + state.values().bytes());
    }

    private static RememberedHome justAlive(NodeId home, long beat) {
        return new RememberedHome(home, beat, Duration.ZERO, Duration.ZERO, Duration.ZERO);
    }

    /** Adds the present lease and values to the records of a key. Takes no lock after the start. */
    public SavedKey saved(KeyRecords records) {
        InstanceKey key = records.key();
        InstanceRecord record = records.instance();
        if (record == null || !record.isLive()) {
            return new SavedKey(records, null, false);
        }
        OverrideRecord override = records.override();
        LiveInstance listed = listedOrWaiting(record);
        SavedInstance instance = new SavedInstance(
                key,
                record.requireEncoded(),
                override == null ? null : override.status(),
                override == null ? 0 : override.stamp(),
                listed == null ? record.version().life() : listed.lease().registeredAtMillis(),
                listed == null ? 0 : listed.lease().serviceUpAtMillis(),
                listed == null || state.stays().isWaiting(record.version().home())
                        ? null
                        : longLeaseLeft(listed.lease()),
                state.values().inForce(key),
                state.values().removals(key));
        return new SavedKey(records, instance, listed != null);
    }

    /** An instance that is hidden only until the start ends counts as listed, because an import takes no others. */
    private @Nullable LiveInstance listedOrWaiting(InstanceRecord record) {
        NodeId home = record.version().home();
        if (!state.stays().isWaiting(home)) {
            return state.live().listed(record.key());
        }
        LiveInstance waiting = replica.present(record.key());
        return waiting == null || state.stays().staysHidden(home, waiting.lease()) ? null : waiting;
    }

    /** Only the home knows when an instance has renewed. */
    private @Nullable Duration longLeaseLeft(Lease lease) {
        return isLong(lease) && replica.leases().otherHome(lease).isEmpty()
                ? replica.leases().remaining(lease)
                : null;
    }

    private boolean isLong(Lease lease) {
        return state.settings().isLong(state.leases().lifetime(lease));
    }

    /**
     * Counts the long leases as changed that were renewed within the given time. A renewal writes no record, so their saved
     * rest is too short. It examines all leases of this node.
     */
    public void noteRenewedLongLeases(Duration within) {
        for (Lease lease : state.leases().all()) {
            if (isLong(lease) && state.now() - lease.renewedAt() <= within.toNanos()) {
                locked(() -> parts.unsaved.note(lease.key()));
            }
        }
    }

    // Starting

    /** Announces, before the first request, that the node answers no reads until {@link #settle}. */
    public void expect() {
        locked(state.stays()::postpone);
    }

    /**
     * Loads a list into the empty replica, before any request. If the source fails, the replica keeps the records so far,
     * but adopts no vector.
     *
     * @return false if the heap has no room for all records. Then nothing is loaded
     */
    public boolean load(Checkpoint checkpoint, Source<SavedKey> keys, Duration downtime, Duration leastStay)
            throws IOException {
        if (!parts.admission.admitsFromPeer(checkpoint.bytes())) {
            return false;
        }
        locked(() -> parts.loader.begin(checkpoint, downtime, leastStay));
        keys.forEach(key -> withoutEvents(() -> parts.loader.load(key)));
        locked(() -> parts.loader.end(checkpoint));
        return true;
    }

    /**
     * Adds the instances of a list that cannot be loaded. Without their dots, only a tombstone shows that one of them was
     * cancelled. Overrides and values come first, because no client can register them again.
     *
     * @return the number of instances for which the heap has no room
     */
    public int importAll(Source<SavedInstance> instances, Duration downtime, Duration leastStay) throws IOException {
        NodeId author = replica.peering().callLocked(same -> parts.identity.unusedIncarnation());
        locked(() -> parts.loader.remember(justAlive(author, IMPORTED_BEAT).after(downtime), leastStay));
        // An import does not know for how long its instances have been held, so each one would begin the hold again.
        locked(() -> state.stays().endHold(author));
        instances.forEach(saved -> withoutEvents(() -> parts.loader.importSettings(author, saved)));
        AtomicInteger leftOut = new AtomicInteger();
        instances.forEach(
                saved -> withoutEvents(() -> leftOut.addAndGet(parts.loader.importInstance(author, saved) ? 0 : 1)));
        if (leftOut.get() > 0) {
            locked(() -> parts.lifetimes.awaitLeftOut(leastStay));
        }
        return leftOut.get();
    }

    /**
     * Whether an import is useful and safe although a peer has a complete registry: no peer ran beside an earlier run of
     * this node, and each removal since the saving still has its tombstone.
     */
    public boolean mayCompletePeers(Duration downtime) {
        synchronized (replica) {
            NodeId self = state.table().self();
            return downtime.compareTo(state.settings().tombstoneTtl()) < 0
                    && state.vouches().known().stream()
                            .noneMatch(run -> run.name().equals(self.name())
                                    && state.stays().heardBeat(run).isPresent());
        }
    }

    /**
     * Ends the start, and lists the remembered instances.
     *
     * @param provided the namespaces in which the copy of a Eureka server replaces the remembered instances
     */
    public void settle(Set<Namespace> provided) {
        List<InstanceKey> hidden;
        synchronized (replica) {
            parts.lifetimes.started();
            provided.forEach(parts.stayEnds::evictReplaced);
            state.stays().begin();
            hidden = List.copyOf(state.live().allHidden().keySet());
        }
        hidden.forEach(key -> locked(() -> {
            parts.publisher.republish(key);
            // An instance that stays hidden may have been saved as listed during the start.
            parts.unsaved.note(key);
        }));
    }

    private void withoutEvents(Runnable step) {
        locked(() -> state.events().muted(step));
    }

    private void locked(Runnable step) {
        synchronized (replica) {
            step.run();
        }
    }
}
