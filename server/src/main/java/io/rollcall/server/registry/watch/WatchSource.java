package io.rollcall.server.registry.watch;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.record.Vector;
import io.rollcall.replication.replica.ReaderPosition;
import io.rollcall.replication.replica.Replica;
import io.rollcall.server.registry.persistent.PersistentEntries;
import io.rollcall.server.registry.read.CallerList;
import io.rollcall.server.registry.read.FollowedList;
import io.rollcall.server.registry.read.RegistryReader;
import io.rollcall.server.registry.view.ViewPublisher;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * The view that watchers follow, with its position in every write stream. Collects the keys of changed instances until
 * the next {@link Round}. Thread-safe, except for {@link #capture}.
 */
public final class WatchSource {
    private final ViewPublisher publisher;
    private final RegistryReader reader;
    private final Replica replica;
    private final PersistentEntries entries;
    private final BooleanSupplier mayBeRead;
    /** Guarded by the lock of {@link ViewPublisher#locked}, under which the view changes. */
    private Map<Namespace, Set<InstanceKey>> changedKeys = new HashMap<>();

    /** When the first of these keys was added. Guarded by the same lock. */
    private long changedAt;

    private long rounds;

    /** @param mayBeRead whether this node is synchronized with its peers; watchers get no instances before */
    public WatchSource(
            ViewPublisher publisher,
            RegistryReader reader,
            Replica replica,
            PersistentEntries entries,
            BooleanSupplier mayBeRead) {
        this.publisher = publisher;
        this.reader = reader;
        this.replica = replica;
        this.entries = entries;
        this.mayBeRead = mayBeRead;
    }

    /** Starts to collect changed keys while {@code wanted}, and runs {@code whenChanged} after each change. */
    void follow(BooleanSupplier wanted, LongSupplier nanos, Runnable whenChanged) {
        publisher.changes().subscribe(key -> {
            if (wanted.getAsBoolean()) {
                changedAt = changedKeys.isEmpty() ? nanos.getAsLong() : changedAt;
                changedKeys
                        .computeIfAbsent(Namespace.of(key), first -> new LinkedHashSet<>())
                        .add(key);
                whenChanged.run();
            }
        });
    }

    boolean mayBeRead() {
        return mayBeRead.getAsBoolean();
    }

    PersistentEntries entries() {
        return entries;
    }

    RegistryReader reader() {
        return reader;
    }

    String node() {
        return replica.self().name();
    }

    /** The position after all ephemeral writes of this node. */
    Vector ownWrites() {
        return new Vector(new TreeMap<>(Map.of(replica.self(), replica.peering().lastSeq())));
    }

    /**
     * Takes the collected keys, the view, and its position at one moment, at which {@code catchUp} also searches for
     * missed changes. Confined to the hub's loop.
     */
    Round capture(Map<Namespace, GroupIndex> watched, CatchUp catchUp, long minute) {
        Round[] captured = new Round[1];
        long number = ++rounds;
        replica.readLocked(snapshot -> {
            catchUp.find(snapshot);
            ReaderPosition position = snapshot.position();
            // Last, so that a failure above does not lose the changed keys.
            publisher.locked(() -> {
                Map<Namespace, CallerList> lists = new HashMap<>();
                Map<Namespace, FollowedList> followed = new HashMap<>();
                watched.forEach((namespace, index) -> {
                    CallerList list = reader.list(namespace);
                    lists.put(namespace, list);
                    followed.put(namespace, new FollowedList(list, index::has));
                });
                captured[0] = new Round(
                        number,
                        changedKeys,
                        lists,
                        followed,
                        reader.pins(),
                        position,
                        entries.seq(),
                        minute,
                        changedAt);
                changedKeys = new HashMap<>();
            });
        });
        return captured[0];
    }

    /** Whether the view includes these writes; {@code raft} is 0 without a change to a persistent entry. */
    boolean includes(Vector ephemeral, long raft) {
        return replica.peering().lacking(ephemeral).reached().isEmpty()
                && (entries.store() == null || entries.seq() >= raft);
    }
}
