package io.rollcall.replication.replica.state;

import io.rollcall.client.model.ActionType;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.replication.lease.Lease;
import io.rollcall.replication.record.InstanceRecord;
import io.rollcall.replication.record.ProcessMatch;
import io.rollcall.replication.replica.status.RuleCoverage;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An instance as this node shows it: its statement, its override, and its lease. An entry that is kept elsewhere is
 * shown in the same form, with a {@link Lease#permanent permanent} lease. Immutable except for the lease, which records
 * renewals.
 *
 * @param status the effective status, including an override
 * @param overriddenStatus the status that an operator set, UNKNOWN if none
 * @param lastUpdatedMillis when this node recorded the last change, milliseconds since the epoch
 * @param action the type of that change
 * @param isInMaintenance whether {@link RuleCoverage} covers the instance. Only {@link #withMaintenance} puts that into
 *     the status
 * @param process see {@link InstanceRecord#process}
 * @param steadySinceMillis since when this node has listed this process with this status and address. For an unknown
 *     process, each change counts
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
        boolean isInMaintenance,
        long process,
        long steadySinceMillis) {

    public LiveInstance(
            InstanceKey key,
            InstanceKind kind,
            EncodedInstance encoded,
            InstanceStatus status,
            InstanceStatus overriddenStatus,
            Lease lease,
            long lastUpdatedMillis,
            ActionType action,
            boolean isInMaintenance) {
        this(
                key,
                kind,
                encoded,
                status,
                overriddenStatus,
                lease,
                lastUpdatedMillis,
                action,
                isInMaintenance,
                ProcessMatch.NO_PROCESS,
                lastUpdatedMillis);
    }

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
    public LiveInstance withMaintenance() {
        return isInMaintenance && status == InstanceStatus.UP
                ? shownAs(kind, encoded, InstanceStatus.OUT_OF_SERVICE)
                : this;
    }

    /** Returns this instance as the list of changes shows it after its removal. */
    public LiveInstance deleted(long nowMillis) {
        return withTimes(nowMillis, ActionType.DELETED, steadySinceMillis);
    }

    /** Whether the instance is out of service. A drained instance that shuts down may have the status DOWN. */
    public boolean isDrained() {
        return isInMaintenance
                || status == InstanceStatus.OUT_OF_SERVICE
                || overriddenStatus == InstanceStatus.OUT_OF_SERVICE;
    }

    /** Whether the instance must be published again, because its maintenance has begun or ended. */
    public boolean isChangedBy(RuleCoverage hosts) {
        return hosts.changes(key, encoded, isInMaintenance);
    }

    public LiveInstance modified() {
        return withTimes(lastUpdatedMillis, ActionType.MODIFIED, steadySinceMillis);
    }

    /** Not DOWN, because Spring's health endpoint shows the listed status, and probes would restart a living process. */
    public LiveInstance skipped() {
        return shownAs(InstanceKind.SKIPPED, encoded, InstanceStatus.UNKNOWN);
    }

    public boolean isSkipped() {
        return kind == InstanceKind.SKIPPED;
    }

    public boolean isRemembered() {
        return kind == InstanceKind.REMEMBERED;
    }

    public LiveInstance withEncoded(EncodedInstance other) {
        return shownAs(kind, other, status);
    }

    /** Returns a copy with another kind, statement and status. The override, lease, process and times stay. */
    public LiveInstance shownAs(InstanceKind shownKind, EncodedInstance statement, InstanceStatus shownStatus) {
        return new LiveInstance(
                key,
                shownKind,
                statement,
                shownStatus,
                overriddenStatus,
                lease,
                lastUpdatedMillis,
                action,
                isInMaintenance,
                process,
                steadySinceMillis);
    }

    private LiveInstance withTimes(long updatedMillis, ActionType lastAction, long steadyMillis) {
        return new LiveInstance(
                key,
                kind,
                encoded,
                status,
                overriddenStatus,
                lease,
                updatedMillis,
                lastAction,
                isInMaintenance,
                process,
                steadyMillis);
    }

    /** Returns this instance with the steady time of its earlier state, if callers see the same process as before. */
    LiveInstance continuing(@Nullable LiveInstance before) {
        boolean isSteady = before != null
                && ProcessMatch.of(process, before.process) == ProcessMatch.SAME
                && kind == before.kind
                && status == before.status
                && isInMaintenance == before.isInMaintenance
                && (encoded.equals(before.encoded) || address(encoded).equals(address(before.encoded)));
        return before != null && isSteady ? withTimes(lastUpdatedMillis, action, before.steadySinceMillis) : this;
    }

    private static List<Object> address(EncodedInstance encoded) {
        Instance at = encoded.instance();
        return List.of(at.hostName(), at.ipAddr(), at.port(), at.securePort(), at.vips());
    }

    /** Whether the two differ at most in the time and type of their last change, and in their lease. */
    boolean isSame(LiveInstance other) {
        return kind == other.kind
                && status == other.status
                && isInMaintenance == other.isInMaintenance
                && overriddenStatus == other.overriddenStatus
                && encoded.equals(other.encoded);
    }

    /**
     * The action for the next statement of an instance whose override stays. A new registration is ADDED, as in Eureka,
     * and an unchanged statement keeps its action. A delta has only the last action of each instance, and Helidon ignores
     * MODIFIED for an application that it does not know yet.
     */
    public static ActionType actionAfter(@Nullable LiveInstance before, EncodedInstance next) {
        if (before == null || before.encoded.lastDirtyTimestamp() != next.lastDirtyTimestamp()) {
            return ActionType.ADDED;
        }
        return before.encoded.equals(next) ? before.action : ActionType.MODIFIED;
    }
}
