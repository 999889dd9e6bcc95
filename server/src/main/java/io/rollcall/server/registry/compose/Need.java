package io.rollcall.server.registry.compose;

/** How much callers depend on the copy of an application, the greatest need first. */
public enum Need {
    /** A borrower has had instances of it, and none is living. */
    FAILOVER,
    /** It is joined, or no borrower has instances of it. */
    BORROWED,
    /** A later failover would need it. */
    STANDBY,
    /** The remote is no fallback. */
    NONE
}
