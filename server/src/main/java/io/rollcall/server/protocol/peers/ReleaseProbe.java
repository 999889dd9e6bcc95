package io.rollcall.server.protocol.peers;

import io.rollcall.client.loop.Loop;
import io.rollcall.replication.peer.PeerAddress;
import io.rollcall.replication.peer.PeerReply;
import io.rollcall.replication.peer.PeerTransport;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.wire.MalformedMessageException;
import io.rollcall.replication.wire.PeerAnswer;
import io.rollcall.replication.wire.PeerCodec;
import io.rollcall.replication.wire.PeerRequest;
import java.time.Duration;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns of a peer with the release a1d8fab2. That release answers a hello exactly as 82508503 does, but it does not
 * know the question for an application's history. Thread-safe.
 */
record ReleaseProbe(PeerTransport transport, Loop loop, Supplier<NodeId> self) {
    private static final Logger log = LoggerFactory.getLogger(ReleaseProbe.class);

    /** The probe waits for this time, because a starting node accepts hellos before it answers questions. */
    private static final Duration DELAY = Duration.ofSeconds(10);

    private static final PeerRequest QUESTION =
            new PeerRequest.Inquiry("history-of {\"app\":\"ANY\",\"id\":\"\",\"showsAuthors\":false}");

    void schedule(PeerAddress peer) {
        byte[] question = PeerCodec.encode(self.get(), QUESTION);
        loop.after(DELAY, () -> transport.send(peer, QUESTION.kind(), question, reply -> judge(peer, reply)));
    }

    private static void judge(PeerAddress peer, PeerReply reply) {
        try {
            if (reply instanceof PeerReply.Answered answered
                    && PeerCodec.decodeAnswer(QUESTION.kind(), answered.answer())
                                    .message()
                            instanceof PeerAnswer.Insight insight
                    && insight.answer().isEmpty()) {
                log.warn("the peer {} is not supported: {}", peer, OutgoingSession.OLDER_RELEASE.why());
            }
        } catch (MalformedMessageException malformed) {
            log.debug("the release of the peer {} stays unknown", peer, malformed);
        }
    }
}
