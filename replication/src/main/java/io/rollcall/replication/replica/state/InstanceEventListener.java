package io.rollcall.replication.replica.state;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.replication.record.RecordTable;

/**
 * Receives what happens to single instances, for people who ask later. Called under the {@code Replica}'s lock, so it
 * must return quickly. A renewal is no event.
 */
public interface InstanceEventListener extends RecordTable.Observer {
    /** Reports an event that concerns one instance. An event that causes a write is reported before the write. */
    void counted(ReplicationCounter event, InstanceKey key);
}
