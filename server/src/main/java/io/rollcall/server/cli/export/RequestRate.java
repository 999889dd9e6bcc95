package io.rollcall.server.cli.export;

import io.rollcall.server.cli.console.Console;
import java.time.Duration;

/**
 * Limits the rate of requests to Nacos. After a pause, it allows a burst of 250 ms worth of requests. Thread-safe.
 */
final class RequestRate {
    private static final long BURST_NANOS = Duration.ofMillis(250).toNanos();

    private final Console console;
    private final long gapNanos;
    private long nextNanos;

    RequestRate(int perSecond, Console console) {
        this.console = console;
        gapNanos = Duration.ofSeconds(1).toNanos() / perSecond;
        nextNanos = console.nanos().getAsLong();
    }

    private synchronized long reserve() {
        long now = console.nanos().getAsLong();
        long wait = Math.max(nextNanos - now, -BURST_NANOS);
        nextNanos = now + wait + gapNanos;
        return wait;
    }

    /** Sleeps until the next request may be sent. */
    void acquire() {
        long wait = reserve();
        if (wait > 0) {
            console.sleep(Duration.ofNanos(wait));
        }
    }
}
