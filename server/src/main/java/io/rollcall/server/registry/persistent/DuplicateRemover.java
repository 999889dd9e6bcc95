package io.rollcall.server.registry.persistent;

import io.rollcall.client.loop.Loop;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.raft.PersistentStore;
import io.rollcall.raft.entry.ProposeResult;
import io.rollcall.replication.replica.Replica;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Removes ephemeral instances whose id is also persistent. Before a removal, a barrier through the log confirms that
 * the id still is persistent: a member that lags or is cut off still has entries that were cancelled or released, and a
 * removal would reach every node. Runs on the loop.
 */
final class DuplicateRemover {
    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

    private final Replica replica;
    private final PersistentStore store;
    private final Predicate<InstanceKey> isPersistent;
    private final Loop loop;
    private final Set<InstanceKey> duplicates = new LinkedHashSet<>();
    private boolean confirming;

    DuplicateRemover(Replica replica, PersistentStore store, Predicate<InstanceKey> isPersistent, Loop loop) {
        this.replica = replica;
        this.store = store;
        this.isPersistent = isPersistent;
        this.loop = loop;
    }

    /** Checks an id that is persistent and may also have an ephemeral instance. Thread-safe, never blocks. */
    void check(InstanceKey key) {
        // Usually there is none. The replica stores an instance before it reports it, so no duplicate is missed.
        if (isDuplicate(key)) {
            loop.execute(() -> {
                if (isDuplicate(key) && duplicates.add(key)) {
                    confirm();
                }
            });
        }
    }

    private boolean isDuplicate(InstanceKey key) {
        return isPersistent.test(key)
                && (replica.has(key)
                        || replica.lastList().remembered(key) != null
                        || replica.entryKeys().hasLeftovers(key));
    }

    private void confirm() {
        duplicates.removeIf(key -> !isDuplicate(key));
        if (confirming || duplicates.isEmpty()) {
            return;
        }
        confirming = true;
        Set<InstanceKey> unconfirmed = Set.copyOf(duplicates);
        CompletableFuture<ProposeResult> unused =
                store.barrier().whenComplete((result, failed) -> loop.execute(() -> confirmed(unconfirmed, result)));
    }

    private void confirmed(Set<InstanceKey> unconfirmed, @Nullable ProposeResult result) {
        if (result instanceof ProposeResult.Committed) {
            confirming = false;
            for (InstanceKey key : unconfirmed) {
                duplicates.remove(key);
                if (isPersistent.test(key)) {
                    replica.entryKeys().supersede(key);
                }
            }
            confirm();
        } else {
            // Until the next try, the view shows the persistent entry.
            loop.after(RETRY_DELAY, () -> {
                confirming = false;
                confirm();
            });
        }
    }
}
