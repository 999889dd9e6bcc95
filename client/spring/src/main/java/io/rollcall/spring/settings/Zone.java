package io.rollcall.spring.settings;

import io.rollcall.spring.RollcallProperties;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The zone of this application. The defaults are those of the Netflix client. Each is empty if there is none. */
public final class Zone {
    private Zone() {}

    /** The zone that others see in the metadata. */
    public static String published(RollcallProperties properties) {
        return first(properties.zone(), properties.instance().metadata().get("zone"));
    }

    /** The zone whose instances the load balancer may prefer. */
    public static String ofCalls(RollcallProperties properties) {
        return first(published(properties), firstWithServers(properties));
    }

    /** The zone whose servers the client asks first. */
    static String ofServers(RollcallProperties properties) {
        return first(properties.zone(), firstWithServers(properties), published(properties));
    }

    private static String firstWithServers(RollcallProperties properties) {
        return properties.serversByZone().keySet().stream().findFirst().orElse("");
    }

    private static String first(@Nullable String... zones) {
        return Stream.of(zones)
                .filter(zone -> zone != null && !zone.isBlank())
                .findFirst()
                .orElse("");
    }
}
