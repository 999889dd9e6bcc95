package io.rollcall.benchmarks;

import io.rollcall.client.settings.Settings;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the flags of a command into a record. A component {@code warmUp} is the flag {@code --warm-up}. */
public final class Flags {
    private Flags() {}

    /** Declares the default of a flag. */
    @Target(ElementType.RECORD_COMPONENT)
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Default {
        String value();

        /** Separates the elements of a list. */
        String separator() default ",";
    }

    /** An unknown flag or mode, such as {@code --help}. The message lists the known ones. */
    static final class UsageException extends IllegalArgumentException {
        private static final long serialVersionUID = 1L;

        UsageException(String message) {
            super(message);
        }
    }

    /** Parses the flags that follow the first argument, which must be one of the modes. */
    public static <R extends Record> R readAfterMode(Class<R> type, String[] arguments, String... modes) {
        if (arguments.length == 0 || !List.of(modes).contains(arguments[0])) {
            throw new UsageException("name one of these first, then flags or --help: " + String.join(", ", modes));
        }
        return read(type, List.of(arguments).subList(1, arguments.length), Map.of());
    }

    /**
     * Parses flags, each followed by its value. An unknown flag or an invalid value is an error.
     *
     * @param defaults replace the declared defaults
     */
    public static <R extends Record> R read(Class<R> type, List<String> arguments, Map<String, String> defaults) {
        Map<String, String> values = new TreeMap<>();
        for (RecordComponent component : type.getRecordComponents()) {
            values.put(flag(component), component.getAnnotation(Default.class).value());
        }
        values.putAll(defaults);
        for (int i = 0; i < arguments.size(); i += 2) {
            if (!values.containsKey(arguments.get(i)) || i + 1 == arguments.size()) {
                throw new UsageException(arguments.get(i) + ": these flags are allowed, each with a value:"
                        + values.entrySet().stream()
                                .map(flag -> "\n  " + flag.getKey() + " " + flag.getValue())
                                .collect(Collectors.joining()));
            }
            values.put(arguments.get(i), arguments.get(i + 1));
        }
        return Settings.create(type, component -> {
            String flag = flag(component);
            String text = Objects.requireNonNull(values.get(flag));
            try {
                return value(component, text);
            } catch (NumberFormatException wrong) {
                throw new IllegalArgumentException(flag + " " + text + ": not a number", wrong);
            }
        });
    }

    private static String flag(RecordComponent component) {
        return "--" + component.getName().replaceAll("([A-Z])", "-$1").toLowerCase(Locale.ROOT);
    }

    private static Object value(RecordComponent component, String text) {
        if (!(component.getGenericType() instanceof ParameterizedType list)) {
            return value(flag(component), component.getType(), text);
        }
        return Stream.of(text.split(component.getAnnotation(Default.class).separator(), -1))
                .map(String::strip)
                .filter(element -> !element.isEmpty())
                .map(element -> value(flag(component), (Class<?>) list.getActualTypeArguments()[0], element))
                .toList();
    }

    private static Object value(String flag, Class<?> type, String text) {
        if (type == int.class || type == Integer.class) {
            return Integer.valueOf(text);
        } else if (type == Path.class) {
            return Path.of(text);
        }
        return type.isEnum() ? constant(flag, type.getEnumConstants(), text) : type.cast(text);
    }

    /** Returns the constant that a flag's value names, such as {@code JSON_LIST} for {@code json-list}. */
    public static <T> T constant(String flag, T[] constants, String text) {
        List<String> words = Stream.of(constants).map(Flags::word).toList();
        if (!words.contains(text)) {
            throw new UsageException(flag + " " + text + ": use one of " + String.join(", ", words));
        }
        return constants[words.indexOf(text)];
    }

    /** Returns a constant's name as the value of a flag. */
    public static String word(Object constant) {
        return constant.toString().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
