package io.rollcall.server.registry.history;

import io.rollcall.client.model.InstanceKey;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * An index of the most recently changed instances of each application. Without it, a query for one application would
 * search the whole history and block writes meanwhile. The lock of {@link InstanceHistory} guards it.
 */
final class RecentInstances {
    private final long mostApplications;
    private final int mostInstances;
    /** In the order of use. */
    private final Map<String, Deque<InstanceKey>> applications = new LinkedHashMap<>(16, 0.75f, true);

    /** @param mostInstances for each application */
    RecentInstances(long mostApplications, int mostInstances) {
        this.mostApplications = mostApplications;
        this.mostInstances = mostInstances;
    }

    void add(InstanceKey key) {
        Deque<InstanceKey> keys = applications.computeIfAbsent(key.app(), app -> new ArrayDeque<>());
        keys.remove(key);
        if (keys.size() == mostInstances) {
            keys.removeFirst();
        }
        keys.addLast(key);
        if (applications.size() > mostApplications) {
            applications.remove(applications.keySet().iterator().next());
        }
    }

    void remove(InstanceKey key) {
        Deque<InstanceKey> keys = applications.get(key.app());
        if (keys != null && keys.remove(key) && keys.isEmpty()) {
            applications.remove(key.app());
        }
    }

    /** Returns the oldest first. */
    List<InstanceKey> of(String app) {
        Deque<InstanceKey> keys = applications.get(app);
        return keys == null ? List.of() : List.copyOf(keys);
    }

    List<String> applications() {
        return List.copyOf(applications.keySet());
    }
}
