package io.rollcall.server.registry.holds;

import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.internal.StatusCounts;
import io.rollcall.replication.record.HoldReason;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.registry.view.ApplicationView;
import java.util.Map;
import java.util.Set;

/**
 * The held instances of one application. They are up to a second older than a list, so some may be gone. Immutable.
 *
 * @param reasons the instances that any node holds, in any status, by id
 * @param skipped the ids of those that get no calls
 */
public record HeldIds(Map<String, HoldReason> reasons, Set<String> skipped) {
    static final HeldIds NONE = new HeldIds(Map.of(), Set.of());

    public Set<String> all() {
        return reasons.keySet();
    }

    public Liveness liveness(LiveInstance instance) {
        return Liveness.of(instance, this);
    }

    /** Counts the instances of one of the {@link ApplicationView#sources}. Visits only the held ones. */
    public Census census(ApplicationView application, String source) {
        int held = 0;
        int withoutCalls = 0;
        int shownAsUnknown = 0;
        for (String id : all()) {
            LiveInstance instance = application.get(id);
            if (instance != null && instance.key().app().equals(source)) {
                Liveness liveness = liveness(instance);
                held += liveness.isHeld() ? 1 : 0;
                withoutCalls += liveness == Liveness.SKIPPED ? 1 : 0;
                shownAsUnknown += instance.isSkipped() ? 1 : 0;
            }
        }
        StatusCounts counts = application.sources().getOrDefault(source, StatusCounts.ZERO);
        return new Census(
                counts.of(InstanceStatus.UP) + shownAsUnknown - held,
                held,
                withoutCalls,
                counts.of(InstanceStatus.DOWN) + counts.of(InstanceStatus.UNKNOWN) - shownAsUnknown,
                counts.of(InstanceStatus.STARTING),
                counts.of(InstanceStatus.OUT_OF_SERVICE));
    }
}
