package io.rollcall.client.internal.servers;

import io.rollcall.client.Backoff;
import java.time.Duration;
import java.util.random.RandomGenerator;

/** Computes the delays of a {@link Backoff}. */
public final class Delays {
    private Delays() {}

    /** Limits all delays to {@code limit}, which must be more than zero. */
    public static Backoff atMost(Backoff backoff, Duration limit) {
        return new Backoff(shorter(backoff.first(), limit), shorter(backoff.most(), limit));
    }

    /** The delay after {@code failures} consecutive failures: random, between half and all of the doubled one. */
    public static Duration after(Backoff backoff, int failures, RandomGenerator random) {
        Duration doubled = backoff.first();
        for (int i = 1; i < failures && doubled.compareTo(backoff.most()) < 0; i++) {
            doubled = doubled.multipliedBy(2);
        }
        long nanos = shorter(doubled, backoff.most()).toNanos();
        return Duration.ofNanos(nanos / 2 + random.nextLong(nanos / 2 + 1));
    }

    private static Duration shorter(Duration one, Duration other) {
        return one.compareTo(other) <= 0 ? one : other;
    }
}
