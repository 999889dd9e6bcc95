package io.rollcall.replication.record;

import java.util.stream.Stream;

/** Why an instance is held. Nodes exchange and save these names, and read an unknown one as {@link #EXPIRED}. */
public enum HoldReason {
    /** No known renewal came within its lease. */
    EXPIRED,

    /** Its port has failed twice in a row, while this node could reach other instances. */
    UNREACHABLE,

    /** Its client has closed its connection, and its port refuses. */
    CRASHED,

    /**
     * It seemed {@link #CRASHED}, but its port accepts again, and its next renewal is not due yet. A sidecar may have
     * restarted. It stays skipped, except while its whole group is held.
     */
    REOPENED,

    /** It is late or was unreachable, and another instance has registered its address and port. */
    ADDRESS_REUSED,

    /** It is remembered, its stay is over, and no node has seen its port accept. */
    NOT_RETURNED;

    /** Whether the instance is skipped at once, even as the last one of its group. */
    public boolean isConclusive() {
        return isProof() || this == NOT_RETURNED;
    }

    /** Whether its home has seen that the process has ended. */
    public boolean isProof() {
        return this == CRASHED || this == ADDRESS_REUSED;
    }

    public static HoldReason named(String name) {
        return Stream.of(values())
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElse(EXPIRED);
    }
}
