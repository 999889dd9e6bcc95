package io.rollcall.server.liveness;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.record.HoldReason;
import io.rollcall.replication.record.HoldState;
import io.rollcall.replication.record.HoldState.Conclusion;
import io.rollcall.replication.record.InstanceRecord;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.replica.Expiry;
import io.rollcall.replication.replica.HoldRecords;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.registry.RegistryCore;
import io.rollcall.server.registry.holds.HoldEvidence;
import io.rollcall.server.registry.holds.IdSets;
import io.rollcall.server.registry.holds.PortFindings;
import io.rollcall.server.registry.read.OwnInstances;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Computes which instances are held: those whose record says so, and those that stay listed although their home is silent or
 * has stopped. An update examines only the applications for which something has changed. Guarded by {@link ClusterHolds},
 * except for {@link #note}, {@link #probed} and {@link #hasWork}.
 */
final class HoldTracker {
    /** Limits {@link #noted} to a few MiB. If more applications change, the next update examines all applications. */
    private static final int MAX_NOTED = 4_096;

    private final RegistryCore core;
    private final Expiry expiry;
    private final HoldRecords records;

    /** The applications whose instances have changed since the last update, and whether any of those has a hold. */
    private final Map<StoredName, Boolean> noted = new ConcurrentHashMap<>();

    private final AtomicBoolean lacksNotes = new AtomicBoolean(true);

    /** For each application, when its next instance becomes held because of a silent home, by the loop's clock. */
    private final Map<StoredName, Long> dueAt = new HashMap<>();

    private final Map<StoredName, HoldEvidence> evidence = new HashMap<>();
    private volatile Homes homes = new Homes(Set.of(), Map.of(), false);
    private volatile boolean isTracking;

    /** The results of this node's own probes of instances whose home is gone. */
    private volatile PortFindings homeless = PortFindings.NONE;

    /** The state of the homes, on which each hold may depend. */
    private record Homes(Set<NodeId> heard, Map<NodeId, Long> silences, boolean isBesideOldRelease) {}

    HoldTracker(RegistryCore core) {
        this.core = core;
        this.expiry = core.replica().expiry();
        this.records = core.replica().holds();
    }

    /** Must be called after each change of an instance, its home or its hold. Returns whether its record has a hold. */
    boolean note(InstanceKey key) {
        InstanceRecord record = records.live(key);
        boolean hasHold = record != null && !record.hold().isClear();
        if (noted.size() < MAX_NOTED) {
            noted.merge(StoredName.of(key), hasHold, Boolean::logicalOr);
        } else {
            lacksNotes.set(true);
        }
        return hasHold;
    }

    /** Replaces the findings about instances whose home is gone. One thread at a time may call this. */
    void probed(PortFindings now) {
        PortFindings before = homeless;
        homeless = now;
        IdSets.differing(before.held().keySet(), now.held().keySet()).forEach(this::note);
        IdSets.differing(before.accepting(), now.accepting()).forEach(this::note);
    }

    /** Whether an update could find any change. */
    boolean hasWork() {
        return isTracking
                || !noted.isEmpty()
                || lacksNotes.get()
                || homes.isBesideOldRelease != records.isBesideOldRelease()
                || !expiry.silences().isEmpty();
    }

    /** Returns the applications that may have changed. */
    Set<StoredName> update(long nanos) {
        Homes before = homes;
        // This takes the replica's lock, so each instance whose listing has begun is listed and noted by now.
        homes = new Homes(records.heardHomes(), expiry.silences(), records.isBesideOldRelease());
        Map<StoredName, Boolean> changed = new HashMap<>();
        if (lacksNotes.getAndSet(false) || !homes.equals(before)) {
            evidence.keySet().forEach(application -> changed.put(application, true));
            OwnInstances own = core.reader().own();
            for (Namespace namespace : own.namespaces().keySet()) {
                own.applications(namespace).forEach(name -> changed.put(StoredName.of(namespace, name), true));
            }
        }
        for (StoredName application : List.copyOf(noted.keySet())) {
            changed.merge(application, Boolean.TRUE.equals(noted.remove(application)), Boolean::logicalOr);
        }
        dueAt.forEach((application, at) -> {
            if (nanos - at >= 0) {
                changed.put(application, true);
            }
        });
        changed.forEach((application, mayBeHeld) -> {
            dueAt.remove(application);
            if (mayBeHeld || evidence.containsKey(application) || !homes.silences.isEmpty()) {
                examine(application, nanos);
            }
        });
        isTracking = !evidence.isEmpty() || !homes.silences.isEmpty();
        return changed.keySet();
    }

    private void examine(StoredName application, long nanos) {
        HoldEvidence now = new HoldEvidence(new HashMap<>(), new HashSet<>(), new HashSet<>());
        for (LiveInstance instance : core.reader().own().instances(application)) {
            InstanceRecord record = instance.kind().expires() ? records.live(instance.key()) : null;
            if (record == null) {
                continue;
            }
            String id = instance.key().id();
            HoldReason reason = reason(record, nanos);
            PortFindings probed = probed(record);
            if (reason == HoldReason.UNREACHABLE && probed.accepting().contains(record.key())) {
                // Its home is gone, and cannot end the hold.
                continue;
            }
            if (reason != null) {
                now.held().put(id, reason);
                if (records.trusted(record).conclusion() == Conclusion.WAITED) {
                    now.waited().add(id);
                }
                concludeForRemembered(record, reason);
            } else if (probed.held().containsKey(record.key())) {
                now.held().put(id, HoldReason.UNREACHABLE);
            } else if (!isConfirmed(record.version().home())
                    && !probed.accepting().contains(record.key())) {
                now.unconfirmed().add(id);
            }
        }
        // Unchanged sets stay the same objects, so that comparing them is free.
        evidence.compute(application, (same, old) -> now.held().isEmpty() ? null : now.equals(old) ? old : now);
    }

    private PortFindings probed(InstanceRecord record) {
        return homes.silences.containsKey(record.version().home()) ? homeless : PortFindings.NONE;
    }

    /** Whether each instance of a home renews, unless its record has a hold. */
    private boolean isConfirmed(NodeId home) {
        return homes.isBesideOldRelease ? home.equals(core.replica().self()) : homes.heard.contains(home);
    }

    /** Returns null if the instance is not held. A home that this node hears overrules what other nodes have concluded. */
    private @Nullable HoldReason reason(InstanceRecord record, long nanos) {
        HoldState hold = records.trusted(record);
        HoldReason found = hold.reason();
        if (homes.heard.contains(record.version().home()) || (found != null && found.isConclusive())) {
            return found;
        }
        boolean hasExpired = hasExpiredWithoutHome(record.key(), nanos);
        if (!hasExpired && !isRemembered(record.key())) {
            return found;
        }
        if (hold.conclusion() == Conclusion.NOT_RETURNED) {
            return HoldReason.NOT_RETURNED;
        }
        HoldReason known = found == null && hold.conclusion() != Conclusion.NONE ? HoldReason.EXPIRED : found;
        if (hasExpired && expiry.isOnlyRemembered(record.key())) {
            // A silent node, or one of release 8, may know of an open port or of renewals.
            boolean mayRun = hold.port() == HoldState.Port.OPEN_AFTER_RESTART
                    || known == HoldReason.EXPIRED
                    || expiry.hasSilentNode()
                    || homes.isBesideOldRelease;
            return mayRun ? HoldReason.EXPIRED : HoldReason.NOT_RETURNED;
        }
        return known == null && hasExpired ? HoldReason.EXPIRED : known;
    }

    private boolean isRemembered(InstanceKey key) {
        LiveInstance listed = core.replica().get(key);
        return listed != null && listed.isRemembered();
    }

    /** If the instance will expire later, this also records that time in {@link #dueAt}. */
    private boolean hasExpiredWithoutHome(InstanceKey key, long nanos) {
        Optional<Duration> left = expiry.untilHeldForSilence(key);
        left.filter(time -> !time.isZero())
                .ifPresent(time -> dueAt.merge(StoredName.of(key), nanos + time.toNanos(), Math::min));
        return left.filter(Duration::isZero).isPresent();
    }

    /** A further restart may begin the stay again, so the record must keep what its end has shown. */
    private void concludeForRemembered(InstanceRecord record, HoldReason reason) {
        if (reason != record.hold().reason() && expiry.isOnlyRemembered(record.key())) {
            records.conclude(record, reason.isConclusive() ? Conclusion.NOT_RETURNED : Conclusion.MAY_RUN);
        }
    }

    /** Writes that the wait of an instance is over, unless its hold has just ended. */
    void concludeWait(InstanceKey key, long nanos) {
        InstanceRecord record = records.live(key);
        if (record != null
                && (reason(record, nanos) != null || probed(record).held().containsKey(key))) {
            records.conclude(record, Conclusion.WAITED);
        }
    }

    /** Has an entry for each application with held instances. The next update changes this map. */
    Map<StoredName, HoldEvidence> evidence() {
        return evidence;
    }
}
