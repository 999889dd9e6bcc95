package io.rollcall.replication.replica.request;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.replication.lease.Lease;
import io.rollcall.replication.record.InstanceRecord;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.record.OverrideRecord;
import io.rollcall.replication.record.ProcessMatch;
import io.rollcall.replication.record.Version;
import io.rollcall.replication.replica.cluster.ClusterStatus;
import io.rollcall.replication.replica.state.HomeHolds;
import io.rollcall.replication.replica.state.InstancePublisher;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.replication.replica.state.LiveInstances;
import io.rollcall.replication.replica.state.RecordWriter;
import io.rollcall.replication.replica.state.ReplicaState;
import io.rollcall.replication.replica.state.ReplicationCounter;
import io.rollcall.replication.replica.values.Marks;
import io.rollcall.replication.replica.values.OperatorValue;
import io.rollcall.replication.replica.values.Piece;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Ends the overrides and values of ephemeral instances, by the rules of docs/internals/status.md. What a Nacos update
 * has set <i>lingers</i>. Guarded by the replica's lock.
 */
public final class Lifetimes {
    private static final long LINGER_NANOS = Duration.ofMinutes(1).toNanos();
    private static final Duration SWEEP_INTERVAL = Duration.ofSeconds(2);

    private final ReplicaState state;
    private final RecordWriter writer;
    private final ValueOperations values;
    private final InstancePublisher publisher;
    private final ClusterStatus cluster;
    private final SilentRoutes routes;
    private final HomeHolds holds;
    private Map<InstanceKey, Absence> absences = Map.of();
    private long nextSweep;

    /** The decisions that wait for the end of the start. Only a loaded instance with an override or values has one. */
    private final Map<InstanceKey, Runnable> postponed = new LinkedHashMap<>();

    /** Until when an override without any record of its instance may belong to an instance that an import has left out. */
    private long leftOutUntil;

    /** Since when an instance has been gone. Another tombstone means that it was back in between. */
    private record Absence(@Nullable InstanceRecord tombstone, long since) {
        boolean goesOnWith(@Nullable InstanceRecord now) {
            return now == null
                    || tombstone == null
                    || now.version().life() == tombstone.version().life();
        }
    }

    public Lifetimes(
            ReplicaState state,
            RecordWriter writer,
            ValueOperations values,
            InstancePublisher publisher,
            ClusterStatus cluster,
            SilentRoutes routes,
            HomeHolds holds) {
        this.state = state;
        this.writer = writer;
        this.values = values;
        this.publisher = publisher;
        this.cluster = cluster;
        this.routes = routes;
        this.holds = holds;
    }

    void cancelled(InstanceKey key) {
        if (hasOverride(key, false)) {
            writer.writeOverride(key, null);
        }
        values.remove(key, value -> !value.lingers());
    }

    /**
     * Lets a cancel end the override and the values that this node lacks. The next process may register here, and replace
     * the cancel's tombstone before the peers see it. Cancels are frequent, so only a node that seems behind pays for this.
     */
    void endUnseen(InstanceKey key) {
        if (cluster.seemsBehind()) {
            if (state.table().overrideStatus(key) == null) {
                writer.writeOverride(key, null);
            }
            values.endUnseen(key);
        }
    }

    /** An operator has set the override, perhaps to the status that it had. Returns whether it lingered. */
    boolean overrideStopsLingering(InstanceKey key) {
        boolean lingered = values.statusLingers(key);
        values.remove(key, value -> !value.isShown());
        return lingered;
    }

    /** A persistent entry has taken the key, and has its own override and values. */
    void superseded(InstanceKey key) {
        values.remove(key, value -> true);
        writer.withdrawOverride(key);
    }

    /**
     * Prepares a registration, and returns whether the instance had gone before. Some clients set DOWN as an override when
     * they stop, which must not hold for their next process. The caller publishes the instance.
     */
    boolean registers(InstanceKey key, EncodedInstance statement, ProcessMatch process, RegistrationKind kind) {
        LiveInstance before = state.live().get(key);
        boolean isRemembered = before != null && before.isRemembered();
        // A client without renewals also registers if it has run through the restart.
        OptionalLong goneNanos =
                nanosSince(isRemembered && kind != RegistrationKind.CONNECTION ? rememberedGoneAt(key) : goneAt(key));
        if (goneNanos.isEmpty() || state.persistent().isPersistent(key)) {
            return false;
        }
        InstanceRecord stored = state.table().instance(key);
        if (state.hasOverrideOrValues(key)) {
            returns(
                    key,
                    goneNanos.getAsLong(),
                    statement,
                    process,
                    stored != null && !stored.isLive() && !stored.isRefutable() ? stored : null);
        }
        return true;
    }

