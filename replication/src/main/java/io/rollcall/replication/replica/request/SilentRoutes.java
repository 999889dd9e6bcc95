package io.rollcall.replication.replica.request;

import io.rollcall.replication.lease.Evictor;
import io.rollcall.replication.lease.Lease;
import io.rollcall.replication.lease.RenewalRoute;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.replica.state.HomeHolds;
import io.rollcall.replication.replica.state.ReplicaState;
import io.rollcall.replication.replica.state.SilentHomes;
import java.time.Duration;
import java.util.OptionalLong;

/**
 * Finds the expired leases that must not end, because their renewals may go to a silent node: the client waits for that
 * node, or reaches it across a split. Guarded by the {@code Replica}'s lock.
 */
public record SilentRoutes(ReplicaState state, SilentHomes silentHomes, HomeHolds holds) implements Evictor.Sparing {
    /**
     * A route counts if it was used within this many leases before the silence. A client that picks one of three nodes
     * for each of its 30 renewals in that time omits a given node once in 200,000 times.
     */
    private static final int RECENT_LEASES = 10;

    /** A client that first came during the silence has moved here once it has renewed for this many leases. */
    private static final int MOVED_AFTER_LEASES = 2;

    /** A client that still renews here this long after the request to move has stayed. */
    private static final Duration MOVE_TIME = Duration.ofMinutes(1);

    @Override
    public boolean maySpareAny() {
        return silentHomes.hasRecentSilence();
    }

    @Override
    public boolean spares(Lease lease) {
        return isWithinLimit(lease)
                && (mayHaveMoved(lease)
                        || mayLackRoutes(lease)
                        || lease.routes().stream().anyMatch(route -> spares(lease, route)));
    }

    @Override
    public boolean postpones(Lease lease) {
        return isWithinLimit(lease) && holds.isHeldForFormerHome(lease);
    }

    /** Nodes that fall silent or stop again and again must not keep a dead instance. */
    private boolean isWithinLimit(Lease lease) {
        return state.now() - lease.dueAt() < state.settings().silentHome().toNanos();
    }

    /** A node that started during a silence cannot know whether an older instance has used the silent node. */
    private boolean mayLackRoutes(Lease lease) {
        return lease.arrival() == null && silentHomes.hasStartedInSilence(lease.renewalWithinNanos());
    }

    /** Whether the renewals ended around this node's request to move. A client that moves does not report that. */
    private boolean mayHaveMoved(Lease lease) {
        SilentHomes.MoveRequests asked = silentHomes.moveRequests();
        long renewedAt = state.leases().lastRenewal(lease);
        return asked != null
                && asked.firstAt() - renewedAt <= lease.duration().toNanos()
                && renewedAt - asked.lastAt() < MOVE_TIME.toNanos()
                && silentHomes.hasSilentPeer(lease.renewalWithinNanos());
    }

    private boolean spares(Lease lease, RenewalRoute route) {
        return spares(lease, route, route.node())
                || (route.standsForAllPeers() && silentHomes.peers().anyMatch(peer -> spares(lease, route, peer)));
    }

    private boolean spares(Lease lease, RenewalRoute route, NodeId through) {
        // After a split, the next renewal must arrive first: the other side does not report those that it received.
        OptionalLong silence = silentHomes.silentSince(through, lease.renewalWithinNanos());
        if (silence.isEmpty()) {
            return false;
        }
        long silentSince = silence.getAsLong();
        long renewedSince = state.leases().lastRenewal(lease) - route.lastAt();
        if (lease.isRenewedOnlyByEurekaPeers(lease.renewedAt())) {
            // A Eureka server sends each renewal to every node.
            return renewedSince <= 0;
        }
        long duration = lease.duration().toNanos();
        return route.firstAt() <= silentSince
                ? silentSince - route.lastAt() <= RECENT_LEASES * duration
                : renewedSince < MOVED_AFTER_LEASES * duration;
    }
}
