package io.rollcall.client.internal;

import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Runs listeners and subscribers on the callback thread, and delays the confirmation of a drain until they have run. */
public final class Callbacks implements Executor {
    private final Supervisor loop;
    private final Executor thread;
    private final BooleanSupplier hasBacklog;

    /** The calls that are queued or running. A lost call stays counted, which only makes confirmations take the queue. */
    private final AtomicInteger unfinished = new AtomicInteger();

    // Confined to the loop.
    private boolean isWaiting;
    /** The newest confirmation that has arrived meanwhile. It replaces older ones, because a node asks again. */
    private @Nullable Runnable next;

    /** @param hasBacklog whether a subscriber has changes that are not queued yet; called on the loop */
    public Callbacks(Supervisor loop, Executor thread, BooleanSupplier hasBacklog) {
        this.loop = loop;
        this.thread = thread;
        this.hasBacklog = hasBacklog;
    }

    /** Thread-safe. The hand-over is supervised too, because a future would swallow its exception. */
    @Override
    public void execute(Runnable call) {
        unfinished.incrementAndGet();
        loop.run(() -> thread.execute(() -> {
            try {
                loop.run(call);
            } finally {
                unfinished.decrementAndGet();
            }
        }));
    }

    /** Runs a confirmation on the loop, after all calls for earlier changes. Confined to the loop. */
    public void confirm(Runnable confirmation) {
        if (isWaiting) {
            next = confirmation;
        } else if (unfinished.get() == 0 && !hasBacklog.getAsBoolean()) {
            confirmation.run();
        } else {
            isWaiting = true;
            thread.execute(() -> loop.execute(() -> afterCalls(confirmation)));
        }
    }

    private void afterCalls(Runnable confirmation) {
        isWaiting = false;
        Runnable later = next;
        next = null;
        if (hasBacklog.getAsBoolean()) {
            confirm(confirmation);
        } else {
            confirmation.run();
        }
        if (later != null) {
            confirm(later);
        }
    }

    /** Goes on after a task threw. Confined to the loop. */
    public void restart() {
        isWaiting = false;
    }
}
