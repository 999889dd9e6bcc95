package io.rollcall.client.internal.net;

import io.rollcall.client.log.SafeLog;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.URI;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Finds the address at which other machines reach this one. Blocks while it resolves names, and sends nothing else. */
public final class OwnAddress {
    private OwnAddress() {}

    /** The address from which this machine reaches a server; empty if the name is unknown, or there is no route. */
    public static Optional<InetAddress> towards(URI server) {
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.connect(InetAddress.getByName(server.getHost()), server.getPort() > 0 ? server.getPort() : 80);
            return Optional.of(socket.getLocalAddress()).filter(address -> !address.isAnyLocalAddress());
        } catch (IOException | UncheckedIOException unreachable) {
            return Optional.empty();
        }
    }

    /**
     * The address from which this machine reaches the first server on another machine. It is a loopback address only if
     * all servers are on loopback. Without a route, as during a DNS outage, it is that of the first network interface.
     *
     * @throws IllegalStateException if there is no such interface either
     */
    public static InetAddress of(List<URI> servers) {
        boolean areAllLocal = true;
        Optional<InetAddress> found = Optional.empty();
        for (URI server : servers) {
            found = towards(server);
            if (found.isPresent() && !found.get().isLoopbackAddress()) {
                return found.get();
            }
            areAllLocal &= found.isPresent();
        }
        if (areAllLocal) {
            return found.orElseThrow();
        }
        InetAddress first = ofFirstInterface()
                .orElseThrow(
                        () -> new IllegalStateException("cannot find the address of this machine, because it has no"
                                + " route to " + servers + "; name it with Instance.of(application, host, port)"));
        SafeLog.of(OwnAddress.class)
                .warn(
                        "found no route to {}, so the instance gets the first address, {}",
                        servers,
                        first.getHostAddress());
        return first;
    }

    private static Optional<InetAddress> ofFirstInterface() {
        try {
            List<NetworkInterface> interfaces = Collections.list(NetworkInterface.getNetworkInterfaces());
            interfaces.sort(Comparator.comparingInt(NetworkInterface::getIndex));
            for (NetworkInterface each : interfaces) {
                Optional<InetAddress> address = each.inetAddresses()
                        .filter(one -> !one.isLoopbackAddress() && !one.isLinkLocalAddress())
                        .min(Comparator.comparing(one -> !(one instanceof Inet4Address)));
                if (address.isPresent() && each.isUp()) {
                    return address;
                }
            }
            return Optional.empty();
        } catch (SocketException noInterfaces) {
            return Optional.empty();
        }
    }
}
