package io.rollcall.server.platform.config;

import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Pattern;

/** Reads a configuration file in the format of {@link Properties}: lines of the form {@code key=value}. */
final class PropertiesFile {
    private static final Pattern COMMENT = Pattern.compile("\\s*([#!].*)?");
    private static final Pattern ENTRY = Pattern.compile("\\s*[A-Za-z][A-Za-z0-9.*_-]*\\s*=.*");

    /** A single backslash that {@link Properties} would silently drop, as in {@code C:\rollcall}. */
    private static final Pattern LOST_BACKSLASH =
            Pattern.compile("(?<!\\\\)(\\\\\\\\)*\\\\(?!\\\\|[:=#! ]|u[0-9A-Fa-f]{4}|$)");

    private PropertiesFile() {}

    /** Throws if a key is given twice; {@link Properties} would keep the last value. */
    private static final class Entries extends Properties {
        private static final long serialVersionUID = 1L;

        /** In the order of the file, which decides between the rules of {@code fallback}. */
        private final transient List<String> names = new ArrayList<>();

        @Override
        public synchronized Object put(Object key, Object value) {
            if (containsKey(key)) {
                throw new IllegalArgumentException(String.valueOf(key));
            }
            names.add(String.valueOf(key));
            return String.valueOf(super.put(key, value));
        }
    }

    /** Whether the text has this format. The first entry decides: no entry of a valid YAML file looks like it. */
    static boolean isOne(String text) {
        return text.lines()
                .filter(line -> !COMMENT.matcher(line).matches())
                .findFirst()
                .filter(line -> ENTRY.matcher(line).matches())
                .isPresent();
    }

    /** Returns the values by key name. */
    static Map<String, RawValue> read(KeyTable keys, String text, String source) throws IOException {
        List<String> lines = text.lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i);
            if (!COMMENT.matcher(line).matches() && LOST_BACKSLASH.matcher(line).find()) {
                throw new InvalidConfigException(source + " has a single backslash at line " + (i + 1)
                        + ", which this format drops; write / or \\\\ in its place");
            }
        }
        Entries entries = new Entries();
        try {
            entries.load(new StringReader(text));
        } catch (IllegalArgumentException twice) {
            throw new InvalidConfigException(twice.getMessage() + " (from " + source + ") is given twice");
        }
        Map<String, RawValue> found = new LinkedHashMap<>();
        for (String name : entries.names) {
            // Java would keep blanks and quotes around a value, which are never intended.
            RawValue typed = RawValue.typed(entries.getProperty(name, ""), source);
            String value = String.valueOf(typed.text());
            Key<?> key = keys.find(name);
            // Where a key allows the empty value, as health.allow does, it has its own meaning.
            boolean isDefault = value.isEmpty() && key != null && !key.allows(value);
            found.put(name, isDefault ? RawValue.none(source) : new RawValue(value, source, typed.comment()));
        }
        return found;
    }
}
