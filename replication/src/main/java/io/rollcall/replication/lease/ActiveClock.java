package io.rollcall.replication.lease;

import java.time.Duration;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.LongSupplier;

/**
 * Monotonic time that counts only while this process runs. Between two ticks it advances by at most
 * {@code mostPerTick}. If the process was paused (a stopped virtual machine, a long garbage collection), its leases
 * paused as well, so no instance is evicted before it had a chance to renew.
 *
 * <p>Any thread may read the clock; one thread ticks it.
 */
public final class ActiveClock {
    /** Initial value, far enough in the past that 0 can mean "never". */
    private static final long START = Duration.ofDays(30).toNanos();

    private static final int KEPT_PAUSES = 32;

    private final LongSupplier nanos;
    private final long mostPerTickNanos;
    private volatile Mark lastTick;

    /** The length of the last pauses, by the running time at which they began. */
    private final NavigableMap<Long, Long> pauses = new ConcurrentSkipListMap<>();

    private record Mark(long raw, long active) {}

    /** {@code mostPerTick} is the longest time between two ticks while the process runs, even under load. */
    public ActiveClock(LongSupplier nanos, Duration mostPerTick) {
        this.nanos = nanos;
        this.mostPerTickNanos = mostPerTick.toNanos();
        this.lastTick = new Mark(nanos.getAsLong(), START);
    }

    /** Returns nanoseconds of running time. Only differences are meaningful; 0 is earlier than any returned value. */
    public long now() {
        return at(lastTick, nanos.getAsLong());
    }

    /** Returns the nanoseconds since a running time, with the last pauses. It is for display, and negative for the future. */
    public long realTimeSince(long active) {
        long time = now() - active;
        if (!pauses.isEmpty()) {
            for (long pause : pauses.tailMap(active, false).values()) {
                time += pause;
            }
        }
        return time;
    }

    private long at(Mark mark, long raw) {
        return mark.active + Math.min(Math.max(raw - mark.raw, 0), mostPerTickNanos);
    }

    /** Records that the process is running, and returns how long it was paused before. */
    public Duration tick() {
        Mark mark = lastTick;
        long raw = nanos.getAsLong();
        lastTick = new Mark(raw, at(mark, raw));
        long pause = Math.max(raw - mark.raw - mostPerTickNanos, 0);
        if (pause > 0) {
            pauses.put(lastTick.active, pause);
            if (pauses.size() > KEPT_PAUSES) {
                pauses.pollFirstEntry();
            }
        }
        return Duration.ofNanos(pause);
    }
}
