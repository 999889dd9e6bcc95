package io.rollcall.raft.engine;

import io.rollcall.raft.agreement.Fingerprint;
import io.rollcall.raft.transport.Fitness;
import io.rollcall.raft.transport.MemberRpc;
import io.rollcall.raft.transport.RequestGuard;
import io.rollcall.raft.transport.link.Reception.Refusal;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.exceptions.ServerNotReadyException;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.statemachine.SnapshotInfo;

/**
 * Keeps another history out of this member's log. The engine takes equal terms and indexes for equal entries, and after
 * a restart it does not know which entries were applied here. It would overwrite them, or append to them. Any thread may
 * call.
 */
public record HistoryGuard(String self, EntryMachine machine, Divergence divergence, Supplier<Optional<Engine>> engine)
        implements RequestGuard {
    @Override
    public byte[] fingerprint() {
        return machine.comparisons().own().toBytes();
    }

    @Override
    public Fitness fitness() {
        return engine.get().map(Engine::fitness).orElse(new Fitness(false, 1));
    }

    @Override
    public Optional<Refusal> refusal(String caller, String wanted, byte[] fingerprint) throws IOException {
        Fingerprint own = machine.comparisons().own();
        Optional<String> reason = wanted.equals(self)
                ? own.splitFrom(Fingerprint.read(fingerprint)).map(split -> explain(split, caller))
                : Optional.of(otherName(wanted));
        return reason.map(why -> new Refusal(self, why, own.toBytes()));
    }

    private String explain(Fingerprint.Split split, String caller) {
        return switch (split) {
            case OTHER_GROUP -> self + " and " + caller + " belong to groups that were formed separately";
            case FORK -> self + " and " + caller + " have applied different writes";
        };
    }

    private String otherName(String wanted) {
        return "the member at that address is " + self + ", not " + wanted;
    }

    /** Refuses all requests between the discovery of a divergence and the end of the engine. */
    @Override
    public void requireNoDivergence() throws IOException {
        if (divergence.isFound()) {
            throw new IOException("the entries of " + self + " are not those of its group");
        }
    }

    /**
     * Refuses log entries that contradict what this member has applied, and stops the member. Such entries mean that
     * the histories have diverged, because a current leader always has every committed entry.
     */
    @Override
    public void check(AppendEntriesRequestProto request, RaftServer server) throws IOException {
        String wanted = request.getServerRequest().getReplyId().toStringUtf8();
        if (!wanted.equals(self)) {
            throw new IOException(otherName(wanted));
        }
        // Read before the term, so that the term is at least the one in which this index was committed.
        long applied = machine.tableIndex();
        if (applied < 0 || request.getPreviousLog().getIndex() > applied) {
            return;
        }
        RaftServer.Division division = MemberRpc.division(server, request.getServerRequest());
        RaftPeerId leader = RaftPeerId.valueOf(request.getServerRequest().getRequestorId());
        if (!isCurrent(division, leader, request.getLeaderTerm())) {
            return; // The engine refuses it.
        }
        long contradicted = contradicted(division.getRaftLog(), request, applied);
        if (contradicted >= 0) {
            divergence.found("the leader " + leader + " has another entry at log index " + contradicted);
            requireNoDivergence();
        }
    }

    private static boolean isCurrent(RaftServer.Division division, RaftPeerId leader, long leaderTerm)
            throws ServerNotReadyException {
        long term = division.getInfo().getCurrentTerm();
        if (term == 0) {
            throw new ServerNotReadyException("it has not read its log yet");
        }
        RaftPeerId known = division.getInfo().getLeaderId();
        return leaderTerm > term || (leaderTerm == term && (known == null || known.equals(leader)));
    }

    /** The first index up to {@code applied} at which the leader has another entry; -1 if the request shows none. */
    private long contradicted(RaftLog log, AppendEntriesRequestProto request, long applied) throws IOException {
        SnapshotInfo latest = machine.getLatestSnapshot();
        TermIndex snapshot = latest == null ? TermIndex.INITIAL_VALUE : latest.getTermIndex();
        TermIndex previous = TermIndex.valueOf(request.getPreviousLog());
        if (previous.getTerm() > 0 && hasOtherTerm(log, snapshot, previous)) {
            return previous.getIndex();
        }
        for (LogEntryProto entry : request.getEntriesList()) {
            long index = entry.getIndex();
            if (index > applied) {
                break;
            }
            // Members that forgot their votes may have elected a second leader for a term.
            LogEntryProto own = index > snapshot.getIndex() ? log.get(index) : null;
            if (hasOtherTerm(log, snapshot, TermIndex.valueOf(entry)) || (own != null && !hasSameBatch(own, entry))) {
                return index;
            }
        }
        return -1;
    }

    private static boolean hasOtherTerm(RaftLog log, TermIndex snapshot, TermIndex theirs) {
        // Up to a snapshot from the leader, the log may still have entries that were never committed.
        if (theirs.getIndex() < snapshot.getIndex()) {
            return theirs.getTerm() > snapshot.getTerm();
        }
        TermIndex own = theirs.getIndex() == snapshot.getIndex() ? snapshot : log.getTermIndex(theirs.getIndex());
        return own != null && own.getTerm() != theirs.getTerm();
    }

    private static boolean hasSameBatch(LogEntryProto one, LogEntryProto other) {
        return one.getStateMachineLogEntry()
                .getLogData()
                .equals(other.getStateMachineLogEntry().getLogData());
    }
}
