package io.rollcall.client.model.internal;

import java.util.Optional;
import java.util.stream.Stream;

/** How up to date a node believes its own list to be. The constants are ordered from best to worst. */
public enum Standing {
    /** The node knows of no change that it misses. */
    CURRENT,
    /** The persistent entries may be old, because the node has no leader or lags behind it. */
    OLD_ENTRIES,
    /** All instances may be old, because the node has lost contact with most of the cluster. */
    CUT_OFF;

    public boolean isBetterThan(Standing other) {
        return compareTo(other) < 0;
    }

    /** Returns empty for a name that this release does not know. */
    public static Optional<Standing> named(String name) {
        return Stream.of(values()).filter(each -> each.name().equals(name)).findFirst();
    }
}
