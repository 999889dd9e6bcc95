package io.rollcall.raft.entry;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.EncodedInstance;
import java.util.Optional;

/**
 * The heap that a member has for its entries. A member never refuses a committed entry. If the entries would end its
 * process with an OutOfMemoryError, at each start again, its store stops and says so.
 */
public interface HeapLimit {
    HeapLimit NONE = new HeapLimit() {};

    /** The heap that an entry with this statement takes in the whole process. */
    default long bytes(InstanceKey key, EncodedInstance statement) {
        return 0;
    }

    /**
     * Why the process cannot hold entries of this total size, and which heap it needs; empty if it can.
     *
     * @param logBytes the part of the log that the engine keeps in memory beside them
     */
    default Optional<String> whyTooSmall(long bytes, long logBytes) {
        return Optional.empty();
    }
}
