package io.rollcall.server.platform;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Notices that this process has stood still, so that requests may have waited in its sockets. One thread ticks, and any
 * thread may read.
 */
public final class Pauses {
    /** A caller may give up after this time, and repeat its request at another node. */
    public static final Duration LONG_WAIT = Duration.ofSeconds(2);

    /** The time that a woken node gets to read the waiting requests, and to pull the writes that it has missed. */
    public static final Duration RECOVERY = Duration.ofSeconds(10);

    private static final long LONG_WAIT_NANOS = LONG_WAIT.toNanos();

    private final LongSupplier nanos;
    private volatile boolean isTicking;
    private volatile long lastTickNanos;
    private volatile long recoveredAtNanos;

    public Pauses(LongSupplier nanos) {
        this.nanos = nanos;
        recoveredAtNanos = nanos.getAsLong();
    }

    /** Must be called at least once a second. */
    public void tick() {
        long now = nanos.getAsLong();
        if (isTickOverdue(now)) {
            recoveredAtNanos = now + RECOVERY.toNanos();
        }
        // Written second, so that a reader sees either the overdue tick or the recovery.
        lastTickNanos = now;
        isTicking = true;
    }

    /** Whether a pause has ended within {@link #RECOVERY}. The calling thread may have woken before the one that ticks. */
    public boolean isRecovering() {
        long now = nanos.getAsLong();
        return isTickOverdue(now) || now - recoveredAtNanos < 0;
    }

    private boolean isTickOverdue(long now) {
        return isTicking && now - lastTickNanos >= LONG_WAIT_NANOS;
    }
}
