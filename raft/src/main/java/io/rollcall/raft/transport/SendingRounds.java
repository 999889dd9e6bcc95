package io.rollcall.raft.transport;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.raftlog.RaftLog;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides where the entries for one follower go on. After a refusal, a lost request or a snapshot, a new <i>round</i> begins
 * at another index. It sends no entry until a heartbeat has shown that the follower has the one before. Refusals and losses
 * of earlier rounds are ignored, so no entry crosses a slow link twice.
 *
 * <p>Any thread may report an answer. The other methods need the lock of the {@link EntryAppender}.
 */
final class SendingRounds {
    private static final Logger log = LoggerFactory.getLogger(SendingRounds.class);

    private final FollowerInfo follower;
    private final RaftLog entries;
    private int round;
    private boolean isProbeDue;
    /** The last round in which the follower has accepted a request. */
    private final AtomicInteger confirmed = new AtomicInteger();
    /** What the answers have asked for since the last call of {@link #followAnswers}. */
    private final AtomicReference<@Nullable Resend> resend = new AtomicReference<>();

    /** @param hasForgotten whether the follower lacks entries that it had confirmed */
    private record Resend(int round, long from, boolean hasForgotten) {
        /** The one of the later round, or else the one that begins earlier. */
        Resend or(@Nullable Resend other) {
            return other == null || round > other.round || (round == other.round && from < other.from) ? this : other;
        }
    }

    SendingRounds(FollowerInfo follower, RaftLog entries) {
        this.follower = follower;
        this.entries = entries;
    }

    void accepted(int inRound) {
        confirmed.accumulateAndGet(inRound, Math::max);
    }

    void lost(int inRound, long firstIndex) {
        resend.updateAndGet(new Resend(inRound, firstIndex, false)::or);
    }

    /**
     * @param matched the follower's match index when the request was sent
     * @param previous index of the entry that the request required of the follower
     */
    void refused(int inRound, long matched, long previous, AppendEntriesReplyProto reply) {
        // The follower cannot compare entries before its commit index, because it may have purged them.
        long from = Math.max(reply.getNextIndex(), reply.getFollowerCommit() + 1);
        // It also refuses a repetition of committed entries. That answer names a later index, and shows no loss.
        resend.updateAndGet(new Resend(inRound, from, from <= Math.min(matched, previous))::or);
    }

    int current() {
        return round;
    }

    boolean maySendEntries() {
        return confirmed.get() == round;
    }

    /** Whether the round's first heartbeat is due at once. True only once. */
    boolean takeProbe() {
        boolean isDue = isProbeDue;
        isProbeDue = false;
        return isDue;
    }

    /** Begins a new round if an answer has asked for one. */
    void followAnswers() {
        Resend asked = resend.getAndSet(null);
        if (asked == null || asked.round != round) {
            return;
        }
        if (asked.hasForgotten) {
            log.warn(
                    "the member {} lacks entries that it had confirmed, and gets them again from {} on. Was its data"
                            + " directory restored from a copy?",
                    follower.getId(),
                    asked.from);
            // The only method of the engine that lowers the match index.
            follower.setSnapshotIndex(RaftLog.INVALID_LOG_INDEX);
        }
        begin(Math.max(asked.from, follower.getMatchIndex() + 1));
    }

    void begin(long from) {
        long next = Math.min(from, entries.getNextIndex());
        // A refused heartbeat is not repeated at once, or a follower that always refuses would cause a busy loop.
        isProbeDue = maySendEntries() || next != follower.getNextIndex();
        follower.setNextIndex(next);
        round++;
    }
}
