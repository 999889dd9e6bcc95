package io.rollcall.client;

import java.time.Duration;

/**
 * The source and age of a client's data.
 *
 * @param source where the data was read from
 * @param stale whether it may be outdated: the last refresh failed, none has succeeded yet, the watched server says
 *     that it is behind, or servers report a much smaller registry that is not accepted yet
 * @param age time since a server last confirmed the data, by this machine's clock; zero for {@link Source#NONE}
 */
public record Freshness(Source source, boolean stale, Duration age) {
    /** The origin of a directory. */
    public enum Source {
        NONE,
        /** A snapshot file of an earlier run. */
        DISK,
        /** A server. */
        SERVER
    }
}
