package io.rollcall.server.registry.view;

import io.rollcall.client.model.ActionType;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.state.ChangeListener;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.replication.replica.state.PersistentKeys;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.platform.memory.HeapBudget;
import io.rollcall.server.platform.memory.Share;
import io.rollcall.server.registry.view.changes.ChangeFeed;
import io.rollcall.server.registry.view.changes.ChangeTimes;
import io.rollcall.server.registry.view.changes.RemovedInstances;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Publishes the changes of instances to the view of their namespace, and to the {@link ChangeFeed}. It also decides how long
 * deltas include a change.
 *
 * <p>The replica and the Raft log report their changes from their own threads, and may hold their own locks. This class
 * puts them into one order. If an id is in both, the view shows the persistent entry. Any thread may read.
 */
public final class ViewPublisher implements ChangeListener {

    /** Heap of the three indexes of a namespace. */
    private static final int NAMESPACE_BYTES = 4_000;

    private final HeapBudget budget;
    private final RemovedInstances removed;
    private final LongSupplier nanos;
    private final long retentionNanos;
    private final ChangeTimes times = new ChangeTimes();
    private final ChangeFeed changes = new ChangeFeed();

    /** Orders the changes. Readers never wait for it, only for the monitor of {@link #views}, which is taken later. */
    private final Object writing = new Object();

    private volatile PersistentKeys persistent = PersistentKeys.NONE;

    private volatile Composition composition = Composition.NONE;
    private volatile Consumer<LiveInstance> observer = instance -> {};

    /** Its monitor also guards {@link #removed} and {@link #times}. */
    private final ViewTable views = new ViewTable(this::newView);

    /** @param retention how long deltas include a change */
    public ViewPublisher(LongSupplier nanos, Duration retention, HeapBudget budget) {
        this.budget = budget;
        this.removed = new RemovedInstances(budget);
        this.nanos = nanos;
        this.retentionNanos = retention.toNanos();
    }

    private NamespaceView newView(Namespace namespace) {
        if (!namespace.isPublic()) {
            budget.take(Share.REGISTRY, NAMESPACE_BYTES);
        }
        return new NamespaceView(budget);
    }

    /** Must precede the first change in a namespace that lends or borrows. */
    public void composeWith(Composition others) {
        composition = others;
    }

    /**
     * Sets the listener for changed instances. It runs under this class's locks, so it must neither block nor read a
     * view.
     */
    public void onPublished(Consumer<LiveInstance> next) {
        observer = next;
    }

    public ChangeFeed changes() {
        return changes;
    }

    /** Sets the persistent entries, which hide the ephemeral instances of their ids. */
    public void prefer(PersistentKeys entries) {
        persistent = entries;
    }

    /** Receives a change of the replica. */
    @Override
    public void changed(LiveInstance ephemeral) {
        synchronized (writing) {
            if (!persistent.isPersistent(ephemeral.key())) {
                show(ephemeral);
            } else if (ephemeral.action() != ActionType.DELETED) {
                persistent.duplicateHidden(ephemeral.key());
            }
        }
    }

    /** Runs a task while no other thread changes an instance of the view. */
    public void locked(Runnable task) {
        synchronized (writing) {
            task.run();
        }
    }

    /** Adds a change to the view, and tells the subscribers. The caller holds the lock of {@link #locked}. */
    public void show(LiveInstance changed) {
        if (!composition.intercept(changed)) {
            announce(changed);
        }
    }

    /** Like {@link #show}, for the changes that the {@link Composition} makes or has intercepted. */
    public void announce(LiveInstance changed) {
        synchronized (views) {
            publish(changed);
        }
        changes.publish(changed.key());
    }

    /** Puts unchanged instances into the deltas and the feed again, because callers now see them differently. */
    public void republish(StoredName application, Set<String> ids) {
        if (ids.isEmpty()) {
            return;
        }
        Namespace namespace = application.namespace();
        synchronized (writing) {
            RegistryView view = own(namespace);
            for (String id : ids) {
                LiveInstance listed = view.get(new InstanceKey(application.text(), id));
                if (listed != null) {
                    synchronized (views) {
                        add(namespace, listed.modified());
                    }
                    changes.publish(listed.key());
                }
            }
        }
    }

    private void add(Namespace namespace, LiveInstance instance) {
        times.changed(instance.key(), nanos.getAsLong());
        // First, because a full batch makes the change visible to readers that take no lock.
        composition.published(namespace, instance);
        views.add(namespace, instance);
    }

    private void publish(LiveInstance instance) {
        InstanceKey key = instance.key();
        boolean isRemoval = instance.action() == ActionType.DELETED;
        Namespace namespace = Namespace.of(key);
        if (isRemoval && !views.mayShow(namespace, key)) {
            return;
        }
        add(namespace, instance);
        observer.accept(instance);
        if (isRemoval) {
            removed.add(instance);
            dropExcess();
        } else {
            removed.forget(key);
        }
    }

    /**
     * Drops removals from the deltas early if they exceed their share, and returns their number. That is safe: a client
     * that misses one holds more instances than the delta's hash code says, and reads the full list.
     */
    private int dropExcess() {
        List<InstanceKey> excess = removed.takeExcess(ViewTable.AT_ONCE);
        excess.forEach(times::forget);
        dropFromDeltas(excess);
        return excess.size();
    }

    private void dropFromDeltas(List<InstanceKey> keys) {
        if (keys.isEmpty()) {
            return;
        }
        keys.stream().collect(Collectors.groupingBy(Namespace::of)).forEach((namespace, ofNamespace) -> {
            composition.droppedFromDeltas(namespace, ofNamespace);
            views.dropFromDeltas(namespace, ofNamespace);
            if (!namespace.isPublic() && views.removeIfEmpty(namespace)) {
                budget.giveBack(Share.REGISTRY, NAMESPACE_BYTES);
            }
        });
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

        composition.expire(oldest);
    }

    private boolean expireSome(long oldest) {
        synchronized (views) {
            views.updateAll();
            List<InstanceKey> expired = times.expired(oldest, ViewTable.AT_ONCE);
            expired.forEach(removed::forget);
            dropFromDeltas(expired);
            return expired.size() == ViewTable.AT_ONCE || dropExcess() == ViewTable.AT_ONCE;
        }
    }

    public HeapBudget budget() {
        return budget;
    }

    /** The clock of the changes. */
    public long nanos() {
        return nanos.getAsLong();
    }

    /** A namespace without what it borrows. */
    public RegistryView own(Namespace namespace) {
        return views.current(namespace);
    }

    public boolean hasInstances(Namespace namespace) {
        return views.hasInstances(namespace);
    }

    /** The keys of {@link #all}, in any order. Takes no lock. */
    public Stream<Namespace> namespaces() {
        return Stream.concat(Stream.of(Namespace.PUBLIC), views.namespaces()).distinct();
    }

    /** The {@link #own} views of {@code public} and of all namespaces with instances or recent changes. */
    public SortedMap<Namespace, RegistryView> all() {
        SortedMap<Namespace, RegistryView> all = views.all();
        all.putIfAbsent(Namespace.PUBLIC, RegistryView.EMPTY);
        return all;
    }
}
