package io.rollcall.server.liveness.crashes;

import java.util.Locale;

/** Whether a home can detect the crash of an instance early, or why it cannot. The API has the names in lower case. */
public enum PortCoverage {
    /** Its port has accepted a connect. */
    COVERED,

    /** Its first connect has no result yet. */
    PENDING,

    /** Its port has accepted no connect so far. */
    UNREACHED,

    /** The setting {@code health.allow} does not permit its address. */
    NOT_ALLOWED,

    /** It has registered no IP address or no port. */
    NO_ADDRESS,

    /** It has {@code rollcall.check=none} or a long lease. */
    EXEMPT,

    /** No client with crash detection keeps it alive at this node, or the heap is nearly full. */
    UNTRACKED;

    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
