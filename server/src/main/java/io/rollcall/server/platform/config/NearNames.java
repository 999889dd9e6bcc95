package io.rollcall.server.platform.config;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Suggests the name that a misspelled or shortened one probably means. */
public final class NearNames {
    /** Names with more differences are not treated as misspellings. */
    private static final int MAX_DISTANCE = 2;

    private NearNames() {}

    /** Returns the name that differs in one or two letters, otherwise the only name that begins with the typed text. */
    public static Optional<String> nearest(String typed, Collection<String> names) {
        String closest = closest(typed, names);
        int wrong = distance(typed, closest);
        if (wrong <= MAX_DISTANCE && 2 * wrong < closest.length()) {
            return Optional.of(closest);
        }
        List<String> longer =
                names.stream().filter(name -> name.startsWith(typed)).toList();
        return longer.size() == 1 ? Optional.of(longer.get(0)) : Optional.empty();
    }

    static String closest(String typed, Collection<String> names) {
        return names.stream()
                .min(Comparator.comparingInt(name -> distance(typed, name)))
                .orElse("");
    }

    /** The Levenshtein distance: the number of characters to add, remove or replace. */
    static int distance(String one, String other) {
        int[] before = new int[other.length() + 1];
        for (int j = 0; j <= other.length(); j++) {
            before[j] = j;
        }
        for (int i = 1; i <= one.length(); i++) {
            int[] now = new int[other.length() + 1];
            now[0] = i;
            for (int j = 1; j <= other.length(); j++) {
                int replaced = before[j - 1] + (one.charAt(i - 1) == other.charAt(j - 1) ? 0 : 1);
                now[j] = Math.min(replaced, 1 + Math.min(before[j], now[j - 1]));
            }
            before = now;
        }
        return before[other.length()];
    }
}
