package io.rollcall.raft.transport;

/** The kinds of requests between members. The numbers are part of the protocol. */
public enum MemberCall {
    APPEND(0),
    VOTE(1),
    START_ELECTION(2),
    INSTALL_SNAPSHOT(3),
    /**
     * Asks the leader for a heartbeat, which carries the commit index. The answer is empty. The engine's own read index
     * would send heartbeats to all followers, and its bookkeeping can throw a {@code ConcurrentModificationException}.
     */
    READ_INDEX(4),
    WRITE(5),
    GROUP_LIST(6),
    GROUP_INFO(7),
    SET_CONFIGURATION(8),
    TRANSFER_LEADERSHIP(9),
    /**
     * Asks a follower whether it has also lost its connection from the leader. The answer's {@code callId} field
     * carries the next index of the follower's log.
     */
    LEADER_LOST(10),
    /** Asks for the summary of the member's entries. */
    FINGERPRINT(11),
    /** Asks for the member's {@link Fitness}. */
    FITNESS(12);

    private static final MemberCall[] ALL = values();

    private final int kind;

    MemberCall(int kind) {
        this.kind = kind;
    }

    public int kind() {
        return kind;
    }

    static MemberCall of(int kind) {
        for (MemberCall call : ALL) {
            if (call.kind == kind) {
                return call;
            }
        }
        throw new IllegalArgumentException("a request of the unknown kind " + kind);
    }
}
