package io.rollcall.raft.transport.link;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** The clock and the threads of the connections. All are daemon threads. */
public final class LinkThreads {
    private LinkThreads() {}

    /** Nanoseconds of a monotonic clock with an arbitrary origin. */
    static long nanos() {
        return System.nanoTime();
    }

    static void start(String name, Runnable task) {
        daemon(name, task).start();
    }

    private static Thread daemon(String name, Runnable task) {
        Thread thread = new Thread(task, name);
        thread.setDaemon(true);
        return thread;
    }

    /** Has as many threads as tasks that run at a time. */
    public static ExecutorService pool(String name) {
        return Executors.newCachedThreadPool(task -> daemon(name, task));
    }
}
