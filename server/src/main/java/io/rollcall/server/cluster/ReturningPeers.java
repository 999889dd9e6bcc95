package io.rollcall.server.cluster;

import io.rollcall.replication.record.NodeId;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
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

    /** The peers that have reported held instances since their start or return. */
    private final Set<NodeId> reported = new HashSet<>();

    private boolean isAsking;
    private int remembered;

    ReturningPeers(Supplier<Peers> peers) {
        this.peers = peers;
    }

    /**
     * Call this once a second.
     *
     * @param heard the other nodes that are not silent
     * @param reporting the nodes whose report names held instances
     * @param nowRemembered the number of remembered instances at this node
     */
    void tick(
            Set<NodeId> heard,
            Set<NodeId> reporting,
            boolean isAnyHeld,
            int nowRemembered,
            Executor executor,
            Consumer<Collection<KnownHolds>> merge) {
        if (!isAsking) {
            // A peer's instances can arrive after its first beat, and after its answer.
            if (nowRemembered > remembered) {
                attemptsLeft.clear();
            }
            // Instances that an eviction has hidden are held here again only after the report of their home.
            reporting.stream().filter(reported::add).forEach(attemptsLeft::remove);
            remembered = nowRemembered;
        }
        boolean mayLackSkips = isAnyHeld || nowRemembered > 0;
        reported.retainAll(heard);
        attemptsLeft.keySet().retainAll(heard);
        heard.forEach(node -> attemptsLeft.putIfAbsent(node, mayLackSkips ? ATTEMPTS : 0));
        if (!isAsking && attemptsLeft.values().stream().anyMatch(left -> left > 0)) {
            isAsking = true;
            peers.get().questions().ask(KnownHolds.QUESTION, PeerQuestion.None.NONE, executor, answers -> {
                isAsking = false;
                attemptsLeft.replaceAll((node, left) -> answers.byNode().containsKey(node.name())
                                || answers.withoutAnswer().contains(node.name())
                        ? 0
                        : left - 1);
                merge.accept(answers.byNode().values());
            });
        }
    }
}
