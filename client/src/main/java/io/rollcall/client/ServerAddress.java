package io.rollcall.client;

import io.rollcall.client.wire.Namespace;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The base URL of a server, to which {@code apps/...} is appended, and the server's zone. Credentials from the URL are
 * stored separately, so that logs and exceptions cannot contain them.
 */
public final class ServerAddress {
    /** The parts of a path: the context, the namespace, and the suffix for Eureka clients. */
    private static final Pattern PATH = Pattern.compile("(.*?/)(?:ns/([^/]+)/)?((?:eureka/)?(?:v2/)?)");

    /** A comma before another URL, or at the end. Any other comma may belong to a password. */
    private static final Pattern SEPARATOR = Pattern.compile(",[,\\s]*+(?=https?://|$)", Pattern.CASE_INSENSITIVE);

    private final URI base;
    private final String zone;
    private final @Nullable String authorization;

    private ServerAddress(URI base, String zone, @Nullable String authorization) {
        this.base = base;
        this.zone = zone;
        this.authorization = authorization;
    }

    /**
     * Creates an address from a base URL.
     *
     * @param url such as {@code http://localhost:8761/eureka/}; a missing final slash is added. If the path lacks {@code
     *     /eureka}, the client also looks for the registry there. With {@code
     *     http://name:password@host/eureka/}, every request has Basic credentials
     * @param zone the server's zone; empty if zones are not used
     * @throws IllegalArgumentException if the URL is not http or https, has no host, or has a query, a fragment or an
     *     '@' in its path; the message contains no credentials
     */
    public static ServerAddress of(URI url, String zone) {
        String scheme = url.getScheme() == null ? "" : url.getScheme().toLowerCase(Locale.ROOT);
        if (!scheme.equals("http") && !scheme.equals("https")) {
            throw new IllegalArgumentException("a server's URL must start with http:// or https://");
        }
        // Otherwise a part of the password would count as the port, and the rest as the path, which is logged.
        if (url.getRawPath() != null && url.getRawPath().contains("@")) {
            throw new IllegalArgumentException("a server's URL has '@' in its path; write '/' in a password as %2F");
        }
        if (url.getHost() == null) {
            throw new IllegalArgumentException("a server's URL has no valid host: a host has only letters, digits, '-'"
                    + " and '.', and no underscore");
        }
        if (url.getRawQuery() != null || url.getRawFragment() != null) {
            throw new IllegalArgumentException(
                    "the URL of server " + url.getHost() + " has a query or a fragment; use the plain base URL");
        }
        String path = url.getRawPath() == null ? "" : url.getRawPath();
        String port = url.getPort() < 0 ? "" : ":" + url.getPort();
        URI base = URI.create(scheme + "://" + url.getHost() + port + (path.endsWith("/") ? path : path + "/"));
        String user = url.getUserInfo();
        return new ServerAddress(
                base,
                zone,
                user == null
                        ? null
                        : "Basic " + Base64.getEncoder().encodeToString(user.getBytes(StandardCharsets.UTF_8)));
    }

    /** Same as {@link #of(URI, String)}, from text. */
    public static ServerAddress parse(String url, String zone) {
        URI parsed;
        try {
            parsed = new URI(url.trim());
        } catch (URISyntaxException broken) {
            // Uses neither the message nor the exception as a cause: both contain the whole text, including a password.
            throw new IllegalArgumentException("a server's URL is invalid: " + broken.getReason());
        }
        return of(parsed, zone);
    }

    /** Splits a list of URLs with commas, as Eureka's {@code defaultZone} has it. The URLs are not checked. */
    public static List<String> split(String urls) {
        return List.of(SEPARATOR.split(urls));
    }

    /**
     * Returns the address of a namespace at this server, such as {@code http://host:8761/ns/dev/eureka/}. An empty name
     * changes nothing. Neither does {@code public}, which is the only namespace of Eureka servers.
     *
     * @throws IllegalArgumentException if the name is not allowed, or the URL names another namespace
     */
    public ServerAddress inNamespace(String name) {
        if (name.isEmpty()) {
            return this;
        }
        if (!Namespace.isName(name)) {
            throw new IllegalArgumentException(Namespace.whyNoName(name));
        }
        Matcher path = pathParts();
        if (name.equalsIgnoreCase(namespace().orElse(Namespace.PUBLIC.name()))) {
            return this;
        }
        if (path.group(2) != null) {
            throw new IllegalArgumentException(
                    "the URL " + base + " is not in the namespace " + name + "; name the namespace in one place only");
        }
        String origin = base.getScheme() + "://" + base.getRawAuthority();
        return new ServerAddress(
                URI.create(origin + path.group(1) + "ns/" + name + "/" + path.group(3)), zone, authorization);
    }

    /** The namespace that the URL names with {@code /ns/NAME}. */
    public Optional<String> namespace() {
        return Optional.ofNullable(pathParts().group(2));
    }

    private Matcher pathParts() {
        Matcher path = PATH.matcher(base.getRawPath());
        if (!path.matches()) {
            throw new IllegalStateException("a base URL ends with a slash");
        }
        return path;
    }

    ServerAddress inZone(String name) {
        return new ServerAddress(base, name, authorization);
    }

    /** The base URL with a final slash and without credentials. */
    public URI base() {
        return base;
    }

    /** The server's zone; empty if zones are not used. */
    public String zone() {
        return zone;
    }

    /** The value of the Authorization header; null if there are no credentials. */
    public @Nullable String authorization() {
        return authorization;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ServerAddress that
                && base.equals(that.base)
                && zone.equals(that.zone)
                && Objects.equals(authorization, that.authorization);
    }

    @Override
    public int hashCode() {
        return base.hashCode();
    }

    /** Returns the base URL without credentials. */
    @Override
    public String toString() {
        return base.toString();
    }
}
