package io.rollcall.raft.group;

import io.rollcall.raft.engine.Engine;
import io.rollcall.raft.engine.GroupState;
import io.rollcall.raft.model.StoreStatus.Role;
import io.rollcall.raft.transport.RaftPeers;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The leader that this member's engine follows in one term. Any thread may call. */
record Leadership(Engine running, RaftPeerId leader, long term) {
    private static final Logger log = LoggerFactory.getLogger(Leadership.class);

    /** The followers take turns, because two candidates at a time may split the votes. */
    static final Duration TURN = Duration.ofMillis(100);

    /** Empty unless the engine is a follower that knows its leader. */
    static Optional<Leadership> followedBy(Engine running) {
        GroupState group = running.group();
        return group.role() == Role.FOLLOWER
                ? group.leader().map(leader -> new Leadership(running, leader, group.term()))
                : Optional.empty();
    }

    boolean isCurrent() {
        return followedBy(running).filter(this::equals).isPresent();
    }

    /** Also false if the member has stopped or replaced its engine. */
    boolean isCurrentIn(Optional<Engine> engine) {
        return engine.filter(running::equals).isPresent() && isCurrent();
    }

    /** The members except the leader. */
    List<RaftPeer> followers() {
        return RaftPeers.without(running.group().members(), leader.toString());
    }

    /**
     * Asks the other followers. The result is true as soon as those that agree are a majority with this member, and false
     * once all have answered otherwise. A failed request counts as a no.
     */
    CompletableFuture<Boolean> majority(Function<RaftPeerId, CompletableFuture<Boolean>> question) {
        CompletableFuture<Boolean> result = new CompletableFuture<>();
        AtomicInteger missing = new AtomicInteger(running.group().members().size() / 2);
        CompletableFuture<?>[] answers = RaftPeers.without(
                        followers(), running.client().self().toString())
                .stream()
                .map(voter -> question.apply(voter.getId()).thenAccept(agrees -> {
                    if (agrees && missing.decrementAndGet() == 0) {
                        result.complete(true);
                    }
                }))
                .toArray(CompletableFuture<?>[]::new);
        CompletableFuture<?> _ = CompletableFuture.allOf(answers).whenComplete((all, failed) -> result.complete(false));
        return result;
    }

    /** The time that this member leaves to the followers whose turn comes first. */
    Duration waitForTurn() {
        List<String> order = RaftPeers.ids(followers()).stream().sorted().toList();
        return TURN.multipliedBy(
                Math.max(0, order.indexOf(running.client().self().toString())));
    }

    /**
     * Starts an election, unless this member no longer follows this leader.
     *
     * @param why what the leader has done, for the log
     */
    void challenge(String why) {
        if (!isCurrent() || !running.isMember()) {
            return;
        }
        try {
            log.info("the leader of the persistent entries, {}, {}; this member asks for votes", leader, why);
            running.client().startElection(leader);
        } catch (IOException | RuntimeException failed) {
            log.debug("the election could not be started; the engine starts one after the timeout", failed);
        }
    }
}
