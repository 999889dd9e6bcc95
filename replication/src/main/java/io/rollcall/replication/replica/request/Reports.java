package io.rollcall.replication.replica.request;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.replication.record.InstanceRecord;
import io.rollcall.replication.record.OverrideRecord;
import io.rollcall.replication.record.RecordTable;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.replication.replica.status.StatusState;

/** Keeps the status that an ephemeral instance has reported in its records, and finds it there. */
final class Reports {
    private Reports() {}

    /**
     * An unmarked statement with the status of an earlier override may not be the instance's own: a Eureka server sends the
     * status that callers see, and earlier releases replace a report without a mark.
     */
    static StatusState of(LiveInstance instance, RecordTable table) {
        InstanceStatus stated = instance.encoded().status();
        OverrideRecord override = table.override(instance.key());
        if (override == null || !override.isLive()) {
            return StatusState.of(stated);
        }
        InstanceRecord record = table.live(instance.key());
        boolean isLost = stated == override.status() && record != null && !isOlder(record, override);
        InstanceStatus reported =
                StatusState.markOf(instance.encoded()).orElse(isLost ? InstanceStatus.UNKNOWN : stated);
        return new StatusState(reported, stated, override.status());
    }

    /** The statement for a new record. It has the mark wherever {@link #of} would lose the report without it. */
    static EncodedInstance statement(Instance instance, StatusState status) {
        boolean needsMark = status.stated() == status.override() || status.stated() != status.reported();
        return EncodedInstance.of(needsMark ? status.marked(instance) : instance.withStatus(status.stated()));
    }

    /** The statement after a change of the override. It stays the same where it can, so that it needs no new record. */
    static EncodedInstance restated(EncodedInstance before, StatusState status) {
        boolean isMarked = StatusState.markOf(before).isPresent();
        if (status.override() != null && (isMarked || status.stated() != status.reported())) {
            return EncodedInstance.of(status.marked(before.instance()));
        }
        return (isMarked ? EncodedInstance.of(StatusState.unmarked(before.instance())) : before)
                .withStatus(status.stated());
    }

    private static boolean isOlder(InstanceRecord statement, OverrideRecord override) {
        long writtenAt = statement.version().life();
        return writtenAt == override.stamp()
                ? statement.origin().writer().equals(override.dot().writer())
                        && statement.origin().seq() < override.dot().seq()
                : writtenAt < override.stamp();
    }
}
