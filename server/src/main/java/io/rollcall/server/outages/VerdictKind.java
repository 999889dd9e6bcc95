package io.rollcall.server.outages;

/** How an application is doing, from best to worst. {@link Facts#verdict} has the rule. */
public enum VerdictKind {
    HEALTHY,
    STOPPED,
    DEGRADED,
    FLAPPING,
    FAILED_OVER,
    UNAVAILABLE;

    public boolean isTrouble() {
        return this != HEALTHY;
    }
}
