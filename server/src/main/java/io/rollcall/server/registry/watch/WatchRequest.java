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
 * @param since the token from which the watcher resumes; null for a full snapshot
 * @param patience the longest wait of a long poll; null for a stream
 * @param address the client's address, which counts against {@code limits.watchers-per-address}
 * @param identity the client's identity; null for an anonymous client
 * @param claim the application that the client says it belongs to; null if it names none
 * @param isAllowed whether the client may still watch; the watch ends soon after this becomes false
 * @param relayDelay if the watcher passes the list on to its own clients, how long they may use the old list after a
 *     change; otherwise zero
 * @param confirms whether the watcher confirms its messages when a drain asks for that; false for a long poll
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
