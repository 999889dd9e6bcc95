package io.rollcall.raft.group;

import io.rollcall.client.loop.Loop;
import io.rollcall.raft.engine.Engine;
import io.rollcall.raft.engine.Lifecycle;
import io.rollcall.raft.model.Member;
import io.rollcall.raft.model.MembershipResult;
import io.rollcall.raft.model.RaftSettings;
import io.rollcall.raft.transport.RaftPeers;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.exceptions.LeaderNotReadyException;
import org.apache.ratis.protocol.exceptions.LeaderSteppingDownException;
import org.apache.ratis.protocol.exceptions.NotLeaderException;
import org.apache.ratis.protocol.exceptions.ReconfigurationInProgressException;
import org.apache.ratis.protocol.exceptions.ReconfigurationTimeoutException;

/**
 * Changes the members or the leader at an operator's request, one change at a time. A change blocks its loop until the
 * new member has caught up.
 */
public final class MembershipChanges {
    private static final long TRANSFER_MILLIS = 5_000;

    /** How long one request waits for a new member. HTTP requests have a time limit, while catching up has none. */
    static final Duration ADD_WAIT = Duration.ofSeconds(60);

    private final RaftSettings settings;
    private final Lifecycle lifecycle;
    private final Supplier<Optional<Engine>> engine;
    private final Loop loop;
    private final Loop timers;
    /** The adds that go on, and some that have ended. Guarded by this. */
    private final Map<Member, CompletableFuture<MembershipResult>> adds = new HashMap<>();

    /** @param timers a loop that is never blocked */
    MembershipChanges(
            RaftSettings settings, Lifecycle lifecycle, Supplier<Optional<Engine>> engine, Loop loop, Loop timers) {
        this.settings = settings;
        this.lifecycle = lifecycle;
        this.engine = engine;
        this.loop = loop;
        this.timers = timers;
    }

    public synchronized CompletableFuture<MembershipResult> add(Member member) {
        adds.values().removeIf(CompletableFuture::isDone);
        CompletableFuture<MembershipResult> answer =
                adds.computeIfAbsent(member, this::beginAdd).copy();
        timers.after(ADD_WAIT, () -> answer.complete(new MembershipResult.CatchingUp()));
        return answer;
    }

    private CompletableFuture<MembershipResult> beginAdd(Member member) {
        return submit((running, leader) -> {
            List<RaftPeer> current = running.group().membersAsConfigured();
            if (RaftPeers.find(current, member.id()).isPresent()) {
                throw new IllegalArgumentException(member.id() + " is a member already");
            }
            List<RaftPeer> wanted = new ArrayList<>(current);
            wanted.add(RaftPeers.of(member));
            // The same check as for the configured members. Without TLS, it keeps this member from connecting to an
            // address that is not on loopback and sending the log there.
            RaftSettings.requireMembers(wanted.stream().map(RaftPeers::member).toList(), settings.security());
            if (!running.rpc().hasPort()) {
                throw new IllegalArgumentException(
                        settings.self() + " runs alone and has opened no Raft port. Restart it"
                                + " with raft.tls-* and with all members in raft.members");
            }
            // Connections go to the address in the settings, if these name the member.
            Member called = RaftPeers.find(RaftPeers.of(settings), member.id())
                    .map(RaftPeers::member)
                    .orElse(member);
            Optional<String> refusal = new NewMemberCheck(running, called).refusal();
            if (refusal.isPresent()) {
                return new MembershipResult.Refused(refusal.get());
            }
            return result(running.client().changeMembers(leader, current, wanted), wanted);
        });
    }

    public CompletableFuture<MembershipResult> remove(String id) {
        return submit((running, leader) -> {
            List<RaftPeer> current = running.group().membersAsConfigured();
            requireMember(current, id);
            if (current.size() == 1) {
                throw new IllegalArgumentException(id + " is the only member");
            }
            List<RaftPeer> wanted = RaftPeers.without(current, id);
            return result(running.client().changeMembers(leader, current, wanted), wanted);
        });
    }

    public CompletableFuture<MembershipResult> transfer(String id) {
        return submit((running, leader) -> {
            List<RaftPeer> current = running.group().members();
            RaftPeerId to = requireMember(current, id).getId();
            return result(running.client().transferLeadership(leader, to, TRANSFER_MILLIS), current);
        });
    }

    @FunctionalInterface
    private interface Change {
        MembershipResult apply(Engine running, RaftPeerId leader) throws IOException;
    }

    private CompletableFuture<MembershipResult> submit(Change change) {
        return engine.get()
                .map(running -> CompletableFuture.supplyAsync(() -> apply(running, change), loop::execute))
                .orElseGet(() -> CompletableFuture.completedFuture(
                        new MembershipResult.Refused("the engine does not run: " + lifecycle.now())));
    }

    private static MembershipResult apply(Engine running, Change change) {
        Optional<RaftPeerId> leader = running.group().leader();
        if (leader.isEmpty()) {
            return new MembershipResult.Refused(
                    "no leader is known, and only a leader can change the members; 'rollcall raft status' says why there is none");
        }
        try {
            return change.apply(running, leader.get());
        } catch (IOException | RuntimeException failed) {
            return refused(failed);
        }
    }

    private static RaftPeer requireMember(List<RaftPeer> members, String id) {
        return RaftPeers.find(members, id)
                .orElseThrow(() ->
                        new IllegalArgumentException(id + " is no member; the members are " + RaftPeers.ids(members)));
    }

    private static MembershipResult result(RaftClientReply reply, List<RaftPeer> members) {
        return reply.isSuccess() ? new MembershipResult.Done(RaftPeers.ids(members)) : refused(reply.getException());
    }

    /** The engine's own messages name its classes, and not what an operator can do. */
    static MembershipResult refused(Exception failure) {
        String why = switch (failure) {
            case NotLeaderException _, LeaderNotReadyException _, LeaderSteppingDownException _ ->
                "the leader changed meanwhile; repeat the command unless 'rollcall raft status' shows the change";
            case ReconfigurationTimeoutException _ ->
                "the new member did not catch up in time; check that it runs, and that the leader reaches its address";
            case ReconfigurationInProgressException _ ->
                "another change of the members is in progress; repeat the command when it has ended";
            default -> String.valueOf(failure.getMessage());
        };
        return new MembershipResult.Refused(why);
    }
}
