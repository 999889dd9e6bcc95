package io.rollcall.replication.replica.state;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.replication.lease.ActiveClock;
import io.rollcall.replication.lease.Lease;
import io.rollcall.replication.lease.LeaseBook;
import io.rollcall.replication.lease.Vouches;
import io.rollcall.replication.record.InstanceRecord;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.record.Vector;
import io.rollcall.replication.wire.HomeReport;
import io.rollcall.replication.wire.RememberedHome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Predicate;

/**
 * The homes that the cluster knows only from last lists, because no running node has heard their last beats. Their
 * instances are <i>remembered</i>, and are listed for a <i>stay</i>: one lease or the rest of a long lease, from the moment
 * when the first node that remembers the home answers reads. Each pull brings the stays of a peer, so nodes list the same.
 *
 * <p>A stay is neither a vouch nor a renewal. So it makes no home alive, and refutes no removal.
 *
 * <p>Guarded by the replica's lock, but any thread may ask about one home or lease. Times are nanoseconds of the
 * {@link ActiveClock}.
 */
public final class Stays {
    private static final long NOT_YET = Long.MAX_VALUE;

    /** Dates the vouches of a remembered home back, so that it counts neither as alive nor as just stopped. */
    private static final long NOT_ALIVE_NANOS = Duration.ofSeconds(15).toNanos();

    /** Enough for a peer to pull the records of a returning node, and to push its answer. */
    private static final long TAKEOVER_NANOS = Duration.ofSeconds(10).toNanos();

    private final ReplicaSettings settings;
    private final ActiveClock clock;
    private final LeaseBook leases;
    private final Vouches vouches;

    private final Map<NodeId, Stay> stays = new ConcurrentSkipListMap<>();

    /** The last beats that peers have heard. They pass from node to node through a rolling restart, but are not saved. */
    private final Map<NodeId, Long> heardByPeers = new TreeMap<>();

    /** When the long leases of this node's earlier runs end. Other nodes do not know their last renewals. */
    private final Map<NodeId, Map<InstanceKey, Long>> longLeaseEnds = new ConcurrentHashMap<>();

    /** Until when the instances of {@link #awaitTakeover} stay listed. */
    private final Map<InstanceKey, Long> awaitedTakeovers = new ConcurrentHashMap<>();

    /** When this node began to answer reads. */
    private long readyAt;

    /** A {@link RememberedHome} by this node's clock. */
    private record Stay(
            long beat, long vouchedAt, long aliveAt, long endedLeases, long least, long beganAt, HomeReport.Hold hold) {
        /** The earliest beginning wins, or each node that returns would list the dead instances again. */
        Stay mergedWith(Stay other) {
            Stay later = other.beat > beat ? other : this;
            Stay equal = other.beat == beat ? other : later;
            Stay first = other.beganAt < beganAt ? other : this;
            return new Stay(
                    later.beat,
                    Math.min(later.vouchedAt, equal.vouchedAt),
                    Math.max(aliveAt, other.aliveAt),
                    Math.min(later.endedLeases, equal.endedLeases),
                    first.least,
                    first.beganAt,
                    hold.mergedWith(other.hold));
        }

        Stay begunBy(long time) {
            return new Stay(beat, vouchedAt, aliveAt, endedLeases, least, Math.min(beganAt, time), hold);
        }

        Stay with(HomeReport.Hold more) {
            return new Stay(beat, vouchedAt, aliveAt, endedLeases, least, beganAt, hold.mergedWith(more));
        }

        RememberedHome describe(NodeId home, long ended, long now) {
            return new RememberedHome(
                    home,
                    beat,
                    Duration.ofNanos(now - vouchedAt),
                    Duration.ofNanos(now - aliveAt),
                    Duration.ofNanos(ended));
        }
    }

    public Stays(ReplicaSettings settings, ActiveClock clock, LeaseBook leases, Vouches vouches) {
        this.settings = settings;
        this.clock = clock;
        this.leases = leases;
        this.vouches = vouches;
        this.readyAt = clock.now();
    }

    // The start of this node

    /** Keeps the stays from beginning at this node until {@link #begin}. */
    public void postpone() {
        readyAt = NOT_YET;
    }

    public boolean arePostponed() {
        return readyAt == NOT_YET;
    }

    /** Begins the stays that no peer has begun. */
    public void begin() {
        readyAt = clock.now();
        stays.replaceAll((home, stay) -> stay.begunBy(readyAt));
    }

    // Homes

    public boolean has(NodeId home) {
        return stays.containsKey(home);
    }

    /** Whether a home is remembered, and no node has answered reads since it stopped. */
    public boolean isWaiting(NodeId home) {
        Stay stay = stays.get(home);
        return stay != null && stay.beganAt == NOT_YET;
    }

