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
 * @param lists of the namespaces that have watchers, and derived ones that had watchers recently
 * @param pins for messages with instances of these lists
 * @param position the position of the view in the streams of ephemeral entries
 * @param raft log position of the last change to persistent entries in the view
 * @param minute minutes since the epoch
 * @param changedAt when the first of these instances changed, by the hub's clock; without meaning if none did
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
