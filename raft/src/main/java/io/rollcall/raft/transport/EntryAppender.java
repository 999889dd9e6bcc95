package io.rollcall.raft.transport;

import io.rollcall.raft.transport.link.MemberLink;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppenderBase;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.TimeDuration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the leader's entries, heartbeats and snapshots to one follower. The thread that appends an entry to the log also
 * sends it, while the disk writes it. This appender's own thread connects, sends snapshots and entries that must be read
 * from the disk, and sends heartbeats while nothing else happens.
 */
final class EntryAppender extends LogAppenderBase {
    private static final Logger log = LoggerFactory.getLogger(EntryAppender.class);

    private static final int MAX_REQUEST_BYTES = 1 << 20;

    /** Older entries than these may be no longer in memory. */
    private static final int RECENT = 100;

    /** A heartbeat that cannot be sent stays due. */
    private static final long MIN_PAUSE_MILLIS = 10;

    private final MemberRpc rpc;
    private final MemberLink link;
    private final AtomicLong calls = new AtomicLong();
    /** Wakes this appender's own thread. */
    private final Semaphore work = new Semaphore(0);
    /** Held while something is sent, so that the follower gets the entries in their order. */
    private final ReentrantLock sending = new ReentrantLock();
    /** Whether something may have to be sent since the holder of the lock last looked. */
    private volatile boolean isAsked;
    /** Whether any thread may send. Otherwise the own thread has something to do first. */
    private volatile boolean isFlowing;

    private final SendingRounds rounds;
    private final AppendRequests requests;
    private final SnapshotSender snapshots;
    private final CommitNotices commits;
    private final LeaderDisk disk;

    EntryAppender(RaftServer.Division server, LeaderState leader, FollowerInfo follower, MemberRpc rpc) {
        super(server, leader, follower);
        this.rpc = rpc;
        try {
            this.link = rpc.link(follower.getId());
        } catch (IOException unknown) {
            throw new IllegalStateException(unknown);
        }
        this.commits = new CommitNotices(this, link);
        this.disk = new LeaderDisk(server, follower.getId());
        this.rounds = new SendingRounds(follower, server.getRaftLog());
        this.requests = new AppendRequests(this, link, rounds);
        this.snapshots = new SnapshotSender(this, link, rounds);
    }

    CommitNotices commits() {
        return commits;
    }

    @Override
    public void start() {
        rpc.leads(getFollowerId(), this);
        super.start();
    }

    @Override
    public CompletableFuture<LifeCycle.State> stopAsync() {
        rpc.leadsNoMore(getFollowerId(), this);
        return super.stopAsync();
    }

    @Override
    public long getCallId() {
        return calls.get();
    }

    @Override
    public Comparator<Long> getCallIdComparator() {
        return Comparator.naturalOrder();
    }

    /** The engine calls this method after each change that a follower may have to know. Never blocks. */
    @Override
    public void notifyLogAppender() {
        isAsked = true;
        sendAsked();
    }

    /** Sends what others asked for. A thread that finds the lock taken leaves its entry to the holder. */
    private void sendAsked() {
        while (isFlowing && isAsked && sending.tryLock()) {
            send(false);
        }
    }

    @Override
    public void run() throws InterruptedException, IOException {
        long progress = link.progress();
        try {
            while (isRunning()) {
                if (link.progress() != progress) {
                    progress = link.progress();
                    getFollower().updateLastRpcResponseTime();
                }
                step();
                getLeaderState().checkHealth(getFollower());
                if (isJoining()) {
                    // Makes the engine check the new member's progress. It skips its own check while clients write.
                    getLeaderState().onFollowerSuccessAppendEntries(getFollower());
                }
                long pause = Math.max(MIN_PAUSE_MILLIS, getHeartbeatWaitTimeMs());
                if (isRunning() && work.tryAcquire(pause, TimeUnit.MILLISECONDS)) {
                    work.drainPermits();
                }
            }
        } finally {
            snapshots.abort();
        }
    }

    /** Makes this appender's own thread look for work. */
    void wake() {
        work.release();
    }

    /** Lets no other thread send entries until the own thread has checked the connection. */
    void interruptFlow() {
        isFlowing = false;
    }

    /** Whether the follower is being added to the group, and has no vote yet. */
    boolean isJoining() {
        return getLeaderState().isFollowerBootstrapping(getFollower());
    }

    private void step() throws IOException {
        if (!link.isOpen()) {
            snapshots.abort();
            CompletableFuture<?> _ = link.open().thenRun(work::release);
        } else if (disk.hangs()) {
            isFlowing = false;
        } else {
            sending.lock();
            try {
                rounds.followAnswers();
                isFlowing = !snapshots.advance();
            } finally {
                send(true);
            }
            sendAsked();
        }
    }

    /** Sends all that the follower lacks, and a heartbeat if one is due. Releases the lock. */
    private void send(boolean own) {
        try {
            isAsked = false;
            rounds.followAnswers();
            while (isRunning() && sendNext(own)) {
                // All is in the condition.
            }
        } catch (IOException | RuntimeException failed) {
            // The term may have ended in the meantime.
            isFlowing = false;
            log.debug("nothing can be sent to {} now", getFollowerId(), failed);
        } finally {
            sending.unlock();
        }
    }

    /** Returns whether more may have to be sent. */
    private boolean sendNext(boolean own) throws IOException {
        long next = getFollower().getNextIndex();
        if (rounds.takeProbe() || getHeartbeatWaitTimeMs() <= 0) {
            resetHeartbeatTrigger();
            requests.send(List.of(), getPrevious(next));
            return true;
        }
        // A follower that waits for a single write applies it while the leader does. With more writes, the news of the
        // commit comes with an answer or an entry, which costs less.
        if (commits.isOneWriteWaiting()) {
            commits.tellAll();
        }
        long end = getRaftLog().getNextIndex();
        if (next >= end || !isFlowing || !rounds.maySendEntries() || requests.isFull()) {
            return false;
        }
        TermIndex previous = getPrevious(next);
        if (isPurged(next, previous) || (!own && end - next > RECENT)) {
            work.release();
            return false;
        }
        requests.send(entries(next, end), previous);
        return true;
    }

    /** Whether only a snapshot can bring the follower to its next entry. */
    boolean isNextPurged() {
        long next = getFollower().getNextIndex();
        return isPurged(next, getPrevious(next));
    }

    private boolean isPurged(long next, @Nullable TermIndex previous) {
        return previous == null
                && (next > RaftLog.LEAST_VALID_LOG_INDEX || getRaftLog().getTermIndex(next) == null);
    }

    private List<LogEntryProto> entries(long from, long to) throws IOException {
        List<LogEntryProto> entries = new ArrayList<>();
        try {
            for (long i = from, bytes = 0; i < to && bytes < MAX_REQUEST_BYTES; i++) {
                LogEntryProto entry = getRaftLog().getEntryWithData(i).getEntry(TimeDuration.ONE_SECOND);
                entries.add(entry);
                bytes += entry.getSerializedSize();
            }
            return entries;
        } catch (TimeoutException late) {
            throw new IOException("an entry of the log cannot be read in time", late);
        }
    }

    AppendEntriesRequestProto request(List<LogEntryProto> entries, @Nullable TermIndex previous) {
        AppendEntriesRequestProto request = getLeaderState()
                .newAppendEntriesRequestProto(getFollower(), entries, previous, calls.getAndIncrement());
        // The engine would let the follower commit its first entry without comparing the term.
        return previous == null && entries.isEmpty()
                ? request.toBuilder().setLeaderCommit(RaftLog.INVALID_LOG_INDEX).build()
                : request;
    }
}
