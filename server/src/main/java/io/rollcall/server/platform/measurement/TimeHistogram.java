package io.rollcall.server.platform.measurement;

import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;

/** Counts durations in fixed buckets. Any thread may add and read. */
public final class TimeHistogram {
    /** Upper limits of the buckets in seconds. A renewal takes some 10 µs, and a long poll up to a minute. */
    public static final List<Double> LIMITS = List.of(
            0.0001,
            0.0005,
            0.001,
            0.005,
            0.01,
            0.025,
            0.05,
            0.1,
            0.25,
            0.5,
            1.0,
            2.5,
            10.0,
            60.0,
            Double.POSITIVE_INFINITY);

    private static final long[] LIMITS_NANOS =
            LIMITS.stream().mapToLong(seconds -> Math.round(seconds * 1e9)).toArray();

    private final LongAdder[] counts =
            Stream.generate(LongAdder::new).limit(LIMITS_NANOS.length).toArray(LongAdder[]::new);

    private final LongAdder sumNanos = new LongAdder();

    public void add(long nanos) {
        int bucket = 0;
        while (nanos > LIMITS_NANOS[bucket]) {
            bucket++;
        }
        counts[bucket].increment();
        sumNanos.add(nanos);
    }

    /** The number of durations in each bucket. */
    public List<Long> counts() {
        return Stream.of(counts).map(LongAdder::sum).toList();
    }

    /** The number of all durations. */
    public long count() {
        return Stream.of(counts).mapToLong(LongAdder::sum).sum();
    }

    /** The sum of all durations. */
    public double seconds() {
        return sumNanos.sum() / 1e9;
    }
}
