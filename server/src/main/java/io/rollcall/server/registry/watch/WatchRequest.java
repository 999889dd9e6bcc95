package io.rollcall.server.registry.watch;

import io.rollcall.server.platform.access.Identity;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The request of a watcher.
 *
 * @param since the position of its token; null for a full snapshot
 * @param patience longest wait of a long poll; null for a stream
 * @param address counted against {@code limits.watchers-per-address}
 * @param identity of its sender; null for an anonymous one
 * @param claim null if its sender names no application
 * @param isAllowed whether its sender may still watch; a watch ends soon after it becomes false
 * @param relayDelay how long after a change the watcher's own callers may use the old list; zero if it has none
 * @param confirms whether it returns the receipts of drains; false for a long poll
 */
public record WatchRequest(
        WatchFilter filter,
        @Nullable WatchToken since,
        @Nullable Duration patience,
        InetAddress address,
        @Nullable Identity identity,
        CallerTable.@Nullable Claim claim,
        BooleanSupplier isAllowed,
        Duration relayDelay,
        boolean confirms) {
    boolean isPoll() {
        return patience != null;
    }

    /** The most specific names of the filter. */
    Stream<CallerTable.Interest> interests() {
        List<String> prefixes = filter.prefixes().isEmpty() ? List.of("") : List.copyOf(filter.prefixes());
        return filter.names()
                .map(Set::stream)
                .orElseGet(() -> prefixes.stream().map(prefix -> prefix + CallerTable.ALL))
                .map(name -> CallerTable.Interest.of(filter.namespace(), name, address, identity, "native API")
                        .by(claim));
    }
}
