package io.rollcall.server.protocol.peers;

import io.rollcall.client.internal.net.OutgoingRequest;
import io.rollcall.replication.PeerReplicator;
import io.rollcall.replication.peer.PeerAddress;
import io.rollcall.replication.peer.PeerReply;
import io.rollcall.replication.peer.PeerTransport;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.wire.PeerRequest;
import io.rollcall.server.platform.http.outgoing.PackedBody;
import io.rollcall.server.platform.http.outgoing.PeerHttpClient;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** Sends signed messages to peers over HTTP/1.1. Accepts only answers that the peer signed for that request. */
public final class HttpPeerTransport implements PeerTransport {
    /** Size limit of an answer, compressed or not. */
    public static final int MAX_ANSWER_BYTES = 64 << 20;

    /** Beyond this number, all sessions are dropped, also those with addresses in use. A new one costs a hello. */
    private static final int MAX_SESSIONS = 1_024;

    private final PeerHttpClient http;
    private final ClusterSecret secret;
    private final Supplier<NodeId> self;
    private final RandomGenerator random;
    private final int maxAnswerBytes;
    private final Map<PeerAddress, Target> targets = new ConcurrentHashMap<>();

    /**
     * @param self returns this node, whose incarnation may rise
     * @param random cryptographically secure
     */
    public HttpPeerTransport(
            PeerHttpClient http,
            ClusterSecret secret,
            Supplier<NodeId> self,
            RandomGenerator random,
            int maxAnswerBytes) {
        this.http = http;
        this.secret = secret;
        this.self = self;
        this.random = random;
        this.maxAnswerBytes = maxAnswerBytes;
    }

    private static Duration timeout(PeerRequest.Kind kind) {
        return switch (kind) {
            case BATCH, FORWARD, DIGEST, TOLD, CLAIM, INQUIRY -> Duration.ofSeconds(2);
            case PULL, BUCKETS, REPAIR -> Duration.ofSeconds(10);
        };
    }

    /** The session with an address, and its URL for each kind of request. */
    private record Target(OutgoingSession session, Map<PeerRequest.Kind, URI> urls) {}

    private record Message(
            OutgoingSession session, URI to, PeerRequest.Kind kind, Request request, Consumer<PeerReply> whenDone) {}

    static String path(PeerRequest.Kind kind) {
        return PeerHeaders.BASE + kind.path();
    }

    private static URI uri(PeerAddress peer, String path) {
        return URI.create(peer.address().replaceAll("/+$", "") + path);
    }

    @Override
    public void send(PeerAddress to, PeerRequest.Kind kind, Request request, Consumer<PeerReply> whenDone) {
        Target target;
        try {
            target = target(to);
        } catch (IllegalArgumentException noAddress) {
            whenDone.accept(new PeerReply.Failed("not an address: " + noAddress.getMessage()));
            return;
        }

        URI url = Objects.requireNonNull(target.urls.get(kind));
        send(new Message(target.session, url, kind, request, whenDone), true);
    }

    private Target target(PeerAddress to) {
        if (targets.size() >= MAX_SESSIONS) {
            targets.clear();
        }

        return targets.computeIfAbsent(to, this::newTarget);
    }

    private Target newTarget(PeerAddress to) {
        Map<PeerRequest.Kind, URI> urls = new EnumMap<>(PeerRequest.Kind.class);
        for (PeerRequest.Kind kind : PeerRequest.Kind.values()) {
            urls.put(kind, uri(to, path(kind)));
        }

        return new Target(new OutgoingSession(uri(to, PeerHeaders.HELLO), http, secret, self, random), urls);
    }

    /** @param mayRepeat whether to open a new session and repeat the message if the peer forgot the session */
    private void send(Message message, boolean mayRepeat) {
        message.session.use(state -> {
            if (state instanceof OutgoingSession.Open open) {
                send(message, open, mayRepeat);
            } else if (state instanceof OutgoingSession.Closed closed) {
                message.whenDone.accept(closed.why());
            }
        });
    }

    private void send(Message message, OutgoingSession.Open open, boolean mayRepeat) {
        long number = open.number().incrementAndGet();

        http.send(message.to, () -> signed(message, open, number), timeout(message.kind), maxAnswerBytes, result -> {
            if (mayRepeat && PeerErrors.isRefused(result, PeerRefusal.SESSION)) {
                message.session.forget(open);
                send(message, false);
            } else {
                message.whenDone.accept(reply(open, number, result));
            }
        });
    }

    private OutgoingRequest signed(Message message, OutgoingSession.Open open, long number) {
        PackedBody body = PackedBody.of(message.request.encodeFor(open.release()));
        NodeId sender = self.get();
        byte[] code = PeerProof.request(
                open.key(), open.challenge(), number, path(message.kind), sender, body.encoding(), body.bytes());
        Map<String, String> headers = new LinkedHashMap<>();
        headers.put("Content-Type", PeerHeaders.SMILE);
        if (!body.encoding().isEmpty()) {
            headers.put("Content-Encoding", body.encoding());
        }
        headers.put(PeerReplicator.REPLICATION_HEADER, "true");
        headers.put("x-netflix-discovery-replication", "true");
        headers.put(PeerHeaders.NODE, sender.toString());
        headers.put(
                PeerHeaders.AUTHORIZATION,
                PeerHeaders.credentials(open.id(), Long.toString(number), PeerProof.text(code)));
        return new OutgoingRequest("POST", message.to, headers, body.bytes());
    }

    private PeerReply reply(OutgoingSession.Open open, long number, PeerHttpClient.Result result) {
        if (result instanceof PeerHttpClient.Failed failed) {
            return PeerErrors.reply(failed.failure());
        }
        PeerHttpClient.Answer answer = (PeerHttpClient.Answer) result;
        PackedBody body = answer.body();
        byte[] code =
                PeerProof.answer(open.key(), open.challenge(), number, answer.status(), body.encoding(), body.bytes());
        boolean signed = PeerProof.matches(answer.header(PeerHeaders.AUTHENTICATION_INFO), code);
        if (answer.status() != 200) {
            return PeerErrors.reply(answer, signed ? PeerErrors.excerpt(body.bytes()) : "");
        }
        if (!signed) {
            return new PeerReply.Failed("the response is not signed by the peer: does something between change it?");
        }
        try {
            return new PeerReply.Answered(body.unpacked(maxAnswerBytes));
        } catch (IOException broken) {
            return new PeerReply.Failed("its response cannot be read: " + broken.getMessage());
        }
    }
}
