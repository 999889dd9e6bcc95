package io.rollcall.raft.processes;

/** A fault that a test injects into the members during a history. */
enum Fault {
    /**
     * Suspends the leader until the others have elected a new one, then resumes it. It still believes that it leads.
     */
    PAUSE_LEADER(true),
    KILL_LEADER(true),
    KILL_ALL(true),
    /** Kills all members. Their disks lose what was not forced. */
    LOSE_POWER(true),
    /**
     * Cuts one follower off while the disk of the other one hangs. That one and the leader then lose power, and the
     * followers elect the next leader.
     */
    HANG_DISK(true),
    /** The leader's disk hangs until the others have elected a new leader. It then loses power. */
    HANG_LEADER_DISK(true),
    /**
     * Separates the member from the others by links that refuse connections or drop data. Its clients still reach it.
     */
    CUT_LEADER(true),
    CUT_FOLLOWER(false);

    private final boolean hitsLeader;

    Fault(boolean hitsLeader) {
        this.hitsLeader = hitsLeader;
    }

    boolean hitsLeader() {
        return hitsLeader;
    }
}
