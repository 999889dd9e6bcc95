package io.rollcall.server.registry.holds;

/** Whether a listed instance can be expected to answer calls. */
public enum Liveness {
    /** UP, and not held. */
    CONFIRMED,
    /** UP in a last list. It counts as living, so that a restart of the nodes is no outage, but it may have stopped. */
    REMEMBERED,
    /** UP, but it seems dead for a {@link HoldReason}. It still gets calls. */
    HELD,
    /** Held, and callers see it as UNKNOWN. */
    SKIPPED,
    NOT_UP;

    public boolean isLiving() {
        return this == CONFIRMED || this == REMEMBERED;
    }

    public boolean isHeld() {
        return this == HELD || this == SKIPPED;
    }
}
