package io.rollcall.replication.replica.state;

import io.rollcall.client.model.ActionType;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.replication.lease.Lease;
import io.rollcall.replication.replica.status.DrainedHosts;

/**
 * An instance as this node shows it: its statement, its override, and its lease. An entry that is kept elsewhere is
 * shown in the same form, with a {@link Lease#permanent permanent} lease. Immutable except for the lease, which records
 * renewals.
 *
 * @param status the effective status, including an override
 * @param overriddenStatus the status that an operator set, UNKNOWN if none
 * @param lastUpdatedMillis when this node recorded the last change, milliseconds since the epoch
 * @param action the type of that change
 * @param isHostDrained whether {@link DrainedHosts} covers the instance. Only {@link #withHostDrain} puts that into
 *     the status
 */
public record LiveInstance(
        InstanceKey key,
        InstanceKind kind,
        EncodedInstance encoded,
        InstanceStatus status,
        InstanceStatus overriddenStatus,
        Lease lease,
        long lastUpdatedMillis,
        ActionType action,
        boolean isHostDrained) {

    public LiveInstance(
            InstanceKey key,
            InstanceKind kind,
            EncodedInstance encoded,
            InstanceStatus status,
            InstanceStatus overriddenStatus,
            Lease lease,
            long lastUpdatedMillis,
            ActionType action) {
        this(key, kind, encoded, status, overriddenStatus, lease, lastUpdatedMillis, action, false);
    }

    /** Returns the instance for readers. Writes must not use it, or the host's drain would get into a record. */
    public LiveInstance withHostDrain() {
        return isHostDrained && status == InstanceStatus.UP
                ? new LiveInstance(
                        key,
                        kind,
                        encoded,
                        InstanceStatus.OUT_OF_SERVICE,
                        overriddenStatus,
                        lease,
                        lastUpdatedMillis,
                        action,
                        true)
                : this;
    }

    /** Returns this instance as the list of changes shows it after its removal. */
    public LiveInstance deleted(long nowMillis) {
        return new LiveInstance(
                key, kind, encoded, status, overriddenStatus, lease, nowMillis, ActionType.DELETED, isHostDrained);
    }

    /** Whether the instance is out of service. A drained instance that shuts down may have the status DOWN. */
    public boolean isDrained() {
        return isHostDrained
                || status == InstanceStatus.OUT_OF_SERVICE
                || overriddenStatus == InstanceStatus.OUT_OF_SERVICE;
    }

    /** Whether the instance must be published again, because its maintenance has begun or ended. */
    public boolean isChangedBy(DrainedHosts hosts) {
        return hosts.changes(key, encoded, isHostDrained);
    }

    public LiveInstance modified() {
        return new LiveInstance(
                key,
                kind,
                encoded,
                status,
                overriddenStatus,
                lease,
                lastUpdatedMillis,
                ActionType.MODIFIED,
                isHostDrained);
    }

    /** Not DOWN, because Spring's health endpoint shows the listed status, and probes would restart a living process. */
    public LiveInstance skipped() {
        return new LiveInstance(
                key,
                InstanceKind.SKIPPED,
                encoded,
                InstanceStatus.UNKNOWN,
                overriddenStatus,
                lease,
                lastUpdatedMillis,
                action,
                isHostDrained);
    }

    public boolean isSkipped() {
        return kind == InstanceKind.SKIPPED;
    }

    public boolean isRemembered() {
        return kind == InstanceKind.REMEMBERED;
    }

    public LiveInstance withEncoded(EncodedInstance other) {
        return new LiveInstance(
                key, kind, other, status, overriddenStatus, lease, lastUpdatedMillis, action, isHostDrained);
    }

    /** Whether the two differ at most in the time and type of their last change, and in their lease. */
    boolean isSame(LiveInstance other) {
        return kind == other.kind
                && status == other.status
                && isHostDrained == other.isHostDrained
                && overriddenStatus == other.overriddenStatus
                && encoded.equals(other.encoded);
    }
}
