package io.rollcall.server.protocol.v1.hosts;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.protocol.v1.document.drains.HostChangeDocument.Step;
import io.rollcall.server.registry.Change;
import io.rollcall.server.registry.Precondition;

/** What a drain and an undrain of a host do with one instance. */
enum HostAction {
    DRAIN,
    UNDRAIN;

    /**
     * Decides what happens to an instance. A drain leaves an override such as DOWN in place. If the drain replaced it,
     * the later undrain would put an instance into service that was meant to stay down.
     */
    Step step(LiveInstance instance) {
        return switch (instance.overriddenStatus()) {
            case UNKNOWN -> this == DRAIN ? Step.CHANGE : Step.ALREADY;
            case OUT_OF_SERVICE -> this == DRAIN ? Step.ALREADY : Step.CHANGE;
            case UP -> this == DRAIN ? Step.CHANGE : Step.OTHER_OVERRIDE;
            default -> Step.OTHER_OVERRIDE;
        };
    }

    /** Whether the operator must be warned if this instance is not changed. */
    boolean isNeededBy(LiveInstance instance) {
        return step(instance) == Step.CHANGE && (this == UNDRAIN || instance.status() != InstanceStatus.OUT_OF_SERVICE);
    }

    Change change(InstanceKey key, Precondition precondition, boolean isPromotedStandby) {
        if (this == UNDRAIN && isPromotedStandby) {
            return new Change.SetOverride(key, InstanceStatus.UP, null, precondition);
        }
        return this == DRAIN
                ? new Change.SetOverride(key, InstanceStatus.OUT_OF_SERVICE, null, precondition)
                : new Change.ClearOverride(key, null, precondition);
    }
}
