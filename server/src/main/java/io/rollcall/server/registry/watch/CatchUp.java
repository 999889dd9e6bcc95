package io.rollcall.server.registry.watch;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.replication.replica.LockedReplica;
import io.rollcall.replication.replica.MissedChanges;
import io.rollcall.replication.replica.ReaderPosition;
import io.rollcall.server.registry.read.WatchedList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds what watchers missed that join a round with a token.
 *
 * <p>The search runs under the replica's lock and blocks writers. It therefore runs once for all watchers with the same
 * position, and for few positions in each round. Confined to the hub's loop.
 */
final class CatchUp {
    /** Largest difference between a token's time and this node's clock. Tombstones are kept longer than that. */
    static final long MAX_TOKEN_AGE_MINUTES = 10;

    private static final int MAX_POSITIONS = 8;

    /** A watcher that missed more instances gets a full snapshot. */
    static final int MAX_MISSED = 20_000;

    private final WatchSource source;
    private final WatchJson json;
    /** Current time in minutes since the epoch. */
    private final long minute;

    private final Map<ReaderPosition, MissedChanges> missed = new HashMap<>();
    private final Map<Resumed, Optional<Frames<WatchFilter.Change>>> frames = new HashMap<>();

    private record Resumed(WatchToken since, WatcherGroup group) {}

    CatchUp(WatchSource source, WatchJson json, long minute) {
        this.source = source;
        this.json = json;
        this.minute = minute;
    }

    boolean isFull() {
        return missed.size() >= MAX_POSITIONS;
    }

    /** Adds a watcher. If its token has expired or has another filter, the watcher gets a full snapshot. */
    void join(Watcher watcher) {
        WatchToken at = watcher.position();
        if (at == null || at.filter() == ~watcher.group.fingerprint) {
            return;
        }
        if (at.filter() == watcher.group.fingerprint && Math.abs(minute - at.minute()) <= MAX_TOKEN_AGE_MINUTES) {
            if (!isNewFollower(watcher)) {
                missed.put(at.position(), MissedChanges.EVERYTHING);
            }
        } else {
            watcher.moveTo(null);
        }
    }

    /**
     * Whether the watcher is new and follows only some names. The node does not search for the changes that such a
     * watcher has missed. Each of these watchers has a different position, so a node that fails would otherwise cause
     * thousands of searches at its peers.
     */
    private static boolean isNewFollower(Watcher watcher) {
        return watcher.group.filter.interest() != null && watcher.isNew();
    }

    /** Runs under the replica's lock. */
    void find(LockedReplica snapshot) {
        missed.replaceAll((position, unknown) -> snapshot.since(position, MAX_MISSED));
    }

    /** Whether the token contains writes that this node has not received yet. */
    boolean isAhead(WatchToken since, WatcherGroup group, Round now) {
        if (group.filter.interest() != null) {
            return !since.hasSameContent(group.token(now)) && since.isAheadOf(group.token(now));
        }
        MissedChanges lacks = missed.get(since.position());
        return lacks instanceof MissedChanges.NotYet
                || (lacks instanceof MissedChanges.These && since.raftMost() > now.raft());
    }

    /** The changes between a token and a round; empty if the watcher needs a full snapshot. */
    Optional<Frames<WatchFilter.Change>> since(WatchToken since, Watcher watcher, Round now) {
        WatcherGroup group = watcher.group;
        if (since.hasSameContent(group.token(now))) {
            return Optional.of(group.missed(Set.of(), since, now, json));
        }
        if (isNewFollower(watcher) || since.filter() != group.token(now).filter()) {
            return Optional.empty();
        }
        return frames.computeIfAbsent(
                new Resumed(since, group),
                _ -> keys(since, group, now).map(keys -> group.missed(keys, since, now, json)));
    }

    private Optional<Set<InstanceKey>> keys(WatchToken since, WatcherGroup group, Round now) {
        WatchedList watched = now.watched(group.filter.namespace());
        if (watched.list().isDerived()) {
            boolean hasSameDigest = group.filter.interest() == null
                    && since.raftAll() == group.token(now).raftAll();
            return hasSameDigest ? Optional.of(Set.of()) : source.log().since(since.listHash(), watched);
        }
        if (isAhead(since, group, now) || !(missed.get(since.position()) instanceof MissedChanges.These these)) {
            return Optional.empty();
        }
        return source.entries()
                .changedSince(since.raftAll())
                .flatMap(persistent -> source.log()
                        .since(since.skips(), watched)
                        .map(skipped -> {
                            Set<InstanceKey> keys = new LinkedHashSet<>(these.keys());
                            keys.addAll(persistent);
                            keys.addAll(skipped);
                            return keys;
                        }));
    }
}
