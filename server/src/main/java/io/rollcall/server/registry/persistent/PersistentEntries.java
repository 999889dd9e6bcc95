package io.rollcall.server.registry.persistent;

import io.rollcall.client.loop.Loop;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.StatusCounts;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.client.wire.Namespace;
import io.rollcall.client.wire.WritableText;
import io.rollcall.raft.PersistentStore;
import io.rollcall.raft.entry.Command;
import io.rollcall.raft.entry.Expected;
import io.rollcall.raft.entry.PersistentEntry;
import io.rollcall.raft.entry.ProposeResult;
import io.rollcall.replication.replica.Replica;
import io.rollcall.replication.replica.state.ChangeListener;
import io.rollcall.replication.replica.state.GrowthLimits;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.replication.replica.state.PersistentKeys;
import io.rollcall.server.registry.health.CheckScheduler;
import io.rollcall.server.registry.health.CheckState;
import io.rollcall.server.registry.history.EntryHistory;
import io.rollcall.server.registry.history.InstanceHistory;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Looks up persistent entries and proposes their changes. Thread-safe; look-ups take no lock. */
public final class PersistentEntries {
    private final MergedChanges changes;
    private final ReleasedInstances released;
    private final ProposedGrowth growth = new ProposedGrowth();
    private final Loop loop;
    private final EntryHistory history;
    private volatile @Nullable PersistentStore store;
    private volatile @Nullable CheckScheduler checks;
    private volatile String missingBecause = "this node keeps no persistent entries";

    /** @param loop runs work that must not run under the caller's lock */
    public PersistentEntries(ChangeListener view, Loop loop, InstanceHistory history) {
        this.history = new EntryHistory(history);
        this.changes = new MergedChanges(view, loop, this.history);
        this.released = new ReleasedInstances(loop);
        this.loop = loop;
    }

    public ChangeListener ephemeralChanges() {
        return changes;
    }

    public PersistentKeys keys() {
        return changes;
    }

    /**
     * Connects the replica, the store and the health checks. Must be called once, before any change. No constructor can
     * take them: the replica needs this object first, and the store opens only after the HTTP port.
     */
    public void join(Replica replica, PersistentStore newStore, CheckScheduler newChecks) {
        store = newStore;
        checks = newChecks;
        DuplicateRemover duplicates = new DuplicateRemover(replica, newStore, this::holds, loop);
        changes.join(new MergedChanges.Affected(replica, newChecks, released, duplicates));
        newStore.listen(changes);
    }

    /** Sets the limits for all later proposals. Committed entries are never refused. */
    public void limitBy(GrowthLimits limits) {
        growth.limitBy(limits);
    }

    public void missing(String because) {
        missingBecause = because;
    }

    public boolean holds(InstanceKey key) {
        return changes.isPersistent(key);
    }

    public @Nullable LiveInstance get(InstanceKey key) {
        return changes.get(key);
    }

    public @Nullable PersistentEntry entry(InstanceKey key) {
        return changes.entry(key);
    }

    public Optional<CheckState> check(InstanceKey key) {
        return Optional.ofNullable(checks).flatMap(scheduler -> scheduler.state(key));
    }

    public Map<String, Long> counters() {
        CheckScheduler scheduler = checks;
        return scheduler == null ? Map.of() : scheduler.counters();
    }

    public int size() {
        return changes.size();
    }

    /** Includes the new entries that this node has proposed, until the store answers. */
    public int sizeWithProposed() {
        return size() + growth.instances();
    }

    /** The number of new entries that this node has proposed, by namespace. */
    public Map<Namespace, Integer> proposed() {
        return growth.byNamespace();
    }

    /** The estimated heap of all entries, and of this node's open proposals. */
    public long bytes() {
        return changes.bytes() + growth.bytes();
    }

    /** The number of entries by the status that clients see. Reads each entry. */
    public StatusCounts statuses() {
        return changes.counts();
    }

    /** Runs {@code reader} with the number of the last log change in the view, which does not change meanwhile. */
    public void atOneMoment(LongConsumer reader) {
        changes.atOneMoment(reader);
    }

    /**
     * Returns the ids that the log changed after {@code seq}; empty if the log no longer keeps all of these changes.
     */
    public Optional<Set<InstanceKey>> changedSince(long seq) {
        PersistentStore from = store;
        if (from == null) {
            return seq == 0 ? Optional.of(Set.of()) : Optional.empty();
        }
        return from.since(seq).map(LinkedHashSet::new);
    }

    public @Nullable PersistentStore store() {
        return store;
    }

    public String missingBecause() {
        return missingBecause;
    }

    public CompletableFuture<ProposeResult> propose(Command command, String author) {
        PersistentStore to = store;
        if (to == null) {
            return refused();
        }
        InstanceKey key = command.key();
        PersistentEntry before = entry(key);
        long added = command.statement()
                .map(stated -> EntryFootprint.of(key, stated) - EntryFootprint.of(before))
                .orElse(0L);
        boolean isNew = before == null && command instanceof Command.Register;
        return ifAdmitted(key, added, isNew, author, () -> to.propose(command));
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

    /** Throws {@link io.rollcall.client.model.InvalidInstanceException} if the entry would be invalid or too large. */
    public CompletableFuture<ProposeResult> putMetadata(InstanceKey key, Map<String, String> pairs, String author) {
        PersistentStore to = store;
        if (to == null) {
            return refused();
        }
        PersistentEntry before = entry(key);
        long added = before == null ? 0 : addedBy(pairs, before);
        return ifAdmitted(key, added, false, author, () -> to.putMetadata(key, pairs));
    }

    private long addedBy(Map<String, String> pairs, PersistentEntry before) {
        Instance merged = before.instance().withMoreMetadata(pairs);
        WritableText.requirePairs("metadata", merged.metadata());
        EncodedInstance after = PersistentEntry.encode(merged);
        long added = EntryFootprint.of(before.key(), after) - EntryFootprint.of(before);
        if (added > 0) {
            growth.admission().admitGrown(after.members().length);
        }
        return added;
    }

    private CompletableFuture<ProposeResult> ifAdmitted(
            InstanceKey key,
            long added,
            boolean isNew,
            String author,
            Supplier<CompletableFuture<ProposeResult>> proposal) {
        PersistentEntry before = entry(key);
        long version = before == null ? 0 : before.version();
        return history.attributed(key, version, author, () -> growth.ifAdmitted(key, added, isNew, proposal));
    }

    public CompletableFuture<ProposeResult> barrier() {
        PersistentStore to = store;
        return to == null ? refused() : to.barrier();
    }

    private CompletableFuture<ProposeResult> refused() {
        return CompletableFuture.completedFuture(new ProposeResult.Refused(missingBecause));
    }
}
