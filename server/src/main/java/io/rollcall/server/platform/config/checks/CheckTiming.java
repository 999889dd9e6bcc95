package io.rollcall.server.platform.config.checks;

import io.rollcall.client.settings.Durations;
import java.time.Duration;

/** The regular time between two dials, and the time limit for the whole check. */
public record CheckTiming(Duration interval, Duration timeout) {
    public static final CheckTiming DEFAULT = new CheckTiming(Duration.ofSeconds(10), Duration.ofSeconds(2));

    public CheckTiming {
        if (timeout.compareTo(interval) > 0) {
            throw new IllegalArgumentException(
                    "the timeout of " + format(timeout) + " is above the interval of " + format(interval));
        }
    }

    /** Parses {@code 500ms}, {@code 30s}, {@code 5m} or {@code 1h}. */
    static Duration parse(String text, Duration least, Duration most) {
        try {
            return Durations.parse(text, least, most);
        } catch (IllegalArgumentException wrong) {
            throw new IllegalArgumentException(
                    "is not a duration from " + format(least) + " to " + format(most), wrong);
        }
    }

    static String format(Duration duration) {
        long millis = duration.toMillis();
        if (millis % 3_600_000 == 0) {
            return millis / 3_600_000 + "h";
        }
        return millis % 1_000 == 0 ? millis / 1_000 + "s" : millis + "ms";
    }
}
