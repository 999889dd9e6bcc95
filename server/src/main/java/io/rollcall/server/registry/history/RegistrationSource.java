package io.rollcall.server.registry.history;

import io.rollcall.client.model.Instance;
import io.rollcall.server.platform.network.LocalAddress;
import java.net.InetAddress;

/**
 * A client that has registered an instance, and the address that it gave for the instance. Times are milliseconds since
 * the epoch.
 *
 * @param from the remote address of the client's connection, which may be that of a proxy
 * @param dirty the lastDirtyTimestamp of the client's last registration
 * @param lastMillis when the client last registered. If another client has taken the id since, renewals count too
 * @param hasRival whether this node has seen another address under the same id
 * @param isLocalElsewhere whether the given address is a {@link LocalAddress} of another machine
 */
public record RegistrationSource(
        InetAddress from,
        String hostName,
        String ipAddr,
        long dirty,
        long firstMillis,
        long lastMillis,
        boolean hasRival,
        boolean isLocalElsewhere) {
    boolean states(Instance instance) {
        return hostName.equals(instance.hostName()) && ipAddr.equals(instance.ipAddr());
    }

    /** Whether {@code doctor} may have something to say about it. */
    boolean isNotable() {
        return hasRival || isLocalElsewhere;
    }
}
