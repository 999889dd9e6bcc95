package io.rollcall.server.platform.config;

import io.rollcall.client.settings.Durations;
import io.rollcall.client.settings.Setting;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A configuration key: its name, type, default and documentation.
 *
 * @param name name in a file (dots nest) and, after two dashes, on the command line
 * @param fallback the default, as text
 * @param allowed the allowed values, in words
 * @param meaning one sentence for the table in the documentation
 * @param reading parses the text; throws IllegalArgumentException if the value is not allowed
 * @param sharedForm null if nodes may have different values; see {@link #shared(Function)}
 */
public record Key<T>(
        String name,
        String fallback,
        String allowed,
        String meaning,
        Function<String, T> reading,
        Kind kind,
        @Nullable Function<T, String> sharedForm) {

    /** How a file may write a value. */
    public enum Kind {
        /** The characters as written: {@code 0123} is not a number. */
        TEXT(""),
        /** Text that is the path of a file. */
        FILE(""),
        /** Text that is the path of a directory. */
        DIRECTORY(""),
        /** A number, boolean or duration, in any spelling that YAML allows. */
        SCALAR(""),
        /** Text with commas between its parts, or a YAML list of the parts. */
        COMMAS(","),
        /** The same, where a part may name a file. */
        PEERS(","),
        /** Text with semicolons between its parts, or a YAML list. Each part may also be a name and a value. */
        SEMICOLONS(";"),
        /** The same, where each part is a name with words. A file may give them as a list, a mapping or dotted keys. */
        ENTRIES(";");

        final String separator;

        Kind(String separator) {
            this.separator = separator;
        }

        boolean isList() {
            return !separator.isEmpty();
        }

        boolean hasNamedParts() {
            return this == SEMICOLONS || this == ENTRIES;
        }
    }

    public Key(String name, String fallback, String allowed, String meaning, Function<String, T> reading) {
        this(name, fallback, allowed, meaning, reading, Kind.TEXT);
    }

    public Key(String name, String fallback, String allowed, String meaning, Function<String, T> reading, Kind kind) {
        this(name, fallback, allowed, meaning, reading, kind, null);
    }

    /** Underscores that group digits, as in 1_000_000. */
    private static final Pattern BETWEEN_DIGITS = Pattern.compile("(?<=[0-9])_+(?=[0-9])");

    /** Names the wrong part of a long value, and the reason. */
    static final class WrongPartException extends IllegalArgumentException {
        private static final long serialVersionUID = 1L;

        WrongPartException(IllegalArgumentException cause) {
            super(cause.getMessage(), cause);
        }
    }

    public static Key<Boolean> flag(String name, boolean fallback, String meaning) {
        Function<String, Boolean> reading =
                text -> truthValue(text).orElseThrow(() -> new IllegalArgumentException("not a truth value"));
        return new Key<>(name, Boolean.toString(fallback), "true or false", meaning, reading, Kind.SCALAR);
    }

    public static Optional<Boolean> truthValue(String text) {
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "true", "yes", "on" -> Optional.of(true);
            case "false", "no", "off" -> Optional.of(false);
            default -> Optional.empty();
        };
    }

    /** A flag whose default, {@code auto}, is empty: other settings then decide. */
    public static Key<Optional<Boolean>> autoFlag(String name, String meaning) {
        return flag(name, false, meaning).orAuto();
    }

    /** Returns this key with the default {@code auto}, whose value is empty. Call it before {@link #shared}. */
    public Key<Optional<T>> orAuto() {
        Function<String, Optional<T>> withAuto =
                text -> text.equalsIgnoreCase("auto") ? Optional.empty() : Optional.of(reading.apply(text));
        return new Key<>(name, "auto", "auto, " + allowed, meaning, withAuto, kind);
    }

    /** Returns this key, with its default in place of an empty value. */
    Key<T> defaultIfBlank() {
        return new Key<>(
                name,
                fallback,
                allowed,
                meaning,
                text -> reading.apply(text.isBlank() ? fallback : text),
                kind,
                sharedForm);
    }

    /** A key whose value is one of these lower-case words, written in any letter case. */
    public static Key<String> word(String name, String fallback, String allowed, String meaning, String... words) {
        return new Key<>(
                name,
                fallback,
                allowed,
                meaning,
                text -> Arrays.stream(words)
                        .filter(text::equalsIgnoreCase)
                        .findFirst()
                        .orElseThrow(() -> new IllegalArgumentException("not allowed")));
    }

    public static Key<Integer> number(String name, int fallback, int least, int most, String meaning) {
        Function<String, Integer> reading = text -> {
            int value = Integer.parseInt(BETWEEN_DIGITS.matcher(text).replaceAll(""));
            if (value < least || value > most) {
                throw new IllegalArgumentException("out of range");
            }
            return value;
        };
        return new Key<>(name, Integer.toString(fallback), least + " to " + most, meaning, reading, Kind.SCALAR);
    }

    /** A key for a port that stays closed unless the key has a value; 0 picks a free port. */
    public static Key<Optional<Integer>> optionalPort(String name, String meaning) {
        Function<String, Integer> number = number(name, 0, 0, 65_535, meaning).reading();
        Function<String, Optional<Integer>> reading =
                text -> text.isBlank() ? Optional.empty() : Optional.of(number.apply(text));
        return new Key<>(name, "", "0 to 65535", meaning, reading, Kind.SCALAR);
    }

    public static Key<String> text(
            String name, String fallback, String allowed, String meaning, Predicate<String> allows) {
        return new Key<>(name, fallback, allowed, meaning, text -> {
            if (!allows.test(text)) {
                throw new IllegalArgumentException("not allowed");
            }
            return text;
        });
    }

    /** A key with a long value: the error message names the wrong part instead of repeating the whole value. */
    public static <T> Key<T> parts(
            String name, String fallback, String allowed, String meaning, Kind kind, Function<String, T> reading) {
        Function<String, T> namingThePart = text -> {
            try {
                return reading.apply(text);
            } catch (IllegalArgumentException wrong) {
                throw new WrongPartException(wrong);
            }
        };
        return new Key<>(name, fallback, allowed, meaning, namingThePart, kind);
    }

    /** A key for a duration; default and bounds are written as in a file. */
    public static Key<Duration> duration(String name, String fallback, String min, String max, String meaning) {
        String allowed = "a duration such as 500ms, 30s, 5m or 2h, from " + min + " to " + max;
        Duration least = Durations.parse(min);
        Duration most = Durations.parse(max);
        return new Key<>(name, fallback, allowed, meaning, text -> Durations.parse(text, least, most), Kind.SCALAR);
    }

    /** The key of a setting that another module declares at a record component of the given type. */
    static Key<?> of(Setting setting, Class<?> type) {
        if (type == boolean.class) {
            return flag(setting.key(), Boolean.parseBoolean(setting.value()), setting.meaning());
        }
        if (type == int.class) {
            int min = Integer.parseInt(setting.min());
            int max = Integer.parseInt(setting.max());
            return number(setting.key(), Integer.parseInt(setting.value()), min, max, setting.meaning());
        }
        return duration(setting.key(), setting.value(), setting.min(), setting.max(), setting.meaning());
    }

    /** Marks a key that all nodes must share. The order of a collection does not count. */
    public Key<T> shared() {
        return shared(value -> value instanceof Collection<?> items
                ? sorted(items.stream().map(String::valueOf))
                : String.valueOf(value));
    }

    /**
     * Marks a key that all nodes must share.
     *
     * @param form returns what the nodes compare. It must be the same text for each spelling and in each release, and
     *     must omit secrets and the paths of files
     */
    public Key<T> shared(Function<T, String> form) {
        return new Key<>(name, fallback, allowed, meaning, reading, kind, form);
    }

    /** The shared form of a file or port that each node must have, but may choose by itself. */
    public static String presence(Optional<?> value) {
        return value.isPresent() ? "given" : "";
    }

    /** The shared form of a list whose order does not count. */
    public static <E> Function<List<E>, String> eachOf(Function<E, String> form) {
        return items -> sorted(items.stream().map(form));
    }

    private static String sorted(Stream<String> items) {
        return items.distinct().sorted().collect(Collectors.joining(","));
    }

    public boolean isShared() {
        return sharedForm != null;
    }

    // These two methods use only the name, for speed. Requests look up settings, and the generated hashCode would read
    // all components through method handles.

    @Override
    public boolean equals(Object other) {
        return other instanceof Key<?> that && name.equals(that.name);
    }

    @Override
    public int hashCode() {
        return name.hashCode();
    }

    public String environmentName() {
        return environmentName(name);
    }

    static String environmentName(String name) {
        return "ROLLCALL_" + name.toUpperCase(Locale.ROOT).replace('.', '_').replace('-', '_');
    }

    boolean allows(String text) {
        try {
            var _ = reading.apply(text);
            return true;
        } catch (IllegalArgumentException wrong) {
            return false;
        }
    }

    /** Parses a value, or throws {@link InvalidConfigException} with its source. */
    public T read(String text, String where) {
        try {
            return reading.apply(text);
        } catch (WrongPartException part) {
            throw new InvalidConfigException(name + " (from " + where + "): " + part.getMessage() + "; use " + allowed);
        } catch (IllegalArgumentException wrong) {
            throw new InvalidConfigException(
                    name + ": '" + text + "' (from " + where + ") is not allowed; use " + allowed);
        }
    }
}
