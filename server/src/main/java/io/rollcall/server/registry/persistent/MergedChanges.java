package io.rollcall.server.registry.persistent;

import io.rollcall.client.loop.Loop;
import io.rollcall.client.model.ActionType;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.StatusCounts;
import io.rollcall.client.model.Vips;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.client.wire.Namespace;
import io.rollcall.raft.entry.Applied;
import io.rollcall.raft.entry.AppliedListener;
import io.rollcall.raft.entry.PersistentEntry;
import io.rollcall.raft.entry.StoreCopy;
import io.rollcall.replication.lease.Lease;
import io.rollcall.replication.replica.Replica;
import io.rollcall.replication.replica.state.ChangeListener;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.replication.replica.state.PersistentKeys;
import io.rollcall.server.registry.health.CheckScheduler;
import io.rollcall.server.registry.history.EntryHistory;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Merges the changes of the replica (ephemeral instances) and of the Raft log (persistent entries) into one ordered
 * stream for the view. If an id is in both, the view shows the persistent entry.
 *
 * <p>Each source calls from its own thread, and may hold its own lock. All changes pass under the monitor of this
 * object. Look-ups of persistent entries take no lock.
 */
final class MergedChanges implements ChangeListener, PersistentKeys, AppliedListener {
    private final ConcurrentHashMap<InstanceKey, Shown> persistent = new ConcurrentHashMap<>();
    private final ChangeListener view;
    private final Loop loop;
    private final EntryHistory history;
    private volatile @Nullable Affected affected;
    /** Sequence number of the last log change that the view shows. Guarded by this. */
    private long seq;

    private final AtomicLong bytes = new AtomicLong();

    private record Shown(PersistentEntry entry, LiveInstance instance) {}

    /** What a change of a persistent entry affects. None of it may block, because callers hold locks. */
    record Affected(Replica replica, CheckScheduler checks, ReleasedInstances released, DuplicateRemover duplicates) {}

    /** @param loop runs work that must not run under the caller's lock */
    MergedChanges(ChangeListener view, Loop loop, EntryHistory history) {
        this.view = view;
        this.loop = loop;
        this.history = history;
    }

    /** Must be called before the first change of a persistent entry. */
    void join(Affected parts) {
        affected = parts;
    }

    private Affected affected() {
        return Objects.requireNonNull(affected, "an entry changed before the store was joined");
    }

    @Nullable
    LiveInstance get(InstanceKey key) {
        Shown shown = persistent.get(key);
        return shown == null ? null : shown.instance;
    }

    @Nullable
    PersistentEntry entry(InstanceKey key) {
        Shown shown = persistent.get(key);
        return shown == null ? null : shown.entry;
    }

    int size() {
        return persistent.size();
    }

    /** The {@link EntryFootprint} of all entries. */
    long bytes() {
        return bytes.get();
    }

    StatusCounts counts() {
        return StatusCounts.of(persistent.values().stream().map(shown -> shown.instance.status()));
    }

    @Override
    public boolean isPersistent(InstanceKey key) {
        return persistent.containsKey(key);
    }

    // Changes from the replica

    @Override
    public synchronized void changed(LiveInstance instance) {
        if (!persistent.containsKey(instance.key())) {
            view.changed(instance);
        } else if (instance.action() != ActionType.DELETED) {
            affected().duplicates.check(instance.key());
        }
    }

    @Override
    public synchronized void noteChanged(InstanceKey key) {
        Shown held = persistent.get(key);
        if (held != null) {
            LiveInstance now = shown(held.entry, ActionType.MODIFIED);
            if (now.status() != held.instance.status()) {
                persistent.put(key, new Shown(held.entry, now));
                view.changed(now);
            }
        }
    }

    @Override
    public void duplicateHidden(InstanceKey key) {
        affected().duplicates.check(key);
    }

    // Changes from the log

