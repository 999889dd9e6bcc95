package io.rollcall.server.registry.history;

import io.rollcall.client.model.Instance;
import io.rollcall.server.platform.network.LocalAddress;
import java.net.InetAddress;

/**
 * A sender of registrations of one instance, and the address that it has stated. Times are milliseconds since the
 * epoch.
 *
 * @param from the remote address of its connection, which may be that of a proxy
 * @param dirty the lastDirtyTimestamp of its last registration
 * @param lastMillis its last registration, or its last renewal after another registration had replaced that one
 * @param hasRival whether this node has seen another address under the same id
 * @param isLocalElsewhere whether the stated address is a {@link LocalAddress} of another machine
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
