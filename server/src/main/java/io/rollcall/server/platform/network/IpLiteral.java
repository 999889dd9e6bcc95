package io.rollcall.server.platform.network;

import io.rollcall.client.model.internal.HostAndPort;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Parses and formats literal IP addresses. It never resolves a name: otherwise a client that registers an entry could
 * choose the target through DNS. It rejects forms that parsers interpret differently ({@code 127.1}, {@code
 * 0177.0.0.1}).
 */
public final class IpLiteral {
    private static final Pattern BRACKETS_AND_ZONE = Pattern.compile("^\\[|]$|%.*");

    private IpLiteral() {}

    /** Parses an address. An IPv4-mapped IPv6 address ({@code ::ffff:a.b.c.d}) becomes the IPv4 address. */
    public static Optional<InetAddress> read(String text) {
        return HostAndPort.ipAddress(text).map(IpLiteral::plain);
    }

    /** Parses a registered host. It may also be {@code localhost}, or an IPv6 address with brackets or a zone. */
    public static Optional<InetAddress> ofHost(String host) {
        if (host.equalsIgnoreCase("localhost")) {
            return Optional.of(InetAddress.getLoopbackAddress());
        }
        return read(
                host.indexOf(':') < 0 ? host : BRACKETS_AND_ZONE.matcher(host).replaceAll(""));
    }

    /** Whether a host is {@code localhost} or a loopback address. */
    public static boolean isLoopback(String host) {
        return ofHost(host).filter(InetAddress::isLoopbackAddress).isPresent();
    }

    /** Removes host name and zone, and converts an IPv4-mapped IPv6 address to IPv4. */
    static InetAddress plain(InetAddress address) {
        return of(address.getAddress());
    }

    /** Returns the address with these 4 or 16 bytes. */
    public static InetAddress of(byte[] address) {
        try {
            return InetAddress.getByAddress(address);
        } catch (UnknownHostException impossible) {
            throw new IllegalStateException("an IP address has an invalid length", impossible);
        }
    }

    public static String withPort(InetAddress address, int port) {
        return HostAndPort.join(address.getHostAddress(), port);
    }
}
