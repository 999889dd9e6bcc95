package io.rollcall.replication.replica.state;

import io.rollcall.client.model.InstanceStatus;
import org.jspecify.annotations.Nullable;

/** Determines the status of an instance by Eureka's rules, of which the first match decides. Pure functions. */
public final class StatusRules {
    private StatusRules() {}

    /** Returns the effective status. No override replaces DOWN, STARTING or UNKNOWN: only the instance knows these. */
    public static InstanceStatus inForce(InstanceStatus stated, @Nullable InstanceStatus override) {
        return override != null && stated.yieldsToOverride() ? override : stated;
    }

    /**
     * Returns the status that a registration states. A client cannot move its own instance between UP and
     * OUT_OF_SERVICE by registering again; a Eureka peer can, because it forwards a decision made elsewhere.
     */
    public static InstanceStatus registered(
            InstanceStatus incoming,
            @Nullable InstanceStatus override,
            @Nullable InstanceStatus existing,
            RequestOrigin origin) {
        if (!incoming.yieldsToOverride() || override != null) {
            return incoming;
        }
        boolean fromClient = origin == RequestOrigin.CLIENT;
        return fromClient && existing != null && existing.yieldsToOverride() ? existing : incoming;
    }
}
