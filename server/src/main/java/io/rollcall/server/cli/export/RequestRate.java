package io.rollcall.server.cli.export;

import io.rollcall.server.cli.console.Console;
import java.time.Duration;

/** Limits the requests to Nacos. After a pause, the requests of a quarter of a second may go at once. For one thread. */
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

    /** Sleeps until the next request may be sent. */
    void acquire() {
        long now = console.nanos().getAsLong();
        long wait = Math.max(nextNanos - now, -BURST_NANOS);
        nextNanos = now + wait + gapNanos;
        if (wait > 0) {
            console.sleep(Duration.ofNanos(wait));
        }
    }
}
