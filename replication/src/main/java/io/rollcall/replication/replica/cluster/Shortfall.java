package io.rollcall.replication.replica.cluster;

import io.rollcall.replication.record.Footprint;
import io.rollcall.replication.record.RecordTable;
import io.rollcall.replication.record.RegistryRecord;
import io.rollcall.replication.replica.state.GrowthLimits;
import java.util.function.Supplier;

/**
 * The records of peers for which this node's heap has no room. A write that was left out must not count as merged,
 * because the node would then take its record for deleted. A later pull brings it again.
 *
 * <p>Guarded by the {@code Replica}'s lock; any thread may read the results.
 */
public final class Shortfall {
    private final RecordTable table;
    private final Supplier<GrowthLimits> admission;
    private long bytesOfRunningPull;
    private volatile long bytes;
    private volatile boolean sinceFirstSync;

    public Shortfall(RecordTable table, Supplier<GrowthLimits> admission) {
        this.table = table;
        this.admission = admission;
    }

    /** Whether a record may be merged. One that adds nothing always may, so cancels make room. */
    public boolean fits(RegistryRecord arriving) {
        return lacking(arriving) == 0;
    }

    /** The same for a record of a pull, which counts those that it leaves out. */
    public boolean fitsIntoPull(RegistryRecord arriving) {
        long lacking = lacking(arriving);
        bytesOfRunningPull += lacking;
        return lacking == 0;
    }

    private long lacking(RegistryRecord arriving) {
        RegistryRecord stored = table.counterpart(arriving);
        long added = Footprint.of(arriving) - Footprint.of(stored);
        boolean grows = added > 0 && (stored == null || arriving.isNewerThan(stored));
        return grows && !admission.get().admitsFromPeer(added) ? added : 0;
    }

    public boolean isPullIncomplete() {
        return bytesOfRunningPull > 0;
    }

    public void pullEnded(boolean wasFirstSync) {
        sinceFirstSync = isPullIncomplete() && (sinceFirstSync || wasFirstSync);
        bytes = bytesOfRunningPull;
        bytesOfRunningPull = 0;
    }

    public void pullAbandoned() {
        bytesOfRunningPull = 0;
    }

    /** The estimated heap of the records that the last pull left out; 0 if it was complete. */
    public long bytes() {
        return bytes;
    }

    /** Whether every pull since the start, including the first sync, has left out records for lack of heap. */
    public boolean isSinceFirstSync() {
        return sinceFirstSync;
    }
}
