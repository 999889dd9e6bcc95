package io.rollcall.replication.wire;

/** The numbers of Rollcall's releases. {@code docs/upgrade.md} maps them to commits. */
public final class Releases {
    /** The minor number of the version. */
    public static final int CURRENT = 9;

    /** A node refuses peers of earlier releases. */
    public static final int OLDEST_PEER = CURRENT - 1;

    /** This release refuses each field that it does not know. Later ones skip such fields. */
    static final int LAST_STRICT = 7;

    private Releases() {}
}
