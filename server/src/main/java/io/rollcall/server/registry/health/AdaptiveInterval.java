package io.rollcall.server.registry.health;

import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * The delay between two dials of an entry. A result that contradicts the health status shortens it, so that a change is
 * confirmed quickly. A long run of results that agree with the health status extends it. Immutable.
 *
 * @param delay time until the next dial, without jitter
 * @param agreeing consecutive results that agreed with the health status
 */
record AdaptiveInterval(Duration interval, Duration delay, int agreeing) {
    static final int MAX_SPEED_UP = 4;
    static final int MAX_SLOW_DOWN = 3;
    /** Number of agreeing results before the delay grows beyond the interval. */
    static final int STEADY_RESULTS = 10;

    static AdaptiveInterval of(Duration interval) {
        return new AdaptiveInterval(interval, interval, 0);
    }

    AdaptiveInterval after(boolean agrees) {
        if (!agrees) {
            // Start from the interval at most: the first sign of a change must be confirmed quickly.
            Duration half = Collections.min(List.of(delay, interval)).dividedBy(2);
            return new AdaptiveInterval(interval, Collections.max(List.of(half, interval.dividedBy(MAX_SPEED_UP))), 0);
        }
        if (agreeing < STEADY_RESULTS) {
            return new AdaptiveInterval(interval, interval, agreeing + 1);
        }
        Duration slower = delay.plus(delay.dividedBy(MAX_SPEED_UP));
        return new AdaptiveInterval(interval, Collections.min(List.of(slower, slowest())), agreeing);
    }

    Duration slowest() {
        return interval.multipliedBy(MAX_SLOW_DOWN);
    }

    /** Changes {@code delay} by up to a tenth, so that checks that started together drift apart. */
    static Duration jittered(Duration delay, double chance) {
        return Duration.ofNanos((long) (delay.toNanos() * (0.9 + 0.2 * chance)));
    }
}
