package io.rollcall.replication.replica.state;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.replication.record.RecordTable;
import io.rollcall.replication.record.RegistryRecord;
import org.jspecify.annotations.Nullable;

/** Passes the events of single instances to a listener, if there is one. Guarded by the {@code Replica}'s lock. */
public final class InstanceEvents implements RecordTable.Observer {
    private @Nullable InstanceEventListener listener;

    public void setListener(InstanceEventListener newListener) {
        listener = newListener;
    }

    @Override
    public void replaced(@Nullable RegistryRecord before, @Nullable RegistryRecord now) {
        if (listener != null) {
            listener.replaced(before, now);
        }
    }

    void counted(ReplicationCounter event, InstanceKey key) {
        if (listener != null) {
            listener.counted(event, key);
        }
    }
}
