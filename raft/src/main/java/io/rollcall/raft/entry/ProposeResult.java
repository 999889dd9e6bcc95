package io.rollcall.raft.entry;

/** The answer to a proposal. Only {@link Committed} is a guarantee: the command is on the disks of a quorum. */
public sealed interface ProposeResult {
    /**
     * The command is committed, and survives even if every member is killed now. The member that took the proposal has
     * applied it too, unless it lags by more than the time limit of the answer.
     *
     * <p>A barrier is committed once this member shows everything that was committed before it.
     *
     * @param version version of the entry or of its removal; 0 for a barrier
     * @param seq number of changes after the command. A command that changes nothing succeeds, but does not count
     */
    record Committed(long version, long seq) implements ProposeResult {}

    /** The entry has another {@code version} than expected; 0 if it does not exist. Nothing was changed. */
    record Conflict(long version) implements ProposeResult {}

    /** The command needs an existing entry, and there is none. */
    record Missing() implements ProposeResult {}

    record NoQuorum(String why, Fate fate) implements ProposeResult {}

    /** The disk of this member or of the leader is nearly full. Nothing was changed. */
    record DiskFull(String why) implements ProposeResult {}

    /** A limit of the proposing node has no room for what the command adds. Nothing was changed. */
    record Full(String why) implements ProposeResult {}

    /** The store does not accept this command, or is closed or out of service. Nothing was changed. */
    record Refused(String why) implements ProposeResult {}

    /** Whether a command without an answer may be committed. */
    enum Fate {
        /** The command never left this node, so nothing was changed. */
        NEVER_SENT,
        /** The command was sent. It may be committed already, or later. */
        UNKNOWN
    }
}
