package io.rollcall.server.protocol.peers;

import io.rollcall.client.internal.net.OutgoingRequest;
import io.rollcall.replication.peer.PeerReply;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.wire.Releases;
import io.rollcall.server.platform.http.outgoing.PeerHttpClient;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** The client side of the session with one peer. Callers share one hello in flight. Thread-safe. */
final class OutgoingSession {

    private static final Duration HELLO_TIMEOUT = Duration.ofSeconds(2);

    /** The answer to a hello has no body, and an error message is short. */
    private static final int MAX_ANSWER_BYTES = 4_096;

    /** Limit of callers that wait for a hello; a replicator has only a few requests in flight. */
    private static final int MAX_WAITING = 256;

    private final URI hello;
    private final PeerHttpClient http;
    private final ClusterSecret secret;
    private final Supplier<NodeId> self;
    private final RandomGenerator random;

    /** Guarded by this. */
    private @Nullable Open open;

    /** Callers that wait for the hello in flight; there is none while this is empty. Guarded by this. */
    private List<Consumer<State>> waiting = new ArrayList<>();

    OutgoingSession(
            URI hello, PeerHttpClient http, ClusterSecret secret, Supplier<NodeId> self, RandomGenerator random) {
        this.hello = hello;
        this.http = http;
        this.secret = secret;
        this.self = self;
        this.random = random;
    }

    sealed interface State {}

    /**
     * An open session.
     *
     * @param number the last one that a request used
     * @param release the peer's release. It cannot be outdated, because a new process refuses the session
     */
    @SuppressWarnings("ArrayRecordComponent") // never modified or compared
    record Open(String id, String challenge, byte[] key, AtomicLong number, int release) implements State {}

    record Closed(PeerReply why) implements State {}

    /** Calls {@code then} once: with the session as soon as it is open, or with the reason why it cannot be opened. */
    void use(Consumer<State> then) {
        State now;
        boolean first = false;
        synchronized (this) {
            now = open;
            if (now == null) {
                if (waiting.size() < MAX_WAITING) {
                    waiting.add(then);
                    first = waiting.size() == 1;
                } else {
                    now = new Closed(new PeerReply.Failed("too many requests wait for its welcome"));
                }
            }
        }
        if (now != null) {
            then.accept(now);
        } else if (first) {
            sayHello();
        }
    }

    /** Drops a session that the peer no longer knows. The next caller opens a new one. */
    synchronized void forget(Open session) {
        if (open != null && open.id().equals(session.id())) {
            open = null;
        }
    }

    private void sayHello() {
        byte[] signing = secret.toSignWith();
        NodeId sender = self.get();
        String nonce = PeerProof.nonce(random);
        Map<String, String> headers = new LinkedHashMap<>();
        headers.put(PeerHeaders.NODE, sender.toString());
        headers.put(
                PeerHeaders.AUTHORIZATION,
                PeerHeaders.credentials(nonce, PeerProof.text(PeerProof.hello(signing, sender, nonce))));
        http.send(
                hello,
                () -> new OutgoingRequest("POST", hello, headers, new byte[0]),
                HELLO_TIMEOUT,
                MAX_ANSWER_BYTES,
                result -> finishHello(state(result, signing, sender, nonce)));
    }

    private static State state(PeerHttpClient.Result result, byte[] signing, NodeId sender, String nonce) {
        if (result instanceof PeerHttpClient.Failed failed) {
            return new Closed(PeerErrors.reply(failed.failure()));
        }
        PeerHttpClient.Answer answer = (PeerHttpClient.Answer) result;
        if (answer.status() != 204) {
            return new Closed(PeerErrors.reply(answer, ""));
        }
        String given = answer.header(PeerHeaders.AUTHENTICATION_INFO);
        String[] parts = given == null || given.length() > 200 ? new String[0] : given.split("\\.", -1);
        if (parts.length != 3
                || !PeerProof.matches(parts[2], PeerProof.welcome(signing, sender, nonce, parts[0], parts[1]))) {
            return new Closed(PeerErrors.NOT_A_PEER);
        }
        int release = PeerHeaders.release(answer.header(PeerHeaders.RELEASE));
        if (release < Releases.OLDEST_PEER) {
            return new Closed(PeerErrors.olderRelease(release));
        }
        byte[] key = PeerProof.sessionKey(signing, sender, nonce, parts[0], parts[1]);
        return new Open(parts[0], parts[1], key, new AtomicLong(), release);
    }

    private void finishHello(State state) {
        List<Consumer<State>> callers;
        synchronized (this) {
            open = state instanceof Open session ? session : null;
            callers = waiting;
            waiting = new ArrayList<>();
        }
        callers.forEach(one -> one.accept(state));
    }
}
