package io.rollcall.server.protocol.dns;

import io.rollcall.client.wire.Excerpt;
import io.rollcall.server.cluster.settings.IneffectiveSetting;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.List;
import java.util.Optional;

/**
 * Finds a UDP socket that answers from the wrong address. Java cannot learn the destination of a datagram, so the system
 * chooses the source of the response by its routes, and a resolver drops a response from another address than it asked.
 */
final class WildcardBind {
    private WildcardBind() {}

    /** @param own the addresses of this machine */
    static Optional<IneffectiveSetting> finding(String node, List<InetAddress> own) {
        // Most machines have several IPv6 addresses, which resolvers do not use.
        List<String> reachable = own.stream()
                .filter(address -> address instanceof Inet4Address
                        && !address.isLoopbackAddress()
                        && !address.isLinkLocalAddress())
                .map(InetAddress::getHostAddress)
                .sorted()
                .toList();
        if (reachable.size() < 2) {
            return Optional.empty();
        }
        return Optional.of(new IneffectiveSetting(
                IneffectiveSetting.Cause.DNS_BIND,
                DnsFeature.BIND.name(),
                "Node " + node
                        + " serves DNS on all addresses of a machine with several, so queries over UDP to some of them can time out.",
                "The addresses are " + Excerpt.of(String.join(", ", reachable), 200) + ".",
                "Set 'dns.bind' to the address that resolvers ask."));
    }

    /** Empty if the system does not list them. */
    static List<InetAddress> ownAddresses() {
        try {
            return NetworkInterface.networkInterfaces()
                    .flatMap(NetworkInterface::inetAddresses)
                    .toList();
        } catch (SocketException unknown) {
            return List.of();
        }
    }
}
