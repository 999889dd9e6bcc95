package io.rollcall.server.registry.health;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Stored health statuses, shared by all nodes of a test. */
final class SharedHealth implements HealthStore {
    private final Map<InstanceKey, InstanceStatus> stored = new HashMap<>();
    /** All published health statuses, in order. */
    final List<String> published = new ArrayList<>();

    /** Whether publishing fails. */
    boolean failing;

    @Override
    public @Nullable InstanceStatus get(InstanceKey key) {
        return stored.get(key);
    }

    @Override
    public void put(InstanceKey key, @Nullable InstanceStatus healthStatus) {
        if (failing) {
            throw new IllegalStateException("planted");
        }
        published.add(key.id() + " " + healthStatus);
        set(key, healthStatus);
    }

    void set(InstanceKey key, @Nullable InstanceStatus healthStatus) {
        if (healthStatus == null) {
            stored.remove(key);
        } else {
            stored.put(key, healthStatus);
        }
    }
}
