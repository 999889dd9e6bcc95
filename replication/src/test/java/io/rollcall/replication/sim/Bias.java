package io.rollcall.replication.sim;

import java.time.Duration;

/** A condition that every run has and ordinary runs have rarely or never. It reveals faults that only appear then. */
public enum Bias {
    NONE(200, 400),
    /**
     * One node is cut off for longer than tombstones are kept, which is slightly longer than any lease. Its instances
     * are not removed meanwhile.
     */
    APART(130, 1_800),
    /**
     * As {@link #APART}, but each side removes the instances that the other one vouches for, and forgets the
     * tombstones.
     */
    BURIED_APART(130, 60),
    /**
     * A node that wrote a record of every instance dies. Then another node is cut off until the one side has forgotten
     * the dead node, while the other still has its records.
     */
    FORGOTTEN(130, 300),
    /** Only batches and forwarded renewals arrive, but no larger messages or other requests. */
    NARROW(200, 400),
    /** Hosts lose power, and their clients wait for them. */
    SILENT(200, 400),
    /** Nodes miss changes, stop together, and return in any order. These runs have a scenario of their own. */
    RESTARTS(130, 1_800);

    private final Duration tombstoneTtl;
    private final Duration orphanTtl;

    Bias(long tombstoneSeconds, long orphanSeconds) {
        this.tombstoneTtl = Duration.ofSeconds(tombstoneSeconds);
        this.orphanTtl = Duration.ofSeconds(orphanSeconds);
    }

    public Duration tombstoneTtl() {
        return tombstoneTtl;
    }

    public Duration orphanTtl() {
        return orphanTtl;
    }
}
