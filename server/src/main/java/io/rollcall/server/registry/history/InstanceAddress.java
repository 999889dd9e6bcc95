package io.rollcall.server.registry.history;

import io.rollcall.client.model.Destination;
import io.rollcall.client.model.HostAndPort;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.Port;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.client.wire.Excerpt;
import io.rollcall.server.platform.network.Placement;
import org.jspecify.annotations.Nullable;

/**
 * The address and the zone that an instance has registered.
 *
 * @param port the plain port, or else the secure one; 0 if both are disabled
 */
public record InstanceAddress(String hostName, String ipAddr, int port, String zone) {
    /** The longest DNS name fits into this length. */
    private static final int MOST_CHARACTERS = 255;

    /** The heap of this record and its strings, without their characters. */
    private static final int BYTES = 176;

    public static InstanceAddress of(Instance instance) {
        Port port = instance.port().enabled() ? instance.port() : instance.securePort();
        return new InstanceAddress(
                Excerpt.of(instance.hostName(), MOST_CHARACTERS),
                Excerpt.of(instance.ipAddr(), MOST_CHARACTERS),
                port.enabled() ? port.number() : 0,
                Excerpt.of(Destination.zoneOf(instance), MOST_CHARACTERS));
    }

    /**
     * Returns null if decoding fails. That can happen because entries from the Raft log are not validated again. An
     * exception here would make the write fail, only for the sake of its history.
     */
    static @Nullable InstanceAddress decode(EncodedInstance encoded) {
        try {
            return of(encoded.instance());
        } catch (IllegalArgumentException unreadable) {
            return null;
        }
    }

    public Placement placement() {
        return new Placement(hostName, ipAddr, zone);
    }

    /** Returns a text such as {@code 10.0.0.1:8080}. */
    public String ipAndPort() {
        return port == 0 ? ipAddr : HostAndPort.join(ipAddr, port);
    }

    /** Adds the host if it differs from the IP address: {@code 10.0.0.1:8080 on vm-7}. */
    public String describe() {
        Placement placement = placement();
        return ipAndPort() + (placement.host().equals(placement.ipAddr()) ? "" : " on " + placement.host());
    }

    int bytes() {
        return BYTES + Character.BYTES * (hostName.length() + ipAddr.length() + zone.length());
    }
}
