package io.rollcall.server.platform.config;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Says what to write in place of a name that is no key. */
public final class UnknownKeys {
    private UnknownKeys() {}

    /** Throws {@link InvalidConfigException} with one line for each unknown name, so that one edit can fix them all. */
    static void requireNone(KeyTable keys, Map<String, RawValue> found) {
        String lines = found.entrySet().stream()
                .filter(given -> keys.find(given.getKey()) == null)
                .map(given -> line(keys, given.getKey(), given.getValue().source()))
                .collect(Collectors.joining("\n"));
        if (!lines.isEmpty()) {
            throw new InvalidConfigException(lines);
        }
    }

    private static String line(KeyTable keys, String name, String source) {
        return name + " (from " + source + ") "
                + ofEureka(name)
                        .orElseGet(
                                () -> "is no key; " + meant(keys.names(), name) + ". rollcall help settings lists all");
    }

    /** Returns a clause about a property of a Eureka server, without the subject; empty for any other name. */
    public static Optional<String> ofEureka(String name) {
        // A name such as eureka-peer is a misspelled key.
        return name.contains(".")
                ? EurekaProperties.advice(name).map(advice -> "is a setting of a Eureka server; " + advice)
                : Optional.empty();
    }

    private static String meant(List<String> keys, String name) {
        List<String> below =
                keys.stream().filter(key -> key.startsWith(name + ".")).toList();
        if (!below.isEmpty()) {
            return "the keys below it are " + String.join(", ", below);
        }
        List<String> uniform = keys.stream().map(EurekaProperties::uniform).toList();
        String typed = EurekaProperties.uniform(name);
        // Wrong indentation in YAML drops or adds the first part of a key.
        String nearest = NearNames.nearest(typed, uniform)
                .or(() -> uniform.stream()
                        .filter(key -> key.endsWith(typed) || typed.endsWith(key))
                        .findFirst())
                .orElseGet(() -> NearNames.closest(typed, uniform));
        return "the nearest is " + keys.get(uniform.indexOf(nearest));
    }
}
