package io.rollcall.replication.replica.status;

import io.rollcall.client.model.Instance;
import io.rollcall.replication.replica.values.OperatorValue;
import java.util.List;

/**
 * A registration, and what operators have laid over it. Each mode stores this in its own way, and a change of mode carries
 * all of it.
 *
 * @param registered has the status that the instance reports
 * @param values sorted by name
 */
public record InstanceState(Instance registered, StatusState status, List<OperatorValue> values) {
    public InstanceState {
        registered = registered.withStatus(status.reported());
        values = List.copyOf(values);
    }

    public static InstanceState of(Instance registered) {
        return new InstanceState(registered, StatusState.of(registered.status()), List.of());
    }

    /** Replaces the registration, except for its status. */
    public InstanceState with(Instance other) {
        return new InstanceState(other, status, values);
    }

    /** Another override does not linger as the one before did. */
    public InstanceState with(StatusState other) {
        return other.override() == status.override()
                ? new InstanceState(registered, other, values)
                : withNewOverride(other);
    }

    /** The new override does not linger, even if it has the status of the one before. */
    public InstanceState withNewOverride(StatusState other) {
        return new InstanceState(
                registered,
                other,
                values.stream().filter(OperatorValue::isShown).toList());
    }

    public InstanceState with(List<OperatorValue> other) {
        return new InstanceState(registered, status, other);
    }

    /** The statement without the operator's values. */
    public Instance stated() {
        return registered.withStatus(status.stated());
    }

    /** The statement that callers get. */
    public Instance shown() {
        return StatusRules.withValues(stated(), values);
    }
}
