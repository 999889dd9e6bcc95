package io.rollcall.replication.replica.status;

import static io.rollcall.client.model.InstanceStatus.OUT_OF_SERVICE;
import static io.rollcall.client.model.InstanceStatus.UNKNOWN;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.replication.replica.values.Marks;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The report and the override of one instance, and how each request changes them.
 *
 * @param reported the status of the last registration; UNKNOWN if this node cannot know it
 * @param stated the status of the statement. It differs from the report if an override has replaced that
 */
public record StatusState(
        InstanceStatus reported,
        InstanceStatus stated,
        @Nullable InstanceStatus override) {
    /** Metadata that keeps the report while an override exists. The next registration replaces it, and no list shows it. */
    public static final String REPORTED = "rollcall.reported";

    /** The state without an override. */
    public static StatusState of(InstanceStatus reported) {
        return new StatusState(reported, reported, null);
    }

    /**
     * The state after a registration.
     *
     * @param claimed the override that the registration names; UNKNOWN if none
     * @param setsStatus false for Eureka's rule, by which a client cannot move between UP and OUT_OF_SERVICE
     */
    public StatusState registered(InstanceStatus incoming, InstanceStatus claimed, boolean setsStatus) {
        InstanceStatus next = override == null && claimed != UNKNOWN ? claimed : override;
        boolean stays = !setsStatus && next == null && incoming.yieldsToOverride() && stated.yieldsToOverride();
        return stays ? this : new StatusState(incoming, incoming, next);
    }

    /** Sets an override even if the instance reports that status now, because it may report another one later. */
    public StatusState overridden(InstanceStatus value) {
        return new StatusState(reported, stated.yieldsToOverride() || value == OUT_OF_SERVICE ? stated : value, value);
    }

    /**
     * Sets an override by Eureka's rule; empty if that rule ignores the request.
     *
     * @param shown the status that a Eureka server would list
     */
    public Optional<StatusState> overriddenAsAtEureka(InstanceStatus value, InstanceStatus shown) {
        return shown == value
                ? Optional.empty()
                : Optional.of(new StatusState(reported, stated.yieldsToOverride() ? stated : value, value));
    }

    public StatusState cleared() {
        return of(reported);
    }

    /**
     * Removes an override by Eureka's rule, which makes {@code value} the report.
     *
     * @param renews whether UNKNOWN makes the instance register again. Otherwise it keeps its report
     */
    public StatusState clearedAsAtEureka(InstanceStatus value, boolean renews) {
        return override == null || (value == UNKNOWN && !renews) ? cleared() : of(value);
    }

    /** The report in the metadata of a statement. It parses only statements that may have one. */
    public static Optional<InstanceStatus> markOf(EncodedInstance statement) {
        return Marks.find(statement, REPORTED).flatMap(InstanceStatus::exact);
    }

    /** The instance with the stated status, and with the report in its metadata. */
    public Instance marked(Instance instance) {
        return instance.withStatus(stated).withMoreMetadata(Map.of(REPORTED, reported.name()));
    }

    public static Instance unmarked(Instance instance) {
        return Marks.without(instance, Set.of(REPORTED));
    }
}
