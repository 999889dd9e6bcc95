package io.rollcall.server.registry.health;

import io.rollcall.client.model.InstanceStatus;
import io.rollcall.server.platform.config.checks.CheckSpec.Thresholds;
import org.jspecify.annotations.Nullable;

/** The health status on an entry, null until there is one, and the length of the run of equal results. */
record HealthTally(@Nullable InstanceStatus status, int goods, int bads) {
    /** The state of a node that takes over an entry: the stored health status, and no results of its own. */
    static HealthTally startingFrom(@Nullable InstanceStatus stored) {
        boolean known = stored == InstanceStatus.UP || stored == InstanceStatus.DOWN;
        return new HealthTally(known ? stored : null, 0, 0);
    }

    /** Adds a result. If there is no health status yet, the first good result is enough for UP. */
    HealthTally after(boolean good, Thresholds thresholds) {
        if (good) {
            boolean isUp = goods + 1 >= (status == null ? 1 : thresholds.healthyAfter());
            return new HealthTally(isUp ? InstanceStatus.UP : status, goods + 1, 0);
        }
        boolean isDown = bads + 1 >= thresholds.unhealthyAfter();
        return new HealthTally(isDown ? InstanceStatus.DOWN : status, 0, bads + 1);
    }
}
