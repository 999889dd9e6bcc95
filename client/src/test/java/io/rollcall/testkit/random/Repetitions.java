package io.rollcall.testkit.random;

import java.util.stream.LongStream;

/**
 * The random cases of a test. {@code -Drepeat=10} runs ten times as many, and {@code -Dseed=4711} names the first seed.
 * {@code .ci/run search} runs each test class that calls {@link #seeds} or {@link #firstSeed}.
 */
public final class Repetitions {
    private static final int FACTOR = Integer.getInteger("repeat", 1);

    private Repetitions() {}

    public static int of(int usual) {
        return usual * FACTOR;
    }

    public static long firstSeed() {
        return Long.getLong("seed", 1);
    }

    public static long[] seeds(int usual) {
        return LongStream.range(firstSeed(), firstSeed() + of(usual)).toArray();
    }
}
