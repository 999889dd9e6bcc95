package io.rollcall.server.protocol.eureka.servers;

import io.rollcall.client.wire.EurekaJson;
import io.rollcall.server.platform.config.CredentialsFile;
import io.rollcall.server.registry.EurekaPeerRequests.Sender;
import java.net.InetAddress;
import java.security.MessageDigest;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Recognises Eureka servers by credentials or address. Thread-safe. */
final class EurekaTrust implements Predicate<Sender> {

    private volatile Known known = new Known(Set.of(), List.of());

    private record Known(Set<InetAddress> addresses, List<String> authorizations) {}

    /** @param credentials values of the form {@code user:password} */
    void update(Collection<InetAddress> addresses, Collection<String> credentials) {
        known = new Known(
                Set.copyOf(addresses),
                credentials.stream().map(CredentialsFile::basic).toList());
    }

    @Override
    public boolean test(Sender caller) {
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
