package io.rollcall.testkit;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Tasks that repeat beside a test until its end. */
public final class BackgroundTasks implements AutoCloseable {
    private final ScheduledThreadPoolExecutor threads;
    private final List<Future<?>> tasks = new CopyOnWriteArrayList<>();

    /** @param threads how many tasks can run at the same time */
    public BackgroundTasks(int threads) {
        this.threads = new ScheduledThreadPoolExecutor(threads, task -> {
            Thread thread = new Thread(task, "background");
            thread.setDaemon(true);
            return thread;
        });
    }

    /** Repeats a task at a fixed rate. The result ends it. */
    public Runnable every(Duration interval, Duration delay, Runnable task) {
        return added(threads.scheduleAtFixedRate(task, delay.toNanos(), interval.toNanos(), TimeUnit.NANOSECONDS));
    }

    /** Repeats a task with a pause after each run. */
    public Runnable pausing(Duration pause, Runnable task) {
        return added(threads.scheduleWithFixedDelay(task, 0, pause.toNanos(), TimeUnit.NANOSECONDS));
    }

    private Runnable added(Future<?> task) {
        tasks.add(task);
        return () -> task.cancel(false);
    }

    /**
     * Starts no further run, and waits for the current ones. Fails if a task has failed, because it has not run since.
     */
    @Override
    public void close() {
        threads.shutdown();
        try {
            if (!threads.awaitTermination(Eventually.PATIENCE.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new IllegalStateException("a task does not end");
            }
            for (Future<?> task : tasks) {
                if (!task.isCancelled()) {
                    task.get();
                }
            }
        } catch (ExecutionException failed) {
            throw new IllegalStateException("a task has failed, and has not run since", failed.getCause());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
