package io.rollcall.replication.replica.request;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.replication.record.InstanceRecord;
import io.rollcall.replication.record.Version;
import io.rollcall.replication.replica.cluster.ClusterStatus;
import io.rollcall.replication.replica.state.InstanceKind;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.replication.replica.state.LiveInstances;
import io.rollcall.replication.replica.state.RecordWriter;
import io.rollcall.replication.replica.state.ReplicaState;
import io.rollcall.replication.replica.state.ReplicationCounter;
import io.rollcall.replication.replica.state.RequestOrigin;
import io.rollcall.replication.replica.values.Marks;
import io.rollcall.replication.replica.values.Piece;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Ends the overrides and values of ephemeral instances, by the second table of docs/status.md. What a Nacos update has set
 * <i>lingers</i>. Guarded by the replica's lock.
 */
public final class Lifetimes {
    private static final long LINGER_NANOS = Duration.ofMinutes(1).toNanos();
    private static final Duration SWEEP_INTERVAL = Duration.ofSeconds(2);
    private static final long NOT_GONE = -1;

    private final ReplicaState state;
    private final RecordWriter writer;
    private final ValueOperations values;
    private final RememberedInstances remembered;
    private final ClusterStatus cluster;
    private final SilentRoutes routes;
    private Map<InstanceKey, Absence> absences = Map.of();
    private long nextSweep;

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
            RememberedInstances remembered,
            ClusterStatus cluster,
            SilentRoutes routes) {
        this.state = state;
        this.writer = writer;
        this.values = values;
        this.remembered = remembered;
        this.cluster = cluster;
        this.routes = routes;
    }

    void cancelled(InstanceKey key) {
        if (hasOverride(key, false)) {
            writer.writeOverride(key, null);
        }
        values.remove(key, value -> !value.lingers());
    }

    /**
     * Writes a tombstone for an override that this node does not have, if the cluster may be partitioned. A client may
     * have drained on the other side and then moved here. When the partition heals, the tombstone ends that drain.
     */
    void endUnseenOverride(InstanceKey key, RequestOrigin origin) {
        if (origin == RequestOrigin.CLIENT && state.table().overrideStatus(key) == null && cluster.mayBeSplit()) {
            writer.writeOverride(key, null);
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
    boolean registers(InstanceKey key, EncodedInstance statement, RegistrationKind kind) {
        boolean mayBeSameProcess = kind == RegistrationKind.CONNECTION && remembered.has(key);
        long goneNanos = mayBeSameProcess ? NOT_GONE : goneNanos(key);
        if (goneNanos < 0 || state.persistent().isPersistent(key)) {
            return false;
        }
        InstanceRecord stored = state.table().instance(key);
        // A cancel has ended what it had to. An override beside its tombstone was set later, beyond a partition.
        boolean wasCancelled = stored != null && !stored.isLive() && !stored.isRefutable();
        if (state.hasOverrideOrValues(key)) {
            boolean isLate = goneNanos >= LINGER_NANOS;
            // A Nacos instance goes with its connection, or after a lease of seconds, also while its process runs.
            returns(key, isLate, !wasCancelled && (isLate || !Marks.isOfNacos(statement)));
        }
        return true;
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
            registers(arriving.key(), arriving.requireEncoded(), RegistrationKind.FULL);
        }
    }

    private void returns(InstanceKey key, boolean isLate, boolean isNewProcess) {
        if ((isNewProcess && hasOverride(key, false)) || (isLate && hasOverride(key, true))) {
            state.count(ReplicationCounter.OVERRIDE_ENDED, key);
            writer.writeOverride(key, null);
        }
        values.remove(key, value -> value.lingers() ? isLate : isNewProcess);
    }

    private boolean hasOverride(InstanceKey key, boolean lingering) {
        return state.table().overrideStatus(key) != null && values.statusLingers(key) == lingering;
    }

    /** For how long an instance is known to have been gone; negative if it may be alive. */
    private long goneNanos(InstanceKey key) {
        LiveInstance present = state.live().present(key);
        if (present == null) {
            InstanceRecord tombstone = state.table().instance(key);
            if (tombstone == null && remembered.mayBeRememberedElsewhere()) {
                return NOT_GONE;
            }
            Absence known = absences.get(key);
            return known != null && known.goesOnWith(tombstone) ? state.now() - known.since : 0;
        }
        if (present.kind() == InstanceKind.REMEMBERED) {
            return remembered.sinceLeaseEndNanos(present);
        }
        if (present.lease().isHome()) {
            long overdue = state.now() - present.lease().dueAt();
            return overdue < 0 || routes.spares(present.lease()) ? NOT_GONE : overdue;
        }
        LiveInstances.Hidden hidden = state.live().allHidden().get(key);
        // A home that has not stopped may still get the renewals, beyond a partition.
        return hidden == null || !cluster.hasStopped(hidden.home()) ? NOT_GONE : state.now() - hidden.since();
    }

    /** Ends the values of instances that have been gone for long enough. Each node does so, with the same result. */
    public void tick() {
        long now = state.now();
        if (now < nextSweep) {
            return;
        }
        nextSweep = now + SWEEP_INTERVAL.toNanos();
        Map<InstanceKey, Absence> absent = new HashMap<>();
        for (InstanceKey key : keysWithOverrideOrValues()) {
            long goneNanos = remembered.has(key) ? NOT_GONE : goneNanos(key);
            if (goneNanos >= 0) {
                InstanceRecord record = state.table().instance(key);
                absent.put(key, new Absence(record == null || record.isLive() ? null : record, now - goneNanos));
                // A held instance keeps everything, or callers would get a dead instance that was offline.
                if (state.live().get(key) == null) {
                    expire(key, goneNanos);
                }
            }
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
    private void expire(InstanceKey key, long goneNanos) {
        boolean endsAll = goneNanos >= state.settings().orphanTtl().toNanos();
        if (endsAll || (goneNanos >= LINGER_NANOS && cluster.areAllAlive())) {
            if (hasOverride(key, true) && !state.persistent().isPersistent(key)) {
                writer.withdrawOverride(key);
            }
            values.remove(key, value -> endsAll || value.lingers());
        }
    }
}
