package io.rollcall.replication.replica.state;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.replication.record.RecordTable;
import io.rollcall.replication.record.RegistryRecord;
import io.rollcall.replication.replica.values.OperatorValue;
import io.rollcall.replication.replica.values.Piece;
import io.rollcall.replication.replica.values.ValueTable;
import org.jspecify.annotations.Nullable;

/** Passes the events of single instances to a listener, if there is one. Guarded by the {@code Replica}'s lock. */
public final class InstanceEvents implements RecordTable.Observer, ValueTable.Listener {
    private @Nullable InstanceEventListener listener;

    public void setListener(InstanceEventListener newListener) {
        listener = newListener;
    }

    /** Runs a step without events, because its changes happened before the restart. */
    public void muted(Runnable step) {
        InstanceEventListener before = listener;
        listener = null;
        try {
            step.run();
        } finally {
            listener = before;
        }
    }

    @Override
    public void replaced(@Nullable RegistryRecord before, @Nullable RegistryRecord now) {
        RegistryRecord changed = now == null ? before : now;
        if (listener != null && changed != null && !Piece.isPiece(changed.key())) {
            listener.replaced(before, now);
        }
    }

    void counted(ReplicationCounter event, InstanceKey key) {
        if (listener != null) {
            listener.counted(event, key);
        }
    }

    @Override
    public void valueChanged(InstanceKey key, OperatorValue value, boolean counts, RegistryRecord write) {
        if (listener != null) {
            listener.valueChanged(key, value, counts, write);
        }
    }
}
