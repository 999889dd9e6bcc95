package io.rollcall.replication.replica.request;

import io.rollcall.client.model.ActionType;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.replication.lease.Lease;
import io.rollcall.replication.record.InstanceRecord;
import io.rollcall.replication.record.OverrideRecord;
import io.rollcall.replication.record.TombstoneReason;
import io.rollcall.replication.replica.state.InstancePublisher;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.replication.replica.state.RecordWriter;
import io.rollcall.replication.replica.state.ReplicaState;
import io.rollcall.replication.replica.state.ReplicationCounter;
import io.rollcall.replication.replica.state.RequestOrigin;
import io.rollcall.replication.replica.state.SavedInstance;
import io.rollcall.replication.replica.values.Marks;
import io.rollcall.replication.replica.values.OperatorValue;
import java.time.Duration;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The instances that this node listed before its restart, and that have not registered again. They are the lowest layer
 * of the list: they have no record, so no peer receives them and self-preservation does not count them, and any record
 * of their key replaces them. Their overrides are ordinary records. Guarded by the replica's lock.
 */
public final class RememberedInstances {
    /** With {@link #MAX_KEY_LENGTH}, less than 2 MB. */
    private static final int MAX_EARLY_CANCELS = 1_000;

    /** Longer than any namespace, application and id that can register. */
    private static final int MAX_KEY_LENGTH = 3 * InstanceKey.MAX_LENGTH;

    /** 128 KiB. If two keys share a bit, a new process may keep a drain, but no running one loses it. */
    private static final int EARLY_RENEWAL_BITS = 1 << 20;

    private final ReplicaState state;
    private final RecordWriter writer;
    private final InstancePublisher publisher;
    private final ValueOperations values;

    /** The first to end comes first. It keeps the leases of replaced instances until they end, or until none is left. */
    private final PriorityQueue<Lease> leases = new PriorityQueue<>(Comparator.comparingLong(Lease::dueAt));

    /** The instances that clients cancelled before the last list was restored; null unless a list is expected. */
    private @Nullable Set<InstanceKey> earlyCancels;

    /** The hashes of the keys that tried to renew before the last list was restored. */
    private final BitSet earlyRenewals = new BitSet();

    private Duration downtime = Duration.ZERO;

    /** Until when an override without any record of its instance may belong to an instance that another node remembers. */
    private long peersRememberUntil;

    public RememberedInstances(
            ReplicaState state, RecordWriter writer, InstancePublisher publisher, ValueOperations values) {
        this.values = values;
        this.state = state;
        this.writer = writer;
        this.publisher = publisher;
    }

    /** Announces that the node may restore its last list. {@link #settle} must follow. */
    public void expect() {
        earlyCancels = new HashSet<>();
    }

    /** Ends the restoring. Other nodes may remember further instances for the given time. */
    public void settle(Duration peersRemember) {
        earlyCancels = null;
        if (!leases.isEmpty()) {
            state.live().countUnnamedChange(state.now());
        }
        peersRememberUntil = state.now() + peersRemember.toNanos();
    }

    /** Whether a restart may be the reason why a key has no record. Otherwise its tombstone has been collected. */
    boolean mayBeRememberedElsewhere() {
        return earlyCancels != null || state.now() < peersRememberUntil;
    }

    /** The time since the lease ended that the instance had when this node stopped; negative if it still runs. */
    long sinceLeaseEndNanos(LiveInstance instance) {
        return sinceLeaseEndNanos(
                instance.key(),
                instance.encoded(),
                state.now() - instance.lease().renewedAt());
    }

    private long sinceLeaseEndNanos(InstanceKey key, EncodedInstance encoded, long rememberedNanos) {
        long downNanos = earlyRenewals.get(bit(key)) ? 0 : downtime.toNanos();
        return downNanos
                + rememberedNanos
                - state.leases().lifetime(encoded.lease()).toNanos();
    }

    private static int bit(InstanceKey key) {
        return Math.floorMod(key.hashCode(), EARLY_RENEWAL_BITS);
    }

    /**
     * Notes the renewal of a key without a record. An instance with an override or values gets one, so that all nodes
     * know that its client ran through the restart.
     *
     * @param hasTimestamp whether the renewal names the client's lastDirtyTimestamp
     * @return whether the renewal must succeed. After a 404, the client could register at another node before the record
     *     arrives there, and that node would take it for a new process
     */
    boolean renewed(InstanceKey key, boolean hasTimestamp) {
        if (earlyCancels != null) {
            earlyRenewals.set(bit(key));
        }
        LiveInstance instance = state.live().remembered(key);
        if (instance == null || !state.hasOverrideOrValues(key)) {
            return false;
        }
        Instance saved = instance.encoded().instance();
        // The last list may lack a registration, or an operator's change that kept the timestamp. The timestamp 0
        // makes the next renewal or Nacos beat ask for a registration.
        boolean canBeAsked = hasTimestamp || Marks.isOfNacos(instance.encoded());
        Instance stated = canBeAsked ? saved.withLastDirtyTimestamp(0) : saved;
        EncodedInstance encoded = Reports.statement(stated, Reports.of(instance, state.table()));
        write(key, encoded, publisher.startLease(key, encoded, instance));
        return sinceLeaseEndNanos(instance) >= 0;
    }

