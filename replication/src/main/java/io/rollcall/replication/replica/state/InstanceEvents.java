package io.rollcall.replication.replica.state;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.replication.record.InstanceRecord;
import io.rollcall.replication.record.RecordTable;
import io.rollcall.replication.record.RegistryRecord;
import io.rollcall.replication.replica.state.InstanceEventListener.Cause;
import io.rollcall.replication.replica.state.InstanceEventListener.Departure;
import io.rollcall.replication.replica.values.OperatorValue;
import io.rollcall.replication.replica.values.Piece;
import io.rollcall.replication.replica.values.ValueTable;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Passes the events of single instances to the listeners. Guarded by the {@code Replica}'s lock. */
public final class InstanceEvents implements RecordTable.Observer, ValueTable.Listener {
    private List<InstanceEventListener> listeners = List.of();

    public void addListener(InstanceEventListener listener) {
        listeners = Stream.concat(listeners.stream(), Stream.of(listener)).toList();
    }

    /** Runs a step without events, because its changes happened before the restart. */
    public void muted(Runnable step) {
        List<InstanceEventListener> before = listeners;
        listeners = List.of();
        try {
            step.run();
        } finally {
            listeners = before;
        }
    }

    @Override
    public void replaced(@Nullable RegistryRecord before, @Nullable RegistryRecord now) {
        RegistryRecord changed = now == null ? before : now;
        boolean isHold = now instanceof InstanceRecord record && record.changesOnlyHoldOf(before);
        if (changed != null && !isHold && !Piece.isPiece(changed.key())) {
            listeners.forEach(each -> each.replaced(before, now));
        }
    }

    public void counted(ReplicationCounter event, InstanceKey key) {
        listeners.forEach(each -> each.counted(event, key));
    }

    public void renewedThroughPeer(InstanceKey key) {
        listeners.forEach(each -> each.renewedThroughPeer(key));
    }

    void departed(LiveInstance last, Cause cause, @Nullable InstanceRecord tombstone, boolean wasListed) {
        boolean isTimeout = cause == Cause.EXPIRED || cause == Cause.HIDDEN || cause == Cause.ORPHANED;
        Cause exact = isTimeout && last.isRemembered() ? Cause.NOT_RETURNED : cause;
        Departure departure = new Departure(last, exact, tombstone, wasListed);
        listeners.forEach(each -> each.departed(departure));
    }

    @Override
    public void valueChanged(InstanceKey key, OperatorValue value, boolean counts, RegistryRecord write) {
        listeners.forEach(each -> each.valueChanged(key, value, counts, write));
    }
}
