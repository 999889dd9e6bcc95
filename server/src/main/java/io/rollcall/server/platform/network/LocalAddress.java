package io.rollcall.server.platform.network;

import java.net.InetAddress;
import java.util.Optional;

/** The kinds of addresses that lead to an instance only from its own machine or link. */
public enum LocalAddress {
    /** Includes the wildcard address, with which a caller also reaches its own machine. */
    LOOPBACK,
    LINK_LOCAL,
    /** The first addresses of Docker's default network. Clouds use the rest of that range for real networks. */
    DOCKER_BRIDGE;

    private static final AddressRange BRIDGE = AddressRange.parse("172.17.0.0/24");

    /** The kind of a registered host; empty for any other address, and for a name. */
    public static Optional<LocalAddress> of(String host) {
        return IpLiteral.ofHost(host).flatMap(LocalAddress::of);
    }

    private static Optional<LocalAddress> of(InetAddress address) {
        if (address.isLoopbackAddress() || address.isAnyLocalAddress()) {
            return Optional.of(LOOPBACK);
        }
        if (address.isLinkLocalAddress()) {
            return Optional.of(LINK_LOCAL);
        }
        return BRIDGE.contains(address) ? Optional.of(DOCKER_BRIDGE) : Optional.empty();
    }

    /** Whether a registration from this source has left the area in which such an address is valid. */
    public boolean isLeftBy(String source) {
        return IpLiteral.ofHost(source).map(this::isLeftBy).orElse(true);
    }

    public boolean isLeftBy(InetAddress source) {
        LocalAddress kind = of(source).orElse(null);
        return kind != this && !(this == LINK_LOCAL && kind == LOOPBACK);
    }
}
