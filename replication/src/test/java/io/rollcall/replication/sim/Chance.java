package io.rollcall.replication.sim;

import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/**
 * Random decisions from a seed. Each part of a run has its own fork, so that an additional decision in one part does
 * not change the others.
 */
public final class Chance {
    private final SplittableRandom random;

    public Chance(long seed) {
        this(new SplittableRandom(seed));
    }

    private Chance(SplittableRandom random) {
        this.random = random;
    }

    public Chance fork() {
        return new Chance(random.split());
    }

    /** Returns a new source for production code that needs one. */
    public RandomGenerator forkSource() {
        return random.split();
    }

    public long bits() {
        return random.nextLong();
    }

    /** Returns true with this probability. */
    public boolean of(double probability) {
        return probability > 0 && random.nextDouble() < probability;
    }

    /** Returns a number from 0 to {@code bound}, exclusive. */
    public int below(int bound) {
        return random.nextInt(bound);
    }

    public double between(double low, double high) {
        return random.nextDouble(low, high);
    }

    @SafeVarargs
    public final <T> T oneOf(T... choices) {
        return choices[below(choices.length)];
    }

    public <T> T oneOf(List<T> choices) {
        return choices.get(below(choices.size()));
    }

    /** Returns an exponentially distributed time with this mean, in nanoseconds. */
    public long exponential(double meanSeconds) {
        return meanSeconds <= 0 ? 0 : (long) (-Math.log(1 - random.nextDouble()) * meanSeconds * 1e9);
    }

    /** Shuffles {@code list}. */
    public <T> void shuffle(List<T> list) {
        for (int last = list.size() - 1; last > 0; last--) {
            int other = below(last + 1);
            T kept = list.get(last);
            list.set(last, list.get(other));
            list.set(other, kept);
        }
    }

    public String word() {
        return Integer.toString(below(1 << 30), 36);
    }
}
