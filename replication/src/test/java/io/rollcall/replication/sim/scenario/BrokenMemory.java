package io.rollcall.replication.sim.scenario;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.replication.record.InstanceRecord;
import io.rollcall.replication.record.RecordTable;
import io.rollcall.replication.record.RegistryRecord;
import io.rollcall.replication.replica.Replica;
import java.lang.reflect.Field;
import java.lang.reflect.Method;

/** Removes a record from a replica without its knowledge, which production code cannot do. */
final class BrokenMemory {
    private BrokenMemory() {}

    /** Removes a live record whose home is another node; returns whether there was one. */
    static boolean lose(Replica replica, InstanceKey key) {
        try {
            InstanceRecord held = ((RecordTable) field(replica, "table")).live(key);
            if (held == null || held.version().home().equals(replica.self())) {
                return false;
            }
            Object merger = field(field(replica.protocol(), "reconciler"), "merger");
            Method drop = merger.getClass().getDeclaredMethod("drop", RegistryRecord.class);
            drop.setAccessible(true);
            drop.invoke(merger, held);
            return true;
        } catch (ReflectiveOperationException changed) {
            throw new LinkageError("the fields of the replica have changed", changed);
        }
    }

    private static Object field(Object of, String name) throws ReflectiveOperationException {
        Field field = of.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field.get(of);
    }
}
