package io.rollcall.raft.transport;

import io.rollcall.raft.transport.link.MemberLink;
import java.io.IOException;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.util.IOUtils;
import org.apache.ratis.util.Timestamp;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when one follower gets a snapshot, and repeats a failed {@link SnapshotTransfer}. Used by the own thread of one
 * {@link EntryAppender}.
 */
final class SnapshotSender {
    private static final Logger log = LoggerFactory.getLogger(SnapshotSender.class);

    /** From a failed transfer to the next one. */
    private static final long PAUSE_MILLIS = 1_000;

    /** Each transfer counts as progress, so the engine would never give up a new member at which all of them fail. */
    private static final int MAX_TRANSFERS_TO_JOIN = 5;

    private final EntryAppender appender;
    private final MemberLink link;
    private final SendingRounds rounds;
    private @Nullable SnapshotTransfer transfer;
    private Timestamp notBefore = Timestamp.currentTime();
    private int transfers;
    /** A new member begins with the snapshot, which is mostly smaller than the log. */
    private boolean isWanted;

    SnapshotSender(EntryAppender appender, MemberLink link, SendingRounds rounds) {
        this.appender = appender;
        this.link = link;
        this.rounds = rounds;
        this.isWanted = appender.isJoining();
    }

    /** Goes on with the snapshot, and returns whether entries still have to wait for it. Waits for no answer. */
    boolean advance() {
        try {
            SnapshotTransfer running = transfer;
            if (running == null) {
                SnapshotInfo snapshot = appender.getServer().getStateMachine().getLatestSnapshot();
                if (snapshot == null || !(isWanted || appender.isNextPurged())) {
                    isWanted = false;
                    return false;
                }
                if (notBefore.elapsedTimeMs() < 0 || (appender.isJoining() && transfers >= MAX_TRANSFERS_TO_JOIN)) {
                    return true;
                }
                transfers++;
                running = new SnapshotTransfer(appender, link, snapshot);
                transfer = running;
            }
            if (!running.advance()) {
                return true;
            }
            isWanted = false;
            rounds.begin(running.index() + 1);
            // A newer snapshot may have purged the next entries meanwhile.
            appender.wake();
        } catch (IOException | RuntimeException failed) {
            notBefore = Timestamp.currentTime().addTimeMs(PAUSE_MILLIS);
            if (appender.isRunning()) {
                log.warn(
                        "the member {} did not take a snapshot of the persistent entries, and gets it again: {}",
                        appender.getFollowerId(),
                        failed.getMessage());
            }
        }
        abort();
        return true;
    }

    /** Ends the transfer, if there is one. */
    void abort() {
        IOUtils.cleanup(log, transfer);
        transfer = null;
    }
}
