package io.rollcall.replication.replica;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.replication.lease.Lease;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.replica.state.HomeHolds;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.replication.replica.state.ReplicaState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Reports when instances last renewed, and whether directly or through Eureka servers. Any thread may call it. */
public final class LeaseReport {
    private final ReplicaState state;
    private final HomeHolds holds;

    LeaseReport(ReplicaState state, HomeHolds holds) {
        this.holds = holds;
        this.state = state;
    }

    /**
     * Returns when an instance was last known to be alive, in milliseconds since the epoch by this node's clock. For a
     * persistent entry, this is when it began.
     */
    public long renewedAtMillis(Lease lease) {
        return lease.isPermanent()
                ? lease.registeredAtMillis()
                : state.wallMillis()
                        - Duration.ofNanos(state.clock().realTimeSince(aliveAt(lease)))
                                .toMillis();
    }

    /** Returns the time since an instance was last known to be alive, with this node's pauses; zero for a persistent entry. */
    public Duration sinceRenewal(Lease lease) {
        if (lease.isPermanent()) {
            return Duration.ZERO;
        }
        long renewal = state.leases().lastRenewal(lease);
        long vouch = recordedHome(lease).map(this::aliveAt).orElse(0L);
        long since = state.clock().realTimeSince(Math.max(vouch, renewal));
        if (renewal != lease.renewedAt()) {
            // A doubled lease dates its renewals ahead, but not its registration.
            since = Math.min(since, TimeUnit.MILLISECONDS.toNanos(state.wallMillis() - lease.registeredAtMillis()));
        }
        return Duration.ofNanos(Math.max(since, 0));
    }

    /** How long a lease lasts after a renewal. */
    public Duration lifetime(Lease lease) {
        return state.leases().lifetime(lease);
    }

    /** Whether this node itself has received a renewal or a registration within this running time. */
    public boolean isRenewedHereWithin(Lease lease, Duration time) {
        return lease.isHeard(state.now())
                && !lease.isUnconfirmed()
                && state.now() - state.leases().lastRenewal(lease) <= time.toNanos();
    }

    /** Returns the rest of a lease in running time, the full duration for a persistent entry. */
    public Duration remaining(Lease lease) {
        if (lease.isPermanent()) {
            return lease.duration();
        }
        LiveInstance listed = state.live().listed(lease.key());
        long end = recordedHome(lease)
                .filter(state.stays()::has)
                .map(home -> listed == null ? state.stays().aliveUntil(home, lease) : holds.aliveUntil(home, listed))
                .orElseGet(() -> aliveAt(lease) + lease.duration().toNanos());
        return Duration.ofNanos(Math.max(end - state.now(), 0));
    }

    /** Returns the running time that has passed since another node last confirmed that its instances are alive. */
    public Duration sinceVouch(NodeId home) {
        return Duration.ofNanos(state.now() - state.vouches().vouchedAt(home));
    }

    private long aliveAt(Lease lease) {
        return Math.max(recordedHome(lease).map(this::aliveAt).orElse(0L), lease.renewedAt());
    }

    private long aliveAt(NodeId home) {
        return state.stays().has(home)
                ? state.stays().beganAt(home)
                : state.vouches().vouchedAt(home);
    }

    /**
     * Returns the home of an instance if it is another node. Only the home knows when the instance renewed; this node
     * knows when the home last vouched for it. Empty for a remembered instance, whose lease no node keeps.
     */
    public Optional<NodeId> otherHome(Lease lease) {
        return recordedHome(lease).filter(home -> !state.stays().has(home));
    }

    /** Like {@link #otherHome}, but also for a remembered instance. */
    public Optional<NodeId> recordedHome(Lease lease) {
        return lease.isHome() || lease.isPermanent()
                ? Optional.empty()
                : Optional.ofNullable(state.table().live(lease.key()))
                        .map(record -> record.version().home());
    }

    /** Whether the renewals of an instance reach this node only through Eureka servers. */
    public boolean isRenewedOnlyByEurekaPeers(Lease lease) {
        return lease.isRenewedOnlyByEurekaPeers(state.now());
    }

    /** Counts the listed instances whose renewals reach this node only through Eureka servers. Beside them, it examines all. */
    public int renewedOnlyByEurekaPeers() {
        if (!state.leases().hasHeardEurekaPeer()) {
            return 0;
        }
        long now = state.now();
        return (int) state.live().allListed().stream()
                .filter(instance -> instance.lease().isRenewedOnlyByEurekaPeers(now))
                .count();
    }

    /** Returns the instances whose home is this node, except those that only Eureka servers renew. */
    public List<InstanceKey> ownInstances() {
        long now = state.now();
        return state.leases().all().stream()
                .filter(lease -> !lease.isRenewedOnlyByEurekaPeers(now))
                .map(Lease::key)
                .toList();
    }
}
