package io.rollcall.replication.replica.preservation;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.lease.Arrival;
import io.rollcall.replication.lease.Evictor;
import io.rollcall.replication.lease.HeldKeys;
import io.rollcall.replication.lease.HoldLog;
import io.rollcall.replication.lease.Lease;
import io.rollcall.replication.record.TombstoneReason;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.replication.replica.state.RecordWriter;
import io.rollcall.replication.replica.state.ReplicaState;
import io.rollcall.replication.replica.state.ReplicationCounter;
import io.rollcall.replication.wire.PeerAnswer.ClaimResults.ClaimResult;
import io.rollcall.replication.wire.PeerRequest.Claims.Claim;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Evicts an instance that self-preservation holds, once a new instance of its application has replaced it, or after
 * {@code ReplicaSettings.longestHold}. A round examines an application only if it has changed, or if the earliest time
 * for such an eviction has passed. Guarded by the {@code Replica}'s lock.
 */
public final class HeldInstances {
    /** A round may examine all listed instances, so the pause between rounds grows by this much for each instance. */
    private static final Duration PAUSE_PER_INSTANCE = Duration.ofNanos(10_000);

    /** How many instances of other homes one round asks about, to find one of an application that renews. */
    private static final int PROBES = 16;

    private static final Comparator<Lease> OLDEST_FIRST =
            Comparator.comparingLong(Lease::arrivedAt).thenComparing(Lease::key);

    private final ReplicaState state;
    private final RecordWriter writer;
    private final Evictor evictor;
    private final ReplacementClaims claims;

    /** The keys of the listed instances by application. Null while nothing is held, so that it costs nothing then. */
    private @Nullable Map<String, Set<InstanceKey>> listed;

    /** When to examine each application again. An application without an entry is examined only after a change. */
    private final Map<String, Long> dueAt = new TreeMap<>();

    private HeldKeys lastHeld = HeldKeys.NONE;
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

    /** Must be called after each change of a listed instance. */
    public void changed(InstanceKey key) {
        if (listed == null) {
            return;
        }
        Set<InstanceKey> keys = listed.computeIfAbsent(key.app(), first -> new HashSet<>());
        if (state.live().listed(key) != null) {
            keys.add(key);
        } else {
            keys.remove(key);
        }
        if (keys.isEmpty()) {
            listed.remove(key.app());
        }
        if (lastHeld.applications().contains(key.app())) {
            dueAt.put(key.app(), state.now());
        }
    }

    void tick(HoldLog holdLog) {
        long now = state.now();
        if (now < nextRound) {
            return;
        }
        if (evictor.protection().active()) {
            round(now, holdLog);
        } else {
            listed = null;
            dueAt.clear();
            lastHeld = HeldKeys.NONE;
        }
        claims.endRound();
    }

    private void round(long now, HoldLog holdLog) {
        nextRound =
                now + PAUSE_PER_INSTANCE.toNanos() * state.live().allListed().size();
        HeldKeys nowHeld = evictor.protection().held();
        nowHeld.changedSince(lastHeld).forEach(app -> dueAt.put(app, now));
        lastHeld = nowHeld;
        List<String> due = dueAt.entrySet().stream()
                .filter(app -> app.getValue() <= now)
                .map(Map.Entry::getKey)
                .toList();
        int replaced = 0;
        int timedOut = 0;
        Set<Namespace> withTimedOut = new HashSet<>();
        for (String app : due) {
            dueAt.remove(app);
            List<Lease> held = evictor.held(app);
            if (held.isEmpty()) {
                continue;
            }
            List<Lease> all = listedAsUp(app);
            nextLook(held, all).ifPresent(at -> dueAt.put(app, at));
            List<Lease> up = all.stream()
                    .filter(lease -> !lease.isHome() || lease.dueAt() > now)
                    .toList();
            replaced += evictReplaced(held, up, now);
            int ended = evictTimedOut(held, up, now);
            timedOut += ended;
            if (ended > 0) {
                withTimedOut.add(Namespace.ofStored(app));
            }
        }
        if (replaced + timedOut > 0) {
            evictor.heldEnded(now, withTimedOut);
        }
        holdLog.removed(replaced, timedOut, 0);
    }

    private List<Lease> listedAsUp(String app) {
        if (listed == null) {
            listed = state.live().allListed().stream()
                    .map(LiveInstance::key)
                    .collect(Collectors.groupingBy(
                            InstanceKey::app, HashMap::new, Collectors.toCollection(HashSet::new)));
        }
        return listed.getOrDefault(app, Set.of()).stream()
                .map(state.live()::require)
                .filter(instance -> instance.status() == InstanceStatus.UP)
                .map(LiveInstance::lease)
                .toList();
    }

    /**
     * Returns when to examine an application again if it does not change. That is the earliest time at which one of its
     * held instances may count as replaced, or may time out.
     */
    private OptionalLong nextLook(List<Lease> held, List<Lease> up) {
        List<Lease> others =
                up.stream().filter(lease -> !lastHeld.contains(lease.key())).toList();
        long earliest = held.stream().mapToLong(this::earliestReplacement).min().orElseThrow();
        LongStream replacements = others.stream()
                .filter(lease -> mayReplace(lease.arrival(), earliest))
                .mapToLong(lease -> lease.arrivedAt() + lease.duration().toNanos());
        long limit = state.settings().longestHold().toNanos();
        LongStream timeOuts = limit == 0 || others.isEmpty()
                ? LongStream.empty()
                : held.stream().mapToLong(lease -> lease.dueAt() + limit);
        return LongStream.concat(replacements, timeOuts).min();
    }

    private static boolean mayReplace(@Nullable Arrival arrival, long earliest) {
        return arrival != null && arrival.isOpen() && arrival.at() >= earliest;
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

    /**
     * A replacement first registered at most one lease before the last renewal of the held instance. One that started
     * together with it is a sibling: before its first renewal was overdue, or in its first lease while it still renewed.
     */
    private long earliestReplacement(Lease held) {
        long renewedAt = state.leases().lastRenewal(held);
        long duration = held.duration().toNanos();
        long siblingsWithin = Math.min(duration, Math.max(renewedAt - held.arrivedAt(), held.renewalWithinNanos()));
        return Math.max(renewedAt - duration, held.arrivedAt() + siblingsWithin);
    }

    /** Takes candidates until one replaces the held instance, or until the result of another home is outstanding. */
    private boolean replace(Lease held, Iterator<Lease> candidates, long now) {
        long earliest = earliestReplacement(held);
        while (earliest < now && candidates.hasNext()) {
            Lease candidate = candidates.next();
            Arrival arrival = candidate.arrival();
            if (arrival == null || !mayReplace(arrival, earliest)) {
                continue;
            }
            ClaimResult result = claims.ask(new Claim(candidate.key(), Duration.ofNanos(now - earliest)));
            if (result == null) {
                return false;
            }
            if (result != ClaimResult.UNPROVEN) {
                arrival.close(state.table().self());
            }
            if (result == ClaimResult.GRANTED) {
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
            ClaimResult result = claims.ask(new Claim(leases.next().key(), Duration.ZERO));
            if (result == ClaimResult.REFUSED) {
                return true;
            }
            outstanding += result == null ? 1 : 0;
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
