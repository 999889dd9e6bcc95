package io.rollcall.server.outages;

import io.rollcall.server.platform.StoredName;

/**
 * An operator's statement that an application need not run any more.
 *
 * @param atMillis wall time. The statement does not cover an instance that registers later
 */
public record Retirement(StoredName application, long atMillis) {
    /** What a node has done with a retirement. Peers exchange the names. */
    public enum Result {
        RETIRED,
        UNKNOWN,
        /** An instance is living, or has registered since. */
        RUNNING,
        REQUIRED
    }
}
