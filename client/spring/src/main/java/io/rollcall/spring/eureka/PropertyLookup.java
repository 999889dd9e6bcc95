package io.rollcall.spring.eureka;

import java.util.Properties;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The properties of an application, in every spelling that Spring accepts. Spring Cloud Config offers no more. */
public interface PropertyLookup {
    /** Returns null if the property is not set. */
    <T> @Nullable T get(String name, Class<T> type);

    /** Returns an empty string if the property is not set. */
    default String text(String name) {
        String value = get(name, String.class);
        return value == null ? "" : value.strip();
    }

    default boolean flag(String name, boolean otherwise) {
        Boolean value = get(name, Boolean.class);
        return value == null ? otherwise : value;
    }

    /** Whether the property has a value, which may be a list. */
    default boolean isSet(String name) {
        return get(name, String[].class) != null;
    }

    /** All properties below a name, by the rest of their names. */
    default SortedMap<String, String> below(String name) {
        SortedMap<String, String> entries = new TreeMap<>();
        Properties found = get(name, Properties.class);
        if (found != null) {
            found.forEach((key, value) -> entries.put(key.toString(), value.toString()));
        }
        return entries;
    }
}
