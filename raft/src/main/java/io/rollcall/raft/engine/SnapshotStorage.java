package io.rollcall.raft.engine;

import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.jspecify.annotations.Nullable;

/**
 * Remembers that there is no snapshot yet. The engine asks for the latest one with each entry, and would search the
 * directory each time.
 */
public final class SnapshotStorage extends SimpleStateMachineStorage {
    private volatile boolean isEmpty;

    @Override
    public @Nullable SingleFileSnapshotInfo getLatestSnapshot() {
        return isEmpty ? null : super.getLatestSnapshot();
    }

    @Override
    public @Nullable SingleFileSnapshotInfo loadLatestSnapshot() {
        SingleFileSnapshotInfo found = super.loadLatestSnapshot();
        isEmpty = found == null;
        return found;
    }

    @Override
    public SingleFileSnapshotInfo updateLatestSnapshot(SingleFileSnapshotInfo info) {
        SingleFileSnapshotInfo latest = super.updateLatestSnapshot(info);
        isEmpty = false;
        return latest;
    }
}
