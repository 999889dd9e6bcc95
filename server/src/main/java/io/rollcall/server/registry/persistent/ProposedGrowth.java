package io.rollcall.server.registry.persistent;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Namespace;
import io.rollcall.raft.entry.ProposeResult;
import io.rollcall.replication.replica.state.GrowthLimits;
import io.rollcall.replication.replica.state.RegistryFullException;
import io.rollcall.replication.replica.state.RequestOrigin;
import java.util.Collections;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * Applies the limits of the registry to proposals. What a proposal adds counts from its admission until its answer, so
 * that concurrent proposals cannot pass a limit together. Thread-safe.
 */
final class ProposedGrowth {
    private final AtomicLong bytes = new AtomicLong();
    private final AtomicInteger instances = new AtomicInteger();
    private final Map<Namespace, Integer> byNamespace = new ConcurrentHashMap<>();
    private volatile GrowthLimits admission = GrowthLimits.UNLIMITED;

    void limitBy(GrowthLimits limits) {
        admission = limits;
    }

    GrowthLimits admission() {
        return admission;
    }

    /** Starts a proposal if the registry has room for {@code added} bytes, and for one more instance if it is new. */
    CompletableFuture<ProposeResult> ifAdmitted(
            InstanceKey key, long added, boolean isNew, Supplier<CompletableFuture<ProposeResult>> proposal) {
        if (added <= 0) {
            return proposal.get();
        }
        try {
            reserve(key, added, isNew);
        } catch (RegistryFullException full) {
            return CompletableFuture.completedFuture(new ProposeResult.Full(String.valueOf(full.getMessage())));
        }
        return proposal.get().whenComplete((result, failure) -> {
            bytes.addAndGet(-added);
            if (isNew) {
                count(key, -1);
            }
        });
    }

    private synchronized void reserve(InstanceKey key, long added, boolean isNew) {
        admission.admit(key, added, isNew, RequestOrigin.CLIENT);
        bytes.addAndGet(added);
        if (isNew) {
            count(key, 1);
        }
    }

    private void count(InstanceKey key, int more) {
        instances.addAndGet(more);
        byNamespace.merge(Namespace.of(key), more, (before, added) -> before + added == 0 ? null : before + added);
    }

    Map<Namespace, Integer> byNamespace() {
        return Collections.unmodifiableMap(byNamespace);
    }

    long bytes() {
        return bytes.get();
    }

    int instances() {
        return instances.get();
    }
}
