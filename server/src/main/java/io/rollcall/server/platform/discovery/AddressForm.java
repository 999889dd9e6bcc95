package io.rollcall.server.platform.discovery;

import io.rollcall.client.model.internal.HostAndPort;
import io.rollcall.replication.peer.PeerAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Locale;
import java.util.Optional;

/** The syntax of peer addresses: one for cluster nodes, one for Eureka servers. */
public enum AddressForm {
    /** A node: its root or its context path, but not the service URL of Eureka clients. */
    NODE("peers", "http://registry-b:8761", "") {
        @Override
        PeerAddress read(String text, URI uri, String root) {
            if (uri.getPort() < 0) {
                throw wrong(text, "has no host and port, such as " + example);
            }
            String contextPath = uri.getRawPath().replaceFirst("/+$", "");
            if (uri.getUserInfo() != null || contextPath.matches(".*/(eureka|v2)")) {
                throw wrong(text, "has more than a host and a port");
            }
            return new PeerAddress(root + contextPath);
        }
    },
    /** A Eureka server: the service URL that its clients use, with credentials if the server requires them. */
    EUREKA("eureka-peers", "http://eureka-1:8761/eureka/", "/eureka/") {
        @Override
        PeerAddress read(String text, URI uri, String root) {
            String userInfo = uri.getUserInfo();
            if (userInfo != null && !userInfo.contains(":")) {
                throw wrong(text, "has a user and no password");
            }
            String path = uri.getRawPath();
            String base = path.isEmpty() || path.equals("/") ? defaultPath : path.endsWith("/") ? path : path + "/";
            return new PeerAddress(root + base, Optional.ofNullable(userInfo));
        }
    };

    final String key;
    final String example;
    final String defaultPath;

    AddressForm(String key, String example, String defaultPath) {
        this.key = key;
        this.example = example;
        this.defaultPath = defaultPath;
    }

    public String forms() {
        return "http://host:port" + defaultPath
                + ", dns:host:port, srv:_service._tcp.domain or file:/path, separated by commas";
    }

    abstract PeerAddress read(String text, URI uri, String root);

    String url(String scheme, String host, int port) {
        return scheme + "://" + HostAndPort.join(host, port) + defaultPath;
    }

    /** @param text the address as configured, for messages */
    PeerAddress address(String text, String resolved) {
        try {
            URI uri = new URI(resolved);
            String scheme = uri.getScheme() == null ? "" : uri.getScheme().toLowerCase(Locale.ROOT);
            String host = uri.getHost();
            if (!scheme.equals("http") && !scheme.equals("https")) {
                throw wrong(text, "does not begin with http:// or https://");
            }
            if (host == null
                    && scheme.equals("https")
                    && String.valueOf(uri.getRawAuthority()).contains("_")) {
                throw wrong(
                        text,
                        "has an underscore in its host name, which Java does not accept with https; give the host an"
                                + " alias without one, or use http or dns:host:port if the network is trusted");
            }
            if (host == null || (uri.getPort() >= 0 && !PeerSource.isPort(String.valueOf(uri.getPort())))) {
                throw wrong(text, "has no host and port, such as " + example);
            }
            if (uri.getQuery() != null || uri.getFragment() != null) {
                throw wrong(text, "has more than a host and a port");
            }
            String port = uri.getPort() < 0 ? "" : ":" + uri.getPort();
            return read(text, uri, scheme + "://" + host.toLowerCase(Locale.ROOT) + port);
        } catch (URISyntaxException broken) {
            // Drop the cause: its message contains the whole text, with the password.
            throw new IllegalArgumentException("'" + masked(text) + "' is no address, such as " + example);
        }
    }

    static IllegalArgumentException wrong(String entry, String why) {
        return new IllegalArgumentException("'" + masked(entry) + "' " + why);
    }

    /** Replaces the credentials in a comma-separated list of addresses by {@code ***}. */
    public static String masked(String text) {
        StringBuilder shown = new StringBuilder();
        for (String part : text.split(",", -1)) {
            int at = part.lastIndexOf('@');
            int from = part.indexOf("//") + 2;
            boolean behindScheme = from > 1 && from < at;
            shown.append(shown.isEmpty() ? "" : ",")
                    .append(at < 0 ? part : (behindScheme ? part.substring(0, from) : "") + "***" + part.substring(at));
        }
        return shown.toString();
    }
}
