package io.rollcall.server.outages;

import io.rollcall.server.platform.StoredName;
import java.time.Duration;
import java.time.Instant;

/**
 * A node's report to its peers that an application has no living instance.
 *
 * @param length the time since the application lost its last living instance
 * @param failedFor how much longer the application counts as unavailable
 * @param keptFor how much longer it counts at least as stopped
 */
public record Absence(StoredName application, Instant since, Duration length, Duration failedFor, Duration keptFor) {
    /** Returns the report as it would be after {@code time} without a change. */
    Absence after(Duration time) {
        return new Absence(application, since, length.plus(time), rest(failedFor, time), rest(keptFor, time));
    }

    private static Duration rest(Duration whole, Duration passed) {
        return whole.compareTo(passed) > 0 ? whole.minus(passed) : Duration.ZERO;
    }
}
