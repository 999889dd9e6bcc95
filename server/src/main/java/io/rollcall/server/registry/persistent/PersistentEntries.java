package io.rollcall.server.registry.persistent;

import io.rollcall.client.loop.Loop;
import io.rollcall.client.model.ActionType;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.internal.StatusCounts;
import io.rollcall.raft.PersistentStore;
import io.rollcall.raft.entry.Applied;
import io.rollcall.raft.entry.AppliedListener;
import io.rollcall.raft.entry.PersistentEntry;
import io.rollcall.raft.entry.StoreCopy;
import io.rollcall.replication.record.NamespaceBytes;
import io.rollcall.replication.replica.Replica;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.replication.replica.state.PersistentKeys;
import io.rollcall.replication.replica.state.RequestOrigin;
import io.rollcall.replication.replica.status.RuleCoverage;
import io.rollcall.replication.replica.values.Marks;
import io.rollcall.server.platform.config.checks.CheckSpec;
import io.rollcall.server.registry.health.CheckAdmission;
import io.rollcall.server.registry.health.CheckProblem;
import io.rollcall.server.registry.health.CheckScheduler;
import io.rollcall.server.registry.health.CheckState;
import io.rollcall.server.registry.history.EntryHistory;
import io.rollcall.server.registry.history.InstanceHistory;
import io.rollcall.server.registry.view.ViewPublisher;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The persistent entries as this node has applied them from the log. It shows each one in the view, where it hides an
 * ephemeral instance of the same id. Thread-safe: changes run under {@link ViewPublisher#locked}, and look-ups take no
 * lock.
 */
public final class PersistentEntries implements PersistentKeys, AppliedListener {
    private final Map<InstanceKey, ShownEntry> entries = new ConcurrentHashMap<>();

    /** The number of entries that an operator has stored, by stored application name. */
    private final Map<String, Integer> ofOperators = new ConcurrentHashMap<>();

    private final LateInstances late = new LateInstances();
    private final NamespaceBytes bytes = new NamespaceBytes();
    private final ViewPublisher view;
    private final Loop loop;
    private final EntryHistory history;
    private final ReleasedInstances released;
    private final EntryProposals proposals;
    private volatile @Nullable Joined joined;
    private volatile String missingBecause = "this node keeps no persistent entries";
    private volatile long seq;
    private volatile RuleCoverage coverage = RuleCoverage.NONE;

    /** What a change of an entry affects. None of it may block, because callers hold locks. */
    private record Joined(
            Replica replica,
            PersistentStore store,
            CheckScheduler checks,
            BarrierQueue duplicates,
            BarrierQueue removedHealthStatus,
            BarrierQueue lateInstances) {}

    /** @param loop runs work that must not run under the caller's lock */
    public PersistentEntries(ViewPublisher view, Loop loop, InstanceHistory history) {
        this.view = view;
        this.loop = loop;
        this.history = new EntryHistory(history);
        this.released = new ReleasedInstances(loop);
        this.proposals = new EntryProposals(this, released, this.history);
    }

    /**
     * Connects the replica, the store and the health checks. Must be called once, before any change. No constructor can
     * take them: the replica needs this object first, and the store opens only after the HTTP port.
     */
    public void join(Replica replica, PersistentStore store, CheckScheduler checks) {
        joined = new Joined(
                replica,
                store,
                checks,
                new BarrierQueue(store, loop, this::hasDuplicate, replica.entryKeys()::supersede),
                new BarrierQueue(store, loop, this::showsRemovedHealthStatus, this::showStoredHealthStatus),
                new BarrierQueue(store, loop, this::isLate, this::cancelLate));
        store.listen(this);
    }

    private Joined joined() {
        return Objects.requireNonNull(joined, "an entry changed before the store was joined");
    }

    public @Nullable PersistentStore store() {
        Joined parts = joined;
        return parts == null ? null : parts.store;
    }

    public void missing(String because) {
        missingBecause = because;
    }

    public String missingBecause() {
        return missingBecause;
    }

    public EntryProposals proposals() {
        return proposals;
    }

    // Look-ups

    @Override
    public boolean isPersistent(InstanceKey key) {
        return entries.containsKey(key);
    }

    public @Nullable LiveInstance get(InstanceKey key) {
        ShownEntry shown = entries.get(key);
        return shown == null ? null : shown.forReaders();
    }

    /** The same without the operator's values. It decodes the entry. */
    public @Nullable LiveInstance registered(InstanceKey key) {
        ShownEntry shown = entries.get(key);
        return shown == null ? null : shown.registered();
    }

    public @Nullable PersistentEntry entry(InstanceKey key) {
        ShownEntry shown = entries.get(key);
        return shown == null ? null : shown.entry();
    }

    /** The stored names of the applications in which an operator has stored an entry. */
    public Set<String> applicationsOfOperators() {
        return Collections.unmodifiableSet(ofOperators.keySet());
    }

    /** See {@link CheckAdmission#refusal}. */
    public CompletableFuture<Optional<String>> checkRefusal(@Nullable Instance before, Instance after) {
        Joined parts = joined;
        return parts == null
                ? CompletableFuture.completedFuture(Optional.empty())
                : parts.checks.admission().refusal(before, after);
    }

    public Optional<CheckState> check(InstanceKey key) {
        return Optional.ofNullable(joined).flatMap(parts -> parts.checks.state(key));
    }

    /** Returns the entries whose health check cannot run, each with the reason. */
    public Map<InstanceKey, CheckProblem> checkProblems() {
        return Optional.ofNullable(joined).map(parts -> parts.checks.problems()).orElse(Map.of());
    }

    public Map<String, Long> counters() {
        return Optional.ofNullable(joined).map(parts -> parts.checks.counters()).orElse(Map.of());
    }

    public int size() {
        return entries.size();
    }

    /** The {@link EntryFootprint} of all entries and of this node's open proposals, and the notes of {@link #admitted}. */
    public long bytes() {
        return bytes.total() + proposals.bytes() + late.bytes();
    }

    /** The estimated heap of the committed entries of each namespace. */
    public NamespaceBytes entryBytes() {
        return bytes;
    }

    /** The number of entries by the status that clients see. Reads each entry. */
    public StatusCounts statuses() {
        return StatusCounts.of(
                entries.values().stream().map(shown -> shown.forReaders().status()));
    }

    /** The number of the last log change that the view shows. */
    public long seq() {
        return seq;
    }

    /** The ids that the log changed after {@code since}; empty if the log no longer keeps all of these changes. */
    public Optional<List<InstanceKey>> changedSince(long since) {
        PersistentStore store = store();
        if (store == null) {
            return since == 0 ? Optional.of(List.of()) : Optional.empty();
        }
        return store.since(since);
    }

    /** Replaces the drained hosts, for the present entries and all later ones. Returns the changed entries. */
    public List<InstanceKey> applyRules(RuleCoverage hosts) {
        List<InstanceKey> changed = new ArrayList<>();
        view.locked(() -> {
            coverage = hosts;
            entries.forEach((key, stored) -> {
                if (stored.isChangedBy(hosts)) {
                    ShownEntry now = ShownEntry.of(stored.entry(), stored.failsCheck(), ActionType.MODIFIED, hosts);
                    entries.put(key, now);
                    view.show(now.forReaders());
                    changed.add(key);
                }
            });
        });
        return changed;
    }

    // Changes from the replica

    @Override
    public void noteChanged(InstanceKey key) {
        view.locked(() -> {
            if (isPersistent(key)) {
                showHealthStatus(key, failsCheck(key));
                joined().removedHealthStatus.addIfDue(key);
            }
        });
    }

    /**
     * A failed check counts until a check succeeds, or until a barrier follows the removal of its health status. A cancel removes
     * the health status too, and that removal can arrive before the log brings the cancel.
     */
    private boolean failsCheck(InstanceKey key) {
        InstanceStatus healthStatus = healthStatus(key);
        return healthStatus == InstanceStatus.DOWN || (healthStatus != InstanceStatus.UP && showsFailure(key));
    }

    private @Nullable InstanceStatus healthStatus(InstanceKey key) {
        return joined().replica.entryKeys().noted(key);
    }

    private boolean showsFailure(InstanceKey key) {
        ShownEntry shown = entries.get(key);
        return shown != null && shown.failsCheck();
    }

    private boolean showsRemovedHealthStatus(InstanceKey key) {
        return showsFailure(key) && healthStatus(key) != InstanceStatus.DOWN;
    }

    private void showStoredHealthStatus(InstanceKey key) {
        view.locked(() -> showHealthStatus(key, healthStatus(key) == InstanceStatus.DOWN));
    }

    private void showHealthStatus(InstanceKey key, boolean failsCheck) {
        ShownEntry stored = entries.get(key);
        if (stored == null || stored.failsCheck() == failsCheck) {
            return;
        }
        ShownEntry now = ShownEntry.of(stored.entry(), failsCheck, ActionType.MODIFIED, coverage);
        if (now.instance().status() == stored.instance().status()) {
            entries.put(key, new ShownEntry(stored.entry(), failsCheck, stored.instance()));
        } else {
            entries.put(key, now);
            view.show(now.forReaders());
        }
    }

    @Override
    public void duplicateHidden(InstanceKey key) {
        joined().duplicates.addIfDue(key);
    }

    /** Whether an entry's id is also ephemeral. Removing the duplicate needs a barrier, because it reaches every node. */
    private boolean hasDuplicate(InstanceKey key) {
        Replica replica = joined().replica;
        return isPersistent(key) && (replica.has(key) || replica.entryKeys().hasLeftovers(key));
    }

    /**
     * Records that a login without the role operate has given an ephemeral instance its addresses. The instance is
     * cancelled if the log later shows that an operator's entry had reserved one of its names by then.
     */
    public void admitted(Instance instance, long atMillis, Replica replica) {
        late.admitted(instance.key(), atMillis);
        late.forgetEnded(replica::has);
        Joined parts = joined;
        // The entry may have arrived since the caller's rights were checked.
        if (parts != null && late.isLate(instance)) {
            parts.lateInstances.addIfDue(instance.key());
        }
    }

    private boolean isLate(InstanceKey key) {
        LiveInstance live = isPersistent(key) ? null : joined().replica.get(key);
        return live != null && late.isLate(live.encoded().instance());
    }

    private void cancelLate(InstanceKey key) {
        Replica replica = joined().replica;
        replica.onBehalfOf(() -> "the rule for an operator's entries", () -> replica.cancel(key, RequestOrigin.CLIENT));
    }

    // Changes from the log

    @Override
    public void replaced(StoreCopy copy) {
        view.locked(() -> {
            Map<InstanceKey, ShownEntry> left = new HashMap<>(entries);
            for (PersistentEntry entry : copy.entries()) {
                ShownEntry stored = left.remove(entry.key());
                if (stored == null || stored.entry().version() != entry.version()) {
                    show(entry);
                }
            }
            // The copy replaces skipped changes, so each removal may have been a release.
            left.forEach((key, stored) -> remove(key, stored.entry()));
            seq = copy.seq();
        });
    }

    @Override
    public void applied(List<Applied> changes) {
        view.locked(() -> {
            for (Applied change : changes) {
                PersistentEntry after = change.after();
                history.applied(entry(change.key()), change);
                if (after == null) {
                    remove(change.key(), change.released());
                } else {
                    show(after);
                }
                seq = change.seq();
            }
        });
    }

    private void show(PersistentEntry entry) {
        Joined parts = joined();
        InstanceKey key = entry.key();
        PersistentEntry before = entry(key);
        boolean isRegistration = before == null
                || (before.override() == entry.override()
                        && (before.encoded().equals(entry.encoded())
                                || before.encoded().lastDirtyTimestamp()
                                        != entry.encoded().lastDirtyTimestamp()));
        ShownEntry now = ShownEntry.of(
                entry, failsCheck(key), isRegistration ? ActionType.ADDED : ActionType.MODIFIED, coverage);
        count(entry, 1);
        count(before, -1);
        entries.put(key, now);
        bytes.add(key, EntryFootprint.of(entry) - EntryFootprint.of(before));
        view.show(now.forReaders());
        // A node without entries starts no thread for checks.
        parts.checks.start();
        parts.checks.entryIs(key, entry.encoded().members(), entry::instance);
        // Called even if the replica shows no instance, because it may hold a hidden one.
        parts.duplicates.addIfDue(key);
    }

    private void count(@Nullable PersistentEntry entry, int change) {
        if (entry != null
                && Marks.find(entry.encoded(), CheckSpec.REGISTERED_BY).isPresent()) {
            String application = entry.key().app();
            if (ofOperators.merge(application, change, (old, more) -> old + more == 0 ? null : old + more) == null) {
                late.released(application);
            } else if (change > 0) {
                // Not the time of the first registration, because an entry can get its mark later.
                late.reserved(application, entry.updatedAt())
                        .forEach(
                                key -> loop.execute(() -> joined().lateInstances.addIfDue(key)));
            }
        }
    }

    /** @param last the entry if its instance may become ephemeral; null if it was cancelled */
    private void remove(InstanceKey key, @Nullable PersistentEntry last) {
        Joined parts = joined();
        ShownEntry gone = entries.remove(key);
        if (gone != null) {
            count(gone.entry(), -1);
            bytes.add(key, -EntryFootprint.of(gone.entry()));
            LiveInstance ephemeral = parts.replica.own(key);
            long updatedMillis = gone.instance().lastUpdatedMillis();
            view.show(ephemeral == null ? gone.forReaders().deleted(updatedMillis) : ephemeral);
            parts.checks.entryGone(key);
            loop.execute(() -> {
                // After a release, its node replaces the note by the override, which may arrive before the statement.
                if (last == null && !isPersistent(key)) {
                    parts.replica.entryKeys().note(key, null);
                }
            });
        }
        if (last != null) {
            released.released(last, parts.replica);
        }
    }
}
