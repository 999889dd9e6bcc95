package io.rollcall.server.platform.config;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * One reading of the flags, the environment and the file of a node. A flag overrides the environment, which overrides
 * the file, which overrides the default. Immutable.
 */
final class SettingSources {
    private final KeyTable keys;
    private final Optional<Path> path;
    private final Map<String, String> environment;
    private final Map<String, String> flags;
    private final Map<String, RawValue> eurekaVariables;
    private final Map<String, RawValue> file;
    private final Map<String, RawValue> variables;
    private final List<String> warnings = new ArrayList<>();
    private final List<String> fileWarnings = new ArrayList<>();

    /** @throws InvalidConfigException if the file cannot be read, or a variable is misspelled */
    SettingSources(KeyTable keys, Optional<Path> named, Map<String, String> environment, Map<String, String> flags) {
        this.keys = keys;
        this.path = named.map(ConfigFile::locate);
        this.environment = withConfigDir(environment, path);
        this.flags = flags;
        eurekaVariables = EurekaVariables.read(environment, warnings);
        file = path.map(found -> ConfigFile.read(keys, found, fileWarnings)).orElse(Map.of());
        variables = EnvironmentVariables.read(keys, environment, warnings);
    }

    /** Adds the variable {@code config.dir}, which values may use like those of the environment. */
    private static Map<String, String> withConfigDir(Map<String, String> environment, Optional<Path> file) {
        Map<String, String> all = new HashMap<>(environment);
        file.ifPresent(path ->
                all.put("config.dir", path.toAbsolutePath().resolveSibling("").toString()));
        return all;
    }

    Optional<Path> path() {
        return path;
    }

    /** Says which parts of the file the node ignores or may misread. No warning has a secret. */
    List<String> fileWarnings() {
        return List.copyOf(fileWarnings);
    }

    /** See {@link EurekaVariables#forLogin}. */
    Optional<String> eurekaLogin() {
        return EurekaVariables.forLogin(environment);
    }

    /** Whether a flag or a variable sets the key. */
    boolean overrides(Key<?> key) {
        return flags.containsKey(key.name()) || variables.containsKey(key.name());
    }

    /**
     * Applies the precedence, and parses each value.
     *
     * @param warn gets each warning
     * @param inform gets a line for each file that is found beside the configuration
     * @throws InvalidConfigException if a key is unknown or a value is not allowed
     */
    Map<Key<?>, Config.Value> values(Consumer<String> warn, Consumer<String> inform) {
        List<String> all = new ArrayList<>(fileWarnings);
        all.addAll(warnings);
        Map<String, RawValue> found = new LinkedHashMap<>(eurekaVariables);
        found.putAll(file);
        variables.forEach((name, variable) -> {
            found.put(name, variable);
            warnIfOverriding(name, variable, all);
        });
        flags.forEach((name, text) -> found.put(name, RawValue.ofFlag(text, "flag --" + name)));
        UnknownKeys.requireNone(keys, found);
        ValueExpansion expansion = new ValueExpansion(environment, all);
        found.replaceAll((name, given) -> expansion.replace(keys.get(name), given));
        all.forEach(warn);
        path.ifPresent(named -> found.replaceAll((name, given) ->
                given.isFromFile() ? NamedPaths.besideConfig(keys.get(name), given, named, inform) : given));
        return withDefaults(found);
    }

    private void warnIfOverriding(String name, RawValue variable, List<String> all) {
        RawValue overridden = file.get(name);
        if (overridden != null
                && overridden.text() != null
                && !flags.containsKey(name)
                // The unit and the image replace the directory that init has chosen.
                && !overridden.text().equals(Keys.DATA_DIR_BESIDE_FILE)
                && !ValueExpansion.meanTheSame(keys.get(name), overridden, variable, environment)) {
            // The warning omits both values, because they may contain secrets.
            all.add(name + " (from " + overridden.source() + ") has no effect, because the " + variable.source()
                    + " overrides it with another value");
        }
    }

    private Map<Key<?>, Config.Value> withDefaults(Map<String, RawValue> found) {
        Map<Key<?>, Config.Value> settings = new LinkedHashMap<>();
        for (Key<?> key : keys.all()) {
            RawValue given = found.get(key.name());
            String written = given == null ? null : given.text();
            String text = written == null ? key.fallback() : written;
            String source = given == null || written == null ? "default" : given.source();
            settings.put(key, new Config.Value(text, key.read(text, source), source));
        }
        return settings;
    }

    /** See {@link Config#changedInFile}. */
    List<Key<?>> changedInFile() {
        Map<String, RawValue> now = path.map(named -> ConfigFile.read(keys, named, new ArrayList<>()))
                .orElse(file);
        if (now.equals(file)) {
            return List.of();
        }
        UnknownKeys.requireNone(keys, now);
        RawValue none = RawValue.none("default");
        List<Key<?>> changed = new ArrayList<>();
        for (Key<?> key : keys.all()) {
            RawValue given = now.getOrDefault(key.name(), none);
            if (!ValueExpansion.meanTheSame(key, file.getOrDefault(key.name(), none), given, environment)) {
                ValueExpansion.error(key, given, environment)
                        .filter(error -> !overrides(key))
                        .ifPresent(error -> {
                            throw new InvalidConfigException(error);
                        });
                changed.add(key);
            }
        }
        return Collections.unmodifiableList(changed);
    }
}
