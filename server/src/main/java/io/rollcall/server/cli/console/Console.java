package io.rollcall.server.cli.console;

import java.io.PrintWriter;
import java.time.Duration;
import java.time.InstantSource;
import java.util.function.LongSupplier;

/** Output streams and clocks of a command. Results go to {@code out}, progress and errors to {@code err}. */
public record Console(PrintWriter out, PrintWriter err, InstantSource wall, LongSupplier nanos, Sleeper sleeper) {
    public Console {
        out = new EscapingWriter(out);
    }

    /** Sleeps; tests replace it. */
    @FunctionalInterface
    public interface Sleeper {
        void sleep(Duration duration) throws InterruptedException;
    }

    /** Returns the time since {@code startNanos} of the monotonic clock. */
    public Duration since(long startNanos) {
        return Duration.ofNanos(nanos.getAsLong() - startNanos);
    }

    /** Sleeps. An interruption ends the command with {@link CommandFailedException}. */
    public void sleep(Duration duration) {
        try {
            sleeper.sleep(duration);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new CommandFailedException("told to stop");
        }
    }
}
