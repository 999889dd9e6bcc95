package io.rollcall.client.model;

/** Writes a host with its port as URLs and most programs expect it. */
public final class HostAndPort {
    private HostAndPort() {}

    /** Returns {@code host:port}. An IPv6 address gets brackets unless it has them: {@code [2001:db8::2]:8080}. */
    public static String join(String host, int port) {
        return host(host) + ":" + port;
    }

    /** Returns the part of {@link #join} before the port. */
    public static String host(String host) {
        return host.indexOf(':') >= 0 && !host.startsWith("[") ? "[" + host + "]" : host;
    }
}
