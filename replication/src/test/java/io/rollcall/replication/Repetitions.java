package io.rollcall.replication;

import java.util.stream.LongStream;

/** The number of random cases of a test. {@code -Drepeat=10} runs ten times as many. */
public final class Repetitions {
    private static final int FACTOR = Integer.getInteger("repeat", 1);

    private Repetitions() {}

    public static int of(int usual) {
        return usual * FACTOR;
    }

    public static LongStream seeds(int usual) {
        return LongStream.rangeClosed(1, of(usual));
    }
}
