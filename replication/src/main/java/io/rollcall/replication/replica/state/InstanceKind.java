package io.rollcall.replication.replica.state;

/**
 * The source of a {@link LiveInstance}. That source sets the kind, and no node stores or sends it. An instance keeps its
 * kind when another namespace borrows it.
 */
public enum InstanceKind {
    /** An instance of the replica, which renews a lease. */
    EPHEMERAL,
    /** An ephemeral instance from a last list, whose client has not returned since the restart. See {@link Stays}. */
    REMEMBERED,
    /** A held ephemeral instance that gets no calls. Only the lists of callers have this kind, with the status UNKNOWN. */
    SKIPPED,
    /** An entry of this cluster's Raft log. */
    PERSISTENT,
    /** The copy of a remote's ephemeral instance. */
    EPHEMERAL_COPY,
    /** The copy of a remote's persistent entry. */
    PERSISTENT_COPY;

    /** Whether callers see the instance as a persistent entry, of this cluster or of a remote. */
    public boolean isPersistent() {
        return this == PERSISTENT || this == PERSISTENT_COPY;
    }

    /** Whether the instance's lease can end in this cluster. */
    public boolean expires() {
        return this == EPHEMERAL || this == REMEMBERED || this == SKIPPED;
    }
}