    private OptionalLong rememberedGoneAt(InstanceKey key) {
        NodeId home = state.table().requireInstance(key).version().home();
        return OptionalLong.of(state.stays()
                .leaseEndWithDowntime(home, state.live().require(key).lease()));
    }

    /** Empty unless the time has come. */
    private OptionalLong nanosSince(OptionalLong time) {
        long now = state.now();
        return time.isPresent() && time.getAsLong() <= now
                ? OptionalLong.of(now - time.getAsLong())
                : OptionalLong.empty();
    }

    /**
     * Prepares the registration of a remembered instance if this node cannot judge it yet, and returns whether that is so.
     * A peer may still tell that only this node was down.
     */
    boolean postponesJudging(InstanceKey key, EncodedInstance statement, ProcessMatch process, RegistrationKind kind) {
        NodeId home = state.table().requireInstance(key).version().home();
        Lease lease = state.live().require(key).lease();
        long registeredAt = state.now();
        postpone(key, () -> {
            long goneNanos = registeredAt - state.stays().leaseEndWithDowntime(home, lease);
            if (goneNanos >= 0 && kind != RegistrationKind.CONNECTION) {
                returns(key, goneNanos, statement, process, null);
            }
        });
        return state.stays().isWaiting(home);
    }

    /**
     * Decides about the override and the values of a remembered instance at the end of the start, unless they change or
     * another node has answered reads by then. Only the first decision for a key counts.
     */
    void postpone(InstanceKey key, Runnable decision) {
        NodeId home = state.table().requireInstance(key).version().home();
        if (!state.stays().isWaiting(home) || !state.hasOverrideOrValues(key)) {
            return;
        }
        OverrideRecord override = state.table().override(key);
        List<OperatorValue> set = state.values().all(key);
        postponed.putIfAbsent(key, () -> {
            if (state.stays().isWaiting(home)
                    && !state.persistent().isPersistent(key)
                    && Objects.equals(override, state.table().override(key))
                    && set.equals(state.values().all(key))) {
                decision.run();
                publisher.overrideChanged(key);
                publisher.valuesChanged(key);
            }
        });
    }

    /** Ends the start, before the stays begin. */
    public void started() {
        postponed.values().forEach(Runnable::run);
        postponed.clear();
    }

    /** Keeps the overrides and values of the instances for which an import had no room, if they register in this time. */
    public void awaitLeftOut(Duration time) {
        leftOutUntil = state.now() + time.toNanos();
    }

    /**
     * Judges a record by which another node takes an instance over. Only this node, the former home, knows whether the
     * lease had ended. A record that comes late proves nothing, because its client may have renewed beyond a partition.
     */
    public void takenOver(InstanceRecord former, InstanceRecord arriving) {
        Version version = arriving.version();
        boolean hasJustRegistered = version.life() > former.version().life()
                && version.epoch() == former.version().epoch() + 1
                && Math.abs(state.wallMillis() - version.life())
                        < state.settings().homeDeadAfter().toMillis();
        if (hasJustRegistered) {
            registers(
                    arriving.key(),
                    arriving.requireEncoded(),
                    ProcessMatch.of(former.process(), arriving.process()),
                    RegistrationKind.FULL);
        }
    }

