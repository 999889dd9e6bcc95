package io.rollcall.raft.model;

/**
 * The state of the two connections between this member and another member, one opened by each side. The constant names
 * are part of the HTTP API.
 */
public enum LinkState {
    /** Each member calls the other one. */
    UP,
    /** The other member answers, but has not called this one for seconds. */
    ONLY_OUTGOING,
    /** The other member calls this one, but has not answered for seconds. */
    ONLY_INCOMING,
    /** DNS has never resolved the name of the other member. */
    UNRESOLVED,
    /** The TLS handshake fails. */
    TLS_FAILED,
    /** The other member does not answer. */
    DOWN,
    /** There have been too few checks to determine the state. */
    UNKNOWN
}
