package io.rollcall.client;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Hands the outcomes of the loop to callers. Each outcome completes, at the latest with {@link #close}. Thread-safe. */
final class Stages {
    private final Executor callbacks;
    private final Executor background;
    private final Set<CompletableFuture<?>> open = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;
    private volatile boolean callbacksEnded;

    Stages(Executor callbacks, Executor background) {
        this.callbacks = callbacks;
        this.background = background;
    }

    /** Returns a stage whose dependent actions run on the callback thread while the client is open. */
    <T> CompletionStage<T> of(CompletableFuture<T> outcome) {
        return on(callbacks, outcome);
    }

    /**
     * Returns a stage whose actions do not queue behind listeners. If the outcome is already complete, they run on the
     * caller's thread.
     */
    <T> CompletionStage<T> ofLookUp(CompletableFuture<T> outcome) {
        return outcome.isDone() ? outcome.copy() : on(background, outcome);
    }

    private <T> CompletionStage<T> on(Executor executor, CompletableFuture<T> outcome) {
        return tracked(outcome).whenCompleteAsync((value, failure) -> {}, action -> callBack(executor, action));
    }

    private void callBack(Executor executor, Runnable action) {
        FutureTask<?> once = new FutureTask<>(action, null);
        if (!callbacksEnded) {
            executor.execute(once);
        }
        // Check the flag again, because the executor may have ended just before it received the action.
        if (callbacksEnded) {
            once.run();
        }
    }

    @SuppressWarnings("CollectionUndefinedEquality") // futures are compared by identity
    private <T extends @Nullable Object> CompletableFuture<T> tracked(CompletableFuture<T> outcome) {
        if (open.add(outcome)) {
            var unused = outcome.whenComplete((value, failure) -> open.remove(outcome));
        }
        if (closed) {
            outcome.completeExceptionally(RegistryUnavailableException.closed());
        }
        return outcome;
    }

    /** Fails all open and later outcomes. Must run before the callback thread ends. */
    void close() {
        closed = true;
        open.forEach(outcome -> outcome.completeExceptionally(RegistryUnavailableException.closed()));
        callbacksEnded = true;
    }

    /**
     * Waits for {@code outcome} and throws its exception if it fails.
     *
     * @param causes explains a time-out
     * @throws RegistryUnavailableException if it takes longer than {@code limit}, or the thread is interrupted; the
     *     thread stays interrupted
     */
    <T extends @Nullable Object> T await(CompletableFuture<T> outcome, Duration limit, Supplier<String> causes) {
        try {
            return tracked(outcome).get(limit.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException late) {
            throw new RegistryUnavailableException(
                    "no server completed the request within " + limit.toMillis() + " ms: " + causes.get());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new RegistryUnavailableException("interrupted while waiting for a server");
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof RuntimeException cause) {
                throw cause;
            }
            throw new IllegalStateException("the client failed", failed);
        }
    }
}
