package io.rollcall.spring.monitoring;

import io.rollcall.client.model.Links;
import io.rollcall.client.model.internal.HostAndPort;
import io.rollcall.spring.RollcallProperties;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The address of this application's actuator, as links and as metadata. As with the Netflix client, both name the port
 * of the server itself, also where callers use that of a proxy.
 *
 * @param host the registered host
 * @param publicPort the port that callers use
 * @param publicTls whether callers use TLS
 */
public record Actuator(WebServer server, String host, int publicPort, boolean publicTls) {
    static final String PATH_ENTRY = "management.context-path";
    static final String HEALTH_ENTRY = "health.path";

    private static final Pattern URL = Pattern.compile("\\w+://.*");

    /** The entries that Spring Boot Admin and Prometheus read. Only the port is listed if it is the usual value. */
    public Map<String, String> metadata() {
        Map<String, String> entries = new HashMap<>();
        entries.put("management.port", String.valueOf(port()));
        if (hasTls() != publicTls) {
            entries.put("management.scheme", hasTls() ? "https" : "http");
        }
        if (!path().equals("/actuator")) {
            entries.put(PATH_ENTRY, path().isEmpty() ? "/" : path());
        }
        if (!endpoint("health").equals("/health")) {
            entries.put(HEALTH_ENTRY, endpoint("health").substring(1));
        }
        String jmx = server.text("com.sun.management.jmxremote.port", "");
        if (!jmx.isEmpty()) {
            entries.put("jmx.port", jmx);
        }
        return entries;
    }

    public Links links(RollcallProperties.Pages given) {
        String origin = origin(hasTls(), port());
        String health = link(given.health(), origin, root(), path() + endpoint("health"));
        boolean healthHasTls = health.startsWith("https:");
        String secureHealth = isGiven(given.secureHealth())
                ? link(given.secureHealth(), origin(true, publicTls ? publicPort : port()), root(), "")
                : healthHasTls ? health : null;
        return new Links(
                link(given.home(), origin(publicTls, publicPort), "", "/"),
                link(given.status(), origin, root(), path() + endpoint("info")),
                healthHasTls && !isUrl(given.health()) ? null : health,
                secureHealth);
    }

    /** @param root precedes a given path, unless that begins with it */
    private String link(@Nullable String given, String origin, String root, String otherwise) {
        if (given == null || given.isBlank()) {
            return origin + otherwise;
        }
        if (isUrl(given)) {
            // The Netflix client replaces this placeholder itself.
            return given.replace("${eureka.hostname}", HostAndPort.host(host));
        }
        String path = given.startsWith("/") ? given : "/" + given;
        return origin + (path.startsWith(root + "/") ? "" : root) + path;
    }

    private static boolean isGiven(@Nullable String link) {
        return link != null && !link.isBlank();
    }

    private static boolean isUrl(@Nullable String link) {
        return link != null && URL.matcher(link).matches();
    }

    private String origin(boolean tls, int port) {
        return (tls ? "https://" : "http://") + HostAndPort.join(host, port);
    }

    private boolean hasOwnServer() {
        return server.managementPort() > 0;
    }

    private int port() {
        if (hasOwnServer()) {
            return server.managementPort();
        }
        return server.port() > 0 ? server.port() : publicPort;
    }

    private boolean hasTls() {
        if (hasOwnServer()) {
            return server.hasTlsAtManagementPort();
        }
        return server.hasTls() || (port() == publicPort && publicTls);
    }

    private String root() {
        return hasOwnServer() ? server.path("management.server.base-path", "") : server.contextPath();
    }

    private String path() {
        return root()
                + (hasOwnServer() ? "" : server.dispatcherPath())
                + server.path("management.endpoints.web.base-path", "/actuator");
    }

    private String endpoint(String id) {
        String path = server.path("management.endpoints.web.path-mapping." + id, id);
        return path.isEmpty() ? "/" : path;
    }
}
