package io.rollcall.server.registry.view;

import io.rollcall.client.model.ActionType;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.platform.memory.HeapBudget;
import io.rollcall.server.platform.memory.Share;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The last {@link RegistryView} of one namespace, and the changes that it lacks. {@link ViewTable} owns it and
 * guards all of it but {@link #ready}.
 */
final class NamespaceView {

    /** Heap of an application in the list and in the deltas, apart from its instances. */
    private static final int APPLICATION_BYTES = 450;

    private final HeapBudget budget;

    /** The last change of each instance that the last view lacks. */
    private final Map<InstanceKey, LiveInstance> pending = new LinkedHashMap<>();

    private RegistryView last = RegistryView.EMPTY;
    private boolean hasAddedLast;
    private volatile @Nullable RegistryView ready = last;

    NamespaceView(HeapBudget budget) {
        this.budget = budget;
    }

    /** The current view, or null while changes are pending. */
    @Nullable
    RegistryView ready() {
        return ready;
    }

    boolean mayShow(InstanceKey key) {
        return pending.containsKey(key) || last.applications().get(key.app()) != null;
    }

    void add(LiveInstance changed) {
        pending.put(changed.key(), changed);
        hasAddedLast = changed.action() != ActionType.DELETED;
        ready = null;
    }

    /** Whether the last change left an instance in the namespace. */
    boolean hasAddedLast() {
        return hasAddedLast;
    }

    int pending() {
        return pending.size();
    }

    RegistryView update() {
        if (!pending.isEmpty()) {
            int applications = last.applications().size();

            last = last.with(ChangeBatch.of(pending.values()));

            budget.take(
                    Share.REGISTRY,
                    (long) APPLICATION_BYTES * (last.applications().size() - applications));
            pending.clear();
        }
        ready = last;
        return last;
    }

    void dropFromDeltas(List<InstanceKey> keys) {
        last = update().withoutRecent(keys);
        ready = last;
    }

    /** Whether neither the list nor the deltas contain anything. */
    boolean isEmpty() {
        return pending.isEmpty()
                && last.applications().size() == 0
                && last.recent().gone().size() == 0;
    }
}
