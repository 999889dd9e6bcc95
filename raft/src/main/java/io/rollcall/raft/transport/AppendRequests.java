package io.rollcall.raft.transport;

import io.rollcall.raft.transport.link.MemberLink;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;
import org.apache.ratis.util.Timestamp;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** The requests in flight to one follower. Their answers, on any thread, update the follower's progress in the engine. */
final class AppendRequests {
    private static final Logger log = LoggerFactory.getLogger(AppendRequests.class);

    private static final int MAX_UNANSWERED_BYTES = 4 << 20;
    private static final long NONE = Long.MAX_VALUE;

    private final EntryAppender appender;
    private final FollowerInfo follower;
    private final MemberLink link;
    private final SendingRounds rounds;
    private final AtomicLong unansweredBytes = new AtomicLong();

    AppendRequests(EntryAppender appender, MemberLink link, SendingRounds rounds) {
        this.appender = appender;
        this.follower = appender.getFollower();
        this.link = link;
        this.rounds = rounds;
    }

    /** Whether further entries must wait for answers. */
    boolean isFull() {
        return unansweredBytes.get() >= MAX_UNANSWERED_BYTES;
    }

    /** Sends entries, or a heartbeat if there are none. Needs the lock of the appender. */
    void send(List<LogEntryProto> entries, @Nullable TermIndex previous) {
        AppendEntriesRequestProto request = appender.request(entries, previous);
        byte[] bytes = request.toByteArray();
        follower.updateLastRpcSendTime(entries.isEmpty());
        long first = NONE;
        if (!entries.isEmpty()) {
            first = entries.get(0).getIndex();
            follower.updateNextIndex(first + entries.size());
        }
        appender.commits().sent(request);
        long before = previous == null ? RaftLog.INVALID_LOG_INDEX : previous.getIndex();
        boolean isAtEnd = before + entries.size() + 1 >= appender.getRaftLog().getNextIndex();
        Sent sent = new Sent(
                rounds.current(),
                follower.getMatchIndex(),
                before,
                first,
                isAtEnd,
                bytes.length,
                Timestamp.currentTime());
        unansweredBytes.addAndGet(sent.bytes);
        CompletableFuture<?> _ = link.request(MemberCall.APPEND.kind(), bytes)
                .whenComplete((answer, failure) -> receive(sent, answer, failure));
    }

    /**
     * @param matched what the follower had confirmed by then
     * @param previous index of the entry that the follower must have; -1 if there is none
     * @param first index of the first entry; {@link #NONE} for a heartbeat
     * @param isAtEnd whether the log had no further entry
     */
    private record Sent(int round, long matched, long previous, long first, boolean isAtEnd, int bytes, Timestamp at) {}

    private void receive(Sent sent, byte @Nullable [] answer, @Nullable Throwable failure) {
        unansweredBytes.addAndGet(-sent.bytes);
        try {
            if (answer == null) {
                // The own thread goes on when the next heartbeat is due.
                appender.interruptFlow();
                if (sent.first != NONE) {
                    rounds.lost(sent.round, sent.first);
                }
                log.debug("no response from {}", follower.getId(), failure);
                return;
            }
            receive(sent, AppendEntriesReplyProto.parseFrom(answer));
        } catch (InvalidProtocolBufferException malformed) {
            log.warn("a response of the member {} cannot be read: {}", follower.getId(), malformed.getMessage());
        } catch (RuntimeException failed) {
            // Answers still arrive after the end of the term, and then have no use.
            log.atLevel(appender.isRunning() ? Level.WARN : Level.DEBUG)
                    .setCause(failed)
                    .log("the leader failed to process a response of the member {}", follower.getId());
        }
    }

    private void receive(Sent sent, AppendEntriesReplyProto reply) {
        // The engine gives a new member up if this time stands still, so only its progress counts.
        if (!appender.isJoining()) {
            follower.updateLastRpcResponseTime();
        }
        follower.updateLastRespondedAppendEntriesSendTime(sent.at);
        if (reply.getResult() == AppendResult.SUCCESS) {
            accepted(sent, reply);
        } else if (reply.getResult() == AppendResult.INCONSISTENCY) {
            rounds.refused(sent.round, sent.matched, sent.previous, reply);
            appender.wake();
        } else if (appender.onFollowerTerm(reply.getTerm())) {
            return;
        }
        appender.notifyLogAppender();
    }

    private void accepted(Sent sent, AppendEntriesReplyProto reply) {
        rounds.accepted(sent.round);
        // A heartbeat shows that the logs are equal up to its previous entry, but not that the follower has forced
        // them. Its committed entries are on the disks of a majority anyway.
        long committed = Math.min(Math.max(sent.previous, reply.getMatchIndex()), reply.getFollowerCommit());
        appender.getLeaderState().onFollowerCommitIndex(follower, committed);
        boolean hasMore = follower.updateMatchIndex(Math.max(reply.getMatchIndex(), committed));
        if (appender.isJoining()) {
            staged(sent, hasMore);
        }
        if (hasMore) {
            appender.getLeaderState().onFollowerSuccessAppendEntries(follower);
            appender.commits().tellAwaited();
        }
    }

    /**
     * Lets the engine give a new member its vote once that one keeps up. The engine alone would do so with 1,000 entries
     * to go, and writes that need this vote would wait for them.
     */
    private void staged(Sent sent, boolean hasMore) {
        boolean isLevel = sent.isAtEnd && follower.getMatchIndex() >= sent.previous;
        if (hasMore || isLevel) {
            follower.updateLastRpcResponseTime();
        }
        if (isLevel
                && sent.at.elapsedTimeMs() <= appender.getServer().properties().maxRpcTimeoutMs()) {
            follower.setAttemptedToInstallSnapshot();
        }
    }
}
