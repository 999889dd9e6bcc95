package io.rollcall.replication.replica;

import io.rollcall.replication.replica.state.LiveInstance;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a client's delayed drain, override or cancel from changing a later process with the same id. Such a write names
 * the client's newest lastDirtyTimestamp. The rule sees only the registrations that have reached this node.
 */
public final class LateWrites {
    private LateWrites() {}

    /** Whether the stored registration is later than the lastDirtyTimestamp that a write names. */
    public static boolean isLate(@Nullable LiveInstance stored, long named) {
        return stored != null && stored.encoded().lastDirtyTimestamp() > named;
    }
}
