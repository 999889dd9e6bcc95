package io.rollcall.replication.sim;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** The last events of a run as readable lines. Costs nothing while it is off. */
public final class Trace {
    private final int kept;
    private final Deque<String> tail = new ArrayDeque<>();
    private LongSupplier clock = () -> 0;
    private long lines;
    private long hash;

    private Trace(int kept) {
        this.kept = kept;
    }

    public static Trace off() {
        return new Trace(0);
    }

    public static Trace keeping(int lines) {
        return new Trace(lines);
    }

    public void clock(LongSupplier nanos) {
        clock = nanos;
    }

    public void line(Supplier<String> text) {
        if (kept > 0) {
            String line = String.format(Locale.ROOT, "%10.3f  %s", clock.getAsLong() / 1e9, text.get());
            lines++;
            hash = hash * 31 + line.hashCode();
            tail.add(line);
            if (tail.size() > kept) {
                tail.remove();
            }
        }
    }

    public List<String> tail() {
        return List.copyOf(tail);
    }

    /** Returns a value that is equal for runs with the same lines, including lines that are no longer kept. */
    public String fingerprint() {
        return lines + " lines, hash " + Long.toHexString(hash);
    }
}
