package io.rollcall.client.loop;

import java.time.Duration;

/** A periodic task on a loop that has only single timers. Thread-safe. */
final class Repetition implements Loop.Timer {
    private final Loop loop;
    private final Duration interval;
    private final Runnable task;
    private volatile Loop.Timer next = () -> {};
    private volatile boolean cancelled;

    Repetition(Loop loop, Duration interval, Runnable task) {
        this.loop = loop;
        this.interval = interval;
        this.task = task;
    }

    void scheduleNext() {
        next = loop.after(interval, () -> {
            if (!cancelled) {
                scheduleNext();
                task.run();
            }
        });
    }

    @Override
    public void cancel() {
        cancelled = true;
        next.cancel();
    }
}
