package io.rollcall.server.platform.config;

import io.rollcall.server.platform.config.rules.ListSpelling;
import io.rollcall.server.platform.files.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the configuration file: YAML, or lines of the form {@code key=value}. */
final class ConfigFile {
    static final int MAX_BYTES = 4 << 20;

    private ConfigFile() {}

    /** Scripts and env files written on Windows leave a carriage return at the end of the path. */
    static Path locate(Path given) {
        return Files.exists(given) ? given : Path.of(given.toString().strip());
    }

    /** Returns the values by key name, and adds a warning for each ignored part. */
    static Map<String, RawValue> read(KeyTable keys, Path path, List<String> warnings) {
        String source = "file " + path;
        try {
            String text = TextFile.read(path, MAX_BYTES).text();
            return withJoinedEntries(
                    keys,
                    PropertiesFile.isOne(text)
                            ? PropertiesFile.read(keys, text, source)
                            : YamlFile.read(keys, text, source, warnings),
                    source);
        } catch (NoSuchFileException missing) {
            throw new InvalidConfigException(source + " does not exist; --config or ROLLCALL_CONFIG names it");
        } catch (IOException unreadable) {
            throw new InvalidConfigException(source + " cannot be read: " + TextFile.reason(unreadable));
        }
    }

    /** Joins {@code remotes.west} and {@code remotes.west.group} into the value of {@code remotes}, in the file's order. */
    private static Map<String, RawValue> withJoinedEntries(KeyTable keys, Map<String, RawValue> found, String source) {
        Map<String, RawValue> joined = new LinkedHashMap<>();
        Map<String, Map<String, String>> entriesByKey = new LinkedHashMap<>();
        found.forEach((name, given) -> {
            Key<?> owner = keys.ownerOf(name).orElse(null);
            if (owner == null) {
                joined.put(name, given);
                return;
            }
            if (found.containsKey(owner.name())) {
                throw new InvalidConfigException(owner.name() + " (from " + source
                        + ") is given twice: as a whole, and as " + name + "; write all its entries in one form");
            }
            String[] path = name.substring(owner.name().length() + 1).split("\\.", 2);
            String items = ListSpelling.plain(given.withoutComment(), ",");
            // An entry or option must not be empty, so "[]" is kept as text instead of being read as an empty list.
            String value = items.isEmpty() ? given.withoutComment() : items;
            String words = path.length == 1 ? value : option(path[1], value);
            entriesByKey
                    .computeIfAbsent(owner.name(), key -> new LinkedHashMap<>())
                    .merge(path[0], words, (earlier, more) -> earlier + " " + more);
        });
        entriesByKey.forEach((key, entries) -> {
            StringJoiner text = new StringJoiner(";");
            entries.forEach((name, words) -> text.add(name + ": " + words));
            joined.put(key, RawValue.of(text.toString(), source));
        });
        return joined;
    }

    /** Returns {@code name=value} for each of the comma-separated values. */
    static String option(String name, String values) {
        return Stream.of(values.split(",", -1))
                .map(value -> name + "=" + value.strip())
                .collect(Collectors.joining(" "));
    }
}
