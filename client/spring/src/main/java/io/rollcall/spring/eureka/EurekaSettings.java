package io.rollcall.spring.eureka;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The settings {@code eureka.client.*} and {@code eureka.instance.*} of an application that used the Netflix client, as
 * properties of this starter. Only those without a value of their own are translated. An empty value counts as unset.
 * No message contains a value, because that may be a secret.
 */
public final class EurekaSettings {
    private static final String PREFIX = "spring.cloud.rollcall.";

    private enum Kind {
        SAME,
        SECONDS,
        MILLIS,
        PATH
    }

    private record Translation(String eureka, String rollcall, Kind kind) {
        Translation(String eureka, String rollcall) {
            this(eureka, rollcall, Kind.SAME);
        }
    }

    /** Of several settings with the same new name, the first that is set applies. */
    private static final List<Translation> TRANSLATIONS = List.of(
            new Translation("client.order", "order"),
            new Translation("client.fetch-registry", "look-up"),
            new Translation("client.filter-only-up-instances", "only-up"),
            new Translation("client.registry-fetch-interval-seconds", "refresh-interval", Kind.SECONDS),
            new Translation("client.timeout.connect-timeout", "connect-timeout", Kind.MILLIS),
            new Translation("client.restclient.timeout.connect-timeout", "connect-timeout", Kind.MILLIS),
            new Translation("client.rest-template-timeout.connect-timeout", "connect-timeout", Kind.MILLIS),
            new Translation("client.eureka-server-connect-timeout-seconds", "connect-timeout", Kind.SECONDS),
            new Translation("client.timeout.socket-timeout", "request-timeout", Kind.MILLIS),
            new Translation("client.restclient.timeout.socket-timeout", "request-timeout", Kind.MILLIS),
            new Translation("client.rest-template-timeout.socket-timeout", "request-timeout", Kind.MILLIS),
            new Translation("client.eureka-server-read-timeout-seconds", "request-timeout", Kind.SECONDS),
            new Translation("client.register-with-eureka", "instance.register"),
            new Translation("client.healthcheck.enabled", "instance.health-check.enabled"),
            new Translation(
                    "client.instance-info-replication-interval-seconds",
                    "instance.health-check.interval",
                    Kind.SECONDS),
            new Translation("instance.appname", "instance.application"),
            new Translation("instance.app-group-name", "instance.group"),
            new Translation("instance.virtual-host-name", "instance.virtual-address"),
            new Translation("instance.secure-virtual-host-name", "instance.secure-virtual-address"),
            new Translation("instance.instance-id", "instance.id"),
            new Translation("instance.hostname", "instance.hostname"),
            new Translation("instance.ip-address", "instance.ip-address"),
            new Translation("instance.prefer-ip-address", "instance.prefer-ip-address"),
            new Translation("instance.non-secure-port", "instance.port"),
            new Translation("instance.non-secure-port-enabled", "instance.plain"),
            new Translation("instance.secure-port", "instance.secure-port"),
            new Translation("instance.secure-port-enabled", "instance.secure"),
            new Translation("instance.initial-status", "instance.initial-status"),
            new Translation("instance.lease-renewal-interval-in-seconds", "instance.renewal", Kind.SECONDS),
            new Translation("instance.lease-expiration-duration-in-seconds", "instance.lease", Kind.SECONDS),
            new Translation("instance.home-page-url", "instance.links.home"),
            new Translation("instance.home-page-url-path", "instance.links.home", Kind.PATH),
            new Translation("instance.status-page-url", "instance.links.status"),
            new Translation("instance.status-page-url-path", "instance.links.status", Kind.PATH),
            new Translation("instance.health-check-url", "instance.links.health"),
            new Translation("instance.health-check-url-path", "instance.links.health", Kind.PATH),
            new Translation("instance.secure-health-check-url", "instance.links.secure-health"));

    /** Settings that no single row translates. */
    private static final List<String> COMBINED = List.of(
            "client.enabled",
            "client.service-url.*",
            "client.availability-zones.*",
            "client.region",
            "instance.async-client-initialization",
            "instance.metadata-map.*");

    private final PropertyLookup properties;
    private final Map<String, String> translated = new LinkedHashMap<>();
    private final List<String> used = new ArrayList<>();
    private final List<String> unusable = new ArrayList<>();

