package io.rollcall.server.registry.view;

import io.rollcall.client.model.ActionType;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.record.Footprint;
import io.rollcall.replication.replica.state.ChangeListener;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.replication.replica.state.PersistentKeys;
import io.rollcall.server.platform.config.Fallbacks;
import io.rollcall.server.platform.memory.HeapBudget;
import io.rollcall.server.platform.memory.Share;
import io.rollcall.server.registry.format.DataCenterCorrection;
import io.rollcall.server.registry.view.changes.ChangeFeed;
import io.rollcall.server.registry.view.changes.ChangeTimes;
import io.rollcall.server.registry.view.changes.FailedOver;
import io.rollcall.server.registry.view.changes.Outages;
import io.rollcall.server.registry.view.changes.RemovedInstances;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Holds the current {@link RegistryView} of each namespace. The next read after a change adds the change to the view, so clients find
 * their own registration in the next answer. Several changes between two reads are added together: a new node copies
 * the whole registry before its first reader.
 *
 * <p>The replica and the Raft log report their changes from their own threads, and may hold their own locks. This class
 * puts them into one order. If an id is in both, the view shows the persistent entry. Any thread may read.
 */
public final class ViewPublisher implements ChangeListener {
    /** Most changes to add or remove under the lock at once. Others wait a millisecond or two for it. */
    private static final int AT_ONCE = 4_096;

    /** The same in bytes of statements. The last view keeps the statements in memory that pending changes replace. */
    private static final int AT_ONCE_BYTES = 4 << 20;

    /** Heap of the three indexes of a namespace. */
    private static final int NAMESPACE_BYTES = 4_000;

    private final HeapBudget budget;
    private final RemovedInstances removed;
    private final LongSupplier nanos;
    private final long retentionNanos;
    private final ChangeTimes times = new ChangeTimes();
    private final Outages outages = new Outages();
    private final ChangeFeed changes = new ChangeFeed();

    /** Orders the changes. Readers never wait for it, only for the monitor of this object, which is taken later. */
    private final Object writing = new Object();

    private volatile PersistentKeys persistent = PersistentKeys.NONE;

    /** The namespaces with instances or recent changes, and always {@code public}. */
    private final Map<Namespace, NamespaceView> namespaces = new ConcurrentHashMap<>();

    private final Map<Namespace, RemoteNamespace> remotes = new ConcurrentHashMap<>();

    private final Fallbacks fallbacks;
    private final Borrowing borrowing;

    /** The instances of each fallback again, with their {@link Origin}. The copies of a remote have it already. */
    private final Map<Namespace, NamespaceView> marked = new ConcurrentHashMap<>();

    /** The heap of each marked instance, until it leaves the deltas. */
    private final Map<InstanceKey, Long> markedBytes = new HashMap<>();

    /** The pending changes of all namespaces. */
    private int pending;

    private long pendingBytes;

    /** @param retention how long deltas include a change */
    public ViewPublisher(LongSupplier nanos, Duration retention, HeapBudget budget) {
        this(nanos, retention, budget, Fallbacks.NONE);
    }

    public ViewPublisher(LongSupplier nanos, Duration retention, HeapBudget budget, Fallbacks fallbacks) {
        this.fallbacks = fallbacks;
        this.budget = budget;
        this.borrowing = new Borrowing(this::lent, budget);
        this.removed = new RemovedInstances(budget);
        this.nanos = nanos;
        this.retentionNanos = retention.toNanos();
        namespaces.put(Namespace.PUBLIC, newView(Namespace.PUBLIC));
    }

    private NamespaceView newView(Namespace namespace) {
        boolean borrows = !fallbacks.of(namespace).isEmpty();
        return new NamespaceView(
                budget, borrows || fallbacks.lends(namespace) ? nanos : null, borrows ? outages : null);
    }

