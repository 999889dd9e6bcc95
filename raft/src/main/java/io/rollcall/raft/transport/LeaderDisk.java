package io.rollcall.raft.transport;

import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.Timestamp;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notices that the disk of a leader hangs. Such a leader commits nothing, and its heartbeats would keep the followers from
 * electing another one. Used by the own thread of one {@link EntryAppender}.
 */
final class LeaderDisk {
    private static final Logger log = LoggerFactory.getLogger(LeaderDisk.class);

    /** In election timeouts: 6 s by default. A disk that is only busy must not cost an election. */
    private static final int PATIENCE = 20;

    private final RaftServer.Division leader;
    private final RaftPeerId follower;
    private long flushIndex = RaftLog.INVALID_LOG_INDEX;
    private Timestamp lastProgress = Timestamp.currentTime();
    private boolean hangs;

    LeaderDisk(RaftServer.Division leader, RaftPeerId follower) {
        this.leader = leader;
        this.follower = follower;
    }

    /** Whether entries wait for the disk, and none was forced for a long time. Called with each heartbeat. */
    boolean hangs() {
        RaftLog entries = leader.getRaftLog();
        long flushed = entries.getFlushIndex();
        if (flushed != flushIndex || flushed + 1 >= entries.getNextIndex()) {
            flushIndex = flushed;
            lastProgress = Timestamp.currentTime();
        }
        long waitedMillis = lastProgress.elapsedTimeMs();
        boolean hung = hangs;
        hangs = waitedMillis > (long) PATIENCE * leader.properties().minRpcTimeoutMs();
        if (hangs && !hung) {
            log.warn(
                    "the disk has written no persistent entry for {} s, so this leader lets {} elect another one. Look"
                            + " at the disk of the data directory",
                    waitedMillis / 1_000,
                    follower);
        }
        return hangs;
    }
}
