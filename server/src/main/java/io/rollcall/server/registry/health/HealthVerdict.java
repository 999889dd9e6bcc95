package io.rollcall.server.registry.health;

import io.rollcall.client.model.InstanceStatus;
import io.rollcall.server.platform.config.checks.CheckSpec.Thresholds;
import org.jspecify.annotations.Nullable;

/** The verdict on an entry, null until there is one, and the length of the run of equal results. */
record HealthVerdict(@Nullable InstanceStatus status, int goods, int bads) {
    /** The state of a node that takes over an entry: the stored verdict, and no results of its own. */
    static HealthVerdict startingFrom(@Nullable InstanceStatus stored) {
        boolean known = stored == InstanceStatus.UP || stored == InstanceStatus.DOWN;
        return new HealthVerdict(known ? stored : null, 0, 0);
    }

    /** Adds a result. If there is no verdict yet, the first good result is enough for UP. */
    HealthVerdict after(boolean good, Thresholds thresholds) {
        if (good) {
            boolean isUp = goods + 1 >= (status == null ? 1 : thresholds.healthyAfter());
            return new HealthVerdict(isUp ? InstanceStatus.UP : status, goods + 1, 0);
        }
        boolean isDown = bads + 1 >= thresholds.unhealthyAfter();
        return new HealthVerdict(isDown ? InstanceStatus.DOWN : status, 0, bads + 1);
    }
}
