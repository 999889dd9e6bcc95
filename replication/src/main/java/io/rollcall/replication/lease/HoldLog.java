package io.rollcall.replication.lease;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs when self-preservation starts and stops to hold instances, with reminders in between. Guarded by the
 * {@link io.rollcall.replication.replica.Replica}'s lock; times are nanoseconds of the {@link ActiveClock}.
 */
public final class HoldLog {
    private static final Logger log = LoggerFactory.getLogger(HoldLog.class);

    private static final Duration REMINDER = Duration.ofMinutes(30);

    /** A rollout causes many brief holds. Within {@link #QUIET} after a logged one, only longer ones are logged. */
    private static final Duration BRIEF = Duration.ofSeconds(2);

    private static final Duration QUIET = Duration.ofMinutes(1);
    private static final int NAMED_APPLICATIONS = 5;

    private static final String ADVICE =
            "An instance is released when it renews or is replaced. If they are gone, rollcall evict"
                    + " removes them. To list them first: rollcall evict --all-namespaces --dry-run";

    /** When the present hold began, and when it was last logged; 0 if it did not, or was not. */
    private long since;

    private long loggedAt;
    private long lastEnd;
    private int replaced;
    private int timedOut;
    private int evicted;

    /** Counts held instances that were removed because they were replaced, were held for too long, or otherwise. */
    public void removed(int moreReplaced, int moreTimedOut, int moreEvicted) {
        if (since != 0) {
            replaced += moreReplaced;
            timedOut += moreTimedOut;
            evicted += moreEvicted;
        }
    }

    public void update(Protection protection, long now) {
        if (!protection.active()) {
            end(now);
            return;
        }
        since = since == 0 ? now : since;
        if (loggedAt == 0 && (now - lastEnd > QUIET.toNanos() || now - since >= BRIEF.toNanos())) {
            loggedAt = now;
            log.warn(
                    "self-preservation has started, and holds {}: {}. {}",
                    held(protection),
                    protection.reason(),
                    ADVICE);
        } else if (loggedAt != 0 && now - loggedAt >= REMINDER.toNanos()) {
            loggedAt = now;
            log.warn(
                    "self-preservation has lasted {} min, and still holds {}: {}. {}",
                    TimeUnit.NANOSECONDS.toMinutes(now - since),
                    held(protection),
                    protection.reason(),
                    ADVICE);
        }
    }

    private void end(long now) {
        if (loggedAt != 0) {
            lastEnd = now;
            log.info(
                    "self-preservation has ended after {} s. Held instances that were replaced: {}, that reached"
                            + " self-preservation.longest-hold: {}, that were evicted: {}. Any others sent heartbeats or were"
                            + " deregistered",
                    TimeUnit.NANOSECONDS.toSeconds(now - since),
                    replaced,
                    timedOut,
                    evicted);
        }
        since = 0;
        loggedAt = 0;
        replaced = 0;
        timedOut = 0;
        evicted = 0;
    }

    private static String held(Protection protection) {
        int count = protection.held().size();
        Set<String> apps = protection.held().applications();
        return count
                + (count == 1 ? " instance of " : " instances of ")
                + apps.stream().limit(NAMED_APPLICATIONS).collect(Collectors.joining(", "))
                + (apps.size() > NAMED_APPLICATIONS ? " and " + (apps.size() - NAMED_APPLICATIONS) + " more" : "");
    }
}
