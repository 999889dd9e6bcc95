package io.rollcall.replication.replica.request;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.replication.lease.Lease;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * Counts consecutive renewals at this node of instances whose home is another node. An instance that keeps renewing
 * here has moved. One that renews here occasionally is distributed by a load balancer, and keeps its home. Guarded by
 * the {@code Replica}'s lock.
 */
final class HomeMigration {
    /** After this number of consecutive renewals, each in time, an instance has settled here. */
    private static final int RENEWALS = 8;

    /** An instance that renews less often than this keeps its home. */
    private static final Duration FORGOTTEN_AFTER = Duration.ofMinutes(11);

    private long lastTick;
    private final Map<InstanceKey, Run> runs = new HashMap<>();

    private record Run(int renewals, long last) {}

    /** Records a renewal, and returns whether the instance has now settled here. */
    boolean renewed(Lease lease, long now) {
        Run run = runs.merge(
                lease.key(),
                new Run(1, now),
                (before, one) ->
                        now - before.last <= lease.renewalWithinNanos() ? new Run(before.renewals + 1, now) : one);
        if (run.renewals < RENEWALS) {
            return false;
        }
        runs.remove(lease.key());
        return true;
    }

    void tick(long now) {
        if (now - lastTick > FORGOTTEN_AFTER.toNanos()) {
            lastTick = now;
            runs.values().removeIf(run -> now - run.last > FORGOTTEN_AFTER.toNanos());
        }
    }
}