    @Override
    public synchronized void replaced(StoreCopy copy) {
        Set<InstanceKey> left = new HashSet<>(persistent.keySet());
        for (PersistentEntry entry : copy.entries()) {
            left.remove(entry.key());
            Shown held = persistent.get(entry.key());
            if (held == null || held.entry.version() != entry.version()) {
                show(entry);
            }
        }
        for (InstanceKey key : left) {
            Shown held = persistent.get(key);
            remove(key);
            if (held != null) {
                // The copy replaces skipped changes, so this may have been a release.
                release(held.entry);
            }
        }
        seq = copy.seq();
    }

    @Override
    public synchronized void applied(List<Applied> changes) {
        for (Applied change : changes) {
            PersistentEntry after = change.after();
            history.applied(entry(change.key()), change);
            if (after == null) {
                remove(change.key());
                if (change.released() != null) {
                    release(change.released());
                }
            } else {
                show(after);
            }
            seq = change.seq();
        }
    }

    /** Runs {@code reader} with the number of the last log change in the view, which does not change meanwhile. */
    synchronized void atOneMoment(LongConsumer reader) {
        reader.accept(seq);
    }

    private void show(PersistentEntry entry) {
        InstanceKey key = entry.key();
        boolean known = persistent.containsKey(key) || affected().replica.get(key) != null;
        LiveInstance now = shown(entry, known ? ActionType.MODIFIED : ActionType.ADDED);
        Shown before = persistent.put(key, new Shown(entry, now));
        bytes.addAndGet(EntryFootprint.of(entry) - (before == null ? 0 : EntryFootprint.of(before.entry)));
        view.changed(now);
        // A node without entries starts no thread for checks.
        affected().checks.start();
        affected().checks.entryIs(key, entry.encoded().members(), entry::instance);
        // Called even if the replica shows no instance, because it may hold a hidden one.
        affected().duplicates.check(key);
    }

    private void remove(InstanceKey key) {
        Shown gone = persistent.remove(key);
        if (gone == null) {
            return;
        }
        bytes.addAndGet(-EntryFootprint.of(gone.entry));
        LiveInstance ephemeral = affected().replica.get(key);
        view.changed(ephemeral == null ? gone.instance.deleted(gone.instance.lastUpdatedMillis()) : ephemeral);
        affected().checks.entryGone(key);
        loop.execute(() -> {
            if (!isPersistent(key)) {
                affected().replica.note(key, null);
            }
        });
    }

    private void release(PersistentEntry last) {
        affected().released.released(last, affected().replica);
    }

    /**
     * The status is the operator's override if there is one, else DOWN if the entry is UP but its health check fails.
     */
    private LiveInstance shown(PersistentEntry entry, ActionType action) {
        InstanceStatus own = entry.encoded().status();
        InstanceStatus override = entry.override();
        InstanceStatus status = override;
        if (status == null) {
            boolean failing = own == InstanceStatus.UP && affected().replica.noted(entry.key()) == InstanceStatus.DOWN;
            status = failing ? InstanceStatus.DOWN : own;
        }
        return new LiveInstance(
                entry.key(),
                shownData(entry),
                status,
                override == null ? InstanceStatus.UNKNOWN : override,
                Lease.permanent(entry.key(), entry.registeredAt(), entry.registeredAt()),
                entry.updatedAt(),
                action);
    }

    /**
     * Spring's {@code DiscoveryClient} finds instances only by vipAddress, so an entry without one gets its
     * application's name. Only such entries are decoded.
     */
    private static EncodedInstance shownData(PersistentEntry entry) {
        EncodedInstance encoded = entry.encoded();
        return lacksVip(encoded)
                ? EncodedInstance.of(entry.instance()
                        .withVips(new Vips(Namespace.shown(entry.key().app()), encoded.secureVips())))
                : encoded;
    }

    static boolean lacksVip(EncodedInstance encoded) {
        String vips = encoded.vips();
        return vips == null || vips.isBlank();
    }
}
