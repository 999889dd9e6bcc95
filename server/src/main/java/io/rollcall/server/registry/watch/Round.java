package io.rollcall.server.registry.watch;

import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.ReaderPosition;
import io.rollcall.server.registry.read.CallerList;
import io.rollcall.server.registry.read.FollowedList;
import io.rollcall.server.registry.read.ViewPins;
import io.rollcall.server.registry.read.WatchedList;
import java.util.Map;
import java.util.Objects;

/**
 * The visible instances at one moment, and the keys of those that changed since the previous round.
 *
 * @param lists the list of each namespace that has watchers, plus the derived lists that had watchers recently
 * @param pins creates the pinned lists for messages that contain instances of these lists
 * @param position the position of the view in the streams of ephemeral entries
 * @param raft the log position of the last change to persistent entries in the view
 * @param minute minutes since the epoch
 * @param changedAt the time of the round's first change, by the hub's clock; meaningless if nothing changed
 */
record Round(
        long number,
        Map<Namespace, WatchedList> lists,
        ViewPins pins,
        ReaderPosition position,
        long raft,
        long minute,
        long changedAt) {

    FollowedList followed(Namespace namespace) {
        return watched(namespace).followed();
    }

    CallerList list(Namespace namespace) {
        return watched(namespace).list();
    }

    WatchedList watched(Namespace namespace) {
        return Objects.requireNonNull(lists.get(namespace));
    }
}
