package io.rollcall.server.conformance.golden;

import io.rollcall.server.conformance.Tree;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Compares two trees. Of volatile fields, only the type and the kind of value (number, boolean, text) are compared. */
final class Differences {
    /** Fields whose values differ between runs: times, counters, and data about the server itself. */
    private static final Set<String> VOLATILE = Set.of(
            "registrationTimestamp",
            "lastRenewalTimestamp",
            "evictionTimestamp",
            "serviceUpTimestamp",
            "lastUpdatedTimestamp",
            "isCoordinatingDiscoveryServer");

    private Differences() {}

    /** Returns a line for each difference, which begins with its path. */
    static List<String> between(Tree expected, Tree actual, Set<String> alsoVolatile) {
        SortedMap<String, Tree> left = expected.leaves();
        SortedMap<String, Tree> right = actual.leaves();
        Set<String> paths = new TreeSet<>(left.keySet());
        paths.addAll(right.keySet());
        List<String> found = new ArrayList<>();
        for (String path : paths) {
            Tree one = left.get(path);
            Tree other = right.get(path);
            String name = path.substring(path.lastIndexOf('.') + 1);
            boolean anyValue = VOLATILE.contains(name) || alsoVolatile.contains(name);
            if (!(anyValue ? isAlike(one, other) : Objects.equals(one, other))) {
                found.add(path + ": expected " + one + " but was " + other);
            }
        }
        return found;
    }

    private static boolean isAlike(@Nullable Tree one, @Nullable Tree other) {
        return one instanceof Tree.Leaf left
                && other instanceof Tree.Leaf right
                && left.kind() == right.kind()
                && kindOf(left.text()).equals(kindOf(right.text()));
    }

    private static String kindOf(String value) {
        return value.matches("-?\\d+") ? "number" : value.matches("true|false") ? "boolean" : "text";
    }
}
