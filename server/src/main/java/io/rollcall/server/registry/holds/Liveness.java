package io.rollcall.server.registry.holds;

import io.rollcall.client.model.InstanceStatus;
import io.rollcall.replication.record.HoldReason;
import io.rollcall.replication.replica.state.LiveInstance;

/**
 * The states of a listed instance. It is in exactly one of them, and {@link Holds#liveness} says in which. Readers need no
 * other type to decide whether it lives or gets calls.
 *
 * <pre>
 * CONFIRMED ──all nodes restart──► REMEMBERED
 *     │                                │
 *     └──────► HELD ◄──────────────────┘   it gets a HoldReason
 *               │ ▲
 *               ▼ │                        by the SkipRule
 *             SKIPPED
 * </pre>
 *
 * <p>A renewal or registration leads back to CONFIRMED from each state. An eviction, or the end of the hold for a silent
 * or stopped home, takes the instance off the list.
 */
public enum Liveness {
    /** UP, and not held. Its lease runs, or it needs none. It gets calls. */
    CONFIRMED,

    /**
     * UP in a last list, and its client has not returned since the restart. It may have stopped, but it gets calls and counts
     * as living, so that a restart of the nodes is no outage.
     */
    REMEMBERED,

    /**
     * UP, but it seems dead for a {@link HoldReason}: its record names one, or its lease has ended while its home is silent
     * or has stopped. It still gets calls, because a network fault can look the same. It prevents no failover.
     */
    HELD,

    /**
     * Held, and gets no calls: callers see it as UNKNOWN. Either the reason is conclusive, or half of its group has renewed
     * throughout a wait.
     */
    SKIPPED,

    /** Its own status, an override or a maintenance rule keeps calls away. It may also be held, which shows once it is UP. */
    NOT_UP;

    /** Gives the same result for an own instance and for its form in the list of callers. */
    static Liveness of(LiveInstance instance, HeldIds held) {
        if (instance.isSkipped()) {
            return SKIPPED;
        }
        if (instance.status() != InstanceStatus.UP) {
            return NOT_UP;
        }
        String id = instance.key().id();
        if (held.all().contains(id)) {
            return held.skipped().contains(id) ? SKIPPED : HELD;
        }
        return instance.isRemembered() ? REMEMBERED : CONFIRMED;
    }

    public boolean isLiving() {
        return this == CONFIRMED || this == REMEMBERED;
    }

    public boolean isHeld() {
        return this == HELD || this == SKIPPED;
    }
}
