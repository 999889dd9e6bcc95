package io.rollcall.replication.replica.values;

import io.rollcall.client.model.Destination;
import io.rollcall.client.model.InvalidInstanceException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The values that one request sets and removes. The weight has the name {@link Destination#OPERATOR_WEIGHT}.
 *
 * @param lingers see {@link OperatorValue#lingers}
 */
public record ValueEdit(Map<String, String> set, Set<String> removed, boolean lingers) {

    /** The characters of all names and texts of one instance. */
    public static final int MAX_CHARACTERS = 8_192;

    public static final int MAX_VALUES = 64;

    public static final ValueEdit NONE = new ValueEdit(Map.of(), Set.of(), false);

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

    /** Returns a copy of this edit that removes the given names instead of setting them. */
    public ValueEdit removing(Set<String> names) {
        Map<String, String> fewer = new LinkedHashMap<>(set);
        fewer.keySet().removeAll(names);
        Set<String> more = new HashSet<>(removed);
        more.addAll(names);
        return new ValueEdit(fewer, more, lingers);
    }

    /** Returns a {@link OperatorValue#removal} for each removed name, as far as one instance can have them all. */
    public List<OperatorValue> removals(long nowMillis) {
        List<OperatorValue> removals = new ArrayList<>();
        int room = MAX_CHARACTERS;
        for (String name : new TreeSet<>(removed)) {
            if (OperatorValue.isName(name)
                    && !set.containsKey(name)
                    && name.length() <= room
                    && removals.size() < MAX_VALUES) {
                removals.add(OperatorValue.removal(name, nowMillis));
                room -= name.length();
            }
        }
        return removals;
    }

    /**
     * Returns the metadata that cannot be stored as operator values after this edit, because a name is invalid or a
     * limit is reached. The registry's own values have priority, followed by the existing values.
     */
    public Map<String, String> surplus(List<OperatorValue> before) {
        Map<String, String> rest = new LinkedHashMap<>();
        before.forEach(value -> rest.put(value.name(), value.text()));
        rest.keySet().removeAll(removed);
        rest.putAll(set);
        Set<String> names = new LinkedHashSet<>(List.of(Destination.OPERATOR_WEIGHT, OperatorValue.LINGERING_STATUS));
        names.retainAll(rest.keySet());
        names.addAll(rest.keySet());
        int count = 0;
        int characters = 0;
        for (String name : names) {
            int size = name.length() + rest.getOrDefault(name, "").length();
            if (OperatorValue.isName(name) && count < MAX_VALUES && characters + size <= MAX_CHARACTERS) {
                rest.remove(name);
                count++;
                characters += size;
            }
        }
        return rest;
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
