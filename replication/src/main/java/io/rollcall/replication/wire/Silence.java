package io.rollcall.replication.wire;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * How a node treats the instances of another node (their home) that has stopped confirming that they are alive.
 *
 * <p>The summary message has no field for this value. Instead, a summary repeats the entry of such a home: once for
 * {@link #HELD}, twice for {@link #RELEASED}, three times for {@link #STOPPED}.
 */
public enum Silence {
    /** No special treatment: the home is alive, or its instances are hidden one lease after its last sign of life. */
    NONE,
    /** The sender keeps the home's instances listed, because their clients may still be waiting for an answer. */
    HELD,
    /** An operator has confirmed that these instances are gone. */
    RELEASED,
    /** The sender has evidence that the home's process has ended. Release 82508503 reads this as {@link #NONE}. */
    STOPPED;

    /** The index is the number of repetitions. */
    private static final List<Silence> BY_REPEATS = List.of(NONE, HELD, RELEASED, STOPPED);

    /** Returns the entries with the repetitions that encode their silence. */
    static <T> List<T> repeated(Collection<T> entries, Function<T, Silence> silence) {
        List<T> all = new ArrayList<>(entries.size());
        for (T entry : entries) {
            for (int left = BY_REPEATS.indexOf(silence.apply(entry)); left >= 0; left--) {
                all.add(entry);
            }
        }
        return all;
    }

    /** Reverses {@link #repeated}. An entry with more repetitions, from a later version, stays {@link #NONE}. */
    static <T> List<T> folded(List<T> named, BiFunction<T, Silence, T> with) {
        Map<T, Integer> times = new LinkedHashMap<>();
        named.forEach(entry -> times.merge(entry, 1, Integer::sum));
        List<T> folded = new ArrayList<>(times.size());
        times.forEach((entry, count) ->
                folded.add(count <= BY_REPEATS.size() ? with.apply(entry, BY_REPEATS.get(count - 1)) : entry));
        return folded;
    }
}
