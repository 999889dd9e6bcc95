package io.rollcall.raft.agreement;

/** The result of comparing the entries of another member with those of this one. */
public enum Agreement {
    /** The member does not answer, or has not been at the same index yet. */
    UNKNOWN,
    SAME,
    DIFFERENT
}
