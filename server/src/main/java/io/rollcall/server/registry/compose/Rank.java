package io.rollcall.server.registry.compose;

/** The order in which callers get the sources of an application. A source has a rank if it has an instance that is UP. */
public enum Rank {
    /** Own and joined instances, of which one is UP and not held. A remembered one counts, so that a restart causes no failover. */
    OWN,
    /** A remote whose copy is current, or a namespace with an instance that is UP and not held. */
    CURRENT_FALLBACK,
    /** Own instances whose leases have expired. They may be alive behind a network fault. */
    OWN_HELD,
    /** A remote that cannot be read, or a remote or namespace whose instances are held. */
    STALE_FALLBACK,
    /** No source has an instance that is UP, so callers get the own and the joined ones. */
    NONE
}
