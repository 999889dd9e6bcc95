package io.rollcall.replication.sim.rules;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.replication.record.InstanceRecord;
import io.rollcall.replication.record.RegistryRecord;
import io.rollcall.replication.sim.NodeLife;
import org.jspecify.annotations.Nullable;

/** Access to a node's state that only tests need. */
public final class Inspection {
    private Inspection() {}

    /** Returns the record of an instance, live or a tombstone; null if there is none. */
    public static @Nullable InstanceRecord instance(NodeLife life, InstanceKey key) {
        for (RegistryRecord record : life.replica().protocol().records()) {
            if (record instanceof InstanceRecord instance && record.key().equals(key)) {
                return instance;
            }
        }
        return null;
    }
}
