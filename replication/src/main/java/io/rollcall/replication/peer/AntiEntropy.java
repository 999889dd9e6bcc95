package io.rollcall.replication.peer;

import io.rollcall.client.loop.Loop;
import io.rollcall.replication.DistroProtocol;
import io.rollcall.replication.Replica;
import io.rollcall.replication.wire.PeerRequest;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Compares this node's records with a random peer's by {@link DigestRound}s, and again if they differed. */
final class AntiEntropy {
    private final Replica replica;
    private final PeerLinks links;
    private final Loop loop;
    /** The peer that differed in the last round. */
    private @Nullable Link suspect;

    private boolean comparing;

    AntiEntropy(Replica replica, PeerLinks links, Loop loop) {
        this.replica = replica;
        this.links = links;
        this.loop = loop;
    }

    void round() {
        Link link = nextPeer();
        if (comparing || link == null || !replica.isSynced() || replica.fenced().isPresent()) {
            return;
        }
        comparing = true;
        DigestRound round = new DigestRound(new DistroProtocol(replica), link.equals(suspect));
        step(link, round, round.open());
    }

    private @Nullable Link nextPeer() {
        List<Link> answering = links.matching(Link::isAnswering);
        if (suspect == null || !answering.contains(suspect)) {
            suspect = null;
            return answering.isEmpty() ? null : links.random(answering);
        }
        return suspect;
    }

    private void step(Link link, DigestRound round, PeerRequest request) {
        links.send(link, request, answer -> {
            if (answer == null || !link.isPeer()) {
                end(link, DigestRound.Step.Ended.UNANSWERED);
                return;
            }
            DigestRound.Step step = round.next(answer.sender(), answer.message());
            if (step instanceof DigestRound.Step.Ask ask) {
                step(link, round, ask.request());
            } else if (step instanceof DigestRound.Step.Ended end) {
                end(link, end);
            }
        });
    }

    private void end(Link link, DigestRound.Step.Ended end) {
        comparing = false;
        suspect = end.equal() ? null : link;
        replica.counters().count(end.result());
        link.digestEnded(end.detail(), loop.nanos());
    }
}
