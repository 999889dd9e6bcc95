package io.rollcall.server.registry.watch;

import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.record.Vector;
import io.rollcall.replication.replica.ReaderPosition;
import io.rollcall.replication.replica.Replica;
import io.rollcall.server.registry.persistent.PersistentEntries;
import io.rollcall.server.registry.read.CallerList;
import io.rollcall.server.registry.read.ChangeLog;
import io.rollcall.server.registry.read.RegistryReader;
import io.rollcall.server.registry.read.WatchedList;
import io.rollcall.server.registry.view.ViewPublisher;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The lists that watchers follow, with their position in every write stream. Thread-safe, except for {@link #capture},
 * {@link #log} and {@link #isLogging}, which are confined to the hub's loop.
 */
public final class WatchSource {
    /**
     * How long the {@link ChangeLog} still follows a list after its last watcher has left. A long-polling client needs
     * them to catch up between two requests.
     */
    private static final int MINUTES_WITHOUT_WATCHERS = 2;

    private static final int MAX_WITHOUT_WATCHERS = 64;

    private final ViewPublisher publisher;
    private final RegistryReader reader;
    private final Replica replica;
    private final PersistentEntries entries;
    private final BooleanSupplier mayBeRead;
    private final ChangeLog log;

    /** The minute in which each namespace of the {@link ChangeLog} last had a watcher, oldest first. */
    private final Map<Namespace, Long> lastWatched = new LinkedHashMap<>(16, 0.75f, true);

    /** The time of the first change since the last round. Guarded by the lock of {@link ViewPublisher#locked}. */
    private OptionalLong changedAt = OptionalLong.empty();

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
        this.log = new ChangeLog(publisher.budget(), CatchUp.MAX_MISSED);
    }

    /** Runs {@code whenChanged} after each change that happens while {@code wanted} returns true. */
    void follow(BooleanSupplier wanted, LongSupplier nanos, Runnable whenChanged) {
        publisher.changes().subscribe(key -> {
            if (wanted.getAsBoolean()) {
                changedAt = changedAt.isPresent() ? changedAt : OptionalLong.of(nanos.getAsLong());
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

    ChangeLog log() {
        return log;
    }

    /** Captures the lists and their position atomically. {@code catchUp} searches the same state for missed changes. */
    Round capture(
            @Nullable Round before, Map<Namespace, GroupIndex> watched, CatchUp catchUp, long minute, long nanos) {
        // Read once outside the locks, so that writers do not wait while a large failover is computed.
        Map<Namespace, CallerList> lists = read(watched.keySet(), minute);
        Map<Namespace, WatchedList> next = new HashMap<>();
        Round[] captured = new Round[1];
        replica.readLocked(snapshot -> {
            catchUp.find(snapshot);
            ReaderPosition position = snapshot.position();
            publisher.locked(() -> {
                lists.replaceAll((namespace, earlier) -> reader.list(namespace));
                captured[0] = new Round(
                        ++rounds, next, reader.pins(), position, entries.seq(), minute, changedAt.orElse(nanos));
                changedAt = OptionalLong.empty();
            });
        });
        lists.forEach((namespace, list) -> next.put(
                namespace,
                step(before == null ? null : before.lists().get(namespace), list, watched.get(namespace), minute)));
        next.forEach((namespace, list) -> {
            if (watched.containsKey(namespace) && (list.list().isDerived() || list.hash() != 0)) {
                lastWatched.put(namespace, minute);
            }
        });
        log.trim(lastWatched.isEmpty() ? Long.MAX_VALUE : minute - CatchUp.MAX_TOKEN_AGE_MINUTES);
        return captured[0];
    }

    private Map<Namespace, CallerList> read(Set<Namespace> watched, long minute) {
        Map<Namespace, CallerList> lists = new LinkedHashMap<>();
        watched.forEach(namespace -> lists.put(namespace, reader.list(namespace)));

        lastWatched
                .values()
                .removeIf(last -> Math.abs(minute - last) > MINUTES_WITHOUT_WATCHERS
                        || lastWatched.size() > watched.size() + MAX_WITHOUT_WATCHERS);
        lastWatched.keySet().forEach(namespace -> lists.computeIfAbsent(namespace, reader::list));
        return lists;
    }

    private WatchedList step(@Nullable WatchedList before, CallerList list, @Nullable GroupIndex groups, long minute) {
        Predicate<String> isFollowed = name -> groups != null && groups.has(name);
        boolean hasNewNames = groups != null && groups.takeNewNames();
        if (before == null) {
            return WatchedList.first(list, isFollowed);
        }
        if (hasNewNames) {
            before.followed().forgetAliases();
        }
        WatchedList now = before.next(list, isFollowed);
        log.add(before, now, minute);
        return now;
    }

    /** Whether the {@link ChangeLog} still needs rounds, even without watchers. Confined to the hub's loop. */
    boolean isLogging() {
        return !lastWatched.isEmpty();
    }

    /** Whether the view includes these writes; {@code raft} is 0 without a change to a persistent entry. */
    boolean includes(Vector ephemeral, long raft) {
        return replica.peering().lacking(ephemeral).reached().isEmpty()
                && (entries.store() == null || entries.seq() >= raft);
    }
}
