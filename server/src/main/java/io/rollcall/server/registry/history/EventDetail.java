package io.rollcall.server.registry.history;

import io.rollcall.client.model.InstanceStatus;
import io.rollcall.replication.replica.state.InstanceEventListener.Cause;
import io.rollcall.replication.replica.state.RegistryFullException.Limit;
import org.jspecify.annotations.Nullable;

/** The machine-readable details of an event, in addition to its type. */
public sealed interface EventDetail {
    /** The instance's address at that time; null if this node did not know it. */
    default @Nullable InstanceAddress address() {
        return null;
    }

    record Refusal(Limit limit) implements EventDetail {}

    /**
     * The instance, an operator or a health check has set a status.
     *
     * @param status null if an override has ended
     */
    record Status(@Nullable InstanceStatus status, @Nullable InstanceAddress address) implements EventDetail {}

    /** Any other event whose address is known. */
    record At(@Nullable InstanceAddress address) implements EventDetail {}

    /** The instance has left the lists. */
    record Gone(@Nullable InstanceAddress address, Cause cause, boolean isFailure) implements EventDetail {}
}
