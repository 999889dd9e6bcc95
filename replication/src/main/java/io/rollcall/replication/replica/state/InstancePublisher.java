package io.rollcall.replication.replica.state;

import io.rollcall.client.model.ActionType;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.replication.lease.Arrival;
import io.rollcall.replication.lease.CutLeases;
import io.rollcall.replication.lease.Lease;
import io.rollcall.replication.record.InstanceRecord;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.record.RegistryRecord;
import io.rollcall.replication.record.Version;
import io.rollcall.replication.replica.state.InstanceEventListener.Cause;
import io.rollcall.replication.replica.status.StatusRules;
import io.rollcall.replication.wire.HomeReport;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Makes leases and live instances consistent with the records. To be called after each change of a record. */
public record InstancePublisher(
        ReplicaState state, VisibilityScan visibility, RecordExpiry expiry, CutLeases cutLeases) {
    /** Updates the lease and the live instance to match the records. */
    public void publish(InstanceKey key, Lease lease, ActionType action) {
        InstanceRecord record = state.table().requireInstance(key);
        LiveInstance before = state.live().get(key);
        if (before != null && before.lease() != lease) {
            state.leases().replace(before.lease(), lease);
        }
        if (state.table().isHome(record)) {
            state.leases().adopt(lease);
        } else {
            state.leases().release(lease);
            setOwned(lease, false);
        }
        expiry.endRetention(key);
        NodeId home = record.version().home();
        InstanceKind kind = state.stays().has(home) && !lease.isHeard(state.now())
                ? InstanceKind.REMEMBERED
                : InstanceKind.EPHEMERAL;
        LiveInstance now = instance(key, kind, record.requireEncoded(), lease, action);
        if (state.table().isHome(record)) {
            state.leases().setDrained(lease, now.isDrained());
        } else if (!visibility.scheduleHiding(home, now)) {
            visibility.hide(now, home);
            if (before == null && state.persistent().isPersistent(key)) {
                state.persistent().duplicateHidden(key);
            }
            return;
        }
        LiveInstance listed = state.live().listed(key);
        if (listed == null || listed.lease() != lease || !listed.isSame(now)) {
            if (listed == null
                    && before != null
                    && !now.isRemembered()
                    && !state.stays().arePostponed()) {
                state.count(ReplicationCounter.SHOWN, key);
            }
            if (listed == null && !record.hold().isClear()) {
                state.live().listsHeld(record);
            }
            state.live().list(now.continuing(listed));
        } else {
            state.live().changed(key);
        }
    }

    private LiveInstance instance(
            InstanceKey key, InstanceKind kind, EncodedInstance encoded, Lease lease, ActionType action) {
        InstanceStatus override = state.table().overrideStatus(key);
        long now = state.wallMillis();
        return new LiveInstance(
                key,
                kind,
                encoded,
                StatusRules.shown(encoded, override, null),
                override == null ? InstanceStatus.UNKNOWN : override,
                lease,
                now,
                action,
                state.live().coverage().covers().test(key, encoded),
                state.table().process(key),
                now);
    }

    /** Starts the retention time of a tombstone or override that was stored. */
    public void stored(RegistryRecord record) {
        expiry.stored(record);
    }

    /** A hold changes nothing that the replica shows, so only the followers of changes learn of it. */
    public void holdChanged(InstanceKey key) {
        state.live().changed(key);
    }

    public void overrideChanged(InstanceKey key) {
        InstanceKey valued = state.values().instanceOf(key);
        if (valued != null) {
            valuesChanged(valued);
        }
        LiveInstance before = state.live().get(key);
        if (before != null) {
            publish(key, before.lease(), ActionType.MODIFIED);
        }
    }

    /** Shows an instance again. Its statement is the same, but the operator's values over it are not. */
    public void valuesChanged(InstanceKey key) {
        LiveInstance listed = state.live().listed(key);
        if (listed != null) {
            state.live().list(instance(key, listed.kind(), listed.encoded(), listed.lease(), ActionType.MODIFIED));
        }
    }

    /** Lists the hidden instances that count as alive again, after signs of life of their homes have arrived. */
    public void listRevived() {
        visibility.revived().forEach(instance -> publish(instance.key(), instance.lease(), ActionType.ADDED));
    }

    /** Publishes the instances of homes again that have become remembered, or are no longer. */
    public void relabel(Collection<NodeId> homes) {
        if (homes.stream().anyMatch(home -> state.homes().of(home) > 0)) {
            state.table()
                    .allLive()
                    .filter(record -> homes.contains(record.version().home()))
                    .forEach(record -> republish(record.key()));
        }
    }

    /** Lists or hides an instance as its home's state demands. Does nothing if the instance has gone. */
    public void republish(InstanceKey key) {
        LiveInstance instance = state.live().get(key);
        if (instance != null) {
            publish(key, instance.lease(), state.live().nextAction(key, instance.encoded()));
        }
    }

    /** Merges a peer's stays. {@link #reviewAll} must follow. */
    public void mergeStays(List<HomeReport.Stay> stays) {
        List<NodeId> added = new ArrayList<>();
        for (HomeReport.Stay stay : stays) {
            if (state.stays().merge(stay)) {
                added.add(stay.of().home());
                visibility.stayAdded(stay.of().home());
            }
            visibility.stayChanged(stay.of().home());
        }
        relabel(added);
    }

    public void reviewAll() {
        visibility.scanSoon();
        listRevived();
    }

    public void remove(InstanceKey key, Cause cause) {
        LiveInstance gone = state.live().get(key);
        if (gone != null) {
            boolean wasListed = state.live().listed(key) != null;
            state.events().departed(gone, cause, state.table().instance(key), wasListed);
        }
        state.leases().end(key);
        if (gone != null) {
            state.leases().release(gone.lease());
        }
        state.live().remove(key, state.wallMillis());
        expiry.instanceGone(key);
    }

    // Leases

    /** Returns a lease that starts now, because this node received a registration or a change of metadata. */
    public Lease startLease(InstanceKey key, EncodedInstance encoded, @Nullable LiveInstance before) {
        cutLeases.asked(key, encoded.lease());
        long serviceUp = before == null ? 0 : before.lease().serviceUpAtMillis();
        long now = state.now();
        Lease lease = newLease(key, encoded, now, state.wallMillis(), serviceUp);
        InstanceRecord stored = state.table().instance(key);
        if (stored == null) {
            lease.setArrival(new Arrival(now));
            setOwned(lease, true);
        } else if (before != null) {
            lease.setArrival(before.lease().arrival());
            if (!before.lease().isHome()) {
                setOwned(lease, cannotHaveCounted(before.lease(), stored));
                before.lease().inheritRoutes(stored.version().home(), now);
            }
        }
        return lease;
    }

    /**
     * Whether the former home cannot have counted an instance as a replacement yet. A client behind a load balancer
     * registers at one node while it starts, and at another when it is UP.
     */
    private boolean cannotHaveCounted(Lease lease, InstanceRecord stored) {
        // This node may have learned of the registration late, so the time of the record must be recent as well.
        long ageMillis = Math.max(
                TimeUnit.NANOSECONDS.toMillis(state.now() - lease.arrivedAt()),
                state.wallMillis() - stored.version().life());
        return lease.serviceUpAtMillis() == 0 || ageMillis < lease.duration().toMillis() / 2;
    }

    private static void setOwned(Lease lease, boolean owned) {
        Arrival arrival = lease.arrival();
        if (arrival != null) {
            arrival.setOwned(owned);
        }
    }

    /** Returns the lease for a record that was merged or written again: the previous one, if its terms are the same. */
    public Lease continueLease(InstanceRecord record, EncodedInstance encoded, @Nullable LiveInstance before) {
        InstanceKey key = record.key();
        boolean here = state.table().isHome(record);
        long now = state.now();
        if (before == null) {
            // This node's own record, which it had lost and a peer returned: the instance gets one lease to renew.
            return newLease(key, encoded, here ? now : 0, writtenAt(record.version()), 0);
        }
        Lease lease = before.lease();
        // Another node made this one the home: the instance gets one lease to renew here.
        boolean restarts = here && !lease.isHome() && !lease.isHeard(now);
        boolean firstUp = lease.serviceUpAtMillis() == 0 && isUp(key, encoded);
        // The client has registered again since the last list was saved.
        boolean isOutdated = before.isRemembered()
                && encoded.lastDirtyTimestamp() != before.encoded().lastDirtyTimestamp();
        if (!restarts && !firstUp && !isOutdated && before.encoded().lease().equals(encoded.lease())) {
            return lease;
        }
        long renewedAt = restarts ? now : lease.renewedAt();
        long registeredAt = isOutdated ? writtenAt(record.version()) : lease.registeredAtMillis();
        Lease next = newLease(key, encoded, renewedAt, registeredAt, lease.serviceUpAtMillis());
        next.setArrival(lease.arrival());
        if (lease.isUnconfirmed() && !restarts) {
            next.markUnconfirmed();
        }
        return next;
    }

    /** When a record was registered or last restated, in wall milliseconds. An imported record has no life. */
    private long writtenAt(Version version) {
        return Math.min(state.wallMillis(), version.life() > 0 ? version.life() : version.dirty());
    }

    /** @param serviceUp when the instance was first UP; 0 if it never was before now */
    private Lease newLease(
            InstanceKey key, EncodedInstance encoded, long renewedAt, long registeredAt, long serviceUp) {
        long firstUp = serviceUp == 0 && isUp(key, encoded) ? state.wallMillis() : serviceUp;
        return state.leases().create(key, encoded.lease(), renewedAt, registeredAt, firstUp);
    }

    private boolean isUp(InstanceKey key, EncodedInstance encoded) {
        return StatusRules.shown(encoded, state.table().overrideStatus(key), null) == InstanceStatus.UP;
    }
}
