package io.rollcall.client.loop;

import io.rollcall.client.log.SafeLog;
import java.time.Duration;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * A {@link Loop} on one daemon thread. The thread starts with the first task and ends with {@link #close()}; later
 * tasks are dropped. An exception in a task is logged and does not affect other tasks. Scheduled tasks
 * outlast a full heap.
 */
public final class ThreadLoop implements Loop, AutoCloseable {

    private static final long SUCCESSOR_RETRY_MILLIS = 100;

    private final ScheduledThreadPoolExecutor executor;

    /** @param name the name of the thread */
    public ThreadLoop(String name) {
        this(task -> {
            Thread thread = new Thread(task, name);
            thread.setDaemon(true);
            return thread;
        });
    }

    /** Creates a loop whose thread comes from {@code threads}. */
    public ThreadLoop(ThreadFactory threads) {
        executor = new ScheduledThreadPoolExecutor(
                1, worker -> threads.newThread(() -> work(worker)), new ThreadPoolExecutor.DiscardPolicy());
        executor.setRemoveOnCancelPolicy(true);
        executor.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    }

    /** With a full heap, the executor's worker can die while it waits, and the executor then fails to replace it. */
    private void work(Runnable worker) {
        try {
            worker.run();
        } catch (Throwable died) {
            startSuccessor();
        }
    }

    private void startSuccessor() {
        while (true) {
            try {
                Thread.sleep(SUCCESSOR_RETRY_MILLIS);
                // Does nothing if the executor has a worker, or has ended.
                executor.prestartCoreThread();
                return;
            } catch (InterruptedException | Error notYet) {
                // No timer would run without a worker, so this thread tries again.
            }
        }
    }

    @Override
    public long nanos() {
        return System.nanoTime();
    }

    @Override
    public void execute(Runnable task) {
        executor.execute(() -> runLogged(task));
    }

    @Override
    public Timer after(Duration delay, Runnable task) {
        ScheduledFuture<?> future = executor.schedule(() -> runLogged(task), delay.toNanos(), TimeUnit.NANOSECONDS);
        return () -> future.cancel(false);
    }

    /** Allocates nothing for the next run, so that a full heap does not end the repetition. */
    @Override
    public Timer every(Duration interval, Runnable task) {
        long nanos = interval.toNanos();
        ScheduledFuture<?> future =
                executor.scheduleWithFixedDelay(() -> runLogged(task), nanos, nanos, TimeUnit.NANOSECONDS);
        return () -> future.cancel(false);
    }

    /** Never throws: the executor would hide the failure, and end a periodic task. */
    private static void runLogged(Runnable task) {
        try {
            task.run();
        } catch (Throwable failure) {
            try {
                // A logger in a field would make each short command start the logging backend.
                SafeLog.of(ThreadLoop.class)
                        .error(
                                "a task of thread {} failed; other tasks continue",
                                Thread.currentThread().getName(),
                                failure);
            } catch (OutOfMemoryError full) {
                // The heap has no room for the log line.
            }
        }
    }

    /** Drops tasks that have not started and lets a running one finish. Idempotent. */
    @Override
    public void close() {
        executor.shutdown();
    }
}
