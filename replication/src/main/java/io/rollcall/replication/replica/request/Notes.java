package io.rollcall.replication.replica.request;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.replication.record.OverrideRecord;
import io.rollcall.replication.record.RecordTable;
import io.rollcall.replication.record.RegistryRecord;
import io.rollcall.replication.replica.cluster.NodeIdentity;
import io.rollcall.replication.replica.state.InstancePublisher;
import io.rollcall.replication.replica.state.LiveInstances;
import io.rollcall.replication.replica.state.PersistentKeys;
import io.rollcall.replication.replica.state.RecordWriter;
import io.rollcall.replication.replica.state.ReplicaState;
import io.rollcall.replication.replica.values.Piece;
import org.jspecify.annotations.Nullable;

/** The health check's notes of keys with a persistent entry. */
public record Notes(ReplicaState state, InstancePublisher publisher, RecordWriter writer, NodeIdentity identity) {
    public static RecordTable.Observer observer(LiveInstances live, PersistentKeys persistent) {
        return (before, now) -> {
            RegistryRecord changed = now == null ? before : now;
            if (changed != null
                    && !Piece.isPiece(changed.key())
                    && status(before) != status(now)
                    && (live.get(changed.key()) == null || persistent.isPersistent(changed.key()))) {
                persistent.noteChanged(changed.key());
            }
        };
    }

    private static @Nullable InstanceStatus status(@Nullable RegistryRecord record) {
        return record instanceof OverrideRecord override ? override.status() : null;
    }

    public void note(InstanceKey key, @Nullable InstanceStatus status) {
        if (identity.fenced() != null || state.table().overrideStatus(key) == status) {
            return;
        }
        boolean isPersistent = state.persistent().isPersistent(key);
        // No check finds OUT_OF_SERVICE. The drain of a released entry can arrive before or after its release.
        if (state.table().overrideStatus(key) == InstanceStatus.OUT_OF_SERVICE
                && (!isPersistent || state.table().live(key) != null)) {
            return;
        }
        if (status != null && isPersistent) {
            writer.writeOverride(key, status);
        } else if (status == null && (isPersistent || state.table().live(key) == null)) {
            writer.withdrawOverride(key);
        } else {
            return;
        }
        // An ephemeral instance of the key stays live until it is superseded.
        publisher.overrideChanged(key);
    }
}
