package io.rollcall.server.registry.health;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import org.jspecify.annotations.Nullable;

/** The stored health statuses, replicated to all nodes. Called on the loop, so it must answer from memory. */
public interface HealthStore {
    @Nullable
    InstanceStatus get(InstanceKey key);

    /** Stores UP or DOWN; null removes the health status. */
    void put(InstanceKey key, @Nullable InstanceStatus healthStatus);
}
