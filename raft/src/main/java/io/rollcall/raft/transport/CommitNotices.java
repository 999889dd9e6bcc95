package io.rollcall.raft.transport;

import io.rollcall.raft.transport.link.MemberLink;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;

/**
 * Tells one follower which entries are committed, before the next entry or heartbeat would. A notice is a heartbeat that
 * needs no answer. Any thread may call.
 */
final class CommitNotices {
    private static final long NONE = Long.MAX_VALUE;

    private final EntryAppender appender;
    private final MemberLink link;
    /** Committed index for which the follower waits, or {@link #NONE}. It gets a notice once it has the entry. */
    private final AtomicLong awaited = new AtomicLong(NONE);
    /** Writes of the follower that this leader has not answered. */
    private final AtomicInteger writes = new AtomicInteger();
    /** Commit index in the last message to the follower. */
    private volatile long told = RaftLog.INVALID_LOG_INDEX;

    CommitNotices(EntryAppender appender, MemberLink link) {
        this.appender = appender;
        this.link = link;
    }

    void writeBegins() {
        writes.incrementAndGet();
    }

    void writeEnds() {
        writes.decrementAndGet();
    }

    boolean isOneWriteWaiting() {
        return writes.get() == 1;
    }

    /** Each message to the follower carries the commit index. */
    void sent(AppendEntriesRequestProto message) {
        told = Math.max(told, message.getLeaderCommit());
    }

    /**
     * A notice for the follower that the entry is committed. Empty if the follower knows, or if it does not have the entry
     * yet; it gets the notice once it has.
     */
    Optional<byte[]> committed(long index) {
        if (told >= index) {
            return Optional.empty();
        }
        awaited.set(index);
        return matched() >= index && awaited.compareAndSet(index, NONE) ? notice(index) : Optional.empty();
    }

    /** Called when the follower has more entries. */
    void tellAwaited() {
        long index = awaited.get();
        if (matched() >= index && awaited.compareAndSet(index, NONE)) {
            notice(index).ifPresent(link::notice);
        }
    }

    /** Tells the follower the last committed entry that it has, unless it knows. */
    void tellAll() {
        long index = Math.min(appender.getRaftLog().getLastCommittedIndex(), matched());
        if (index > told) {
            notice(index).ifPresent(link::notice);
        }
    }

    private long matched() {
        return appender.getFollower().getMatchIndex();
    }

    private Optional<byte[]> notice(long index) {
        TermIndex entry = appender.getRaftLog().getTermIndex(index);
        if (entry == null || !appender.isRunning()) {
            return Optional.empty();
        }
        try {
            AppendEntriesRequestProto heartbeat = appender.request(List.of(), entry);
            sent(heartbeat);
            return Optional.of(heartbeat.toByteArray());
        } catch (IllegalStateException termEnded) {
            return Optional.empty();
        }
    }
}
