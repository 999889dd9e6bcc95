package io.rollcall.client.internal;

import io.rollcall.client.log.SafeLog;
import io.rollcall.client.loop.Loop;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/** The end of a client: its last requests within a time limit, and then the release of its threads. Thread-safe. */
public final class Closing {
    private static final SafeLog log = SafeLog.of(Closing.class);

    private final Loop loop;
    private final Duration limit;
    private final Supplier<CompletableFuture<Void>> lastRequests;
    private final Runnable release;
    private final AtomicBoolean begun = new AtomicBoolean();
    private final AtomicBoolean released = new AtomicBoolean();
    private final CompletableFuture<Void> done = new CompletableFuture<>();

    /** {@code lastRequests} and {@code release} each run once, on any thread. */
    public Closing(Loop loop, Duration limit, Supplier<CompletableFuture<Void>> lastRequests, Runnable release) {
        this.loop = loop;
        this.limit = limit;
        this.lastRequests = lastRequests;
        this.release = release;
    }

    /** Closes and waits. Applications often close on an interrupted thread, so an interrupt is kept for later. */
    public void close() {
        long deadline = loop.nanos() + limit.toNanos();
        boolean interrupted = Thread.interrupted();
        try {
            begin();
            while (!done.isDone()) {
                try {
                    done.get(deadline - loop.nanos(), TimeUnit.NANOSECONDS);
                } catch (InterruptedException again) {
                    interrupted = true;
                } catch (TimeoutException | ExecutionException incomplete) {
                    giveUp();
                }
            }
        } finally {
            release();
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Does not use the callback thread, which a listener may block. */
    public CompletableFuture<Void> closeAsync() {
        CompletableFuture<Void> closed = done.thenRun(this::release);
        begin();
        return closed;
    }

    private void begin() {
        if (begun.compareAndSet(false, true)) {
            loop.execute(() -> loop.after(limit, this::giveUp));
            var unused = lastRequests.get().whenComplete((nothing, failure) -> done.complete(null));
        }
    }

    private void giveUp() {
        if (done.complete(null)) {
            log.warn(
                    "closing took more than {} ms; if the instance is still registered, its lease will expire",
                    limit.toMillis());
        }
    }

    private void release() {
        if (released.compareAndSet(false, true)) {
            release.run();
        }
    }
}
