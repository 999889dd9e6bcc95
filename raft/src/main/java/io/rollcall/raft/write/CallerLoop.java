package io.rollcall.raft.write;

import io.rollcall.client.loop.Loop;
import io.rollcall.client.loop.ThreadLoop;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A {@link Loop} that runs its tasks on the threads that submit them, still one after another: the thread that finds the
 * loop idle runs its own task, and those that arrive meanwhile. A short task costs less than waking a thread for it.
 * Tasks must never block.
 */
public final class CallerLoop implements Loop, AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(CallerLoop.class);

    private final ThreadLoop delayed;
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    /** Number of tasks that were submitted and have not ended. */
    private final AtomicInteger unfinished = new AtomicInteger();

    private volatile boolean closed;

    /** @param name the thread for delayed tasks */
    public CallerLoop(String name) {
        delayed = new ThreadLoop(name);
    }

    @Override
    public long nanos() {
        return delayed.nanos();
    }

    @Override
    public void execute(Runnable task) {
        tasks.add(task);
        if (unfinished.getAndIncrement() > 0) {
            return; // The thread that runs the tasks takes this one too.
        }
        do {
            Runnable next = tasks.remove();
            if (!closed) {
                run(next);
            }
        } while (unfinished.decrementAndGet() > 0);
    }

    private static void run(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException | Error failure) {
            log.error("a task for the log of the persistent entries failed; others continue", failure);
        }
    }

    @Override
    public Timer after(Duration delay, Runnable task) {
        return delayed.after(delay, () -> execute(task));
    }

    /** Drops tasks that have not started. */
    @Override
    public void close() {
        closed = true;
        delayed.close();
    }
}
