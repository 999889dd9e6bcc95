package io.rollcall.server.registry.view;

import io.rollcall.client.model.ActionType;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.replication.replica.state.LiveInstance;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Changes of different instances, by application and sorted by id. One batch replaces each block once, however many of
 * its instances changed.
 */
record ChangeBatch(Map<String, List<LiveInstance>> shown, Map<String, List<LiveInstance>> gone, int size) {
    private static final Comparator<LiveInstance> BY_ID =
            Comparator.comparing(instance -> instance.key().id());

    /** @param changes at most one for each key */
    static ChangeBatch of(Collection<LiveInstance> changes) {
        ChangeBatch batch = new ChangeBatch(new HashMap<>(), new HashMap<>(), changes.size());
        for (LiveInstance changed : changes) {
            (changed.action() == ActionType.DELETED ? batch.gone : batch.shown)
                    .computeIfAbsent(changed.key().app(), unseen -> new ArrayList<>())
                    .add(changed);
        }
        batch.shown.values().forEach(instances -> instances.sort(BY_ID));
        batch.gone.values().forEach(instances -> instances.sort(BY_ID));
        return batch;
    }

    /** Returns the ids of those instances whose application is in {@code index}. */
    static Map<String, Set<String>> ids(Map<String, List<LiveInstance>> changes, ApplicationIndex index) {
        Map<String, Set<String>> ids = new HashMap<>();
        changes.forEach((application, instances) -> {
            if (index.get(application) != null) {
                Set<String> names = new HashSet<>();
                instances.forEach(instance -> names.add(instance.key().id()));
                ids.put(application, names);
            }
        });
        return ids;
    }

    static Map<String, Set<String>> ids(Collection<InstanceKey> keys) {
        Map<String, Set<String>> ids = new HashMap<>();
        keys.forEach(
                key -> ids.computeIfAbsent(key.app(), unseen -> new HashSet<>()).add(key.id()));
        return ids;
    }
}