    public EurekaSettings(PropertyLookup properties) {
        this.properties = properties;
        // Beside the Netflix client, this setting only turns that one off.
        if (!NetflixClient.isPresent()) {
            translate(new Translation("client.enabled", "enabled"));
        }
        TRANSLATIONS.forEach(this::translate);
        translateServers();
        keepNetflixDefaults();
        if (properties.flag("eureka.instance.async-client-initialization", false)) {
            add("start-timeout", "0s", "instance.async-client-initialization");
        }
        properties.below("eureka.instance.metadata-map").forEach((key, value) -> {
            if (!value.isEmpty()) {
                add("instance.metadata[" + key + "]", value, "instance.metadata-map." + key);
            }
        });
    }

    /** Whether the application uses the starter. Reads nothing else, so other settings may be invalid. */
    public static boolean isStarterEnabled(PropertyLookup properties) {
        return properties.flag(
                PREFIX + "enabled", NetflixClient.isPresent() || properties.flag("eureka.client.enabled", true));
    }

    /** Values by their new names. */
    public Map<String, String> translated() {
        return translated;
    }

    /** One line for each setting that applies. */
    public List<String> used() {
        return used;
    }

    /** One line for each setting without an effect: why, and what to set. */
    public List<String> warnings() {
        if (NetflixClient.isActive(properties)) {
            return List.of();
        }
        List<String> understood = Stream.concat(TRANSLATIONS.stream().map(Translation::eureka), COMBINED.stream())
                .toList();
        return Stream.concat(unusable.stream(), IgnoredSettings.warnings(properties, understood))
                .toList();
    }

    private void translate(Translation translation) {
        String value = properties.text("eureka." + translation.eureka);
        if (value.isEmpty()) {
            return;
        }
        switch (translation.kind) {
            case SAME -> add(translation.rollcall, value, translation.eureka);
            case PATH -> add(translation.rollcall, value.startsWith("/") ? value : "/" + value, translation.eureka);
            case SECONDS -> addTime(translation, "s");
            case MILLIS -> addTime(translation, "ms");
        }
    }

    private void addTime(Translation translation, String unit) {
        Integer time = properties.get("eureka." + translation.eureka, Integer.class);
        if (time != null && time > 0) {
            add(translation.rollcall, time + unit, translation.eureka);
        } else {
            unusable.add(IgnoredSettings.warning(
                    translation.eureka,
                    "it is not more than zero; set " + PREFIX + translation.rollcall + ", or keep its default"));
        }
    }

    private void translateServers() {
        if (properties.isSet(PREFIX + "servers")
                || !properties.below(PREFIX + "servers-by-zone").isEmpty()) {
            return;
        }
        EurekaServers servers = EurekaServers.of(properties);
        if (!servers.plain().isEmpty()) {
            add("servers", servers.plain(), "client.service-url");
        }
        servers.byZone().forEach((zone, urls) -> add("servers-by-zone[" + zone + "]", urls, "client.service-url"));
        servers.unused()
                .forEach(zone -> unusable.add(IgnoredSettings.warning(
                        "client.service-url." + zone,
                        "eureka.client.availability-zones does not select it; set " + PREFIX + "servers-by-zone")));
    }

    /** With the new names, these values would follow the name of the application, and its port. */
    private void keepNetflixDefaults() {
        String name = properties.text("spring.application.name");
        if (translated.containsKey(PREFIX + "instance.application") && !name.isEmpty()) {
            translated.putIfAbsent(PREFIX + "instance.virtual-address", name);
            translated.putIfAbsent(PREFIX + "instance.secure-virtual-address", name);
        }
        if (translated.containsKey(PREFIX + "instance.secure")
                && properties.flag("eureka.instance.secure-port-enabled", false)) {
            translated.putIfAbsent(PREFIX + "instance.plain", "true");
            if (!properties.isSet(PREFIX + "instance.port")) {
                translated.putIfAbsent(PREFIX + "instance.secure-port", "0");
            }
        }
    }

    private void add(String key, String value, String eureka) {
        String name = PREFIX + key;
        if (!properties.isSet(name) && translated.putIfAbsent(name, value) == null) {
            used.add(name + " is not set, so eureka." + eureka + " applies");
        }
    }
}
