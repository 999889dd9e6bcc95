package io.rollcall.server.registry.holds;

/** Why an instance is held. Nodes exchange and save these names, and read an unknown one as {@link #EXPIRED}. */
public enum HoldReason {
    /** No known renewal came within its lease. */
    EXPIRED,

    /** It was late or had closed its connection, and a connect to its port then failed. */
    UNREACHABLE,

    /** Its client has closed its connection, and its port refuses. */
    CRASHED,

    /** It is late, and another instance has registered its address and port. */
    ADDRESS_REUSED,

    /** It is remembered, its stay is over, and no node has seen its port accept. */
    NOT_RETURNED;

    /** Whether the instance is skipped at once, even as the last one of its group. */
    public boolean isConclusive() {
        return this != EXPIRED && this != UNREACHABLE;
    }
}
