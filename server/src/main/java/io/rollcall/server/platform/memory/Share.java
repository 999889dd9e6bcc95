package io.rollcall.server.platform.memory;

import java.util.Locale;

/**
 * A use of the {@link HeapBudget}. Each share has a guaranteed part that no other share can take, and a maximum. A full
 * registry therefore leaves room for connections and reads, and a flood of connections leaves room for registrations.
 */
public enum Share {
    /** Ephemeral instances, overrides, tombstones and persistent entries. */
    REGISTRY("instances", 20, 100),

    /** Open connections with their buffers, also those of watchers. */
    CONNECTIONS("connections", 8, 60),

    /** Bodies of requests, from their arrival until the answer. */
    REQUEST_BODIES("request bodies", 3, 16),

    /** Answers that their clients have not read yet. */
    UNREAD_ANSWERS("unread responses", 3, 16),

    /** Frames that watchers have not read yet. */
    UNREAD_FRAMES("unread frames", 2, 16),

    /** Removed instances that deltas still list. */
    DELTAS("removed instances in deltas", 2, 25),

    HISTORY("events of instances", 2, 2),

    /** The instances of remotes. */
    COPIES("copies of remotes", 0, 46),
    /** The {@link Grant}s of reads, and the replaced instances that slow readers keep. */
    READS("reads in progress", 6, 20),
    /** The cache of verified JWTs. If a token is dropped, its signature is checked again at its next use. */
    TOKENS("remembered tokens", 0, 20),
    /** The table of callers. A small base amount of it is kept outside the budget, and is not counted here. */
    CALLERS("remembered callers", 0, 20),
    CACHED_ANSWERS("cached responses", 6, 100);

    private final String description;
    final int guaranteedPercent;
    final int maxPercent;

    Share(String description, int guaranteedPercent, int maxPercent) {
        this.description = description;
        this.guaranteedPercent = guaranteedPercent;
        this.maxPercent = maxPercent;
    }

    /**
     * Whether the node can drop the content without harm. Beyond its guaranteed part, such a share only uses what the
     * shares above it leave free, and shrinks when they grow.
     */
    boolean isDroppable() {
        return compareTo(DELTAS) >= 0;
    }

    /** The content in words, as a plural. */
    public String description() {
        return description;
    }

    /** The name in metrics and reports. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