    /** @param cancel the tombstone, if the instance was cancelled or became persistent. Later settings stay */
    private void returns(
            InstanceKey key,
            long goneNanos,
            EncodedInstance statement,
            ProcessMatch process,
            @Nullable InstanceRecord cancel) {
        boolean isLate = goneNanos >= LINGER_NANOS;
        // A Nacos instance goes with its connection, or after a lease of seconds, also while its process runs.
        LongPredicate isOfEarlierProcess = setAtMillis -> cancel == null
                ? process.isOtherOr(isLate || !Marks.isOfNacos(statement))
                : cancel.cancelsWriteAt(setAtMillis);
        OverrideRecord override = state.table().override(key);
        if (override != null
                && override.isLive()
                && (values.statusLingers(key) ? isLate : isOfEarlierProcess.test(override.stamp()))) {
            state.count(ReplicationCounter.OVERRIDE_ENDED, key);
            if (state.stays().has(override.dot().writer())) {
                // The override is from a last list. A node that is still down may have a later drain, which must stay.
                writer.withdrawOverride(key);
            } else {
                writer.writeOverride(key, null);
            }
        }
        values.remove(key, value -> value.lingers() ? isLate : isOfEarlierProcess.test(value.setAtMillis()));
    }

    boolean hasOverride(InstanceKey key, boolean lingering) {
        return state.table().overrideStatus(key) != null && values.statusLingers(key) == lingering;
    }

    /** From when an instance is known to be gone, which may be in the future. */
    private OptionalLong goneAt(InstanceKey key) {
        LiveInstance present = state.live().get(key);
        if (present == null) {
            InstanceRecord tombstone = state.table().instance(key);
            if (tombstone == null && (state.stays().arePostponed() || state.now() < leftOutUntil)) {
                return OptionalLong.empty();
            }
            Absence known = absences.get(key);
            if (known != null && known.goesOnWith(tombstone)) {
                return OptionalLong.of(known.since);
            }
            // A last list does not say how old a tombstone is. A restart must not pass a drain on to a new process.
            boolean isOld =
                    tombstone != null && state.stays().has(tombstone.dot().writer());
            return OptionalLong.of(state.now() - (isOld ? LINGER_NANOS : 0));
        }
        if (present.lease().isHome()) {
            long dueAt = present.lease().dueAt();
            return dueAt > state.now() || routes.spares(present.lease())
                    ? OptionalLong.empty()
                    : OptionalLong.of(dueAt);
        }
        NodeId home = state.table().requireInstance(key).version().home();
        // A home that has not stopped may still get the renewals, beyond a partition.
        if (!cluster.hasStopped(home)) {
            return OptionalLong.empty();
        }
        LiveInstances.Hidden hidden = state.live().allHidden().get(key);
        return hidden == null ? holds.heldAfterStopFrom(home, present) : OptionalLong.of(hidden.since());
    }

    /** Ends the values of instances that have been gone for long enough. Each node does so, with the same result. */
    public void tick() {
        long now = state.now();
        if (now < nextSweep) {
            return;
        }
        nextSweep = now + SWEEP_INTERVAL.toNanos();
        boolean isCurrentWithAll = cluster.isCurrentWithAll();
        Map<InstanceKey, Absence> absent = new HashMap<>();
        for (InstanceKey key : keysWithOverrideOrValues()) {
            nanosSince(goneAt(key)).ifPresent(goneNanos -> {
                InstanceRecord record = state.table().instance(key);
                absent.put(key, new Absence(record == null || record.isLive() ? null : record, now - goneNanos));
                // A held instance keeps everything, or callers would get a dead instance that was offline.
                if (state.live().get(key) == null) {
                    expire(key, goneNanos, isCurrentWithAll);
                }
            });
        }
        absences = absent;
        values.removeLeftovers();
    }

    private Set<InstanceKey> keysWithOverrideOrValues() {
        Set<InstanceKey> keys = new LinkedHashSet<>(state.values().instances());
        state.table()
                .overriddenKeys()
                .filter(key -> !Piece.isPiece(key) && !state.persistent().isPersistent(key))
                .forEach(keys::add);
        return keys;
    }

    /** While a node is silent, the instance may live beyond a partition. Its next registration then decides. */
    private void expire(InstanceKey key, long goneNanos, boolean isCurrentWithAll) {
        boolean endsAll = goneNanos >= state.settings().orphanTtl().toNanos();
        if (endsAll || (goneNanos >= LINGER_NANOS && isCurrentWithAll)) {
            if (hasOverride(key, true) && !state.persistent().isPersistent(key)) {
                writer.withdrawOverride(key);
            }
            values.remove(key, value -> endsAll || value.lingers());
        }
    }
}
