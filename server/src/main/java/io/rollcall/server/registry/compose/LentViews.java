package io.rollcall.server.registry.compose;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.record.Footprint;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.platform.memory.HeapBudget;
import io.rollcall.server.platform.memory.Share;
import io.rollcall.server.registry.view.RegistryView;
import io.rollcall.server.registry.view.ViewTable;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The instances of each fallback again, marked with their {@link Origin}. Changes arrive under the publisher's lock, so a
 * lent view never lags behind the fallback's own. Any thread may read.
 *
 * <p>With {@code fallback-except-persistent}, this is the one place that omits the persistent entries of a source.
 */
final class LentViews {
    private final HeapBudget budget;
    private final boolean omitsPersistent;
    private final ViewTable views;

    /** The heap of each marked instance, until it leaves the deltas. */
    private final Map<InstanceKey, Long> markedBytes = new HashMap<>();

    LentViews(HeapBudget budget, boolean omitsPersistent) {
        this.budget = budget;
        this.omitsPersistent = omitsPersistent;
        this.views = new ViewTable(budget);
    }

    /** Adds the change of a remote's copy, which has its {@link Origin} already. */
    void addCopy(Namespace namespace, LiveInstance copy) {
        if (!omits(namespace, copy)) {
            views.add(namespace, copy);
        }
    }

    /** Returns whether borrowers must not get the instance, and removes it if it was ephemeral before. */
    private boolean omits(Namespace namespace, LiveInstance changed) {
        if (!omitsPersistent || !changed.kind().isPersistent()) {
            return false;
        }
        LiveInstance before = views.current(namespace).get(changed.key());
        if (before != null) {
            views.add(namespace, before.deleted(changed.lastUpdatedMillis()));
        }
        return true;
    }

    void add(Namespace namespace, LiveInstance own) {
        if (omits(namespace, own)) {
            return;
        }
        LiveInstance lent = own.withEncoded(Origin.marked(own.encoded().instance()));
        views.add(namespace, lent);
        long bytes = Footprint.of(lent.key(), lent.encoded());
        budget.take(Share.REGISTRY, bytes - Objects.requireNonNullElse(markedBytes.put(lent.key(), bytes), 0L));
    }

    void dropFromDeltas(Namespace namespace, List<InstanceKey> keys) {
        views.dropFromDeltas(namespace, keys);
        RegistryView view = views.current(namespace);
        for (InstanceKey key : keys) {
            if (view.get(key) == null) {
                budget.giveBack(Share.REGISTRY, Objects.requireNonNullElse(markedBytes.remove(key), 0L));
            }
        }
    }

    void addPending() {
        views.updateAll();
    }

    RegistryView current(Namespace namespace) {
        return views.current(namespace);
    }

    Collection<RegistryView> all() {
        return views.all().values();
    }
}
