package io.rollcall.server.registry.persistent;

import io.rollcall.client.loop.Loop;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.raft.PersistentStore;
import io.rollcall.raft.entry.ProposeResult;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Delays an action on a key until a barrier confirms that the action is still due. A member that lags or is cut off still has
 * entries that were cancelled or released. Runs on the loop.
 */
final class BarrierQueue {
    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

    private final PersistentStore store;
    private final Loop loop;
    private final Predicate<InstanceKey> isDue;
    private final Consumer<InstanceKey> action;
    private final Set<InstanceKey> waiting = new LinkedHashSet<>();
    private boolean confirming;

    /** @param isDue runs on any thread, and must take no lock */
    BarrierQueue(PersistentStore store, Loop loop, Predicate<InstanceKey> isDue, Consumer<InstanceKey> action) {
        this.store = store;
        this.loop = loop;
        this.isDue = isDue;
        this.action = action;
    }

    /** Must follow each change that can make the action due. Thread-safe, never blocks. */
    void addIfDue(InstanceKey key) {
        if (isDue.test(key)) {
            loop.execute(() -> {
                if (waiting.add(key)) {
                    confirm();
                }
            });
        }
    }

    private void confirm() {
        if (confirming) {
            return;
        }
        waiting.removeIf(isDue.negate());
        if (waiting.isEmpty()) {
            return;
        }
        confirming = true;
        Set<InstanceKey> keys = Set.copyOf(waiting);
        CompletableFuture<ProposeResult> _ =
                store.barrier().whenComplete((result, failed) -> loop.execute(() -> answered(keys, result)));
    }

    private void answered(Set<InstanceKey> keys, @Nullable ProposeResult result) {
        if (result instanceof ProposeResult.Committed) {
            confirming = false;
            waiting.removeAll(keys);
            keys.stream().filter(isDue).forEach(action);
            confirm();
        } else {
            loop.after(RETRY_DELAY, () -> {
                confirming = false;
                confirm();
            });
        }
    }
}