    public Fallbacks fallbacks() {
        return fallbacks;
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
        RemoteNamespace remote = remotes.isEmpty() ? null : remotes.get(Namespace.of(changed.key()));
        if (remote == null) {
            announce(changed);
        } else {
            remote.showRegistered(changed);
        }
    }

    /** Makes a namespace that of a remote. Further calls return the same object. */
    public RemoteNamespace remote(Namespace namespace) {
        synchronized (writing) {
            RemoteNamespace remote = remotes.get(namespace);
            if (remote == null) {
                remote = new RemoteNamespace(namespace, this);
                remotes.put(namespace, remote);
                for (Block block : own(namespace).blocks(application -> true)) {
                    block.instances().forEach(remote::showRegistered);
                }
            }
            return remote;
        }
    }

    /** Whether a namespace shows the copies of a remote, and therefore takes no writes. */
    public boolean isRemote(Namespace namespace) {
        RemoteNamespace remote = remotes.get(namespace);
        return remote != null && !remote.isOccupied();
    }

    /** The same for the namespace of a stored key. */
    public boolean isCopy(InstanceKey key) {
        return !remotes.isEmpty() && isRemote(Namespace.of(key));
    }

    void announce(LiveInstance changed) {
        publish(DataCenterCorrection.of(changed));
        changes.publish(changed.key());
    }

