package io.rollcall.replication.replica.values;

import io.rollcall.client.model.Destination;
import io.rollcall.client.model.InvalidInstanceException;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The values that one request sets and removes. The weight has the name {@link Destination#OPERATOR_WEIGHT}.
 *
 * @param lingers see {@link OperatorValue#lingers}
 */
public record ValueEdit(Map<String, String> set, Set<String> removed, boolean lingers) {

    /** The characters of all names and texts of one instance. */
    public static final int MAX_CHARACTERS = 8_192;

    public static final int MAX_VALUES = 64;

    public ValueEdit {
        set = Collections.unmodifiableMap(new LinkedHashMap<>(set));
        removed = Set.copyOf(removed);
    }

    /** The same edit, which also lets the present override of the status linger. */
    public ValueEdit withLingeringStatus() {
        Map<String, String> more = new LinkedHashMap<>(set);
        more.put(OperatorValue.LINGERING_STATUS, "");
        return new ValueEdit(more, removed, lingers);
    }

    /**
     * Returns the values after this edit, sorted by name. A value that is set again keeps its author and time.
     *
     * @throws InvalidInstanceException if the edit adds a value, and the result is too large
     */
    public List<OperatorValue> applyTo(List<OperatorValue> before, String author, long nowMillis) {
        Map<String, OperatorValue> byName = new TreeMap<>();
        before.forEach(value -> byName.put(value.name(), value));
        byName.keySet().removeAll(removed);
        set.forEach((name, text) -> byName.merge(
                name,
                new OperatorValue(name, text, author, nowMillis, lingers),
                (old, added) -> old.text().equals(text) && old.lingers() == lingers ? old : added));
        List<OperatorValue> after = List.copyOf(byName.values());
        long characters = after.stream()
                .mapToLong(value -> value.name().length() + value.text().length())
                .sum();
        if ((characters > MAX_CHARACTERS || after.size() > MAX_VALUES) && !before.containsAll(after)) {
            throw new InvalidInstanceException(
                    "an operator can set at most " + MAX_VALUES + " values of together " + MAX_CHARACTERS
                            + " characters for one instance; these would be " + after.size() + " of " + characters);
        }
        return after;
    }
}
