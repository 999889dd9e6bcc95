package io.rollcall.spring.settings;

import io.rollcall.client.ClientSettings;
import io.rollcall.client.ServerAddress;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.spring.RollcallProperties;
import io.rollcall.spring.eureka.PropertyLookup;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.springframework.util.ClassUtils;

/** The settings of the registry's client. No exception contains a URL, because that may contain a secret. */
public final class Connection {
    public static final String REACTIVE_GATEWAY = "org.springframework.cloud.gateway.route.RouteLocator";

    private static final String CONFIG_DISCOVERY = "spring.cloud.config.discovery";

    private Connection() {}

    /** Returns the settings of the application's own client. */
    public static ClientSettings ofApplication(RollcallProperties properties, PropertyLookup lookup) {
        ClientSettings.Builder settings = settings(properties);
        // A gateway's discovery locator looks up every service. Loading them one by one would delay startup.
        boolean needsAll = properties.onDemand() && hasDiscoveryLocator(lookup);
        if (followsSome(properties) && !needsAll) {
            if (properties.onDemand()) {
                settings.onDemand();
            }
            properties.applications().forEach(settings::applications);
            // The registration reads its own entry: an operator's override, and the mark of an unfinished drain.
            if (properties.instance().register()) {
                settings.applications(ownName(properties));
            }
            // Spring searches for the config server again after each change.
            if (lookup.flag(CONFIG_DISCOVERY + ".enabled", false)) {
                String service = lookup.text(CONFIG_DISCOVERY + ".service-id");
                settings.applications(service.isEmpty() ? "configserver" : service);
            }
        }
        return (properties.lookUp() ? settings : settings.withoutLookUp()).build();
    }

    /**
     * Whether this application is a reactive gateway with the discovery locator enabled. The class path is checked as
     * well as the property, because other applications may share a gateway's configuration.
     */
    private static boolean hasDiscoveryLocator(PropertyLookup lookup) {
        return ClassUtils.isPresent(REACTIVE_GATEWAY, null)
                && lookup.flag(
                        "spring.cloud.gateway.server.webflux.discovery.locator.enabled",
                        lookup.flag("spring.cloud.gateway.discovery.locator.enabled", false));
    }

    /** Whether the properties ask for less than the whole registry. */
    public static boolean followsSome(RollcallProperties properties) {
        return properties.onDemand() || !properties.applications().isEmpty();
    }

    /** An application that does not register may have a name of any length. */
    private static String ownName(RollcallProperties properties) {
        String name = Objects.requireNonNullElse(properties.instance().application(), "");
        return name.substring(0, Math.min(name.length(), InstanceKey.MAX_LENGTH));
    }

    /** Returns all settings but those that say what to read, because the search for the config server has its own. */
    public static ClientSettings.Builder settings(RollcallProperties properties) {
        String ownZone = Zone.ofServers(properties);
        ClientSettings.Builder settings = ClientSettings.builder()
                .zone(ownZone)
                .applicationName(ownName(properties))
                .namespace(namespace(properties))
                .refreshInterval(properties.refreshInterval())
                .distrust(properties.distrust())
                .connectTimeout(properties.connectTimeout())
                .requestTimeout(properties.requestTimeout())
                // The registration has left before the client is closed, unless no server answers.
                .closeTimeout(Duration.ofSeconds(1));
        Map<URI, String> zones = new HashMap<>();
        properties
                .serversByZone()
                .forEach((zone, urls) -> given(urls)
                        .forEach(url ->
                                zones.merge(base(url), zone, (first, later) -> later.equals(ownZone) ? later : first)));
        Set<URI> added = new HashSet<>();
        for (String url : given(properties.servers())) {
            URI base = base(url);
            if (added.add(base)) {
                settings.serverOfZone(zones.getOrDefault(base, ownZone), url);
            }
        }
        if (properties.trustedFile() != null) {
            settings.trust(properties.trustedFile());
        }
        addLogin(properties, settings);
        return properties.onlyUp() ? settings : settings.everyStatus();
    }

    private static void addLogin(RollcallProperties properties, ClientSettings.Builder settings) {
        if (properties.tokenFile() != null) {
            settings.token(properties.tokenFile());
        }
        if (properties.keyFile() != null && properties.certificatesFile() != null) {
            settings.certificate(properties.keyFile(), properties.certificatesFile());
        } else if (properties.keyFile() != null || properties.certificatesFile() != null) {
            throw new IllegalArgumentException("a client certificate needs both " + SettingsReader.PREFIX
                    + ".key-file and " + SettingsReader.PREFIX + ".certificates-file");
        }
    }

    static String namespace(RollcallProperties properties) {
        return Objects.requireNonNullElse(properties.namespace(), "").strip();
    }

    private static List<String> given(List<String> urls) {
        return urls.stream()
                .filter(url -> !url.isBlank())
                .flatMap(list -> ServerAddress.split(list).stream())
                .toList();
    }

    private static URI base(String url) {
        try {
            return ServerAddress.parse(url, "").base();
        } catch (IllegalArgumentException invalid) {
            throw new IllegalArgumentException(
                    SettingsReader.PREFIX + ".servers or eureka.client.service-url: " + invalid.getMessage()
                            + ". Write odd characters of a password as %xx",
                    invalid);
        }
    }
}
