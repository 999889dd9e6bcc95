package io.rollcall.spring.settings;

import io.rollcall.spring.RollcallProperties;
import java.time.Duration;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.EnumerablePropertySource;

/**
 * The starter's defaults for Spring's own properties. It computes each value when Spring asks, because sources such as
 * {@code @PropertySource} come later and rank lower. It has no value while another source has one, or while the starter
 * is disabled.
 */
public final class SpringDefaults extends EnumerablePropertySource<SettingsReader> {
    /** After 30 s, Spring ends a step of a stop, and would stop the web server while callers still know the instance. */
    private static final Duration LONGEST_LEAVING = Duration.ofSeconds(25);

    private static final Map<String, Function<SettingsReader, String>> DEFAULTS = Map.of(
            // A cached list would hide the changes that the registry pushes, for 35 s.
            "spring.cloud.loadbalancer.cache.enabled",
            settings -> "false",
            "spring.cloud.loadbalancer.zone",
            settings -> Zone.ofCalls(settings.read()),
            "spring.cloud.loadbalancer.configurations",
            SpringDefaults::balancing,
            // The health indicator would make the client follow the names of all applications.
            "spring.cloud.discovery.client.health-indicator.use-services-query",
            settings -> Connection.followsSome(settings.read()) ? "false" : "",
            "spring.lifecycle.timeout-per-shutdown-phase",
            SpringDefaults::shutdownTimeout);

    /** Whether this thread computes a value, for which it asks all sources. */
    private static final ThreadLocal<Boolean> COMPUTING = ThreadLocal.withInitial(() -> false);

    public SpringDefaults(SettingsReader settings) {
        super("rollcallDefaults", settings);
    }

    /** The metadata entry alone changes no balancing, as with the Netflix client. */
    private static String balancing(SettingsReader settings) {
        return settings.lookup().text(SettingsReader.PREFIX + ".zone").isEmpty() ? "" : "zone-preference";
    }

    private static String shutdownTimeout(SettingsReader settings) {
        RollcallProperties.Stop stop = settings.read().stop();
        Duration leaving = stop.drainTimeout().plus(stop.waitForPollers());
        return leaving.compareTo(LONGEST_LEAVING) > 0 ? leaving.plusSeconds(5).toString() : "";
    }

    @Override
    public String[] getPropertyNames() {
        return DEFAULTS.keySet().toArray(String[]::new);
    }

    @Override
    public boolean containsProperty(String name) {
        return getProperty(name) != null;
    }

    @Override
    public @Nullable Object getProperty(String name) {
        Function<SettingsReader, String> rule = DEFAULTS.get(name);
        if (rule == null || COMPUTING.get()) {
            return null;
        }
        COMPUTING.set(true);
        try {
            String value = source.isEnabled() && !source.lookup().isSet(name) ? rule.apply(source) : "";
            return value.isEmpty() ? null : value;
        } finally {
            COMPUTING.remove();
        }
    }
}
