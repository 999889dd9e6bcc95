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
 */
final class LentViews {
    private final HeapBudget budget;
    private final ViewTable views;

    /** The heap of each marked instance, until it leaves the deltas. */
    private final Map<InstanceKey, Long> markedBytes = new HashMap<>();

    LentViews(HeapBudget budget) {
        this.budget = budget;
        this.views = new ViewTable(budget);
    }

    void add(Namespace namespace, LiveInstance own) {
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
