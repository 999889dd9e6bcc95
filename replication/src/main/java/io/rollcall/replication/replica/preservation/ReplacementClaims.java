package io.rollcall.replication.replica.preservation;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.replication.lease.Arrival;
import io.rollcall.replication.lease.Lease;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.replica.cluster.ClusterStatus;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.replication.replica.state.ReplicaState;
import io.rollcall.replication.wire.FromPeer;
import io.rollcall.replication.wire.PeerAnswer;
import io.rollcall.replication.wire.PeerAnswer.ClaimResults;
import io.rollcall.replication.wire.PeerAnswer.ClaimResults.ClaimResult;
import io.rollcall.replication.wire.PeerRequest.Claims;
import io.rollcall.replication.wire.PeerRequest.Claims.Claim;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Asks the home of an instance whether it renews and counts as a replacement, and answers such claims. A vouch does not
 * tell: it also covers the instances that the home holds. Guarded by the {@code Replica}'s lock.
 */
public final class ReplacementClaims {
    private static final int MAX_BATCH = 2_000;

    /** Bounds of the time after which an unproven instance is claimed again. */
    private static final Duration SHORTEST_RETRY = Duration.ofMillis(400);

    private static final Duration LONGEST_RETRY = Duration.ofMinutes(1);

    private final ReplicaState state;
    private final ClusterStatus cluster;
    private BiConsumer<NodeId, Claims> sender = (home, claims) -> ended(home, claims, null);

    /** The claims of the present round, by home. */
    private final TreeMap<NodeId, List<Claim>> unsent = new TreeMap<>();

    /** Homes with a request in flight. Each has at most one. */
    private final Set<NodeId> asked = new HashSet<>();

    /** Results that arrived since the last round. They count for one round only. */
    private final Map<Asked, ClaimResult> answered = new HashMap<>();

    private final Map<InstanceKey, Long> retryAt = new HashMap<>();

    private record Asked(InstanceKey key, boolean asReplacement) {
        Asked(Claim claim) {
            this(claim.key(), !claim.within().isZero());
        }
    }

    public ReplacementClaims(ReplicaState state, ClusterStatus cluster) {
        this.state = state;
        this.cluster = cluster;
    }

    // At the node that holds instances

    /** Sets the receiver of claims for another home. It must return quickly, and end each with {@link #ended}. */
    public void onClaims(BiConsumer<NodeId, Claims> newSender) {
        sender = newSender;
    }

    /** Returns the result on a listed instance. If it is null, the home is asked, and a later round has the result. */
    @Nullable
    ClaimResult ask(Claim claim) {
        NodeId home = state.table().requireInstance(claim.key()).version().home();
        if (home.equals(state.table().self())) {
            return judge(home, claim);
        }
        ClaimResult result = answered.get(new Asked(claim));
        if (result != null) {
            return result;
        }
        if (retryAt.containsKey(claim.key()) || !cluster.isAlive(home)) {
            return ClaimResult.UNPROVEN;
        }
        List<Claim> batch = unsent.computeIfAbsent(home, first -> new ArrayList<>());
        if (batch.size() < MAX_BATCH) {
            batch.add(claim);
        }
        return null;
    }

    /** Sends the claims of this round, and forgets its results. */
    void endRound() {
        long now = state.now();
        answered.clear();
        retryAt.values().removeIf(at -> at <= now);
        unsent.forEach((home, claims) -> {
            if (asked.add(home)) {
                sender.accept(home, new Claims(claims));
            }
        });
        unsent.clear();
    }

    /** Processes the answer of a home to these claims; null if there is none. */
    public void ended(NodeId home, Claims claims, @Nullable FromPeer<PeerAnswer> answer) {
        asked.remove(home);
        List<ClaimResult> results = answer == null ? List.of() : ((ClaimResults) answer.message()).results();
        for (int i = 0; i < claims.claims().size(); i++) {
            Claim claim = claims.claims().get(i);
            ClaimResult result = results.size() == claims.claims().size() ? results.get(i) : ClaimResult.UNPROVEN;
            if (result == ClaimResult.UNPROVEN) {
                retryLater(claim.key());
            } else {
                answered.put(new Asked(claim), result);
            }
        }
    }

    /** The longer an instance is overdue with its proof, the longer it leaves its turn to others. */
    private void retryLater(InstanceKey key) {
        LiveInstance instance = state.live().listed(key);
        if (instance != null) {
            long now = state.now();
            long overdue = now
                    - instance.lease().arrivedAt()
                    - instance.lease().duration().toNanos();
            retryAt.put(key, now + Math.max(SHORTEST_RETRY.toNanos(), Math.min(overdue / 4, LONGEST_RETRY.toNanos())));
        }
    }

    // At the home

    public ClaimResults judge(NodeId claimant, Claims claims) {
        return new ClaimResults(
                claims.claims().stream().map(claim -> judge(claimant, claim)).toList());
    }

    private ClaimResult judge(NodeId claimant, Claim claim) {
        LiveInstance instance = state.live().listed(claim.key());
        if (instance == null || instance.status() != InstanceStatus.UP || !hasRenewedForALease(instance.lease())) {
            return ClaimResult.UNPROVEN;
        }
        Arrival arrival = instance.lease().arrival();
        return arrival != null && state.now() - arrival.at() <= claim.within().toNanos() && arrival.grantTo(claimant)
                ? ClaimResult.GRANTED
                : ClaimResult.REFUSED;
    }

    private boolean hasRenewedForALease(Lease lease) {
        long renewed = state.leases().lastRenewal(lease);
        return lease.isHome()
                && renewed - lease.arrivedAt() >= lease.duration().toNanos()
                && state.now() - renewed <= lease.renewalWithinNanos();
    }
}