    /** Stores an operator's change to a remembered instance, without postponing the instance's expiry. */
    void restate(LiveInstance instance, EncodedInstance encoded) {
        write(instance.key(), encoded, publisher.restOfStay(instance, encoded));
    }

    private void write(InstanceKey key, EncodedInstance encoded, Lease lease) {
        long dirty = writer.limitTimestamp(encoded.lastDirtyTimestamp(), null, false);
        writer.writeEncoded(key, encoded, dirty, null, state.table().self(), lease, ActionType.MODIFIED);
    }

    public boolean has(InstanceKey key) {
        return state.live().remembered(key) != null;
    }

    /** Lists an instance for one lease and at least for {@code least}, unless its key has a record. */
    public void restore(SavedInstance saved, Duration least, Duration nodeWasDown) {
        downtime = nodeWasDown;
        InstanceKey key = saved.key();
        InstanceRecord stored = state.table().instance(key);
        if ((stored != null && !stored.isLive()) || state.persistent().isPersistent(key)) {
            return;
        }
        if (stored == null && earlyCancels != null && earlyCancels.contains(key)) {
            writer.removeRemembered(key, saved.encoded(), TombstoneReason.CANCEL);
            writer.withdrawOverride(key);
            return;
        }
        boolean isOfNewProcess = stored != null
                && state.table().isHome(stored)
                && sinceLeaseEndNanos(key, saved.encoded(), 0) >= 0
                && !Marks.isOfNacos(stored.requireEncoded());
        restoreOverrideAndValues(isOfNewProcess ? saved.ended() : saved, true);
        if (stored == null) {
            Duration lease = Objects.requireNonNullElse(
                    saved.longLeaseLeft(),
                    state.leases().lifetime(saved.encoded().lease()));
            Lease stay = state.leases()
                    .createRemembered(
                            key,
                            lease.compareTo(least) > 0 ? lease : least,
                            state.now(),
                            saved.registeredAtMillis(),
                            saved.serviceUpAtMillis());
            leases.add(stay);
            publisher.remember(key, saved.encoded(), stay, ActionType.ADDED);
        }
    }

    /**
     * Replaces the override and the values that a peer has provided, as far as the last list has later ones. That peer may
     * have started from an older list.
     */
    public void correct(SavedInstance saved) {
        if (!state.persistent().isPersistent(saved.key())) {
            restoreOverrideAndValues(saved, false);
        }
    }

    /** @param adds whether to restore also what replaces nothing. A peer that knows the registry may have seen its end */
    private void restoreOverrideAndValues(SavedInstance saved, boolean adds) {
        InstanceKey key = saved.key();
        List<OperatorValue> before = state.values().inForce(key);
        OverrideRecord override = state.table().override(key);
        if (override == null ? adds && saved.overrideStamp() > 0 : hasLaterOverride(saved, override)) {
            writer.restoreOverride(key, saved.override(), saved.overrideStamp());
            publisher.overrideChanged(key);
        }
        if (adds || !before.isEmpty()) {
            saved.removedPieces().forEach(values::restoreRemoval);
        }
        for (OperatorValue value : saved.values()) {
            if (adds || state.values().inForce(key, value.name()).isPresent()) {
                values.restore(key, value);
            }
        }
        if (!before.equals(state.values().inForce(key))) {
            publisher.valuesChanged(key);
        }
    }

    /**
     * Whether the saved override is newer than the stored one. The stored one wins a tie, because a saved override
     * lacks the dot (the id of its write) that usually breaks ties.
     */
    private static boolean hasLaterOverride(SavedInstance saved, OverrideRecord stored) {
        return new OverrideRecord(stored.key(), saved.override(), saved.overrideStamp(), stored.dot())
                .isNewerThan(stored);
    }

    /** Cancels an instance that has no live record. Its tombstone also removes it at the other nodes that remember it. */
    void cancel(InstanceKey key, RequestOrigin origin) {
        LiveInstance instance = state.live().remembered(key);
        TombstoneReason reason = origin == RequestOrigin.CLIENT ? TombstoneReason.CANCEL : TombstoneReason.EVICT;
        if (instance != null) {
            writer.removeRemembered(key, instance.encoded(), reason);
        } else if (state.hasOverrideOrValues(key)) {
            writer.removeUnknown(key, reason);
        } else if (earlyCancels != null
                && earlyCancels.size() < MAX_EARLY_CANCELS
                && key.app().length() + key.id().length() <= MAX_KEY_LENGTH) {
            earlyCancels.add(key);
        }
    }

    /** Removes the instances whose time is over. It writes no tombstone: they may renew at a node beyond a partition. */
    public void expire() {
        if (state.live().allRemembered().isEmpty()) {
            leases.clear();
        }
        while (!leases.isEmpty() && leases.element().dueAt() <= state.now()) {
            InstanceKey key = leases.remove().key();
            if (has(key)) {
                state.count(ReplicationCounter.FORGOTTEN, key);
                publisher.remove(key);
                state.live().countUnnamedChange(state.now());
            }
        }
    }

    /** When the next remembered instance expires. */
    public long dueAt() {
        return leases.isEmpty() ? Long.MAX_VALUE : leases.element().dueAt();
    }
}
