package io.rollcall.replication.replica.preservation;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.lease.Evictor;
import io.rollcall.replication.lease.HeldKeys;
import io.rollcall.replication.lease.HoldLog;
import io.rollcall.replication.lease.Lease;
import io.rollcall.replication.lease.NamespaceEvictor;
import io.rollcall.replication.lease.Protection;
import io.rollcall.replication.record.InstanceRecord;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.record.RecordTable;
import io.rollcall.replication.record.TombstoneReason;
import io.rollcall.replication.replica.cluster.ClusterStatus;
import io.rollcall.replication.replica.state.HomeHolds;
import io.rollcall.replication.replica.state.LiveInstances;
import io.rollcall.replication.replica.state.RecordWriter;
import io.rollcall.replication.replica.state.ReplicaState;
import io.rollcall.replication.replica.state.ReplicationCounter;
import io.rollcall.replication.replica.state.SilentHomes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Removes instances whose client or home is gone, unless too many would go at once: then the network has probably
 * failed. At their home, {@link Evictor} decides by their leases, and {@link HeldInstances} evicts the held ones that
 * were replaced. Instances of other homes become orphans if they were hidden for {@code ReplicaSettings.orphanTtl},
 * because their home fell silent and no other node took them over; every node that holds them removes them. Guarded by
 * the {@code Replica}'s lock, except where stated.
 */
public final class SelfPreservation {
    private static final Duration WINDOW = Duration.ofSeconds(60);
    private static final Duration ORPHAN_INTERVAL = Duration.ofSeconds(1);

    private final ReplicaState state;
    private final RecordTable table;
    private final RecordWriter writer;
    private final SilentHomes silentHomes;
    private final HomeHolds holds;
    private final ClusterStatus cluster;
    private final Evictor evictor;
    private final HeldInstances held;
    private final HoldLog holdLog = new HoldLog();

    /** How many instances a home had when it fell silent. */
    private final Map<NodeId, Integer> vouchedFor = new HashMap<>();

    /** For each silent home, when its last orphans were removed. */
    private final TreeMap<NodeId, List<Long>> removedAt = new TreeMap<>();

    /** Homes whose orphans are held back. */
    private final TreeSet<NodeId> preserved = new TreeSet<>();
    /** Homes whose instances are gone, as an operator has confirmed. */
    private final TreeSet<NodeId> released = new TreeSet<>();

    private long lastTick;

    public SelfPreservation(
            ReplicaState state,
            RecordWriter writer,
            SilentHomes silentHomes,
            HomeHolds holds,
            ClusterStatus cluster,
            Evictor evictor,
            HeldInstances held) {
        this.state = state;
        this.writer = writer;
        this.silentHomes = silentHomes;
        this.holds = holds;
        this.cluster = cluster;
        this.evictor = evictor;
        this.held = held;
        this.table = state.table();
    }

    /** The earliest time at which {@link #evict} has work. */
    public long dueAt() {
        return evictor.dueAt();
    }

    public void evict() {
        boolean active = evictor.protection().active();
        List<InstanceKey> expired = evictor.tick(state.now(), state.wallMillis());
        expired.forEach(held::evict);
        holdLog.removed(0, 0, expired.size());
        holdLog.update(evictor.protection(), state.now());
        if (!active && evictor.protection().active()) {
            state.count(ReplicationCounter.SELF_PRESERVATION);
        }
        held.tick(holdLog);
    }

    /** Keeps an instance that has lately renewed through a peer, because that peer would list it again as living. */
    public void evictEarly(InstanceKey key) {
        Lease lease = state.leases().get(key);
        if (lease != null
                && lease.routes().stream()
                        .allMatch(route ->
                                state.now() - route.lastAt() > lease.duration().toNanos())) {
            held.evict(key);
        }
    }

    public void release(Namespace namespace) {
        evictor.release(namespace);
    }

    public void releaseSilentHomes() {
        released.addAll(preserved);
        holds.release();
    }

    /** The held instances whose leases this node keeps. Any thread may call this. */
    public HeldKeys heldHere() {
        return evictor.expired();
    }

    public Protection report() {
        return evictor.protection().with(heldHere(), holds.report());
    }

    public Protection report(Namespace namespace) {
        return evictor.protection(namespace)
                .with(
                        heldHere().in(namespace),
                        holds.report().stream()
                                .map(home -> new Protection.SilentHome(
                                        home.node(),
                                        home.since(),
                                        home.until(),
                                        home.reason(),
                                        home.held().stream()
                                                .filter(namespace::contains)
                                                .toList()))
                                .filter(home -> !home.held().isEmpty())
                                .toList());
    }

    /** Homes whose instances this node holds. A stop alone does not count, because each restart is one. */
    public Set<NodeId> homes() {
        TreeSet<NodeId> homes = new TreeSet<>(preserved);
        homes.addAll(silentHomes.held());
        if (!heldHere().isEmpty()) {
            homes.add(table.self());
        }
        return homes;
    }

    public void removeOrphans() {
        long now = state.now();
        if (now - lastTick < ORPHAN_INTERVAL.toNanos()) {
            return;
        }
        lastTick = now;
        countSilent();
        preserved.clear();
        if (state.live().allHidden().isEmpty()) {
            released.clear();
            return;
        }

        long due = now - state.settings().orphanTtl().toNanos();
        // In the order in which they were hidden.
        TreeMap<NodeId, List<LiveInstances.Hidden>> dueSoon = state.live().allHidden().values().stream()
                .takeWhile(hidden -> hidden.since() <= due + WINDOW.toNanos())
                .collect(Collectors.groupingBy(LiveInstances.Hidden::home, TreeMap::new, Collectors.toList()));
        dueSoon.forEach((home, hidden) -> remove(home, hidden, due, now));
        released.retainAll(dueSoon.keySet());
    }

    private void remove(NodeId home, List<LiveInstances.Hidden> hidden, long due, long now) {
        if (hidden.stream().noneMatch(each -> each.since() <= due) || cluster.isPreservedElsewhere(home)) {
            return;
        }
        List<Long> removed = removedAt.computeIfAbsent(home, first -> new ArrayList<>());
        removed.removeIf(at -> at < now - WINDOW.toNanos());
        int all = hidden.size() + removed.size();
        if (state.settings().selfPreservation()
                && !released.contains(home)
                && NamespaceEvictor.isTooMany(all, Math.max(vouchedFor.getOrDefault(home, 0), all))) {
            preserved.add(home);
            state.count(ReplicationCounter.ORPHANS_PRESERVED);
            return;
        }
        for (LiveInstances.Hidden each : hidden) {
            InstanceRecord record = table.live(each.instance().key());
            if (each.since() <= due && record != null) {
                removed.add(now);
                state.count(ReplicationCounter.ORPHANED);
                writer.remove(record, TombstoneReason.ORPHAN);
            }
        }
    }

    /** Records once, for each home that falls silent, how many instances it has. */
    private void countSilent() {
        Set<NodeId> silent = new TreeSet<>(
                state.vouches().silent(state.now(), state.settings().homeDeadAfter()));
        vouchedFor.keySet().retainAll(silent);
        removedAt.keySet().retainAll(silent);
        silent.forEach(home -> vouchedFor.computeIfAbsent(home, state.homes()::of));
    }
}
