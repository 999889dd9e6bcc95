package io.rollcall.server.registry.holds;

/** When a node may skip held instances. */
public enum Skipping {
    NEVER,
    AFTER_WAIT,
    /** For the holds that a starting node learns from peers that already skip. */
    AT_ONCE
}
