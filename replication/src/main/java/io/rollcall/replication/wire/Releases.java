package io.rollcall.replication.wire;

/** The numbers of Rollcall's releases. {@code CHANGELOG.md} maps them to commits. */
public final class Releases {
    /** The minor number of the version. */
    public static final int CURRENT = 9;

    /** A node refuses peers of earlier releases. */
    public static final int OLDEST_PEER = CURRENT - 1;

    /** The first release whose records have holds. */
    public static final int WITH_HOLDS = 9;

    private Releases() {}
}
