package io.rollcall.server.registry.holds;

/** Whether a node may skip held instances now. */
public enum Skipping {
    ON,

    /** The held instances probably renew at other nodes. Skips go on, but only a conclusive reason begins one. */
    CUT_OFF,

    NEVER
}
