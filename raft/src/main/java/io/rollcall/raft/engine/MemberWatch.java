package io.rollcall.raft.engine;

import io.rollcall.raft.agreement.Agreement;
import io.rollcall.raft.agreement.Comparisons;
import io.rollcall.raft.model.GroupView.MemberView;
import io.rollcall.raft.model.LinkState;
import io.rollcall.raft.model.StoreStatus.Role;
import io.rollcall.raft.transport.MemberAnswers;
import io.rollcall.raft.transport.MemberRpc;
import io.rollcall.raft.transport.link.FailedRequestException;
import io.rollcall.raft.transport.link.RefusedGreetingException;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.proto.RaftProtos.GroupInfoReplyProto;
import org.apache.ratis.proto.RaftProtos.LogInfoProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.exceptions.ServerNotReadyException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks each other member once a second for its role and its position in the log, because only the leader's engine knows
 * them. Belongs to one engine. The loop of the {@code EngineSupervisor} calls {@link #check}; any thread may read.
 */
public final class MemberWatch {
    private static final Logger log = LoggerFactory.getLogger(MemberWatch.class);

    /** A member that takes longer to answer is unreachable. */
    private static final Duration SILENCE = Duration.ofSeconds(4);

    private final GroupState group;
    private final EngineClient client;
    private final MemberRpc rpc;
    private final Comparisons comparisons;
    private final Map<RaftPeerId, Watched> watched = new ConcurrentHashMap<>();

    /** The group's commit index at the last check, and at the one before. */
    private long committedBefore = -1;

    private long committedEarlier = -1;
    /** A member that has not applied this index lags by more than two checks. */
    private volatile long overdue = -1;

    MemberWatch(GroupState group, EngineClient client, MemberRpc rpc, Comparisons comparisons) {
        this.group = group;
        this.client = client;
        this.rpc = rpc;
        this.comparisons = comparisons;
    }

    /**
     * The last answer of a member.
     *
     * @param lag at the time of the question, so that the age of the answer does not count as lag
     */
    private record Answer(Role role, long applied, long committed, long lag) {}

    private static final class Watched {
        private volatile @Nullable Answer answer;
        private volatile boolean reachable;
        private volatile @Nullable IOException failure;
        private final LinkHistory link = new LinkHistory();
        /** Why it refused the last connection; empty if it did not. */
        private volatile String refusal = "";

        private CompletableFuture<?> question = CompletableFuture.completedFuture(null);
        private long askedAtNanos;
        private boolean isLate;
    }

    /** Called once a second. Never blocks. */
    public void check(long nowNanos) {
        overdue = committedEarlier;
        committedEarlier = committedBefore;
        committedBefore = committedIndex();
        watched.forEach(
                (id, member) -> member.link.check(rpc.takeCall(id), member.reachable || follows(id), member.failure));
        ask(nowNanos, committedBefore);
    }

    /** Asks the members that have answered the last question. */
    public void ask(long nowNanos) {
        ask(nowNanos, committedIndex());
    }

    private void ask(long nowNanos, long committed) {
        List<RaftPeerId> others = group.members().stream()
                .map(RaftPeer::getId)
                .filter(id -> !client.isSelf(id))
                .toList();
        watched.keySet().retainAll(others);
        for (RaftPeerId id : others) {
            Watched member = watched.computeIfAbsent(id, isNew -> new Watched());
            member.isLate = !member.question.isDone();
            if (!member.isLate) {
                member.askedAtNanos = nowNanos;
                member.question = ask(id, member, committed);
            } else if (nowNanos - member.askedAtNanos >= SILENCE.toNanos()) {
                member.reachable = false;
                member.askedAtNanos = nowNanos;
                // A dead connection would delay the next election. The leader's connections have the Reconnector.
                if (group.role() != Role.LEADER) {
                    rpc.reconnect(id);
                }
            }
        }
    }

    /** Whether the member still owed an answer at the last check. Only the loop may call. */
    public boolean isLate(RaftPeerId id) {
        Watched member = watched.get(id);
        return member != null && member.isLate;
    }

    private CompletableFuture<?> ask(RaftPeerId id, Watched member, long committed) {
        return client.groupInfoAsync(id).whenComplete((info, failed) -> {
            member.answer = info != null ? answer(info, committed) : withoutRole(member.answer);
            IOException failure = info != null ? null : MemberAnswers.failure(failed);
            member.failure = failure;
            member.reachable = failure == null || isAnswer(failure);
            String refusal = failure instanceof RefusedGreetingException ? String.valueOf(failure.getMessage()) : "";
            if (!refusal.isEmpty() && !refusal.equals(member.refusal)) {
                log.warn("the connection to the Raft member {} is refused: {}", id, refusal);
            }
            member.refusal = refusal;
        });
    }

    /** A member that has not opened its log answers with a failure. */
    private static boolean isAnswer(IOException failure) {
        return failure instanceof FailedRequestException || failure instanceof ServerNotReadyException;
    }

    private static Answer answer(GroupInfoReplyProto info, long committedHere) {
        LogInfoProto at = info.getLogInfo();
        long applied = at.hasApplied() ? at.getApplied().getIndex() : -1;
        long committed = at.hasCommitted() ? at.getCommitted().getIndex() : applied;
        Role role = Role.valueOf(info.getRole().getRole().name());
        return new Answer(role, applied, committed, Math.max(0, committedHere - applied));
    }

    private static @Nullable Answer withoutRole(@Nullable Answer last) {
        return last == null ? null : new Answer(Role.NONE, last.applied, last.committed, last.lag);
    }

    /** The last index that any member has committed, as far as this one has heard; -1 if it knows none. */
    public long committedIndex() {
        long committed = group.committedIndex();
        for (Watched member : watched.values()) {
            Answer answer = member.answer;
            committed = answer == null ? committed : Math.max(committed, answer.committed);
        }
        return committed;
    }

    /** Whether this member lacks log entries that were committed two seconds ago. */
    public boolean isBehind(long applied) {
        return applied < overdue;
    }

    /** All members by id; this one has applied its log up to {@code applied}. */
    public Map<String, MemberView> members(long applied) {
        long committed = committedIndex();
        Map<String, MemberView> members = new HashMap<>();
        for (RaftPeer peer : group.members()) {
            members.put(
                    peer.getId().toString(),
                    client.isSelf(peer.getId())
                            ? new MemberView(
                                    group.role(),
                                    true,
                                    LinkState.UP,
                                    OptionalLong.of(Math.max(0, committed - applied)),
                                    Agreement.SAME)
                            : other(peer.getId(), committed));
        }
        return members;
    }

    /** The number of other members whose link has this state. */
    public long count(LinkState state) {
        return watched.values().stream()
                .filter(member -> member.link.state() == state)
                .count();
    }

    /**
     * Whether this member leads, and the given member acknowledges its messages. The acknowledgements prove that the
     * link works, even while a probe is queued behind a snapshot.
     */
    private boolean follows(RaftPeerId id) {
        return group.role() == Role.LEADER
                && rpc.isReached(id)
                && !group.silentFor(SILENCE).contains(id);
    }

    private MemberView other(RaftPeerId id, long committed) {
        Watched member = watched.get(id);
        Answer answer = member == null ? null : member.answer;
        boolean answers = member != null && member.reachable;
        boolean reachable = answers || follows(id);
        LinkState link = member == null ? LinkState.UNKNOWN : member.link.state();
        Agreement entries = comparisons.conclusion(id.toString());
        if (answer == null) {
            return new MemberView(Role.NONE, reachable, link, OptionalLong.empty(), entries);
        }
        boolean isCurrent = answers && answer.role != Role.NONE;
        return new MemberView(
                reachable ? answer.role : Role.NONE,
                reachable,
                link,
                OptionalLong.of(isCurrent ? answer.lag : Math.max(0, committed - answer.applied)),
                entries);
    }
}
