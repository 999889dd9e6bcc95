package io.rollcall.replication.replica.preservation;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.lease.Arrival;
import io.rollcall.replication.lease.Evictor;
import io.rollcall.replication.lease.HoldLog;
import io.rollcall.replication.lease.Lease;
import io.rollcall.replication.record.TombstoneReason;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.replication.replica.state.RecordWriter;
import io.rollcall.replication.replica.state.ReplicaState;
import io.rollcall.replication.replica.state.ReplicationCounter;
import io.rollcall.replication.wire.PeerAnswer.Verdicts.Verdict;
import io.rollcall.replication.wire.PeerRequest.Claims.Claim;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Evicts instances that self-preservation holds: each one that a new instance of its application has replaced, and
 * those that were held for {@code ReplicaSettings.longestHold}. Guarded by the {@code Replica}'s lock.
 */
public final class HeldInstances {
    /** A round examines all listed instances, so the pause between two grows with their number. */
    private static final Duration PAUSE_PER_INSTANCE = Duration.ofNanos(10_000);

    /** How many instances of other homes one round asks about, to find one of an application that renews. */
    private static final int PROBES = 16;

    private static final Comparator<Lease> OLDEST_FIRST =
            Comparator.comparingLong(Lease::arrivedAt).thenComparing(Lease::key);

    private final ReplicaState state;
    private final RecordWriter writer;
    private final Evictor evictor;
    private final ReplacementClaims claims;
    private long nextRound;

    public HeldInstances(ReplicaState state, RecordWriter writer, Evictor evictor, ReplacementClaims claims) {
        this.state = state;
        this.writer = writer;
        this.evictor = evictor;
        this.claims = claims;
    }

    /** Removes an instance whose lease has ended. */
    void evict(InstanceKey key) {
        state.count(ReplicationCounter.EVICTED);
        writer.remove(state.table().requireInstance(key), TombstoneReason.EVICT);
    }

    void tick(HoldLog holdLog) {
        long now = state.now();
        if (now < nextRound) {
            return;
        }
        if (evictor.protection().active()) {
            round(now, holdLog);
        }
        claims.endRound();
    }

    private void round(long now, HoldLog holdLog) {
        nextRound =
                now + PAUSE_PER_INSTANCE.toNanos() * state.live().allListed().size();
        TreeMap<String, List<Lease>> held = evictor.held().stream()
                .collect(Collectors.groupingBy(lease -> lease.key().app(), TreeMap::new, Collectors.toList()));
        Map<String, List<Lease>> others = othersThatAreUp(held.keySet(), now);
        int replaced = 0;
        int timedOut = 0;
        Set<Namespace> withTimedOut = new HashSet<>();
        for (Map.Entry<String, List<Lease>> app : held.entrySet()) {
            List<Lease> up = others.getOrDefault(app.getKey(), List.of());
            replaced += evictReplaced(app.getValue(), up, now);
            int ended = evictTimedOut(app.getValue(), up, now);
            timedOut += ended;
            if (ended > 0) {
                withTimedOut.add(Namespace.ofStored(app.getKey()));
            }
        }
        if (replaced + timedOut > 0) {
            evictor.heldEnded(now, withTimedOut);
        }
        holdLog.removed(replaced, timedOut, 0);
    }

    /** Returns the instances of these applications that are listed as UP, except those that have expired here. */
    private Map<String, List<Lease>> othersThatAreUp(Collection<String> apps, long now) {
        Map<String, List<Lease>> byApp = new HashMap<>();
        apps.forEach(app -> byApp.put(app, new ArrayList<>()));
        for (LiveInstance instance : state.live().allListed()) {
            List<Lease> ofApp = byApp.get(instance.key().app());
            Lease lease = instance.lease();
            if (ofApp != null && instance.status() == InstanceStatus.UP && (!lease.isHome() || lease.dueAt() > now)) {
                ofApp.add(lease);
            }
        }
        return byApp;
    }

    /** Gives each held instance the oldest replacement that fits, which leaves the most for the other ones. */
    private int evictReplaced(List<Lease> held, List<Lease> up, long now) {
        List<Lease> inOrder = held.stream()
                .sorted(Comparator.comparingLong(this::earliestReplacement))
                .toList();
        long earliest = earliestReplacement(inOrder.get(0));
        Iterator<Lease> candidates = up.stream()
                .filter(lease -> lease.arrivedAt() >= earliest
                        && now - lease.arrivedAt() >= lease.duration().toNanos())
                .sorted(OLDEST_FIRST)
                .iterator();
        int replaced = 0;
        for (Lease lease : inOrder) {
            replaced += replace(lease, candidates, now) ? 1 : 0;
        }
        return replaced;
    }

    /** A replacement first registered after the held instance, and at most one lease before its last renewal. */
    private long earliestReplacement(Lease held) {
        return Math.max(state.leases().lastRenewal(held) - held.duration().toNanos(), held.arrivedAt() + 1);
    }

    /** Takes candidates until one replaces the held instance, or until the verdict of another home is outstanding. */
    private boolean replace(Lease held, Iterator<Lease> candidates, long now) {
        long earliest = earliestReplacement(held);
        while (earliest < now && candidates.hasNext()) {
            Lease candidate = candidates.next();
            Arrival arrival = candidate.arrival();
            if (arrival == null || !arrival.isOpen() || arrival.at() < earliest) {
                continue;
            }
            Verdict verdict = claims.ask(new Claim(candidate.key(), Duration.ofNanos(now - earliest)));
            if (verdict == null) {
                return false;
            }
            if (verdict != Verdict.UNPROVEN) {
                arrival.close(state.table().self());
            }
            if (verdict == Verdict.GRANTED) {
                return evictHeld(held, ReplicationCounter.HOLD_REPLACED, now);
            }
        }
        return false;
    }

    private int evictTimedOut(List<Lease> held, List<Lease> up, long now) {
        long limit = state.settings().longestHold().toNanos();
        List<Lease> due = limit == 0
                ? List.of()
                : held.stream().filter(lease -> now - lease.dueAt() >= limit).toList();
        if (due.isEmpty() || !isAnyRenewing(up)) {
            return 0;
        }
        int timedOut = 0;
        for (Lease lease : due) {
            timedOut += evictHeld(lease, ReplicationCounter.HOLD_EXPIRED, now) ? 1 : 0;
        }
        return timedOut;
    }

    /** Being listed is not enough: several homes that hold instances would each rely on those of the others. */
    private boolean isAnyRenewing(List<Lease> up) {
        int outstanding = 0;
        for (Iterator<Lease> leases = up.stream().sorted(OLDEST_FIRST).iterator();
                leases.hasNext() && outstanding < PROBES; ) {
            Verdict verdict = claims.ask(new Claim(leases.next().key(), Duration.ZERO));
            if (verdict == Verdict.REFUSED) {
                return true;
            }
            outstanding += verdict == null ? 1 : 0;
        }
        return false;
    }

    /** Returns false if the instance has just renewed, or is gone already. */
    private boolean evictHeld(Lease lease, ReplicationCounter why, long now) {
        if (!evictor.endHeld(lease, now)) {
            return false;
        }
        state.count(why);
        evict(lease.key());
        return true;
    }
}
