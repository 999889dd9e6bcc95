package io.rollcall.server.registry.health;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Stored verdicts, shared by all nodes of a test. */
final class SharedVerdicts implements VerdictStore {
    private final Map<InstanceKey, InstanceStatus> stored = new HashMap<>();
    /** All published verdicts, in order. */
    final List<String> published = new ArrayList<>();

    /** Whether publishing fails. */
    boolean failing;

    @Override
    public @Nullable InstanceStatus get(InstanceKey key) {
        return stored.get(key);
    }

    @Override
    public void put(InstanceKey key, @Nullable InstanceStatus verdict) {
        if (failing) {
            throw new IllegalStateException("planted");
        }
        published.add(key.id() + " " + verdict);
        set(key, verdict);
    }

    void set(InstanceKey key, @Nullable InstanceStatus verdict) {
        if (verdict == null) {
            stored.remove(key);
        } else {
            stored.put(key, verdict);
        }
    }
}
