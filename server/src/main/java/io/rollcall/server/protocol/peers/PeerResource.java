package io.rollcall.server.protocol.peers;

import io.rollcall.client.wire.Excerpt;
import io.rollcall.replication.wire.MalformedMessageException;
import io.rollcall.replication.wire.PeerRequest;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.http.outgoing.PackedBody;
import io.rollcall.server.platform.http.reply.Problem;
import io.rollcall.server.platform.http.reply.ProblemCode;
import io.rollcall.server.platform.http.reply.Reply;
import io.rollcall.server.platform.http.route.AnyMethod;
import io.rollcall.server.platform.http.route.BodyLimit;
import io.rollcall.server.platform.http.route.DirectResource;
import io.rollcall.server.platform.http.route.RoutePolicy;
import io.rollcall.server.platform.http.workers.WorkerPool;
import jakarta.ws.rs.Path;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.glassfish.grizzly.http.server.Request;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The routes for requests between nodes. If the {@link PeerGate} does not accept a sender, the sender learns only
 * that, and its message is not parsed. Each answer to a peer is signed.
 *
 * @param gate null if this node is not part of a cluster; all requests are then refused
 */
public record PeerResource(@Nullable PeerGate gate, Handler answers) implements DirectResource {
    private static final Logger log = LoggerFactory.getLogger(PeerResource.class);

    private static final Map<String, PeerRequest.Kind> KINDS =
            Stream.of(PeerRequest.Kind.values()).collect(Collectors.toMap(HttpPeerTransport::path, kind -> kind));

    /** Answers requests of peers. Any thread may call it. */
    @FunctionalInterface
    public interface Handler {
        byte[] answer(PeerRequest.Kind kind, byte[] request) throws MalformedMessageException;
    }

    @Override
    public @Nullable Reply refusal(Request request) {
        if (gate == null) {
            return new Problem(
                            ProblemCode.NO_CLUSTER,
                            "this node takes part in no cluster: it was started without --cluster-secret-file")
                    .reply();
        }
        PeerGate.Refused refused = gate.checkHead(head(request));
        return refused == null ? null : refusal(refused.why());
    }

    private static Reply refusal(PeerRefusal why) {
        return why == PeerRefusal.TOO_MANY_HELLOS
                ? new Problem(ProblemCode.OVERLOADED, why.reason(), 1).reply()
                : new Problem(ProblemCode.NOT_A_PEER, why.reason())
                        .reply(Map.of(PeerHeaders.CHALLENGE, PeerHeaders.challenge(why)));
    }

    private static PeerGate.Head head(Request request) {
        return new PeerGate.Head(
                request.getMethod().getMethodString(),
                request.getRequestURI(),
                request.getQueryString(),
                request.getHeader(PeerHeaders.AUTHORIZATION),
                request.getHeader(PeerHeaders.NODE),
                request.getHeader("Content-Encoding"));
    }

    private PeerGate requiredGate() {
        return Objects.requireNonNull(gate, "a node without a cluster secret accepted a request of a peer");
    }

    /** Starts a session. The sender is not authenticated yet, so it may send no body. */
    @AnyMethod
    @Path(PeerHeaders.HELLO)
    @RoutePolicy(role = Role.PEER, pool = WorkerPool.PEERS, body = BodyLimit.NONE)
    public Reply hello(Request request, byte[] body) {
        PeerGate.Decision decision = requiredGate().hello(head(request));
        return decision instanceof PeerGate.Welcome welcome
                ? Reply.of(204, PeerHeaders.welcome(welcome.credentials()), body)
                : refusal(((PeerGate.Refused) decision).why());
    }

    @AnyMethod
    @Path("replication/{rest:.*}")
    @RoutePolicy(role = Role.PEER, pool = WorkerPool.PEERS, body = BodyLimit.PEER)
    public Reply message(Request request, byte[] body) {
        PeerGate.Head head = head(request);
        PeerGate.Decision decision = requiredGate().authenticate(head, body);
        if (!(decision instanceof PeerGate.Passed passed)) {
            return refusal(((PeerGate.Refused) decision).why());
        }
        Answer answer = answer(request, head, passed, body);
        PackedBody packed = answer.body;
        Map<String, String> headers = new LinkedHashMap<>();
        headers.put(PeerHeaders.AUTHENTICATION_INFO, passed.sign(answer.status, packed.encoding(), packed.bytes()));
        if (!packed.encoding().isEmpty()) {
            headers.put("Content-Encoding", packed.encoding());
        }
        headers.put("Content-Type", answer.type);
        return Reply.of(answer.status, headers, packed.bytes());
    }

    private record Answer(int status, String type, PackedBody body) {
        static Answer words(int status, String words) {
            byte[] text = words.getBytes(StandardCharsets.UTF_8);
            return new Answer(status, "text/plain;charset=utf-8", new PackedBody("", text));
        }
    }

    private Answer answer(Request request, PeerGate.Head head, PeerGate.Passed passed, byte[] body) {
        PeerRequest.Kind kind = KINDS.get(head.path());
        if (kind == null) {
            return Answer.words(404, "this version knows no " + head.path());
        }
        String encoding = head.encoding();
        byte[] message;
        try {
            message = new PackedBody(encoding == null ? "" : encoding, body).unpacked(BodyLimit.bytes(request));
        } catch (IOException unreadable) {
            return Answer.words(413, String.valueOf(unreadable.getMessage()));
        }
        try {
            return new Answer(200, PeerHeaders.SMILE, PackedBody.of(answers.answer(kind, message)));
        } catch (MalformedMessageException malformed) {
            String words = Excerpt.of(String.valueOf(malformed.getMessage()), 300);
            log.warn("{} sent a {} that cannot be read: {}", passed.peer(), kind.path(), words);
            return Answer.words(400, words);
        } catch (RuntimeException fault) {
            log.error(
                    "a {} of {} failed on a fault of this server; please report it", kind.path(), passed.peer(), fault);
            return Answer.words(500, "a fault of this server; its log has the details");
        }
    }
}
