package io.rollcall.replication.replica.request;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.replication.record.InstanceRecord;
import io.rollcall.replication.record.ProcessMatch;
import io.rollcall.replication.record.TombstoneReason;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.replication.replica.state.RecordWriter;
import io.rollcall.replication.replica.state.ReplicaState;
import io.rollcall.replication.replica.state.ReplicationCounter;
import io.rollcall.replication.replica.state.RequestOrigin;
import io.rollcall.replication.replica.status.InstanceState;
import io.rollcall.replication.replica.status.StatusState;

/** Hands instances to the persistent store, and takes them back, with their overrides and values. */
public record ModeChanges(
        ReplicaState state,
        RecordWriter writer,
        ValueOperations values,
        Lifetimes lifetimes,
        ClientOperations clients) {

    /** An entry cannot be asked to register again, so a lost report counts as the stated status. */
    public InstanceState stateOf(LiveInstance instance) {
        StatusState status = Reports.of(instance, state.table());
        if (status.reported() == InstanceStatus.UNKNOWN) {
            status = new StatusState(status.stated(), status.stated(), status.override());
        }
        return new InstanceState(
                StatusState.unmarked(instance.encoded().instance()), status, values.current(instance.key()));
    }

    /** Removes an instance whose key has a persistent entry now, and returns whether there was one. */
    public boolean supersede(InstanceKey key) {
        if (clients.identity().fenced() != null) {
            return false;
        }
        InstanceRecord stored = state.table().live(key);
        // The tombstone comes first. Otherwise a member that lacks the entry would list the instance without its drain.
        if (stored != null) {
            state.count(ReplicationCounter.SUPERSEDED);
            writer.remove(stored, TombstoneReason.MOVED);
        } else if (!hasLeftovers(key)) {
            return false;
        }
        lifetimes.superseded(key);
        return true;
    }

    public boolean hasLeftovers(InstanceKey key) {
        return !state.values().inForce(key).isEmpty()
                || state.table().overrideStatus(key) == InstanceStatus.OUT_OF_SERVICE;
    }

    /** Writes the statement last, so that no node lists the instance without its drain or weight. */
    public RequestOutcome registerReleased(InstanceState released) {
        InstanceKey key = released.registered().key();
        InstanceStatus override = released.status().override();
        if (override != null || state.table().overrideStatus(key) != null) {
            writer.writeOverride(key, override);
        }
        values.replace(key, released.values());
        EncodedInstance encoded = Reports.statement(released.registered(), released.status());
        LiveInstance live = state.live().get(key);
        long process = ProcessMatch.NO_PROCESS;
        if (live != null && live.encoded().lastDirtyTimestamp() > encoded.lastDirtyTimestamp()) {
            // Its client has registered since the release.
            encoded = live.encoded();
            process = state.table().process(key);
        }
        long dirty = writer.limitTimestamp(
                encoded.lastDirtyTimestamp(), state.table().instance(key), true);
        clients.write(key, encoded, dirty, process, RequestOrigin.CLIENT);
        clients.notifier().changed(ClientChange.Kind.REGISTERED, state.live().require(key), RequestOrigin.CLIENT);
        return RequestOutcome.DONE;
    }
}
