package io.rollcall.raft.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * State of the store, for operators and metrics.
 *
 * @param why reason for the state; empty if it needs none
 * @param self id of this member
 * @param term 0 before the engine runs
 * @param leader id of the leader; null if unknown
 * @param members the group as this member knows it
 * @param reachesMajority whether this member and those that it has connected to are a majority. It connects to the
 *     others to become leader or to write, so a new follower may have connected to none
 * @param seq number of changes applied here
 * @param entries number of persistent entries
 * @param committedIndex last log index that the group has committed, as far as this member knows; -1 if it knows none
 * @param appliedIndex last log index applied here, in this run or an earlier one; -1 if there is none
 * @param snapshotIndex last log index in the newest snapshot; -1 if there is none
 */
public record StoreStatus(
        State state,
        String why,
        String self,
        Role role,
        long term,
        @Nullable String leader,
        List<MemberAt> members,
        boolean reachesMajority,
        long seq,
        int entries,
        long committedIndex,
        long appliedIndex,
        long snapshotIndex,
        Disk disk,
        Counts counts,
        GroupView group) {

    /** The {@code address} is host and port, and empty for a node without other members. */
    public record MemberAt(String id, String address) {}

    public enum State {
        /** No engine runs, because there are no entries and no command has arrived yet. */
        ASLEEP,
        STARTING,
        /** The engine does not run, and the store retries the start until it succeeds. */
        STALLED,
        /** The member waits to be added to a group that has entries, or has not applied them yet. */
        JOINING,
        RUNNING,
        /** An operator must repair something; {@code why} says what. */
        FAILED,
        CLOSED
    }

    public enum Role {
        NONE,
        LEADER,
        FOLLOWER,
        CANDIDATE,
        LISTENER
    }

    /**
     * The disk of the log.
     *
     * @param usableBytes free space at the last check; negative if unknown
     * @param leastBytes writes are refused if less is free
     * @param usedBytes size of the log and its snapshots, up to 10 s ago
     * @param isStalled whether a read or write has been waiting for the disk for seconds
     */
    public record Disk(long usableBytes, long leastBytes, long usedBytes, boolean isStalled) {
        public boolean isNearlyFull() {
            return usableBytes >= 0 && usableBytes < leastBytes;
        }
    }

    /**
     * Counters of this member since its start. Their names are fields of the HTTP API.
     *
     * @param proposed commands
     * @param batches log entries written for commands
     * @param barriers log entries written for reads
     * @param unanswered commands answered with "no quorum"
     * @param overflowed unanswered commands that found the queue full
     */
    public record Counts(
            long proposed,
            long batches,
            long barriers,
            long unanswered,
            long overflowed,
            long snapshots,
            long leaderChanges) {}
}
