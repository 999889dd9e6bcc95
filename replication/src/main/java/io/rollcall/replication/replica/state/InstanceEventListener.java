package io.rollcall.replication.replica.state;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.replication.record.RecordTable;
import io.rollcall.replication.record.RegistryRecord;
import io.rollcall.replication.replica.values.OperatorValue;
import org.jspecify.annotations.Nullable;

/**
 * Receives what happens to single instances, for people who ask later. Called under the {@code Replica}'s lock, so it
 * must return quickly. A renewal is no event.
 */
public interface InstanceEventListener extends RecordTable.Observer {
    /** Reports an event that concerns one instance. An event that causes a write is reported before the write. */
    void counted(ReplicationCounter event, InstanceKey key);

    /** Reports that a value of an operator counts now, or that its name has no value any more. */
    default void valueChanged(InstanceKey key, OperatorValue value, boolean counts, RegistryRecord write) {}

    /** Returns a listener that calls this one, and then the other. */
    default InstanceEventListener andThen(InstanceEventListener second) {
        InstanceEventListener first = this;
        return new InstanceEventListener() {
            @Override
            public void counted(ReplicationCounter event, InstanceKey key) {
                first.counted(event, key);
                second.counted(event, key);
            }

            @Override
            public void replaced(@Nullable RegistryRecord before, @Nullable RegistryRecord now) {
                first.replaced(before, now);
                second.replaced(before, now);
            }

            @Override
            public void valueChanged(InstanceKey key, OperatorValue value, boolean counts, RegistryRecord write) {
                first.valueChanged(key, value, counts, write);
                second.valueChanged(key, value, counts, write);
            }
        };
    }
}
