package io.rollcall.client.model.internal;

import io.rollcall.client.model.InvalidInstanceException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Optional;
import java.util.regex.Pattern;

/** Writes a host with its port as URLs and most programs expect it, and tells addresses from names. */
public final class HostAndPort {

    /** Requires a colon, and no dot at the start: otherwise the JDK would resolve the text as a host name. */
    private static final Pattern SIX = Pattern.compile("(?=.*:)(?!\\.)[0-9A-Fa-f:.]{2,45}");

    private static final Pattern WITH_PORT = Pattern.compile("(\\[[^\\]]*]|[^:/]+):[0-9]+");

    private HostAndPort() {}

    /** Whether a host name or an IP address ends with a port. */
    public static boolean hasPort(String host) {
        return host.indexOf(':') >= 0 && WITH_PORT.matcher(host.strip()).matches();
    }

    /** Throws an {@link InvalidInstanceException} that names the field if the host ends with a port. */
    public static void requireNoPort(String field, String host) {
        if (hasPort(host)) {
            throw new InvalidInstanceException(field + " must not include a port; give the port separately");
        }
    }

    /**
     * Parses a literal IP address, and never resolves a name. It rejects forms that parsers interpret differently
     * ({@code 127.1}, {@code 0177.0.0.1}). An IPv4-mapped IPv6 address becomes the IPv4 address.
     */
    public static Optional<InetAddress> ipAddress(String text) {
        try {
            if (text.indexOf(':') < 0) {
                return ipv4(text);
            }
            return SIX.matcher(text).matches() ? Optional.of(InetAddress.getByName(text)) : Optional.empty();
        } catch (UnknownHostException noLiteral) {
            return Optional.empty();
        }
    }

    /**
     * Parses four numbers from 0 to 255 without leading zeros. It uses no regular expression, because that would slow
     * down each registration.
     */
    private static Optional<InetAddress> ipv4(String text) throws UnknownHostException {
        byte[] bytes = new byte[4];
        int part = 0;
        int value = -1; // The part has no digit yet.
        for (int i = 0; i < text.length() && value <= 255; i++) {
            char next = text.charAt(i);
            if (next == '.' && value >= 0 && part < 3) {
                part++;
                value = -1;
            } else if (next >= '0' && next <= '9' && value != 0) {
                value = 10 * Math.max(0, value) + (next - '0');
                bytes[part] = (byte) value;
            } else {
                return Optional.empty();
            }
        }
        return part == 3 && value >= 0 && value <= 255
                ? Optional.of(InetAddress.getByAddress(bytes))
                : Optional.empty();
    }

    /** Returns {@code host:port}. An IPv6 address gets brackets unless it has them: {@code [2001:db8::2]:8080}. */
    public static String join(String host, int port) {
        return host(host) + ":" + port;
    }

    /** Returns the part of {@link #join} before the port. */
    public static String host(String host) {
        return host.indexOf(':') >= 0 && !host.startsWith("[") ? "[" + host + "]" : host;
    }
}
