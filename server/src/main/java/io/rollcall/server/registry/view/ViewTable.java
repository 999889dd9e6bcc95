package io.rollcall.server.registry.view;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.platform.memory.HeapBudget;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * One {@link RegistryView} for each namespace. The next read after a change adds the change to the view, so clients find
 * their own registration in the next answer. Several changes between two reads are added together: a new node copies the
 * whole registry before its first reader.
 *
 * <p>Thread-safe. A read takes the monitor of this object only if its namespace has pending changes.
 */
public final class ViewTable {
    /** Most changes to add or remove under the lock at once. Others wait a millisecond or two for it. */
    static final int AT_ONCE = 4_096;

    /** The same in bytes of statements. The last view keeps the statements in memory that pending changes replace. */
    private static final int AT_ONCE_BYTES = 4 << 20;

    private final Function<Namespace, NamespaceView> newView;
    private final Map<Namespace, NamespaceView> views = new ConcurrentHashMap<>();

    /** The pending changes of all namespaces. */
    private int pending;

    private long pendingBytes;

    ViewTable(Function<Namespace, NamespaceView> newView) {
        this.newView = newView;
    }

    public ViewTable(HeapBudget budget) {
        this(namespace -> new NamespaceView(budget));
    }

    public synchronized void add(Namespace namespace, LiveInstance changed) {
        NamespaceView view = views.computeIfAbsent(namespace, newView);
        pending -= view.pending();
        view.add(changed);
        pending += view.pending();
        pendingBytes += changed.encoded().members().length;
        if (pending >= AT_ONCE || pendingBytes >= AT_ONCE_BYTES) {
            updateAll();
        }
    }

    public RegistryView current(Namespace namespace) {
        NamespaceView view = views.get(namespace);
        if (view == null) {
            return RegistryView.EMPTY;
        }
        RegistryView ready = view.ready();
        return ready == null ? update(view) : ready;
    }

    Stream<Namespace> namespaces() {
        return views.keySet().stream();
    }

    /** Returns a new map with the current views. */
    public SortedMap<Namespace, RegistryView> all() {
        SortedMap<Namespace, RegistryView> all = new TreeMap<>();
        views.keySet().forEach(namespace -> all.put(namespace, current(namespace)));
        return all;
    }

    private synchronized RegistryView update(NamespaceView view) {
        pending -= view.pending();
        if (pending == 0) {
            pendingBytes = 0;
        }
        return view.update();
    }

    /** Adds the pending changes, which keep the instances in memory that they replace. */
    public synchronized void updateAll() {
        if (pending > 0) {
            views.values().forEach(this::update);
        }
    }

    public synchronized void dropFromDeltas(Namespace namespace, List<InstanceKey> keys) {
        updateAll();
        NamespaceView view = views.get(namespace);
        if (view != null) {
            view.dropFromDeltas(keys);
        }
    }

    /** Removes a view without instances and recent changes, and returns whether it did. */
    synchronized boolean removeIfEmpty(Namespace namespace) {
        NamespaceView view = views.get(namespace);
        return view != null && view.isEmpty() && views.remove(namespace, view);
    }

    /** False if readers cannot have seen this instance, so that its removal is no change. */
    synchronized boolean mayShow(Namespace namespace, InstanceKey key) {
        NamespaceView view = views.get(namespace);
        return view != null && view.mayShow(key);
    }

    synchronized boolean hasInstances(Namespace namespace) {
        NamespaceView view = views.get(namespace);
        return view != null
                && (view.hasAddedLast() || update(view).applications().size() > 0);
    }
}
