package io.rollcall.server.platform.http.workers;

import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.Keys;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The thread pools for work that may block or take long. Each kind of request has its own pool and its own queue, both
 * bounded, so that no kind waits for another. If a queue is full, the request is refused at once.
 */
public final class Workers implements AutoCloseable {
    /** In the pool for peers, one thread can be busy with a full synchronization while the other renews leases. */
    private static final int FEW_THREADS = 2;

    /** Maximum number of batches in the queue, at some milliseconds each. Further ones are refused. */
    private static final int WAITING_BATCHES = 16;

    private final Map<WorkerPool, ThreadPoolExecutor> pools = new EnumMap<>(WorkerPool.class);

    public Workers(Config config) {
        int threads = config.get(Keys.WORKERS) > 0
                ? config.get(Keys.WORKERS)
                : Math.max(4, 2 * Runtime.getRuntime().availableProcessors());
        int queue = config.get(Keys.LIMIT_QUEUE);
        for (WorkerPool pool : WorkerPool.values()) {
            int waiting = switch (pool) {
                case BATCHES -> WAITING_BATCHES;
                // Each answer can need two tasks: one for the answer itself, and one for its time-out.
                case RESPONSES -> 2 * queue;
                // One change can answer all long polls at the same time.
                case LONG_POLLS -> Math.max(1, config.get(Keys.LIMIT_WATCHERS));

                default -> queue;
            };
            int most = switch (pool) {
                case CHANGES, READS, STREAMS -> threads;

                default -> FEW_THREADS;
            };
            pools.put(pool, workers(pool.threadName, most, new ArrayBlockingQueue<>(waiting)));
        }
    }

    /** A thread that may write answers. */
    public static final class Worker extends Thread {
        private Worker(Runnable task, String name) {
            super(task, name);
        }
    }

    private static ThreadPoolExecutor workers(String name, int threads, BlockingQueue<Runnable> tasks) {
        AtomicInteger number = new AtomicInteger();
        ThreadPoolExecutor workers = new ThreadPoolExecutor(threads, threads, 60, TimeUnit.SECONDS, tasks, task -> {
            Thread thread = new Worker(task, name + number.incrementAndGet());
            thread.setDaemon(true);
            return thread;
        });
        workers.allowCoreThreadTimeOut(true);
        return workers;
    }

    private ThreadPoolExecutor pool(WorkerPool pool) {
        return Objects.requireNonNull(pools.get(pool));
    }

    /** Runs tasks in a pool, and rejects them if its queue is full. */
    public Executor executor(WorkerPool pool) {
        return pool(pool);
    }

    public boolean hasFreeThread(WorkerPool pool) {
        return pool(pool).getActiveCount() < pool(pool).getMaximumPoolSize();
    }

    public boolean isWaiting(WorkerPool pool) {
        return !pool(pool).getQueue().isEmpty();
    }

    @Override
    public void close() {
        pools.values().forEach(ThreadPoolExecutor::shutdown);
    }
}
