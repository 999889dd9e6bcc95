package io.rollcall.server.system.hosts;

import io.rollcall.testkit.Eventually;
import java.time.Duration;
import java.util.Locale;
import java.util.function.BooleanSupplier;

/**
 * The result of repeating a call after a crash.
 *
 * @param failing time from the crash to the call that follows the last failed one
 */
record SteadyCalls(Duration failing, int failures, boolean hasRecovered) {
    private static final Duration PAUSE = Duration.ofSeconds(1);

    /** The calls end after this many good ones in a row, which outlast each poll interval and cache of a caller. */
    private static final int GOOD_CALLS = 40;

    static SteadyCalls run(long crashNanos, Duration longest, BooleanSupplier call) {
        Duration failing = Duration.ZERO;
        int failures = 0;
        for (int good = 0; good < GOOD_CALLS && failing.compareTo(longest) < 0; ) {
            boolean isGood = call.getAsBoolean();
            Eventually.pass(PAUSE);
            if (isGood) {
                good++;
            } else {
                good = 0;
                failures++;
                failing = Duration.ofNanos(System.nanoTime() - crashNanos);
            }
        }
        return new SteadyCalls(failing, failures, failing.compareTo(longest) < 0);
    }

    String summary() {
        return String.format(
                Locale.ROOT, "%s%.1f (%d)", hasRecovered ? "" : "over ", failing.toMillis() / 1e3, failures);
    }
}
