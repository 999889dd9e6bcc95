package io.rollcall.client.internal;

import io.rollcall.client.loop.Loop;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** A task that is scheduled at most once at a time. Confined to the loop. */
public final class Alarm {

    private final Loop loop;
    private final Runnable task;
    private Loop.@Nullable Timer timer;

    public Alarm(Loop loop, Runnable task) {
        this.loop = loop;
        this.task = task;
    }

    /** Whether the task is scheduled and has not started yet. */
    public boolean isSet() {
        return timer != null;
    }

    /** Schedules the task, and cancels any pending run. */
    public void set(Duration delay) {
        cancel();
        timer = loop.after(delay, () -> {
            timer = null;
            task.run();
        });
    }

    public void setUnlessSet(Duration delay) {
        if (!isSet()) {
            set(delay);
        }
    }

    public void cancel() {
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
    }
}