    private synchronized void publish(LiveInstance instance) {
        InstanceKey key = instance.key();
        boolean isRemoval = instance.action() == ActionType.DELETED;
        Namespace namespace = Namespace.of(key);
        NamespaceView view = namespaces.get(namespace);
        if (isRemoval && (view == null || !view.mayShow(key))) {
            return;
        }
        if (view == null) {
            view = newView(namespace);
            namespaces.put(namespace, view);
            budget.take(Share.REGISTRY, NAMESPACE_BYTES);
        }
        times.changed(key, nanos.getAsLong());
        pending -= view.pending();
        view.add(instance);
        pending += view.pending();
        if (fallbacks.lends(namespace) && !remotes.containsKey(namespace)) {
            lend(namespace, instance);
        }
        pendingBytes += instance.encoded().members().length;
        if (isRemoval) {
            removed.add(instance);
            dropExcess();
        } else {
            removed.forget(key);
        }
        if (pending >= AT_ONCE || pendingBytes >= AT_ONCE_BYTES) {
            updateAll();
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

    private void lend(Namespace namespace, LiveInstance own) {
        LiveInstance lent = own.withEncoded(Origin.marked(own.encoded().instance()));
        NamespaceView view = marked.computeIfAbsent(namespace, any -> new NamespaceView(budget, nanos, null));
        pending -= view.pending();
        view.add(lent);
        pending += view.pending();
        long bytes = Footprint.of(lent.key(), lent.encoded());
        budget.take(Share.REGISTRY, bytes - Objects.requireNonNullElse(markedBytes.put(lent.key(), bytes), 0L));
    }

    private void dropMarked(NamespaceView view, List<InstanceKey> keys) {
        view.dropFromDeltas(keys);
        for (InstanceKey key : keys) {
            if (view.update().get(key) == null) {
                budget.giveBack(Share.REGISTRY, Objects.requireNonNullElse(markedBytes.remove(key), 0L));
            }
        }
    }

    private void dropFromDeltas(List<InstanceKey> keys) {
        if (keys.isEmpty()) {
            return;
        }
        updateAll();
        keys.stream().collect(Collectors.groupingBy(Namespace::of)).forEach((namespace, ofNamespace) -> {
            NamespaceView lent = marked.get(namespace);
            if (lent != null) {
                dropMarked(lent, ofNamespace);
            }
            NamespaceView view = namespaces.get(namespace);
            if (view != null) {
                view.dropFromDeltas(ofNamespace);
                if (view.isEmpty() && !namespace.isPublic()) {
                    namespaces.remove(namespace);
                    budget.giveBack(Share.REGISTRY, NAMESPACE_BYTES);
                }
            }
        });
    }

    private synchronized RegistryView update(NamespaceView view) {
        pending -= view.pending();
        if (pending == 0) {
            pendingBytes = 0;
        }
        return view.update();
    }

    private void updateAll() {
        if (pending > 0) {
            namespaces.values().forEach(this::update);
            marked.values().forEach(this::update);
        }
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
        if (!fallbacks.isEmpty()) {
            expireFlips(oldest);
            borrowing.trim(this::own, fallbacks::of);
        }
    }

    private synchronized void expireFlips(long oldest) {
        updateAll();
        namespaces.values().forEach(view -> view.expireFlips(oldest));
        marked.values().forEach(view -> view.expireFlips(oldest));
    }

    private synchronized boolean expireSome(long oldest) {
        updateAll();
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
        return current(Namespace.PUBLIC);
    }

    /** What readers of a namespace see, including what it borrows. */
    public RegistryView current(Namespace namespace) {
        List<Namespace> lenders = fallbacks.of(namespace);
        return lenders.isEmpty() ? own(namespace) : borrowing.view(namespace, own(namespace), lenders);
    }

    /** The applications that a fallback serves in place of a namespace's own instances, oldest first. */
    public List<FailedOver> failovers() {
        List<FailedOver> failovers = new ArrayList<>();
        if (fallbacks.isEmpty()) {
            return failovers;
        }
        outages().forEach((application, length) -> {
            Namespace namespace = Namespace.ofStored(application);
            Namespace origin = current(namespace).origin(application);
            if (origin != null && !origin.equals(namespace)) {
                failovers.add(new FailedOver(
                        namespace.name(),
                        Namespace.shown(application),
                        origin.name(),
                        ownCount(application),
                        length.toMillis()));
            }
        });
        return failovers;
    }

    private synchronized Map<String, Duration> outages() {
        updateAll();
        return outages.current(nanos.getAsLong(), application -> ownCount(application) > 0);
    }

    private int ownCount(String application) {
        ApplicationView own =
                own(Namespace.ofStored(application)).applications().get(application);
        return own == null ? 0 : own.counts().total();
    }

    /** The namespaces that show the copies of a remote, sorted. */
    public List<Namespace> remotes() {
        return remotes.keySet().stream().filter(this::isRemote).sorted().toList();
    }

    /** Whether a namespace can show instances that no write stream of its own explains. */
    public boolean isDerived(Namespace namespace) {
        return remotes.containsKey(namespace) || !fallbacks.of(namespace).isEmpty();
    }

    /** A namespace without what it borrows. */
    RegistryView own(Namespace namespace) {
        return updated(namespaces.get(namespace));
    }

    /** A fallback as its borrowers see it. */
    RegistryView lent(Namespace namespace) {
        return remotes.containsKey(namespace) ? own(namespace) : updated(marked.get(namespace));
    }

    /** Adds only the pending changes of this view. */
    private RegistryView updated(@Nullable NamespaceView view) {
        if (view == null) {
            return RegistryView.EMPTY;
        }
        RegistryView ready = view.ready();
        return ready == null ? update(view) : ready;
    }

    synchronized boolean hasInstances(Namespace namespace) {
        NamespaceView view = namespaces.get(namespace);
        return view != null
                && (view.hasAddedLast() || update(view).applications().size() > 0);
    }

    /** The views of {@code public} and of all namespaces with instances or recent changes, without what they borrow. */
    public SortedMap<Namespace, RegistryView> all() {
        SortedMap<Namespace, RegistryView> all = new TreeMap<>();
        namespaces.keySet().forEach(namespace -> all.put(namespace, own(namespace)));
        return all;
    }

    /** The views whose blocks may keep rendered forms. */
    List<RegistryView> stored() {
        List<RegistryView> views = new ArrayList<>(all().values());
        marked.values().forEach(view -> views.add(updated(view)));
        return views;
    }
}