    /** Merges a stay from the last list or from a peer. Returns whether its home was not remembered before, but is now. */
    public boolean merge(HomeReport.Stay told) {
        RememberedHome of = told.of();
        if (isHeard(of.home(), of.beat())) {
            return false;
        }
        long now = clock.now();
        Duration elapsed = told.elapsed();
        Stay stay = new Stay(
                of.beat(),
                now - of.sinceVouch().toNanos(),
                now - of.sinceAlive().toNanos(),
                of.endedLeases().toNanos(),
                told.least().toNanos(),
                elapsed == null ? NOT_YET : now - elapsed.toNanos(),
                told.hold());
        boolean isNew = !has(of.home());
        stays.merge(of.home(), arePostponed() ? stay : stay.begunBy(now), Stay::mergedWith);
        if (isNew && heardBeat(of.home()).isEmpty()) {
            vouches.add(of.home(), 0, Math.max(stay.vouchedAt - NOT_ALIVE_NANOS, 1));
        }
        return isNew;
    }

    public void heardByPeer(NodeId home, long beat) {
        heardByPeers.merge(home, beat, Math::max);
    }

    /** Ends the stays of the homes that a running node has heard, and returns these homes. */
    public List<NodeId> endHeard() {
        List<NodeId> heard = stays.entrySet().stream()
                .filter(each -> isHeard(each.getKey(), each.getValue().beat))
                .map(Map.Entry::getKey)
                .toList();
        heard.forEach(stays::remove);
        heard.forEach(longLeaseEnds::remove);
        return heard;
    }

    /** A node that was cut off from the home has not heard its last beats, so the last list knows more. */
    private boolean isHeard(NodeId home, long savedBeat) {
        return heardBeat(home)
                .filter(beat -> beat >= savedBeat - SilentHomes.SAME_BEAT)
                .isPresent();
    }

    /** The last beat of a home that this node or a peer has heard. */
    public Optional<Long> heardBeat(NodeId home) {
        long here = vouches.beat(home);
        return here > 0 || heardByPeers.containsKey(home)
                ? Optional.of(Math.max(here, heardByPeers.getOrDefault(home, 0L)))
                : Optional.empty();
    }

    public void forget(Predicate<NodeId> isUnused) {
        stays.keySet().removeIf(isUnused);
        heardByPeers.keySet().removeIf(isUnused);
        longLeaseEnds.keySet().removeIf(isUnused);
        awaitedTakeovers.values().removeIf(until -> until < clock.now());
    }

    public HomeReport report(NodeId self, long ownBeat) {
        long now = clock.now();
        TreeMap<NodeId, Long> heard = new TreeMap<>(Map.of(self, ownBeat));
        vouches.known().forEach(home -> heardBeat(home).ifPresent(beat -> heard.put(home, beat)));
        heard.keySet().removeAll(stays.keySet());
        List<HomeReport.Stay> all = new ArrayList<>();
        stays.forEach((home, stay) -> all.add(new HomeReport.Stay(
                stay.describe(home, stay.endedLeases, now),
                Duration.ofNanos(stay.least),
                stay.beganAt == NOT_YET ? null : Duration.ofNanos(now - stay.beganAt),
                stay.hold)));
        return new HomeReport(new Vector(heard), all);
    }

    /**
     * Returns what the last list keeps of another home, remembered or not.
     *
     * @param isSilent whether its instances stay listed because it is silent
     */
    public RememberedHome saved(NodeId home, boolean isSilent) {
        long now = clock.now();
        Stay stay = stays.get(home);
        if (stay != null) {
            // Runs that are each shorter than a stay must not begin new stays for ever.
            long limit = settings.silentHome().toNanos();
            long since = limit == 0 ? stay.beganAt : Math.min(stay.beganAt, stay.vouchedAt + limit);
            return stay.describe(home, now - stay.least > since ? now - stay.vouchedAt : stay.endedLeases, now);
        }
        vouches.add(home, now);
        Duration age = Duration.ofNanos(now - vouches.vouchedAt(home));
        Duration dead = isSilent || now <= vouches.aliveUntil(home) ? Duration.ZERO : age;
        return new RememberedHome(home, heardBeat(home).orElse(0L), age, dead, dead);
    }

    /** The last vouch of any home, without the time for which the cluster was down. */
    public long vouchedAt(NodeId home) {
        Stay stay = stays.get(home);
        return stay == null ? vouches.vouchedAt(home) : stay.vouchedAt;
    }

    /** When the stay of a home began; now if it has none that has begun. */
    public long beganAt(NodeId home) {
        Stay stay = stays.get(home);
        return Math.min(clock.now(), stay == null ? NOT_YET : stay.beganAt);
    }

