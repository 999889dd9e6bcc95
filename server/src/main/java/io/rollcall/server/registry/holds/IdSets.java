package io.rollcall.server.registry.holds;

import java.util.HashSet;
import java.util.Set;

/** Compares sets of ids or names. */
public final class IdSets {
    private IdSets() {}

    /** Returns a new set of the ids that only one of the two sets has. */
    public static <T> Set<T> differing(Set<T> one, Set<T> other) {
        Set<T> ids = new HashSet<>();
        if (!one.equals(other)) {
            one.stream().filter(id -> !other.contains(id)).forEach(ids::add);
            other.stream().filter(id -> !one.contains(id)).forEach(ids::add);
        }
        return ids;
    }
}
