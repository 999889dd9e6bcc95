package io.rollcall.replication.distro;

import io.rollcall.client.loop.Loop;
import io.rollcall.replication.peer.PeerLink;
import io.rollcall.replication.peer.PeerLinks;
import io.rollcall.replication.replica.Replica;
import io.rollcall.replication.wire.PeerRequest;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Compares this node's records with a random peer's by {@link DigestRound}s, and again if they differed. */
public final class AntiEntropy {
    private final Replica replica;
    private final PeerLinks links;
    private final Loop loop;
    /** The peer that differed in the last round. */
    private @Nullable PeerLink suspect;

    private boolean comparing;

    public AntiEntropy(Replica replica, PeerLinks links, Loop loop) {
        this.replica = replica;
        this.links = links;
        this.loop = loop;
    }

    public void round() {
        PeerLink link = nextPeer();
        if (comparing || link == null || !replica.isSynced() || replica.fenced().isPresent()) {
            return;
        }
        comparing = true;
        DigestRound round = new DigestRound(replica.peering().callLocked(Reconciler::new), link.equals(suspect));
        step(link, round, replica.peering().callLocked(parts -> round.open()));
    }

    private @Nullable PeerLink nextPeer() {
        List<PeerLink> answering = links.matching(PeerLink::isAnswering);
        if (suspect == null || !answering.contains(suspect)) {
            suspect = null;
            return answering.isEmpty() ? null : links.random(answering);
        }
        return suspect;
    }

    private void step(PeerLink link, DigestRound round, PeerRequest request) {
        links.send(link, request, answer -> {
            if (answer == null || !link.isPeer()) {
                end(link, DigestRound.Step.Ended.UNANSWERED);
                return;
            }
            DigestRound.Step step =
                    replica.peering().callLocked(parts -> round.next(answer.sender(), answer.message()));
            if (step instanceof DigestRound.Step.Ask ask) {
                step(link, round, ask.request());
            } else if (step instanceof DigestRound.Step.Ended end) {
                end(link, end);
            }
        });
    }

    private void end(PeerLink link, DigestRound.Step.Ended end) {
        comparing = false;
        suspect = end.equal() ? null : link;
        replica.counters().count(end.result());
        link.digestEnded(end.detail(), loop.nanos());
    }
}
