package io.rollcall.raft.group;

import io.rollcall.client.loop.Loop;
import io.rollcall.raft.agreement.Agreement;
import io.rollcall.raft.engine.Engine;
import io.rollcall.raft.model.GroupView.MemberView;
import io.rollcall.raft.model.LinkState;
import io.rollcall.raft.model.MembershipResult;
import io.rollcall.raft.model.StoreStatus.Role;
import io.rollcall.raft.transport.Fitness;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.protocol.RaftPeerId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Transfers the leadership if this leader cannot serve the writes of all members: its disk is nearly full, or a
 * follower cannot call it. The engine would keep such a leader, because its heartbeats still arrive. Only a follower
 * with a better {@link Fitness} gets the leadership. Belongs to the loop of the {@link EngineSupervisor}.
 */
final class UnfitLeader {
    private static final Logger log = LoggerFactory.getLogger(UnfitLeader.class);

    /**
     * The number of checks before each search for a successor. A follower that has the same fault as the leader needs
     * this time to notice its own fault.
     */
    private static final int PATIENCE = 3;

    /** Checks to wait after a failed hand-over, because consistent reads wait during each one. */
    private static final int PAUSE = 30;

    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(2);

    private final MembershipChanges changes;
    private final Loop loop;
    private int checksLeft = PATIENCE;
    private boolean isSearching;

    UnfitLeader(MembershipChanges changes, Loop loop) {
        this.changes = changes;
        this.loop = loop;
    }

    /** Called once a second. Never blocks. */
    void check(Engine running) {
        if (whyUnfit(running).isEmpty()) {
            checksLeft = PATIENCE;
        } else if (!isSearching && --checksLeft <= 0) {
            isSearching = true;
            offer(running, candidates(running));
        }
    }

    /** Explains why this member should give up the leadership; empty if there is no reason, or it is not the leader. */
    private static Optional<String> whyUnfit(Engine running) {
        if (!running.group().leads()) {
            return Optional.empty();
        }
        if (!running.fitness().hasRoom()) {
            return Optional.of("the disk of this member is nearly full");
        }
        return running.members().count(LinkState.ONLY_OUTGOING) > 0
                ? Optional.of("not all members can call the Raft port of this member")
                : Optional.empty();
    }

    /** The followers that answer and have this member's entries, the most current first. */
    private static List<String> candidates(Engine running) {
        return running.members().members(running.machine().appliedIndex()).entrySet().stream()
                .filter(member -> member.getValue().role() == Role.FOLLOWER)
                .filter(member -> member.getValue().entries() != Agreement.DIFFERENT)
                .sorted(Comparator.comparingLong((Map.Entry<String, MemberView> member) ->
                                member.getValue().lag().orElse(Long.MAX_VALUE))
                        .thenComparing(Map.Entry::getKey))
                .map(Map.Entry::getKey)
                .toList();
    }

    private void offer(Engine running, List<String> candidates) {
        if (candidates.isEmpty() || !running.group().leads()) {
            searchAgainAfter(PATIENCE);
            return;
        }
        String member = candidates.get(0);
        CompletableFuture<Boolean> answer = running.client()
                .fitness(RaftPeerId.valueOf(member))
                .thenApply(fitness -> fitness.isBetterThan(
                        running.fitness(), running.group().members().size()));
        loop.after(ANSWER_LIMIT, () -> answer.complete(false));
        CompletableFuture<?> _ = answer.whenComplete((isBetter, failed) -> loop.execute(() -> {
            Optional<String> why = whyUnfit(running);
            if (failed == null && isBetter && why.isPresent()) {
                handOver(running, member, why.get());
            } else {
                offer(running, candidates.subList(1, candidates.size()));
            }
        }));
    }

    private void handOver(Engine running, String member, String why) {
        log.info("{}, so it hands the leadership over to {}", why, member);
        CompletableFuture<?> _ = changes.transfer(member).whenComplete((result, failed) -> {
            // A transfer can succeed and still be reported as refused, if the new leader cannot call this member.
            if (result instanceof MembershipResult.Refused refused
                    && running.group().leads()) {
                log.warn(
                        "{} did not take over the leadership; the next try is in {} s: {}",
                        member,
                        PAUSE,
                        refused.why());
            }
            loop.execute(() -> searchAgainAfter(result instanceof MembershipResult.Done ? PATIENCE : PAUSE));
        });
    }

    private void searchAgainAfter(int checks) {
        checksLeft = checks;
        isSearching = false;
    }
}
