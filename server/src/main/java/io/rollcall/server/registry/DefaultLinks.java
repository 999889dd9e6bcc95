package io.rollcall.server.registry;

import io.rollcall.client.model.Destination;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.Links;
import io.rollcall.client.model.internal.HostAndPort;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Gives Spring's default links to pods and Nacos instances, which register none. With the Netflix client, Spring Boot
 * Admin drops an instance without a health link. The links follow the metadata that Admin reads from other registries.
 */
public final class DefaultLinks {

    private static final Pattern SCHEME = Pattern.compile("(?i)https?");
    private static final Pattern HOST = Pattern.compile("[\\w.:-]{1,255}");
    private static final Pattern PORT = Pattern.compile("[1-9]\\d{0,4}");
    private static final Pattern PATH = Pattern.compile("[\\w.~/-]{1,255}");
    private static final Pattern OUTER_SLASHES = Pattern.compile("^/+|/+$");

    private DefaultLinks() {}

    /** Call it after setting the ports and the metadata. */
    public static Instance addTo(Instance instance) {
        Destination destination = Destination.of(instance);
        String ownScheme = destination.isSecure() ? "https" : "http";
        String scheme = entry(instance, "management.scheme", SCHEME, ownScheme).toLowerCase(Locale.ROOT);
        String host = entry(instance, "management.address", HOST, destination.address());
        String port = entry(instance, "management.port", PORT, Integer.toString(destination.port()));
        String actuator = scheme + "://" + HostAndPort.host(host) + ":" + port
                + path(instance, "management.context-path", "/actuator");
        String health = actuator + path(instance, "health.path", "/health");
        return instance.withLinks(new Links(
                ownScheme + "://" + HostAndPort.join(destination.address(), destination.port()) + "/",
                actuator + "/info",
                health,
                scheme.equals("https") ? health : null));
    }

    /** The result is empty, or begins with a slash. */
    private static String path(Instance instance, String name, String fallback) {
        String given = entry(instance, name, PATH, "");
        if (given.isEmpty()) {
            return fallback;
        }
        String inner = OUTER_SLASHES.matcher(given).replaceAll("");
        return inner.isEmpty() ? "" : "/" + inner;
    }

    /** Metadata is free text. A value that does not fit into a URL must break neither the link nor the registration. */
    private static String entry(Instance instance, String name, Pattern valid, String fallback) {
        String text = instance.metadata().getOrDefault(name, "").strip();
        return !text.isEmpty() && valid.matcher(text).matches() ? text : fallback;
    }
}
