package io.rollcall.server.registry.watch;

import java.net.InetAddress;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The request of a watcher.
 *
 * @param since the position of its token; null for a full snapshot
 * @param patience longest wait of a long poll; null for a stream
 * @param address counted against {@code limits.watchers-per-address}
 * @param isAllowed whether its sender may still watch; a watch ends soon after it becomes false
 */
public record WatchRequest(
        WatchFilter filter,
        @Nullable WatchToken since,
        @Nullable Duration patience,
        InetAddress address,
        BooleanSupplier isAllowed) {
    boolean isPoll() {
        return patience != null;
    }
}
