package io.rollcall.server.protocol.eureka.servers;

import io.rollcall.client.wire.EurekaJson;
import io.rollcall.server.platform.config.CredentialsFile;
import io.rollcall.server.registry.EurekaPeerRequests.Sender;
import java.net.InetAddress;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Recognises Eureka servers by credentials or address. A node that listens only on loopback trusts every caller.
 * Thread-safe.
 */
final class EurekaTrust implements Predicate<Sender> {

    private static final Duration STRANGER_MEMORY = Duration.ofHours(1);

    private final boolean trustsAll;
    private final LongSupplier nanos;
    private volatile Known known = new Known(Set.of(), List.of());
    private volatile @Nullable Long lastStrangerNanos;

    private record Known(Set<InetAddress> addresses, List<String> authorizations) {}

    EurekaTrust(boolean trustsAll, LongSupplier nanos) {
        this.trustsAll = trustsAll;
        this.nanos = nanos;
    }

    /** @param credentials values of the form {@code user:password} */
    void update(Collection<InetAddress> addresses, Collection<String> credentials) {
        known = new Known(
                Set.copyOf(addresses),
                credentials.stream().map(CredentialsFile::basic).toList());
    }

    @Override
    public boolean test(Sender caller) {
        if (isKnown(caller)) {
            return true;
        }
        if (trustsAll) {
            lastStrangerNanos = nanos.getAsLong();
        }
        return trustsAll;
    }

    /** Whether a caller was trusted within the last hour only because the node listens on loopback. */
    boolean hasTrustedStranger() {
        Long last = lastStrangerNanos;
        return last != null && nanos.getAsLong() - last < STRANGER_MEMORY.toNanos();
    }

    private boolean isKnown(Sender caller) {
        Known now = known;
        InetAddress address = caller.address();
        if (address != null && now.addresses.contains(address)) {
            return true;
        }
        String shown = caller.authorization();
        boolean right = false;
        for (String authorization : shown == null ? List.<String>of() : now.authorizations) {
            // Compare with all values in constant time, so that the duration reveals nothing about them.
            right |= MessageDigest.isEqual(EurekaJson.utf8(authorization), EurekaJson.utf8(String.valueOf(shown)));
        }
        return right;
    }
}
