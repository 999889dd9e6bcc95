package io.rollcall.server.registry.persistent;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.raft.entry.PersistentEntry;
import io.rollcall.replication.record.Footprint;
import org.jspecify.annotations.Nullable;

/** Estimates the heap that a persistent entry takes at a node, as {@link Footprint} does for ephemeral instances. */
public final class EntryFootprint {
    /** An entry's health check, and its second map. */
    private static final int ADDED_BYTES = 100;

    private EntryFootprint() {}

    /** Returns 0 for null. */
    public static long of(@Nullable PersistentEntry entry) {
        return entry == null ? 0 : of(entry.key(), entry.encoded());
    }

    public static long of(InstanceKey key, EncodedInstance encoded) {
        // The view has a copy of its own of such a statement.
        return ADDED_BYTES + Footprint.of(key, encoded) + (ShownEntry.needsCopy(encoded) ? Footprint.of(encoded) : 0);
    }
}
