package io.rollcall.replication.replica;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.replication.replica.state.LiveInstance;
import java.util.Optional;
import java.util.function.Supplier;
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

    /** Checks and writes in one step, under the replica's lock. Returns empty, with nothing changed, for a late write. */
    public static <T> Optional<T> unlessLate(Replica replica, InstanceKey key, long named, Supplier<T> write) {
        synchronized (replica) {
            return isLate(replica.present(key), named) ? Optional.empty() : Optional.of(write.get());
        }
    }
}
