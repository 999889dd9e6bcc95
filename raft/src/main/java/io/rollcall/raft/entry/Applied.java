package io.rollcall.raft.entry;

import io.rollcall.client.model.InstanceKey;
import org.jspecify.annotations.Nullable;

/**
 * One committed change, as every member applied it.
 *
 * @param seq number of the change in the stream of the writer {@code raft}: 1 for the first, without gaps
 * @param after null if the entry was removed
 * @param released the removed entry, if it was removed so that the instance can become ephemeral
 */
public record Applied(
        long seq,
        InstanceKey key,
        @Nullable PersistentEntry after,
        @Nullable PersistentEntry released) {}
