package io.rollcall.replication.wire;

import java.io.IOException;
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
 * <p>Release 7 has no field for this value. Instead, its messages repeat the entry of such a home: once for
 * {@link #HELD}, twice for {@link #RELEASED}, three times for {@link #STOPPED}.
 */
public enum Silence {
    /** No special treatment: the home is alive, or its instances are hidden one lease after its last sign of life. */
    NONE,
    /** The sender keeps the home's instances listed, because their clients may still be waiting for an answer. */
    HELD,
    /** An operator has confirmed that these instances are gone. */
    RELEASED,
    /** The sender has evidence that the home's process has ended. */
    STOPPED;

    /** The index is the number in messages, and the number of repetitions for release 7. */
    private static final List<Silence> BY_NUMBER = List.of(NONE, HELD, RELEASED, STOPPED);

    /** Reads a value of a later release as {@link #NONE}. */
    static Silence read(MessageReader in) throws IOException {
        long number = in.natural("silence");
        return number < BY_NUMBER.size() ? BY_NUMBER.get((int) number) : NONE;
    }

    void write(MessageWriter out) throws IOException {
        out.constant("silence", BY_NUMBER.indexOf(this), name());
    }

    /** Returns the entries with the repetitions that encode their silence. */
    static <T> List<T> repeated(Collection<T> entries, Function<T, Silence> silence) {
        List<T> all = new ArrayList<>(entries.size());
        for (T entry : entries) {
            for (int left = BY_NUMBER.indexOf(silence.apply(entry)); left >= 0; left--) {
                all.add(entry);
            }
        }
        return all;
    }

    /** Reverses {@link #repeated}. An entry without repetitions keeps its own value. */
    static <T> List<T> folded(List<T> named, BiFunction<T, Silence, T> with) {
        Map<T, Integer> times = new LinkedHashMap<>();
        named.forEach(entry -> times.merge(entry, 1, Integer::sum));
        List<T> folded = new ArrayList<>(times.size());
        times.forEach((entry, count) -> folded.add(
                count > 1 && count <= BY_NUMBER.size() ? with.apply(entry, BY_NUMBER.get(count - 1)) : entry));
        return folded;
    }
}
