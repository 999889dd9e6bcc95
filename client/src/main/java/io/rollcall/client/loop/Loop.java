package io.rollcall.client.loop;

import java.time.Duration;

/**
 * An event loop with a clock, the only source of time and threads for a protocol. Tasks of one loop run one after
 * another, never concurrently.
 */
public interface Loop {
    /** Nanoseconds of a monotonic clock with an arbitrary origin. Thread-safe. */
    long nanos();

    /** Runs {@code task} on the loop, after all tasks submitted before it. Thread-safe. */
    void execute(Runnable task);

    /**
     * Runs {@code task} on the loop after {@code delay}. Thread-safe.
     *
     * @return cancels the task if it has not started
     */
    Timer after(Duration delay, Runnable task);

    /**
     * Runs {@code task} on the loop after each {@code interval}, also if an earlier run threw. Thread-safe.
     *
     * @param interval more than zero
     * @return cancels all runs that have not started
     */
    default Timer every(Duration interval, Runnable task) {
        Repetition repetition = new Repetition(this, interval, task);
        repetition.scheduleNext();
        return repetition;
    }

    /** A scheduled task. */
    @FunctionalInterface
    interface Timer {
        void cancel();
    }
}
