package io.rollcall.server.platform.network;

import java.net.Inet6Address;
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
    private static final Pattern FOUR =
            Pattern.compile("(BYTE\\.){3}BYTE".replace("BYTE", "(25[0-5]|2[0-4][0-9]|1[0-9]{2}|[1-9]?[0-9])"));
    /** Requires a colon: without one, the JDK would resolve the text as a host name. */
    private static final Pattern SIX = Pattern.compile("(?=.*:)[0-9A-Fa-f:.]{2,45}");

    private IpLiteral() {}

    /** Parses an address. An IPv4-mapped IPv6 address ({@code ::ffff:a.b.c.d}) becomes the IPv4 address. */
    public static Optional<InetAddress> read(String text) {
        if (!FOUR.matcher(text).matches() && !SIX.matcher(text).matches()) {
            return Optional.empty();
        }
        try {
            return Optional.of(plain(InetAddress.getByName(text)));
        } catch (UnknownHostException noLiteral) {
            return Optional.empty();
        }
    }

    /** Removes host name and zone, and converts an IPv4-mapped IPv6 address to IPv4. */
    static InetAddress plain(InetAddress address) {
        return of(address.getAddress());
    }

    static InetAddress of(byte[] address) {
        try {
            return InetAddress.getByAddress(address);
        } catch (UnknownHostException impossible) {
            throw new IllegalStateException("an IP address has an invalid length", impossible);
        }
    }

    public static String withPort(InetAddress address, int port) {
        String host = address.getHostAddress();
        return (address instanceof Inet6Address ? "[" + host + "]" : host) + ":" + port;
    }
}
