package io.rollcall.replication.replica.status;

import static io.rollcall.client.model.InstanceStatus.DOWN;
import static io.rollcall.client.model.InstanceStatus.OUT_OF_SERVICE;
import static io.rollcall.client.model.InstanceStatus.UP;

import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.replication.replica.values.Overlay;
import org.jspecify.annotations.Nullable;

/** Computes the status that callers see, for every kind of instance. */
public final class StatusRules {
    private StatusRules() {}

    /**
     * The first table of docs/status.md.
     *
     * @param statement with the operator's values, if they are to count
     * @param health the verdict of a health check; null if there is none
     */
    public static InstanceStatus shown(
            EncodedInstance statement, @Nullable InstanceStatus override, @Nullable InstanceStatus health) {
        InstanceStatus stated = statement.status();
        if (!stated.yieldsToOverride()) {
            return stated;
        }
        if (override != null && override != UP) {
            return override;
        }
        if (Overlay.hasWeightZero(statement)) {
            return OUT_OF_SERVICE;
        }
        if (override == UP) {
            return Overlay.hidesDown(statement) ? DOWN : UP;
        }
        return stated == UP && health == DOWN ? DOWN : stated;
    }
}
