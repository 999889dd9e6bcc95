package io.rollcall.client;

import io.rollcall.client.settings.Durations;
import java.time.Duration;

/**
 * Exponential backoff with jitter. The delay doubles with each failure up to a limit. The upper half of it is random,
 * so that clients that failed together do not retry together.
 *
 * @param first delay after the first failure, more than zero
 * @param most longest delay, at least {@code first}
 */
public record Backoff(Duration first, Duration most) {
    public Backoff {
        Durations.requirePositive("the first delay", first);
        if (most.compareTo(first) < 0) {
            throw new IllegalArgumentException("the longest delay " + most + " is shorter than the first, " + first);
        }
    }
}
