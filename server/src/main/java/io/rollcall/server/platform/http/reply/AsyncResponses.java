package io.rollcall.server.platform.http.reply;

import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.http.workers.Workers;
import io.rollcall.server.platform.measurement.LimitHits;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.LongAdder;
import org.glassfish.jersey.server.model.Invocable;
import org.glassfish.jersey.server.spi.internal.ResourceMethodInvocationHandlerProvider;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets resource methods return a {@code CompletionStage<Response>}. No thread waits for the stage, and a separate pool
 * writes the answer. The number of incomplete answers is limited, so each stage must complete at some point, even if
 * the client has disconnected.
 */
public final class AsyncResponses implements ResourceMethodInvocationHandlerProvider, Executor {
    private static final Logger log = LoggerFactory.getLogger(AsyncResponses.class);

    private final Executor writers;
    private final int most;
    private final Semaphore room;
    private final LimitHits refusals;

    /** The queue of {@code writers} must have room for two tasks for each of {@code most} incomplete answers. */
    public AsyncResponses(Executor writers, int most, LimitHits refusals) {
        this.writers = writers;
        this.most = most;
        this.room = new Semaphore(most);
        this.refusals = refusals;
    }

    /**
     * Makes the change of a fast path's reply; null, with nothing changed, if too many answers are incomplete. The caller
     * must call {@link #ended} after the answer.
     */
    public @Nullable CompletableFuture<Reply.Whole> start(LongAdder fastAnswers, Reply.Later reply) {
        if (!room.tryAcquire()) {
            return null;
        }
        try {
            CompletableFuture<Reply.Whole> started = reply.start().get();
            fastAnswers.increment();
            return started.exceptionally(fault -> {
                log.error("a request failed on a fault of this server; please report it", fault);
                return Problem.internal().reply();
            });
        } catch (RuntimeException fault) {
            // The resource handles the request, and reports the fault if it occurs again.
            log.warn("the fast lane failed on a fault of this server; please report it", fault);
            ended();
            return null;
        }
    }

    public void ended() {
        room.release();
    }

    /** Waits until no answer is incomplete. */
    public void awaitAll() throws InterruptedException {
        room.acquire(most);
        room.release(most);
    }

    /** Writes an answer on the current thread if that is a worker, and otherwise on the pool. */
    @Override
    public void execute(Runnable writing) {
        if (Thread.currentThread() instanceof Workers.Worker) {
            writing.run();
            return;
        }
        try {
            writers.execute(writing);
        } catch (RejectedExecutionException ending) {
            // The queue has room while the server runs. After the shutdown, all connections are closed anyway.
            log.debug("a response came after the end", ending);
        }
    }

    @Override
    public @Nullable InvocationHandler create(Invocable method) {
        return CompletionStage.class.isAssignableFrom(method.getHandlingMethod().getReturnType()) ? this::invoke : null;
    }

    private CompletionStage<?> invoke(Object resource, Method method, @Nullable Object[] arguments)
            throws InvocationTargetException, IllegalAccessException {
        if (!room.tryAcquire()) {
            refusals.count(Keys.LIMIT_QUEUE);
            return CompletableFuture.completedFuture(Problem.tooManyRequests().response());
        }
        boolean isLate = false;
        try {
            CompletableFuture<?> answer =
                    ((CompletionStage<?>) method.invoke(resource, arguments)).toCompletableFuture();
            isLate = !answer.isDone();
            return isLate ? completedByWriter(answer) : answer;
        } finally {
            if (!isLate) {
                room.release();
            }
        }
    }

    private CompletionStage<?> completedByWriter(CompletionStage<?> answer) {
        CompletableFuture<Object> written = new CompletableFuture<>();
        answer.whenComplete((value, failure) -> execute(() -> {
            room.release();
            if (failure == null) {
                written.complete(value);
            } else {
                boolean wrapped = failure instanceof CompletionException && failure.getCause() != null;
                written.completeExceptionally(wrapped ? failure.getCause() : failure);
            }
        }));
        return written;
    }
}
