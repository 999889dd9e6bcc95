package io.rollcall.server.platform.http.outgoing;

import java.net.URI;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.Nullable;

/**
 * Runs blocking requests, with a limit on how many run at once for each URL. A silent peer thus occupies few threads,
 * and many drains do not delay replication. Further requests wait until a thread is free or their caller withdraws
 * them. Thread-safe.
 */
final class RequestLanes {
    static final int THREADS_PER_URL = 32;

    private static final class Lane {
        final Queue<Runnable> waiting = new ArrayDeque<>();
        int threads;
    }

    private final Executor threads;
    private final Map<URI, Lane> lanes = new HashMap<>();

    RequestLanes(Executor threads) {
        this.threads = threads;
    }

    /**
     * Runs or queues a request. Throws {@link java.util.concurrent.RejectedExecutionException} if the node has stopped.
     */
    synchronized void add(URI url, FutureTask<?> request) {
        Lane lane = lanes.computeIfAbsent(url, _ -> new Lane());
        if (lane.threads == THREADS_PER_URL) {
            lane.waiting.add(request);
        } else {
            threads.execute(() -> run(url, lane, request));
            lane.threads++;
        }
    }

    /** Removes a waiting request from its queue. Returns false if the request has already started. */
    synchronized boolean withdraw(URI url, Runnable request) {
        Lane lane = lanes.get(url);
        return lane != null && lane.waiting.remove(request);
    }

    private void run(URI url, Lane lane, Runnable first) {
        for (Runnable request = first; request != null; request = next(url, lane)) {
            request.run();
            // The interrupt that cancelled this request must not end the next one.
            Thread.interrupted();
        }
    }

    private synchronized @Nullable Runnable next(URI url, Lane lane) {
        Runnable next = lane.waiting.poll();
        if (next == null && --lane.threads == 0) {
            lanes.remove(url);
        }
        return next;
    }
}
