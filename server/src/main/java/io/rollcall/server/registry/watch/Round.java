package io.rollcall.server.registry.watch;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.replication.replica.ReaderPosition;
import io.rollcall.server.registry.view.RegistryView;
import java.util.Set;

/**
 * The visible instances at one moment, and the keys of those that changed since the previous round.
 *
 * @param position the position of the view in the streams of ephemeral entries
 * @param raft log position of the last change to persistent entries in the view
 * @param minute minutes since the epoch
 * @param changedAt when the first of these instances changed, by the hub's clock; without meaning if none did
 */
record Round(
        long number,
        Set<InstanceKey> keys,
        RegistryView view,
        ReaderPosition position,
        long raft,
        long minute,
        long changedAt) {}
