package io.rollcall.server.registry.persistent;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.client.wire.Namespace;
import io.rollcall.raft.PersistentStore;
import io.rollcall.raft.entry.Command;
import io.rollcall.raft.entry.Expected;
import io.rollcall.raft.entry.PersistentEntry;
import io.rollcall.raft.entry.ProposeResult;
import io.rollcall.replication.replica.state.GrowthLimits;
import io.rollcall.replication.replica.state.RegistryFullException;
import io.rollcall.replication.replica.state.RequestOrigin;
import io.rollcall.server.registry.history.EntryHistory;
import java.util.Collections;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;

/**
 * Proposes changes of persistent entries to the log, within the limits of the registry. What a proposal adds counts from
 * its admission until its answer, so that concurrent proposals cannot pass a limit together. Thread-safe.
 */
public final class EntryProposals {
    private final PersistentEntries entries;
    private final ReleasedInstances released;
    private final EntryHistory history;
    private final AtomicLong bytes = new AtomicLong();
    private final AtomicInteger instances = new AtomicInteger();
    private final Map<Namespace, Integer> byNamespace = new ConcurrentHashMap<>();
    private volatile GrowthLimits limits = GrowthLimits.UNLIMITED;

    EntryProposals(PersistentEntries entries, ReleasedInstances released, EntryHistory history) {
        this.entries = entries;
        this.released = released;
        this.history = history;
    }

    /** Sets the limits for all later proposals. Committed entries are never refused. */
    public void limitBy(GrowthLimits newLimits) {
        limits = newLimits;
    }

    public CompletableFuture<ProposeResult> propose(Command command, String author) {
        InstanceKey key = command.key();
        PersistentEntry before = entries.entry(key);
        long added = command.statement()
                .map(stated -> EntryFootprint.of(key, stated) - EntryFootprint.of(before))
                .orElse(0L);
        boolean isNew = before == null && command instanceof Command.Register;
        return history.attributed(key, before, author, ifAdmitted(key, added, isNew, command, author));
    }

    /**
     * Proposes the release of an entry and registers its instance as ephemeral here once the release is applied. The
     * instance is kept even if the result of the proposal is unknown, because the release may still be applied later.
     */
    public CompletableFuture<ProposeResult> release(
            PersistentEntry entry, UnaryOperator<Instance> toEphemeral, String author) {
        ReleasedInstances.Release release = released.expect(entry, toEphemeral);
        return propose(new Command.Release(entry.key(), Expected.version(entry.version())), author)
                .thenCompose(result -> result instanceof ProposeResult.Committed
                        ? released.whenShown(release).thenApply(shown -> result)
                        : CompletableFuture.completedFuture(result));
    }

    /** Throws {@link io.rollcall.client.model.InvalidInstanceException} if more metadata makes an entry too large. */
    public void admitGrown(Instance before, Instance after) {
        int bytes = PersistentEntry.encode(after).members().length;
        if (bytes > EncodedInstance.of(before).members().length) {
            limits.admitGrown(bytes);
        }
    }

    public CompletableFuture<ProposeResult> barrier() {
        PersistentStore store = entries.store();
        return store == null ? refused() : store.barrier();
    }

    /** Starts a proposal if the registry has room for {@code added} bytes, and for one more instance if it is new. */
    private CompletableFuture<ProposeResult> ifAdmitted(
            InstanceKey key, long added, boolean isNew, Command command, String author) {
        PersistentStore store = entries.store();
        if (store == null) {
            return refused();
        }
        if (added <= 0) {
            return store.propose(command);
        }
        try {
            reserve(key, added, isNew);
        } catch (RegistryFullException full) {
            history.refused(key, full.limit(), author);
            return CompletableFuture.completedFuture(new ProposeResult.Full(String.valueOf(full.getMessage())));
        }
        return store.propose(command).whenComplete((result, failure) -> {
            bytes.addAndGet(-added);
            if (isNew) {
                count(key, -1);
            }
        });
    }

    private synchronized void reserve(InstanceKey key, long added, boolean isNew) {
        limits.admit(key, added, isNew, RequestOrigin.CLIENT);
        bytes.addAndGet(added);
        if (isNew) {
            count(key, 1);
        }
    }

    private void count(InstanceKey key, int more) {
        instances.addAndGet(more);
        byNamespace.merge(Namespace.of(key), more, (before, added) -> before + added == 0 ? null : before + added);
    }

    private CompletableFuture<ProposeResult> refused() {
        return CompletableFuture.completedFuture(new ProposeResult.Refused(entries.missingBecause()));
    }

    /** The number of new entries that this node has proposed, until the store answers. */
    public int instances() {
        return instances.get();
    }

    /** The same by namespace. */
    public Map<Namespace, Integer> byNamespace() {
        return Collections.unmodifiableMap(byNamespace);
    }

    long bytes() {
        return bytes.get();
    }
}
