package io.rollcall.client.internal.directory;

import io.rollcall.client.Directory;
import io.rollcall.client.Subscription;
import io.rollcall.client.internal.EventCounter;
import io.rollcall.client.log.SafeLog;
import io.rollcall.client.model.Instance;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The listeners by application. Each one has at most one pending call, which reads the newest directory when it runs, so
 * nothing piles up however fast the registry changes. Thread-safe.
 */
public final class Listeners {
    private static final SafeLog log = SafeLog.of(Listeners.class);

    private final Executor executor;
    private final Supplier<Directory> newest;
    private final EventCounter events;
    private final List<Listener> listeners = new CopyOnWriteArrayList<>();

    public Listeners(Executor executor, Supplier<Directory> newest, EventCounter events) {
        this.executor = executor;
        this.newest = newest;
        this.events = events;
    }

    /** Each listener has its own {@code waiting}, so two registrations of the same consumer are never equal. */
    private record Listener(String app, Consumer<List<Instance>> consumer, AtomicBoolean waiting) {}

    /** The first call waits for {@code loaded}, because the list is empty until then. */
    public Subscription add(String app, Consumer<List<Instance>> consumer, CompletableFuture<Void> loaded) {
        Listener listener = new Listener(app, consumer, new AtomicBoolean(true));
        listeners.add(listener);
        var unused = loaded.thenRun(() -> executor.execute(() -> run(listener)));
        return () -> listeners.remove(listener);
    }

    @SuppressWarnings("ReferenceEquality") // a fast path for unchanged lists
    public void changed(Directory before, Directory after) {
        for (Listener listener : listeners) {
            List<Instance> was = before.application(listener.app);
            List<Instance> is = after.application(listener.app);
            if (was != is && !was.equals(is)) {
                call(listener);
            }
        }
    }

    /** Calls each listener, because a task that threw may have lost a call. */
    public void restart() {
        for (Listener listener : listeners) {
            listener.waiting.set(false);
            call(listener);
        }
    }

    private void call(Listener listener) {
        if (listener.waiting.compareAndSet(false, true)) {
            executor.execute(() -> run(listener));
        }
    }

    private void run(Listener listener) {
        // Reset before the read: a change after this point schedules another call.
        listener.waiting.set(false);
        if (!listeners.contains(listener)) {
            return;
        }
        try {
            listener.consumer.accept(newest.get().application(listener.app));
        } catch (Throwable failure) {
            events.failedListeners.increment();
            log.error("a listener for {} failed", listener.app, failure);
        }
    }
}
