package io.rollcall.replication.replica.request;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.replication.record.DirtyCheck;
import io.rollcall.replication.replica.state.InstancePublisher;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.replication.replica.state.RecordWriter;
import io.rollcall.replication.replica.state.ReplicaState;
import io.rollcall.replication.replica.state.ReplicationCounter;
import io.rollcall.replication.replica.state.RequestOrigin;
import io.rollcall.replication.replica.status.StatusState;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Stores the {@link StatusState} that a request for an override leads to. A client's request gets a record even if it changes
 * nothing here, because no node can know that it has all earlier requests.
 */
public record Overrides(
        ReplicaState state, RecordWriter writer, InstancePublisher publisher, ClientOperations clients) {

    public RequestOutcome set(InstanceKey key, InstanceStatus value, RequestOrigin origin) {
        return clients.change(
                ClientChange.Kind.STATUS_SET,
                key,
                origin,
                stored -> storeNew(stored, statusOf(stored).overridden(value), OptionalLong.empty(), origin));
    }

    public RequestOutcome clear(InstanceKey key, RequestOrigin origin) {
        return clients.change(
                ClientChange.Kind.STATUS_CLEARED,
                key,
                origin,
                stored -> store(stored, statusOf(stored).cleared(), OptionalLong.empty(), origin));
    }

    public RequestOutcome setAsAtEureka(
            InstanceKey key, InstanceStatus value, OptionalLong dirty, RequestOrigin origin) {
        return clients.change(
                ClientChange.Kind.STATUS_SET,
                key,
                origin,
                stored -> statusOf(stored)
                        .overriddenAsAtEureka(value, stored.status())
                        .ifPresentOrElse(
                                after -> storeNew(stored, after, dirty, origin),
                                () -> confirmShown(stored, value, origin)));
    }

    public RequestOutcome clearAsAtEureka(
            InstanceKey key, InstanceStatus value, OptionalLong dirty, RequestOrigin origin) {
        return clients.change(
                ClientChange.Kind.STATUS_CLEARED,
                key,
                origin,
                stored -> store(stored, statusOf(stored).clearedAsAtEureka(value, true), dirty, origin));
    }

    private StatusState statusOf(LiveInstance stored) {
        return Reports.of(stored, state.table());
    }

    /** A new override does not linger, even if it has the status of the one before. */
    private void storeNew(LiveInstance stored, StatusState after, OptionalLong dirty, RequestOrigin origin) {
        if (clients.lifetimes().overrideStopsLingering(stored.key())) {
            // The status may stay the same, but the last list must learn the new lifetime.
            publisher.valuesChanged(stored.key());
        }
        store(stored, after, dirty, origin);
    }

    /** Eureka's request for the status UP also serves as an undrain. */
    private void confirmShown(LiveInstance stored, InstanceStatus shown, RequestOrigin origin) {
        boolean isUndrain = shown == InstanceStatus.UP && state.table().overrideStatus(stored.key()) == null;
        confirm(stored, isUndrain ? null : shown, origin);
    }

    /** Gives the override or its absence a new stamp, if a client's request leaves it unchanged. */
    private void confirm(LiveInstance stored, @Nullable InstanceStatus wanted, RequestOrigin origin) {
        StatusState present = statusOf(stored);
        // With a new stamp, Reports would trust the statement of a lost report, and an override would stop lingering.
        boolean needsOldStamp = wanted != null
                && (present.reported() == InstanceStatus.UNKNOWN
                        || clients.lifetimes().hasOverride(stored.key(), true));
        if (origin == RequestOrigin.CLIENT && present.override() == wanted && !needsOldStamp) {
            writer.writeOverride(stored.key(), wanted);
        }
    }

    private void store(LiveInstance stored, StatusState after, OptionalLong dirty, RequestOrigin origin) {
        InstanceKey key = stored.key();
        StatusState before = statusOf(stored);
        confirm(stored, after.override(), origin);
        if (after.equals(before)) {
            return;
        }
        // A removal follows a statement that is not UP, so that no peer shows UP in between.
        boolean removesLast =
                after.override() == null && after.stated() != before.stated() && after.stated() != InstanceStatus.UP;
        if (after.override() != before.override() && !removesLast) {
            state.count(ReplicationCounter.OVERRIDE);
            writer.writeOverride(key, after.override());
        }
        EncodedInstance encoded =
                isOutdated(stored, dirty, origin) ? stored.encoded() : Reports.restated(stored.encoded(), after);
        writer.changeStatus(stored, encoded, dirty);
        if (removesLast) {
            state.count(ReplicationCounter.OVERRIDE);
            writer.writeOverride(key, null);
            publisher.overrideChanged(key);
        }
    }

    /**
     * Whether a Eureka peer's request is outdated, because the instance has since reported that it is down or not yet
     * up.
     */
    private static boolean isOutdated(LiveInstance stored, OptionalLong dirty, RequestOrigin origin) {
        return origin == RequestOrigin.EUREKA_PEER
                && DirtyCheck.of(dirty, stored.encoded().lastDirtyTimestamp()) == DirtyCheck.OLDER_409
                && !stored.encoded().status().yieldsToOverride();
    }
}
