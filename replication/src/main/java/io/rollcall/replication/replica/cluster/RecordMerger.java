package io.rollcall.replication.replica.cluster;

import io.rollcall.client.model.ActionType;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.replication.lease.Arrival;
import io.rollcall.replication.lease.Lease;
import io.rollcall.replication.record.Dot;
import io.rollcall.replication.record.HoldState;
import io.rollcall.replication.record.InstanceRecord;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.record.ProcessMatch;
import io.rollcall.replication.record.RegistryRecord;
import io.rollcall.replication.record.TombstoneReason;
import io.rollcall.replication.record.Version;
import io.rollcall.replication.replica.state.InstanceEventListener.Cause;
import io.rollcall.replication.replica.state.InstancePublisher;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.replication.replica.state.RecordWriter;
import io.rollcall.replication.replica.state.ReplicaState;
import io.rollcall.replication.replica.state.ReplicationCounter;
import io.rollcall.replication.replica.values.OperatorValue;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Merges records of other nodes by the same rules, whether a push, pull, renewal or digest round brought them.
 *
 * @param takenOver receives the old and the new record when this node ceases to be the home of a live instance
 */
public record RecordMerger(
        ReplicaState state,
        InstancePublisher publisher,
        RecordWriter writer,
        Coverage coverage,
        NodeIdentity identity,
        BiConsumer<InstanceRecord, InstanceRecord> takenOver) {
    private static final Logger log = LoggerFactory.getLogger(RecordMerger.class);

    /** Merges a record if it is newer than the one stored. A live record that was deleted here is refused. */
    public void merge(RegistryRecord arriving) {
        InstanceKey key = arriving.key();
        Dot dot = arriving.dot();
        identity.reported(dot.writer(), dot.seq(), 0);
        if (Coverage.isDeleted(arriving, state.table().counterpart(arriving))
                && coverage.isCovered(arriving, write -> coverage.covers(key, write))) {
            state.count(ReplicationCounter.REFUSED_DELETED);
            return;
        }
        LiveInstance before = state.live().get(key);
        InstanceRecord former = state.table().instance(key);
        // The first sync also brings instances that registered long ago.
        boolean first = before == null && identity.isSynced() && former == null;
        if (former != null
                && arriving instanceof InstanceRecord other
                && (repeatsCancel(former, other) || repeatsCancel(other, former))) {
            return;
        }
        if (!state.table().merge(arriving)) {
            if (former != null
                    && arriving instanceof InstanceRecord loser
                    && state.stays().awaitTakeover(former, loser)) {
                publisher.republish(key);
            }
            return;
        }
        if (!(arriving instanceof InstanceRecord instance)) {
            publisher.stored(arriving);
            publisher.overrideChanged(key);
        } else if (instance.changesOnlyHoldOf(former)) {
            publisher.holdChanged(key);
        } else if (!instance.isLive()) {
            removed(instance, before, former == null ? ProcessMatch.NO_PROCESS : former.process());
        } else if (before == null
                && state.table().isHome(instance)
                && !instance.origin().writer().equals(state.table().self())) {
            // An operator's write at a node that lacked the tombstone: the home removes it again.
            writer.remove(instance, TombstoneReason.EVICT);
        } else {
            List<OperatorValue> values = state.values().inForce(key);
            if (before != null
                    && former != null
                    && before.lease().isHome()
                    && !state.table().isHome(instance)) {
                takenOver.accept(former, instance);
            }
            if (former != null) {
                state.stays().awaitTakeover(instance, former);
            }
            Lease lease = publisher.continueLease(instance, instance.requireEncoded(), before);
            if (first) {
                lease.setArrival(new Arrival(state.now()));
            } else if (before != null
                    && former != null
                    && !former.version().home().equals(instance.version().home())
                    // The vouch of a remembered home lacks the downtime.
                    && !state.stays().has(former.version().home())) {
                lease.keepVouch(state.vouches().vouchedAt(former.version().home()));
            }
            publisher.publish(key, lease, state.live().nextAction(key, instance.requireEncoded()));
            if (!values.equals(state.values().inForce(key))) {
                publisher.valuesChanged(key);
            }
            if (lease.isHeard(state.now())
                    && hasOutlived(lease, instance.version().home())) {
                // A record from a last list or from beyond a partition has replaced this node's takeover.
                // Other nodes must learn again that the client runs.
                if (former != null && state.table().isHome(former)) {
                    writer.takeBack(instance, lease);
                } else {
                    writer.takeOver(instance, lease, ReplicationCounter.TAKEOVER_DEAD);
                }
            }
        }
    }

    /** Whether a client has renewed here after the end of a home. */
    private boolean hasOutlived(Lease lease, NodeId home) {
        return state.stays().has(home)
                || (!home.equals(state.table().self())
                        && state.vouches().newest(home.name()) > home.incarnation()
                        && state.leases().lastRenewal(lease) > state.vouches().vouchedAt(home));
    }

    /**
     * Repeats a cancel whose node had missed an earlier registration, and returns whether it did. The version of such a
     * cancel has an outdated timestamp, and would lose. The clocks of the client and of its node must both date the
     * registration before the cancel, because a mistake removes a running instance.
     */
    private boolean repeatsCancel(InstanceRecord cancel, InstanceRecord registration) {
        boolean hasMissed = registration.isLive()
                && cancel.cancelsWriteAt(Math.max(
                        registration.version().life(), registration.version().dirty()))
                && registration.isNewerThan(cancel);
        if (hasMissed) {
            writer.repeatCancel(cancel, registration);
        }
        return hasMissed;
    }

    private void removed(InstanceRecord tombstone, @Nullable LiveInstance before, long process) {
        if (before != null && tombstone.isRefutable() && !state.leases().expire(before.lease(), state.now())) {
            refute(tombstone.version(), before, process);
        } else {
            publisher.stored(tombstone);
            publisher.remove(tombstone.key(), Cause.of(Objects.requireNonNull(tombstone.reason())));
        }
    }

    /** Answers the removal of an instance that renewed here within its lease by a live record of the next epoch. */
    private void refute(Version removed, LiveInstance instance, long process) {
        state.count(ReplicationCounter.REFUTED, instance.key());
        log.info("{} was removed by another node but still renews here, so it stays", instance.key());
        EncodedInstance encoded = instance.encoded();
        Version version = removed.movedTo(state.table().self()).alive(encoded.contentHash());
        writer.writeLive(
                instance.key(), version, encoded, process, HoldState.NONE, instance.lease(), ActionType.MODIFIED);
    }

    /** Removes a live record that a peer covers but does not have, because it was deleted there. */
    public void drop(RegistryRecord stored) {
        InstanceKey key = stored.key();
        LiveInstance before = state.live().get(key);
        if (stored instanceof InstanceRecord instance) {
            if (before != null && isRenewedSinceRemoval(before.lease())) {
                refute(instance.version(), before, instance.process());
                return;
            }
            state.table().remove(stored);
            publisher.remove(key, Cause.DROPPED);
        } else {
            InstanceKey valued = state.values().instanceOf(key);
            state.table().remove(stored);
            publisher.overrideChanged(key);
            if (valued != null) {
                publisher.valuesChanged(valued);
            }
        }
        state.live().countUnnamedChange(state.now());
        state.count(ReplicationCounter.DROPPED_ABSENT);
    }

    /**
     * Whether a lease was renewed here after a removal whose tombstone is gone. A long lease may still run although
     * its last renewal preceded a cancel.
     */
    private boolean isRenewedSinceRemoval(Lease lease) {
        long now = state.now();
        return now - state.leases().lastRenewal(lease)
                        < state.settings().tombstoneTtl().toNanos()
                && !state.leases().expire(lease, now);
    }
}
