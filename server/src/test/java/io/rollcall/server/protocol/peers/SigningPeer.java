package io.rollcall.server.protocol.peers;

import com.github.tomakehurst.wiremock.client.ResponseDefinitionBuilder;
import com.github.tomakehurst.wiremock.extension.ResponseDefinitionTransformerV2;
import com.github.tomakehurst.wiremock.http.Request;
import com.github.tomakehurst.wiremock.http.ResponseDefinition;
import com.github.tomakehurst.wiremock.stubbing.ServeEvent;
import io.rollcall.replication.wire.PeerRequest;
import io.rollcall.replication.wire.Releases;
import io.rollcall.server.platform.http.outgoing.PackedBody;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Turns a WireMock server into an authenticated peer: it answers hellos and signs the answers of the stubs. Without a
 * stub it answers correctly. A stub with the parameter {@link #UNSIGNED} is not signed.
 */
public final class SigningPeer implements ResponseDefinitionTransformerV2 {
    static final String UNSIGNED = "unsigned";

    private final ClusterSecret secret;
    private volatile PeerGate gate;
    private final PeerResource.Handler answers;

    /** The received messages, in order. */
    final List<Message> messages = new CopyOnWriteArrayList<>();

    private volatile @Nullable Integer release = Releases.CURRENT;

    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Message(PeerRequest.Kind kind, byte[] bytes) {}

    public SigningPeer(ClusterSecret secret, PeerResource.Handler answers) {
        this.gate = new PeerGate(secret, new SecureRandom(), System::nanoTime);
        this.answers = answers;
        this.secret = secret;
    }

    /** Forgets all sessions, and announces this release from now on; none if it is null. */
    void restartWith(@Nullable Integer other) {
        release = other;
        gate = new PeerGate(secret, new SecureRandom(), System::nanoTime);
    }

    @Override
    public String getName() {
        return "signing-peer";
    }

    @Override
    public ResponseDefinition transform(ServeEvent event) {
        Request request = event.getRequest();
        URI uri = URI.create(request.getUrl());
        PeerGate.Head head = new PeerGate.Head(
                request.getMethod().getName(),
                uri.getRawPath(),
                uri.getRawQuery(),
                header(request, PeerHeaders.AUTHORIZATION),
                header(request, PeerHeaders.NODE),
                header(request, "Content-Encoding"));
        ResponseDefinition said = event.getResponseDefinition();
        if (head.path().equals(PeerHeaders.HELLO)) {
            if (event.getStubMapping() != null && event.getStubMapping().getName() != null) {
                return said;
            }
            return gate.hello(head) instanceof PeerGate.Welcome welcome
                    ? welcome(welcome)
                    : refused(PeerRefusal.SECRET);
        }
        byte[] body = request.getBody();
        if ("gzip".equals(head.encoding())) {
            // WireMock has decompressed the body. Compressing it again restores the signed bytes, because compression
            // is deterministic.
            body = PackedBody.of(body).bytes();
        }
        PeerGate.Decision decision = gate.authenticate(head, body);
        return decision instanceof PeerGate.Passed passed
                ? answer(said, passed, head, body)
                : refused(((PeerGate.Refused) decision).why());
    }

    private ResponseDefinition welcome(PeerGate.Welcome welcome) {
        ResponseDefinitionBuilder answer = new ResponseDefinitionBuilder().withStatus(204);
        Map<String, String> headers = new HashMap<>(PeerHeaders.welcome(welcome.credentials()));
        headers.compute(PeerHeaders.RELEASE, (name, own) -> release == null ? null : String.valueOf(release));
        headers.forEach(answer::withHeader);
        return answer.build();
    }

    private static @Nullable String header(Request request, String name) {
        return request.containsHeader(name) ? request.getHeader(name) : null;
    }

    private static ResponseDefinition refused(PeerRefusal why) {
        return new ResponseDefinitionBuilder()
                .withStatus(401)
                .withHeader(PeerHeaders.CHALLENGE, PeerHeaders.challenge(why))
                .build();
    }

    private ResponseDefinition answer(
            ResponseDefinition said, PeerGate.Passed passed, PeerGate.Head head, byte[] body) {
        PeerRequest.Kind kind = Stream.of(PeerRequest.Kind.values())
                .filter(each -> head.path().equals(PeerHeaders.BASE + each.path()))
                .findAny()
                .orElseThrow();
        boolean real = !said.wasConfigured();
        ResponseDefinitionBuilder answer =
                real ? new ResponseDefinitionBuilder().withStatus(200) : ResponseDefinitionBuilder.like(said);
        byte[] bytes;
        try {
            String encoding = head.encoding() == null ? "" : head.encoding();
            byte[] message = new PackedBody(encoding, body).unpacked(64 << 20);
            messages.add(new Message(kind, message));
            byte[] given = said.getByteBodyIfBinary() != null ? said.getByteBodyIfBinary() : said.getByteBody();
            bytes = real ? answers.answer(kind, message) : given == null ? new byte[0] : given;
        } catch (IOException wrong) {
            throw new UncheckedIOException(new IOException(wrong));
        }
        int status = real ? 200 : said.getStatus();
        if (said.getTransformerParameters() == null
                || !said.getTransformerParameters().containsKey(UNSIGNED)) {
            answer.withHeader(PeerHeaders.AUTHENTICATION_INFO, passed.sign(status, "", bytes));
        }
        return answer.withBody(bytes).build();
    }
}
