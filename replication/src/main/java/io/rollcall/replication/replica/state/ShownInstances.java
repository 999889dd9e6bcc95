package io.rollcall.replication.replica.state;

import io.rollcall.client.model.ActionType;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.replication.record.Footprint;
import io.rollcall.replication.replica.status.StatusRules;
import io.rollcall.replication.replica.status.StatusState;
import io.rollcall.replication.replica.values.OperatorValue;
import io.rollcall.replication.replica.values.ValueTable;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Passes each change on with the operator's values over the statement, so that every protocol shows the same. The rest
 * of the replica works on statements only. Changes arrive under the replica's lock; any thread may read.
 */
public final class ShownInstances implements ChangeListener {

    private final ValueTable values;
    private final ChangeListener readers;

    /** Only the listed instances that differ from their statements. */
    private final Map<InstanceKey, LiveInstance> shown = new ConcurrentHashMap<>();

    private final AtomicLong bytes = new AtomicLong();

    public ShownInstances(ValueTable values, ChangeListener readers) {
        this.values = values;
        this.readers = readers;
    }

    @Override
    public void changed(LiveInstance stated) {
        List<OperatorValue> over = values.inForce(stated.key());
        boolean differs =
                !over.isEmpty() || StatusState.markOf(stated.encoded()).isPresent();
        LiveInstance now = differs ? overlaid(stated, over) : stated;
        boolean keeps = differs && stated.action() != ActionType.DELETED;
        LiveInstance before = keeps ? shown.put(stated.key(), now) : shown.remove(stated.key());
        if (keeps || before != null) {
            bytes.addAndGet((keeps ? footprint(now) : 0) - (before == null ? 0 : footprint(before)));
        }
        readers.changed(now.withMaintenance());
    }

    private static LiveInstance overlaid(LiveInstance stated, List<OperatorValue> over) {
        EncodedInstance encoded = EncodedInstance.of(
                StatusRules.withValues(StatusState.unmarked(stated.encoded().instance()), over));
        InstanceStatus override = stated.overriddenStatus();
        // An override UNKNOWN shows only in the status.
        InstanceStatus set = override == InstanceStatus.UNKNOWN && stated.status() != override ? null : override;
        return stated.shownAs(stated.kind(), encoded, StatusRules.shown(encoded, set, null));
    }

    /** Returns a listed instance as readers see it. */
    public LiveInstance of(LiveInstance stated) {
        return shown.getOrDefault(stated.key(), stated).withMaintenance();
    }

    /** The heap of the second copy that an instance with values has. */
    public static long footprint(LiveInstance instance) {
        return Footprint.of(instance.key(), instance.encoded());
    }

    public long bytes() {
        return bytes.get();
    }
}
