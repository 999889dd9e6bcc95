package io.rollcall.spring.settings;

import io.rollcall.spring.RollcallProperties;
import io.rollcall.spring.eureka.EurekaSettings;
import io.rollcall.spring.eureka.PropertyLookup;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.PlaceholdersResolver;
import org.springframework.boot.context.properties.bind.PropertySourcesPlaceholdersResolver;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.env.PropertySource;

/** Reads the starter's properties as they are at that moment, and translates the Eureka settings each time. */
public record SettingsReader(
        PropertyLookup lookup, Iterable<ConfigurationPropertySource> sources, PlaceholdersResolver placeholders) {
    public static final String PREFIX = "spring.cloud.rollcall";

    /** Returns a reader that also sees sources which the environment gets later. */
    public static SettingsReader of(ConfigurableEnvironment environment) {
        var sources = ConfigurationPropertySources.get(environment);
        PropertySource<?> random = new FixedRandomValues(environment);
        var placeholders = new PropertySourcesPlaceholdersResolver(
                () -> Stream.concat(Stream.of(random), environment.getPropertySources().stream())
                        .iterator());
        return new SettingsReader(
                new PropertyLookup() {
                    @Override
                    public <T> @Nullable T get(String name, Class<T> type) {
                        // A binder is not thread-safe, and remembers what it has seen.
                        return new Binder(sources, placeholders)
                                .bind(name, type)
                                .orElse(null);
                    }
                },
                sources,
                placeholders);
    }

    /** Returns a reader for the time before the application has an environment. */
    public static SettingsReader of(PropertyLookup lookup) {
        ConfigurationPropertySource values = name -> {
            String value = lookup.get(name.toString(), String.class);
            return value == null ? null : new ConfigurationProperty(name, value, null);
        };
        // Only a source that can list its names fills a map.
        Map<String, String> entries = new HashMap<>();
        for (String map : List.of(PREFIX + ".servers-by-zone", PREFIX + ".instance.metadata")) {
            lookup.below(map).forEach((key, value) -> entries.put(map + "." + key, value));
        }
        return new SettingsReader(
                lookup, List.of(values, new MapConfigurationPropertySource(entries)), PlaceholdersResolver.NONE);
    }

    public boolean isEnabled() {
        return EurekaSettings.isStarterEnabled(lookup) && lookup.flag("spring.cloud.discovery.enabled", true);
    }

    /** Binds all properties. If a value is invalid, it throws an exception that contains no URL of a server. */
    public RollcallProperties read() {
        try {
            Map<String, String> defaults = new LinkedHashMap<>(new EurekaSettings(lookup).translated());
            String name = lookup.text("spring.application.name");
            defaults.putIfAbsent(PREFIX + ".instance.application", name.isEmpty() ? "application" : name);
            RollcallProperties properties = bind(defaults);
            List<String> ofZones = properties.serversByZone().values().stream()
                    .flatMap(List::stream)
                    .toList();
            if (ofZones.isEmpty()) {
                return properties;
            }
            defaults.put(PREFIX + ".servers", String.join(",", ofZones));
            return bind(defaults);
        } catch (BindException invalid) {
            String name = invalid.getName().toString();
            if (name.startsWith(PREFIX + ".servers") || name.startsWith("eureka.client.service-url")) {
                // Without the cause, because Spring would print its value.
                throw new IllegalArgumentException(name + " is invalid: each value must be a list of URLs");
            }
            throw invalid;
        }
    }

    private RollcallProperties bind(Map<String, String> defaults) {
        List<ConfigurationPropertySource> all = new ArrayList<>();
        sources.forEach(all::add);
        all.add(new MapConfigurationPropertySource(defaults));
        return new Binder(all, placeholders).bindOrCreate(PREFIX, RollcallProperties.class);
    }

    /** Gives {@code ${random.value}} and its like one value each, so that a refresh keeps the id of the instance. */
    private static final class FixedRandomValues extends PropertySource<Environment> {
        private final Map<String, String> drawn = new ConcurrentHashMap<>();

        FixedRandomValues(Environment environment) {
            super("random", environment);
        }

        @Override
        public @Nullable Object getProperty(String name) {
            return name.startsWith("random.") ? drawn.computeIfAbsent(name, source::getProperty) : null;
        }
    }
}
