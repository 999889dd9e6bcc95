package io.rollcall.server.node;

import io.rollcall.client.loop.Loop;
import io.rollcall.replication.replica.Expiry;
import io.rollcall.server.platform.Pauses;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Ticks a node's {@link Expiry}, and runs the node's checks once a second. It skips the ticks at which nothing is due.
 */
final class NodeClock {
    private static final Logger log = LoggerFactory.getLogger(Node.class);

    /** The interval between ticks. It is roughly the longest delay between a lease's expiry and its removal. */
    private static final long TICK_MILLIS = 200;

    private static final int TICKS_A_SECOND = 5;

    /** After a long sleep, {@link Expiry} reports even a short delay as a pause. No operator can act on that. */
    private static final Duration HARMLESS_PAUSE = Duration.ofSeconds(1);

    private final Loop loop;
    private final Expiry expiry;
    private final Pauses pauses;
    private final Runnable checks;

    /** The sequence number of the scheduled tick. After the start, only the loop uses this field. */
    private long ticks;

    NodeClock(Loop loop, Expiry expiry, Pauses pauses, Runnable checks) {
        this.loop = loop;
        this.expiry = expiry;
        this.pauses = pauses;
        this.checks = checks;
    }

    void start() {
        // The first tick sets the start time, so that the start does not count as a pause of the process.
        expiry.tick();
        sleep(1);
    }

    private void sleep(long count) {
        pauses.tick();
        ticks += count;
        loop.after(Duration.ofMillis(count * TICK_MILLIS), this::tick);
    }

    private void tick() {
        long untilNext = 1;
        try {
            long begin = loop.nanos();
            Duration stoodStill = expiry.tick();
            if (!stoodStill.isZero()) {
                log.atLevel(stoodStill.compareTo(HARMLESS_PAUSE) < 0 ? Level.DEBUG : Level.WARN)
                        .log(
                                "this process was paused for {} ms, and extended all leases by that time. If this happens often,"
                                        + " give it more memory (-Xmx) or CPU time",
                                stoodStill.toMillis());
            }

            if (ticks % TICKS_A_SECOND == 0) {
                checks.run();
            }

            // Skip ticks only while the process runs at normal speed. In a slow process, each long sleep could be
            // mistaken for a pause of the process, and then no lease would ever end.
            if (stoodStill.isZero() && Duration.ofNanos(loop.nanos() - begin).toMillis() < TICK_MILLIS) {
                untilNext = Math.min(
                        Math.max(1, expiry.untilDue().toMillis() / TICK_MILLIS),
                        TICKS_A_SECOND - ticks % TICKS_A_SECOND);
            }
        } finally {
            sleep(untilNext);
        }
    }
}
