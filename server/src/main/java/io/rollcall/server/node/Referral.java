package io.rollcall.server.node;

import io.rollcall.client.loop.Loop;
import io.rollcall.server.cluster.PeerAnswers;
import io.rollcall.server.cluster.PeerQuestion;
import io.rollcall.server.cluster.TextCodec;
import io.rollcall.server.feature.NodeContext;
import io.rollcall.server.platform.config.Fallbacks;
import io.rollcall.server.platform.config.Keys;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes a member that lacks its persistent entries refuse lists, while a ready peer has those entries. Most clients never
 * look at {@code /health/ready}, and would believe the incomplete list. Without such a peer, that list is the best there
 * is, unless the member has no log, hears no peer and borrows: it cannot know which applications must not fail over.
 * Thread-safe.
 */
final class Referral {
    private static final Logger log = LoggerFactory.getLogger(Referral.class);
    private static final Duration INTERVAL = Duration.ofMillis(500);
    private static final PeerQuestion<PeerQuestion.None, Offer> QUESTION =
            PeerQuestion.withoutParameters("ready-with-entries", TextCodec.ofNames(Offer.class));

    /** A node's answer to the question whether it is ready and has persistent entries. */
    private enum Offer {
        NOT_READY,
        NO_ENTRIES,
        ENTRIES
    }

    private final NodeContext node;
    private final Persistence persistence;
    private final Loop loop;

    /** Whether this member lacked its entries at the last round, and a peer had them. */
    private volatile boolean hasBetterPeer;

    /** Whether {@code fallback-except-persistent} decides what this member's lists borrow. */
    private final boolean guardsFallbacks;

    /** Whether this member guards fallbacks, and no peer has answered in the last round. */
    private volatile boolean borrowsAlone;

    /** Belongs to the loop. */
    private boolean wasRefusing;

    /** Confined to the loop. */
    private boolean isAsking;

    Referral(NodeContext node, Persistence persistence, Loop loop) {
        this.node = node;
        this.persistence = persistence;
        this.loop = loop;
        Fallbacks fallbacks = node.config().fallbacks();
        guardsFallbacks = !fallbacks.isEmpty()
                && fallbacks.exceptsPersistent()
                && node.config().get(Keys.RAFT_MEMBERS).size() > 1
                && !node.config().get(Keys.PEERS).isEmpty();
        borrowsAlone = guardsFallbacks;
        node.peers().questions().answer(QUESTION, none -> Optional.of(offer()));
    }

    private Offer offer() {
        if (!persistence.hasStore() || !node.notReadyBecause().isEmpty()) {
            return Offer.NOT_READY;
        }
        return node.core().entries().size() == 0 ? Offer.NO_ENTRIES : Offer.ENTRIES;
    }

    void start() {
        loop.execute(() -> check(persistence.condition()));
    }

    /**
     * Checks for a better peer now, and again after {@link #INTERVAL} if this member may lack its entries. The loop must
     * call this once a second.
     */
    void check(Persistence.Condition entries) {
        if (persistence.hasStore() && !node.config().get(Keys.PEERS).isEmpty()) {
            if (entries.mayLackEntries()) {
                loop.after(INTERVAL, () -> round(persistence.condition()));
            }
            round(entries);
        }
    }

    /** A starting member asks too, so that it has the answer when its wait for the entries ends. */
    private void round(Persistence.Condition entries) {
        if (isAsking) {
            return;
        }

        if (entries.mayLackEntries()) {
            isAsking = true;
            node.peers().questions().ask(QUESTION, PeerQuestion.None.NONE, loop::execute, offers -> {
                borrowsAlone = guardsFallbacks && offers.byNode().isEmpty();
                answered(readyPeer(offers));
            });
        } else if (hasBetterPeer || borrowsAlone) {
            borrowsAlone = false;
            answered(Optional.empty());
        }
    }

    private Optional<String> readyPeer(PeerAnswers<Offer> offers) {
        // A member without a log has the right list as long as its group has no entries.
        Set<Offer> better = persistence.condition().lacksEntries()
                ? Set.of(Offer.ENTRIES, Offer.NO_ENTRIES)
                : Set.of(Offer.ENTRIES);
        return offers.byNode().entrySet().stream()
                .filter(peer -> better.contains(peer.getValue()))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    private void answered(Optional<String> peer) {
        isAsking = false;
        hasBetterPeer = peer.isPresent();
        boolean isRefusing = node.isSynchronized() && refusesLists();
        if (isRefusing) {
            node.core().watches().dismiss();
        }
        if (isRefusing && !wasRefusing) {
            log.warn(
                    "this node rejects lists, because it lacks its persistent entries and {}; look at"
                            + " rollcall raft status for the cause",
                    peer.map(name -> "node " + name + " has them").orElse("a fallback could replace one of them"));
        } else if (wasRefusing && !isRefusing) {
            log.info(
                    "this node serves lists again, because {}",
                    mayLackEntries() ? "no ready peer has the persistent entries" : "it has its persistent entries");
        }
        wasRefusing = isRefusing;
    }

    /** Each read calls this method. */
    boolean refusesLists() {
        return (hasBetterPeer && mayLackEntries())
                || (borrowsAlone && persistence.condition().hasNoLog());
    }

    boolean hasBetterPeer() {
        return hasBetterPeer;
    }

    private boolean mayLackEntries() {
        return persistence.condition().mayLackEntries();
    }
}
