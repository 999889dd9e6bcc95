package io.rollcall.replication.sim.scenario;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.replication.record.InstanceRecord;
import io.rollcall.replication.replica.Replica;

/** Removes a record from a replica without its knowledge, which production code cannot do. */
final class BrokenMemory {
    private BrokenMemory() {}

    /** Removes a live record whose home is another node; returns whether there was one. */
    static boolean lose(Replica replica, InstanceKey key) {
        InstanceRecord held = replica.parts().state.table().live(key);
        if (held == null || held.version().home().equals(replica.self())) {
            return false;
        }
        replica.parts().merger.drop(held);
        return true;
    }
}
