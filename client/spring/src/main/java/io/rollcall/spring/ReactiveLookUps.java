package io.rollcall.spring;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.springframework.beans.factory.support.DefaultSingletonBeanRegistry;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

/**
 * Chooses the thread on which the subscriber of a look-up continues after a wait. Thread-safe.
 *
 * <p>A thread that is creating a bean blocks until the name is loaded, and then runs the subscriber itself. That thread
 * holds Spring's singleton lock and may wait for the result. On another thread, a subscriber that needs a new bean
 * would therefore deadlock.
 *
 * <p>Other subscribers continue in a separate pool. The client's pool does not suit, because each busy subscriber would
 * occupy one of its threads. Reactor's {@code boundedElastic} does not suit, because it may be full of callers that
 * block for this look-up.
 */
final class ReactiveLookUps {
    private static final int MOST_THREADS = 32;

    private final Scheduler afterWait;

    /**
     * Creates the pool. It needs no closing, because its idle threads end. Its queue holds at most one task for each
     * waiting call.
     */
    ReactiveLookUps() {
        ClassLoader application = Thread.currentThread().getContextClassLoader();
        ThreadPoolExecutor pool = new ThreadPoolExecutor(
                MOST_THREADS, MOST_THREADS, 1, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), task -> {
                    Thread thread = new Thread(task, "rollcall-subscriber");
                    thread.setDaemon(true);
                    thread.setContextClassLoader(application);
                    return thread;
                });
        pool.allowCoreThreadTimeOut(true);
        afterWait = Schedulers.fromExecutor(pool);
    }

    /** Runs a look-up for each subscriber. {@code async} and {@code blocking} are two variants of that look-up. */
    <T> Flux<T> of(Supplier<CompletionStage<List<T>>> async, Runnable blocking) {
        return Flux.defer(() -> {
            CompletableFuture<List<T>> list = async.get().toCompletableFuture();
            if (!list.isDone() && !Schedulers.isInNonBlockingThread() && createsBean()) {
                blocking.run();
                // The result can still be incomplete, because the client never blocks an event loop.
                list = async.get().toCompletableFuture();
            }
            return list.isDone()
                    ? Flux.fromIterable(list.join())
                    : Mono.fromFuture(list).publishOn(afterWait).flatMapIterable(all -> all);
        });
    }

    /**
     * Whether this thread is creating a bean, which for lazy beans also happens after startup. It inspects the stack,
     * because Spring 6.2 and later do not expose the singleton lock.
     */
    private static boolean createsBean() {
        String lockOwner = DefaultSingletonBeanRegistry.class.getName();
        return StackWalker.getInstance()
                .walk(frames -> frames.anyMatch(frame -> frame.getClassName().equals(lockOwner)));
    }
}
