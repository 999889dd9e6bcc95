package io.rollcall.server.registry.view;

import io.rollcall.client.model.ActionType;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.replication.ChangeListener;
import io.rollcall.replication.LiveInstance;
import io.rollcall.server.platform.memory.HeapBudget;
import io.rollcall.server.platform.memory.Share;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Holds the current {@link RegistryView}. The next read after a change adds the change to the view, so clients find
 * their own registration in the next answer. Several changes between two reads are added together: a new node copies
 * the whole registry before its first reader. Changes are serialized; any thread may read.
 */
public final class ViewPublisher implements ChangeListener {
    /** Most changes to add or remove under the lock at once. Others wait a millisecond or two for it. */
    private static final int AT_ONCE = 4_096;

    /** The same in bytes of statements. The last view keeps the statements in memory that pending changes replace. */
    private static final int AT_ONCE_BYTES = 4 << 20;

    /** Heap of an application in the list and in the deltas, apart from its instances. */
    private static final int APPLICATION_BYTES = 450;

    private final HeapBudget budget;
    private final RemovedInstances removed;
    private final LongSupplier nanos;
    private final long retentionNanos;
    private final ChangeTimes times = new ChangeTimes();
    /** The last view, which lacks the pending changes. */
    private RegistryView last = RegistryView.EMPTY;
    /** The last change of each instance that the last view lacks. */
    private final Map<InstanceKey, LiveInstance> pending = new LinkedHashMap<>();

    private long pendingBytes;
    /** The last view, or null while changes are pending. */
    private volatile @Nullable RegistryView current = last;

    private volatile Consumer<InstanceKey> listener = key -> {};

    /** @param retention how long deltas include a change */
    public ViewPublisher(LongSupplier nanos, Duration retention, HeapBudget budget) {
        this.budget = budget;
        this.removed = new RemovedInstances(budget);
        this.nanos = nanos;
        this.retentionNanos = retention.toNanos();
    }

    /** Sets the only listener. It runs after each change, once the view includes it, under the locks of the caller. */
    public void listen(Consumer<InstanceKey> newListener) {
        listener = newListener;
    }

    @Override
    public void changed(LiveInstance changed) {
        publish(DataCenterCorrection.of(changed));
        listener.accept(changed.key());
    }

    private synchronized void publish(LiveInstance instance) {
        InstanceKey key = instance.key();
        boolean isRemoval = instance.action() == ActionType.DELETED;
        if (isRemoval && !pending.containsKey(key) && last.applications().get(key.app()) == null) {
            return;
        }
        times.changed(key, nanos.getAsLong());
        pending.put(key, instance);
        pendingBytes += instance.encoded().members().length;
        current = null;
        if (isRemoval) {
            removed.add(instance);
            dropExcess();
        } else {
            removed.forget(key);
        }
        if (pending.size() == AT_ONCE || pendingBytes >= AT_ONCE_BYTES) {
            update();
        }
    }

    /**
     * Drops removals from the deltas early if they exceed their share, and returns their number. That is safe: a client
     * that misses one holds more instances than the delta's hash code says, and reads the full list.
     */
    private int dropExcess() {
        List<InstanceKey> excess = removed.takeExcess(AT_ONCE);
        excess.forEach(times::forget);
        dropFromDeltas(excess);
        return excess.size();
    }

    private void dropFromDeltas(List<InstanceKey> keys) {
        if (!keys.isEmpty()) {
            last = update().withoutRecent(keys);
            current = last;
        }
    }

    private synchronized RegistryView update() {
        if (!pending.isEmpty()) {
            int applications = last.applications().size();
            last = last.with(ChangeBatch.of(pending.values()));
            budget.take(
                    Share.REGISTRY,
                    (long) APPLICATION_BYTES * (last.applications().size() - applications));
            pending.clear();
            pendingBytes = 0;
        }
        current = last;
        return last;
    }

    /**
     * Removes changes that are older than the retention, or exceed the budget. Must be called regularly, also because the pending changes
     * keep the view in memory that they replace.
     */
    public void expireChanges() {
        long oldest = nanos.getAsLong() - retentionNanos;
        while (expireSome(oldest)) {
            // Writers get the lock in between.
        }
    }

    private synchronized boolean expireSome(long oldest) {
        update();
        List<InstanceKey> expired = times.expired(oldest, AT_ONCE);
        expired.forEach(removed::forget);
        dropFromDeltas(expired);
        return expired.size() == AT_ONCE || dropExcess() == AT_ONCE;
    }

    HeapBudget budget() {
        return budget;
    }

    /** The clock of the changes. */
    long nanos() {
        return nanos.getAsLong();
    }

    public RegistryView current() {
        RegistryView ready = current;
        return ready == null ? update() : ready;
    }
}
