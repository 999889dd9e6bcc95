package io.rollcall.server.liveness;

import io.rollcall.replication.record.NodeId;
import io.rollcall.server.cluster.PeerQuestion;
import io.rollcall.server.cluster.Peers;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Asks the peers for their skips when one of them starts or returns from a partition. This node may have missed those skips
 * while it was down or cut off. Guarded by {@link ClusterHolds}.
 */
final class ReturningPeers {
    /** A link comes up some seconds after the first beat, but a node that is no peer never answers. */
    private static final int ATTEMPTS = 10;

    private final Supplier<Peers> peers;
    private final Map<NodeId, Integer> attemptsLeft = new HashMap<>();
    private boolean isAsking;
    private int remembered;

    ReturningPeers(Supplier<Peers> peers) {
        this.peers = peers;
    }

    /**
     * Call this once a second.
     *
     * @param heard the other nodes that are not silent
     * @param nowRemembered the number of remembered instances at this node
     * @param merge returns whether this node could take all skips. If not, their instances or holds may still arrive
     */
    void tick(Set<NodeId> heard, int nowRemembered, Executor executor, Predicate<Collection<KnownHolds>> merge) {
        if (!isAsking) {
            // A peer's instances can arrive after its first beat, and after its answer.
            if (nowRemembered > remembered) {
                attemptsLeft.clear();
            }
            remembered = nowRemembered;
        }
        attemptsLeft.keySet().retainAll(heard);
        heard.forEach(node -> attemptsLeft.putIfAbsent(node, ATTEMPTS));
        if (!isAsking && attemptsLeft.values().stream().anyMatch(left -> left > 0)) {
            isAsking = true;
            peers.get().questions().ask(KnownHolds.QUESTION, PeerQuestion.None.NONE, executor, answers -> {
                isAsking = false;
                boolean hasAll = merge.test(answers.byNode().values());
                attemptsLeft.replaceAll(
                        (node, left) -> (hasAll && answers.byNode().containsKey(node.name()))
                                        || answers.withoutAnswer().contains(node.name())
                                ? 0
                                : left - 1);
            });
        }
    }
}
