package io.rollcall.client.internal.net;

import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.URI;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The scheme, host, port and proxy by which a request reaches a server. Requests with the same route can use the same
 * connection.
 *
 * @param host as in a URL, so an IPv6 address has brackets
 * @param proxy null for a direct connection
 */
record ServerRoute(
        boolean isSecure, String host, int port, @Nullable InetSocketAddress proxy) {
    /** Returns the route of a URL. As in the JDK's client, only the first proxy is used, and only if it is for HTTP. */
    static ServerRoute of(URI uri, @Nullable ProxySelector proxies) {
        boolean isSecure = "https".equalsIgnoreCase(uri.getScheme());
        List<Proxy> chosen = proxies == null ? List.of() : proxies.select(uri);
        boolean hasProxy = !chosen.isEmpty() && chosen.get(0).type() == Proxy.Type.HTTP;
        return new ServerRoute(
                isSecure,
                uri.getHost(),
                uri.getPort() < 0 ? defaultPort(isSecure) : uri.getPort(),
                hasProxy ? (InetSocketAddress) chosen.get(0).address() : null);
    }

    private static int defaultPort(boolean isSecure) {
        return isSecure ? 443 : 80;
    }

    String hostHeader() {
        return port == defaultPort(isSecure) ? host : host + ":" + port;
    }

    /** The name or IP address that the server's certificate must have. */
    String certifiedName() {
        return host.replaceAll("^\\[|(%.*)?]$|\\.$", "");
    }

    String firstHost() {
        return proxy == null ? host : proxy.getHostString();
    }

    int firstPort() {
        return proxy == null ? port : proxy.getPort();
    }
}