    // The hold after a stay

    /** From when the hold of any home counts. Neither a further restart nor a node that returns late begins it again. */
    long holdBeganAt(NodeId home) {
        return Math.min(vouchedAt(home), beganAt(home));
    }

    /** False for a remembered home whose stay has not begun, or whose hold has ended early. */
    boolean mayHold(NodeId home) {
        Stay stay = stays.get(home);
        return stay == null || (stay.beganAt != NOT_YET && !stay.hold.isOver());
    }

    public void endHold(NodeId home) {
        stays.computeIfPresent(home, (same, stay) -> stay.with(new HomeReport.Hold(true, Duration.ZERO)));
    }

    /**
     * Records how a running node treated a home before it learned of the stay. If that node had hidden the instances, the
     * return of their home alone must not send calls to them.
     */
    public void missedFor(NodeId home, Duration silence, boolean isReleased) {
        if (isReleased || silence.compareTo(settings.silentHome()) > 0) {
            stays.computeIfPresent(home, (same, stay) -> stay.with(new HomeReport.Hold(isReleased, silence)));
        }
    }

    /** Whether an instance of a remembered home gets neither a stay nor a hold. */
    public boolean staysHidden(NodeId home, Lease lease) {
        Stay stay = stays.get(home);
        return stay != null && stay.hold.isOver() && hadEnded(stay, lease);
    }

    private boolean hadEnded(Stay stay, Lease lease) {
        return leases.lifetime(lease).toNanos() < stay.endedLeases;
    }

    boolean wasHiddenByPeer(NodeId home, Lease lease) {
        Stay stay = stays.get(home);
        return stay != null && lease.duration().compareTo(stay.hold.hiddenLeases()) < 0;
    }

    // Instances

    public void longLeaseLeft(NodeId home, InstanceKey key, Duration left) {
        longLeaseEnds.computeIfAbsent(home, first -> new ConcurrentHashMap<>()).put(key, clock.now() + left.toNanos());
    }

    /**
     * Keeps an instance listed for some seconds if its record from a last list has won against that of a running home. That
     * home takes the instance over again when it gets the winner, but the stay may already be over.
     *
     * @return whether the records are such a pair
     */
    public boolean awaitTakeover(InstanceRecord winner, InstanceRecord loser) {
        NodeId running = loser.version().home();
        // A push can arrive before the first beat of its sender.
        boolean mayRun = !vouches.knows(running) || vouches.aliveUntil(running) > clock.now();
        boolean isAwaited =
                winner.isLive() && loser.isLive() && has(winner.version().home()) && !has(running) && mayRun;
        if (isAwaited) {
            awaitedTakeovers.put(winner.key(), clock.now() + TAKEOVER_NANOS);
        }
        return isAwaited;
    }

    /** Returns until when an instance of another home counts as alive: by its stay if it has one, else by vouches. */
    public long aliveUntil(NodeId home, Lease lease) {
        Stay stay = stays.get(home);
        if (stay == null) {
            return vouches.aliveUntil(home, lease);
        }
        boolean isListed = stay.beganAt != NOT_YET && !hadEnded(stay, lease);
        return Math.max(confirmedUntil(lease), isListed ? end(home, stay, stay.beganAt, lease) : 0);
    }

    /** Until when an instance of a remembered home counts as alive without its stay. */
    long confirmedUntil(Lease lease) {
        return Math.max(lease.dueAt(), awaitedTakeovers.getOrDefault(lease.key(), 0L));
    }

    /**
     * Whether a remembered instance has had a whole stay to return to this node, after {@code since}. Its client may know no
     * other node.
     */
    public boolean isOverHere(NodeId home, Lease lease, long since) {
        Stay stay = stays.get(home);
        return stay != null && !arePostponed() && clock.now() > end(home, stay, Math.max(readyAt, since), lease);
    }

    private long end(NodeId home, Stay stay, long begin, Lease lease) {
        Duration lifetime = leases.lifetime(lease);
        long leaseEnd = settings.isLong(lifetime)
                ? longLeaseEnds
                        .getOrDefault(home, Map.of())
                        .getOrDefault(lease.key(), stay.vouchedAt + lifetime.toNanos())
                : begin + lifetime.toNanos();
        return Math.max(leaseEnd, begin + stay.least);
    }

    /** When the lease of a remembered instance ends at the latest, if the downtime counts; never if it is not remembered. */
    public long leaseEndWithDowntime(NodeId home, Lease lease) {
        Stay stay = stays.get(home);
        return stay == null
                ? Long.MAX_VALUE
                : stay.aliveAt + leases.lifetime(lease).toNanos();
    }
}
