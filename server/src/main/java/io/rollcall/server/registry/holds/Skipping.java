package io.rollcall.server.registry.holds;

/** When a node may skip held instances. */
public enum Skipping {
    NEVER,
    AFTER_WAIT,
    /** For the holds that a starting node learns from its peers, which have already waited. */
    AT_ONCE
}
