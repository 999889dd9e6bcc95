package io.rollcall.server.registry.holds;

/** When a node begins to skip a held instance. Unless it never does, a conclusive reason needs no wait. */
public enum Skipping {
    /** After the wait of the {@link SkipRule}. */
    ON,

    /** Callers get another source's instances. With a wait, the first one that returns would bring the dead ones back. */
    AT_ONCE,

    /** No wait begins or ends, because the held instances probably renew at other nodes. Skips go on. */
    CUT_OFF,

    NEVER
}
