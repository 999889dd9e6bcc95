package io.rollcall.client.internal;

import io.rollcall.client.loop.Loop;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The loop as one part of the client sees it. If a task of that part throws, the part restarts within a second. Each
 * task schedules the next one, so the part would otherwise stop for good.
 *
 * <p>A failure only sets a flag, which also works with a full heap. The exception passes on to the loop, which logs it.
 * Thread-safe.
 */
public final class Supervisor implements Loop {
    /** The cause of requests that a restart abandons. */
    public static final String TASK_FAILED = "a task of the client threw an exception";

    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

    private final Loop loop;
    private volatile boolean failed;
    private volatile Timer checks = () -> {};

    public Supervisor(Loop loop) {
        this.loop = loop;
    }

    /**
     * Starts the checks.
     *
     * @param restart runs on the loop, and must work wherever a task stopped; it runs again if it throws
     */
    public void start(Runnable restart) {
        checks = every(CHECK_INTERVAL, () -> {
            if (failed) {
                failed = false;
                restart.run();
            }
        });
    }

    public void stop() {
        checks.cancel();
    }

    /** Runs a task of the part on the calling thread. */
    public void run(Runnable task) {
        supervise(Runnable::run, task);
    }

    private <T> void supervise(Consumer<T> task, T argument) {
        try {
            task.accept(argument);
        } catch (Throwable failure) {
            failed = true;
            throw failure;
        }
    }

    /** Returns a callback for other threads, which passes each value to the loop. A lost value restarts the part. */
    public <T> Consumer<T> callback(Consumer<T> onLoop) {
        Consumer<T> handOver = value -> loop.execute(() -> supervise(onLoop, value));
        return value -> supervise(handOver, value);
    }

    /** Starts an operation on the loop. The result also fails if the start throws. */
    @SuppressWarnings("FutureReturnValueIgnored") // the last step unwraps the nested future
    public <T> CompletableFuture<T> call(Supplier<CompletableFuture<T>> operation) {
        return CompletableFuture.supplyAsync(operation, this::execute)
                .whenComplete((started, failure) -> {
                    if (failure != null) {
                        failed = true;
                    }
                })
                .thenCompose(started -> started);
    }

    @Override
    public long nanos() {
        return loop.nanos();
    }

    @Override
    public void execute(Runnable task) {
        supervise(loop::execute, supervised(task));
    }

    @Override
    public Timer after(Duration delay, Runnable task) {
        return loop.after(delay, supervised(task));
    }

    @Override
    public Timer every(Duration interval, Runnable task) {
        return loop.every(interval, supervised(task));
    }

    private Runnable supervised(Runnable task) {
        return () -> run(task);
    }
}
