package io.rollcall.replication.replica.state;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.lease.Lease;
import io.rollcall.replication.lease.Protection;
import io.rollcall.replication.record.InstanceRecord;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.replica.values.Marks;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds the instances of homes that no longer confirm them, for up to {@link ReplicaSettings#silentHome}. The clients of
 * a silent home may still use it or wait for it. Those of a stopped or remembered home may be cut off, or may back off
 * for minutes. {@link SilentHomes} decides in which state a home is.
 *
 * <p>Guarded by the {@code Replica}'s lock, except where stated.
 */
public final class HomeHolds {
    private static final Logger log = LoggerFactory.getLogger(HomeHolds.class);

    private final ReplicaState state;
    private final SilentHomes silentHomes;

    /** The stopped and remembered homes that have listed instances, until their hold ends. */
    private final Set<NodeId> stopped = new ConcurrentSkipListSet<>();

    /** The homes whose hold the log has reported. */
    private final Set<NodeId> logged = new TreeSet<>();

    private volatile Predicate<Namespace> canSkip = namespace -> true;

    public HomeHolds(ReplicaState state, SilentHomes silentHomes) {
        this.state = state;
        this.silentHomes = silentHomes;
    }

    public void holdRememberedIn(Predicate<Namespace> namespaces) {
        canSkip = namespaces;
    }

    /**
     * Whether an instance is held if its home has stopped. A Nacos client returns within seconds. A remembered instance has
     * often stopped together with the nodes, so it stays only where this node can keep calls from it.
     */
    public boolean isHoldable(NodeId home, LiveInstance instance) {
        return !state.settings().silentHome().isZero()
                && (!state.stays().has(home) || canSkip.test(Namespace.of(instance.key())))
                && !Marks.isOfNacos(instance.encoded());
    }

    /** Until when an instance of another home is listed without a hold. Any thread may call this. */
    public long aliveUntil(NodeId home, LiveInstance instance) {
        Lease lease = instance.lease();
        return state.stays().wasHiddenByPeer(home, lease) && isHoldable(home, instance)
                ? state.stays().confirmedUntil(lease)
                : state.stays().aliveUntil(home, lease);
    }

    /** When the instance's present state ends: its lease or stay, or else its hold. After both, it must be hidden. */
    long nextChange(NodeId home, LiveInstance instance) {
        long aliveUntil = aliveUntil(home, instance);
        return state.now() <= aliveUntil
                ? aliveUntil
                : heldUntil(home, isHeldAfterStop(home, instance)).orElse(aliveUntil);
    }

    /** Until when any instance of a home may be held; empty if none is. */
    OptionalLong heldUntil(NodeId home) {
        return heldUntil(home, silentHomes.holdsAfterStop(home));
    }

    private OptionalLong heldUntil(NodeId home, boolean isAfterStop) {
        if (!silentHomes.isSilent(home)) {
            return isAfterStop ? OptionalLong.of(silentHomes.limitAfterStop(home)) : OptionalLong.empty();
        }
        long limit = silentHomes.limitOf(home);
        return OptionalLong.of(isAfterStop ? Math.max(limit, silentHomes.limitAfterStop(home)) : limit);
    }

    private boolean mayHold(NodeId home) {
        return heldUntil(home).stream().anyMatch(until -> state.now() <= until);
    }

    private boolean isHeldAfterStop(NodeId home, LiveInstance instance) {
        return silentHomes.holdsAfterStop(home) && isHoldable(home, instance);
    }

    /**
     * Whether an expired lease of this node still has the hold of its former home. One renewal does not show that a client
     * has stopped backing off, because the client may have given that request up.
     */
    public boolean isHeldForFormerHome(Lease lease) {
        Lease.Takeover takeover = lease.takeover();
        return takeover != null
                && state.leases().lastRenewal(lease) - takeover.at()
                        < lease.duration().toNanos()
                && isHeldAfterStop(takeover.from(), state.live().require(lease.key()));
    }

    /** When the lease or stay of an instance ends, if only the stop of its home then keeps it listed. */
    public OptionalLong heldAfterStopFrom(NodeId home, LiveInstance instance) {
        return !silentHomes.isSilent(home) && isHeldAfterStop(home, instance)
                ? OptionalLong.of(aliveUntil(home, instance))
                : OptionalLong.empty();
    }

    /** Must precede the listing of an instance, so that a reader never finds the instance without its hold. */
    void lists(NodeId home) {
        if (silentHomes.holdsAfterStop(home)) {
            stopped.add(home);
        }
    }

    /** Returns whether the hold of a stopped home has ended. */
    boolean tick() {
        for (NodeId home : state.homes().all()) {
            if (listedOf(home) > 0) {
                lists(home);
            }
        }
        for (NodeId home : List.copyOf(logged)) {
            if (!mayHold(home) || listedOf(home) == 0) {
                logEnd(home);
            }
        }
        return stopped.removeIf(home -> listedOf(home) == 0 || !silentHomes.holdsAfterStop(home));
    }

    private int listedOf(NodeId home) {
        return state.homes().of(home) - state.live().hiddenOf(home);
    }

    /** Releases all silent homes, and the stopped ones that have a held instance. */
    public void release() {
        Set<NodeId> homes = new TreeSet<>(heldByHome().keySet());
        homes.addAll(silentHomes.held());
        homes.forEach(silentHomes::release);
    }

    // For any thread

    /** The homes whose instances are held once their lease or stay has ended. */
    public Set<NodeId> homes() {
        Set<NodeId> homes = new TreeSet<>(silentHomes.held());
        homes.addAll(stopped);
        return homes;
    }

    private boolean holds(NodeId home, LiveInstance instance) {
        return silentHomes.isSilent(home)
                || (stopped.contains(home)
                        && aliveUntil(home, instance) < silentHomes.limitAfterStop(home)
                        && isHoldable(home, instance));
    }

    /** The time until an instance appears in the {@link #report}; empty if the state of its home does not hold it. */
    public Optional<Duration> untilHeld(InstanceKey key) {
        LiveInstance instance = state.live().listed(key);
        InstanceRecord record = state.table().live(key);
        if (instance == null || record == null || !holds(record.version().home(), instance)) {
            return Optional.empty();
        }
        long aliveUntil = aliveUntil(record.version().home(), instance);
        return Optional.of(Duration.ofNanos(Math.max(0, aliveUntil + 1 - state.now())));
    }

    /** Whether a listed instance is remembered, and its home is not silent. */
    public boolean isOnlyRemembered(InstanceKey key) {
        LiveInstance instance = state.live().listed(key);
        InstanceRecord record =
                instance != null && instance.isRemembered() ? state.table().live(key) : null;
        return record != null && !silentHomes.isSilent(record.version().home());
    }

    /** The instances that are listed only because of the state of their home. */
    public List<Protection.SilentHome> report() {
        List<Protection.SilentHome> report = new ArrayList<>();
        heldByHome()
                .forEach((home, keys) -> report.add(
                        new Protection.SilentHome(home.name(), since(home), until(home), reason(home), keys)));
        return report;
    }

    private Map<NodeId, List<InstanceKey>> heldByHome() {
        Set<NodeId> homes = homes();
        Map<NodeId, List<InstanceKey>> held = new TreeMap<>();
        if (homes.isEmpty()) {
            return held;
        }
        long now = state.now();
        for (LiveInstance instance : state.live().allListed()) {
            InstanceRecord record = state.table().live(instance.key());
            NodeId home = record == null ? null : record.version().home();
            if (home != null && homes.contains(home) && aliveUntil(home, instance) < now && holds(home, instance)) {
                held.computeIfAbsent(home, first -> new ArrayList<>()).add(instance.key());
            }
        }
        return held;
    }

    // Messages

    void logHeld(HomeCounts held) {
        for (NodeId home : held.all()) {
            if (logged.add(home)) {
                state.count(ReplicationCounter.HOME_HELD);
                log.warn(
                        "{}. Instances that stay listed until {}, unless they send a heartbeat to {} node: {}."
                                + " If they are gone, rollcall evict --all-namespaces hides them at once",
                        reason(home),
                        until(home),
                        silentHomes.isSilent(home) ? "another" : "a running",
                        held.of(home));
            }
        }
    }

    private void logEnd(NodeId home) {
        logged.remove(home);
        log.info(
                "this node no longer holds the instances of node {}, of which {} are left: {}",
                home.name(),
                listedOf(home),
                whyEnded(home));
    }

    private String whyEnded(NodeId home) {
        if (silentHomes.isReleased(home)) {
            return "an operator released them";
        }
        if (state.vouches().aliveUntil(home) > state.now()) {
            return "the node responds again";
        }
        return mayHold(home)
                ? "all have sent heartbeats to another node or were deregistered"
                : "the time of self-preservation.silent-home is over, and they are hidden";
    }

    private String reason(NodeId home) {
        if (silentHomes.isSilent(home)) {
            return "node " + home.name() + " has been silent since " + since(home)
                    + " and is not known to be dead, so its clients may still use it or wait for it";
        }
        return state.stays().has(home)
                ? "clients of node " + home.name() + " have not returned since a restart, but may still retry"
                : "node " + home.name() + " stopped at " + since(home)
                        + ", and some of its clients have sent no heartbeat since, but may still retry";
    }

    private Instant since(NodeId home) {
        return wall(
                silentHomes.isSilent(home)
                        ? state.vouches().vouchedAt(home)
                        : state.stays().holdBeganAt(home));
    }

    private Instant until(NodeId home) {
        return wall(stopped.contains(home) ? silentHomes.limitAfterStop(home) : silentHomes.limitOf(home));
    }

    private Instant wall(long nanos) {
        return state.wall().instant().plusNanos(nanos - state.now()).truncatedTo(ChronoUnit.SECONDS);
    }
}
