package io.rollcall.server.protocol.peers;

import io.rollcall.replication.record.NodeId;
import io.rollcall.server.protocol.peers.OpenSessions.Session;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Authenticates peers. A peer opens a session with a hello that is signed with the cluster's secret, and receives a
 * session id and a challenge. Each later request has a number of its own and a code over its whole content. Each answer
 * has a code that is valid for that number only. Thread-safe.
 */
public final class PeerGate {
    /** Enough hellos for a whole cluster that starts at once. */
    private static final int MAX_HELLO_BURST = 64;

    private static final long NANOS_PER_HELLO = 100_000_000L;

    private final ClusterSecret secret;
    private final RandomGenerator random;
    private final LongSupplier nanos;
    private final OpenSessions sessions = new OpenSessions();
    private final ConcurrentHashMap<PeerRefusal, Long> refused = new ConcurrentHashMap<>();

    private final LongAdder opened = new LongAdder();

    /** Time at which the allowance for hellos is full again. Guarded by this. */
    private long hellosFullAtNanos;

    /**
     * @param random cryptographically secure
     * @param nanos monotonic clock, which expires sessions
     */
    public PeerGate(ClusterSecret secret, RandomGenerator random, LongSupplier nanos) {
        this.secret = secret;
        this.random = random;
        this.nanos = nanos;
        this.hellosFullAtNanos = nanos.getAsLong();
    }

    public sealed interface Decision {}

    public record Refused(PeerRefusal why) implements Decision {}

    /** An accepted hello. The credentials are the value of {@link PeerHeaders#AUTHENTICATION_INFO}. */
    public record Welcome(String credentials) implements Decision {}

    public record Passed(Session session, long number) implements Decision {
        public NodeId peer() {
            return session.peer();
        }

        public String sign(int status, String encoding, byte[] body) {
            return PeerProof.text(PeerProof.answer(session.key(), session.challenge(), number, status, encoding, body));
        }
    }

    public record Head(
            String method,
            String path,
            @Nullable String query,
            @Nullable String authorization,
            @Nullable String node,
            @Nullable String encoding) {
        private boolean isPlainPost() {
            return method.equals("POST") && query == null;
        }
    }

    /** Returns null if the body is worth reading; only {@link #authenticate} authenticates the request. */
    public @Nullable Refused checkHead(Head head) {
        if (head.path.equals(PeerHeaders.HELLO)) {
            return null;
        }
        String[] parts = PeerHeaders.parts(head.authorization, 3);
        if (parts == null || !head.isPlainPost() || PeerHeaders.node(head.node) == null) {
            return refuse(PeerRefusal.NO_CREDENTIALS);
        }
        Session session = sessions.find(parts[0], nanos.getAsLong());
        if (session == null) {
            return refuse(PeerRefusal.SESSION);
        }
        return session.numbers().isFree(PeerHeaders.number(parts[1])) ? null : refuse(PeerRefusal.NUMBER);
    }

    public Decision hello(Head head) {
        String[] parts = PeerHeaders.parts(head.authorization, 2);
        NodeId peer = PeerHeaders.node(head.node);
        if (parts == null || peer == null || !head.isPlainPost()) {
            return refuse(PeerRefusal.NO_CREDENTIALS);
        }
        String nonce = parts[0];
        for (byte[] known : secret.all()) {
            if (PeerProof.matches(parts[1], PeerProof.hello(known, peer, nonce))) {
                return welcome(known, peer, nonce);
            }
        }
        return refuse(PeerRefusal.SECRET);
    }

    private Decision welcome(byte[] known, NodeId peer, String nonce) {
        if (sessions.hasNonce(nonce)) {
            // A repeated nonce is a replayed hello.
            return refuse(PeerRefusal.NUMBER);
        }
        if (!allowsHello()) {
            return refuse(PeerRefusal.TOO_MANY_HELLOS);
        }
        String id = PeerProof.nonce(random);
        String challenge = PeerProof.nonce(random);
        byte[] key = PeerProof.sessionKey(known, peer, nonce, id, challenge);
        sessions.add(new Session(id, peer, nonce, challenge, key, new NumberWindow()), nanos.getAsLong());
        opened.increment();
        return new Welcome(
                String.join(".", id, challenge, PeerProof.text(PeerProof.welcome(known, peer, nonce, id, challenge))));
    }

    /** Only correctly signed hellos count, so that strangers cannot use up the allowance of peers. */
    private synchronized boolean allowsHello() {
        long now = nanos.getAsLong();
        long untilFull = Math.max(hellosFullAtNanos - now, 0) + NANOS_PER_HELLO;
        if (untilFull > MAX_HELLO_BURST * NANOS_PER_HELLO) {
            return false;
        }
        hellosFullAtNanos = now + untilFull;
        return true;
    }

    /** Authenticates a complete request, with the body as transferred, and marks its number as used. */
    public Decision authenticate(Head head, byte[] body) {
        String[] parts = PeerHeaders.parts(head.authorization, 3);
        NodeId sender = PeerHeaders.node(head.node);
        if (parts == null || sender == null || !head.isPlainPost()) {
            return refuse(PeerRefusal.NO_CREDENTIALS);
        }
        Session session = sessions.find(parts[0], nanos.getAsLong());
        if (session == null) {
            return refuse(PeerRefusal.SESSION);
        }
        long number = PeerHeaders.number(parts[1]);
        if (!session.numbers().isFree(number)) {
            return refuse(PeerRefusal.NUMBER);
        }

        String encoding = head.encoding == null ? "" : head.encoding;
        byte[] code = PeerProof.request(session.key(), session.challenge(), number, head.path, sender, encoding, body);
        if (!PeerProof.matches(parts[2], code)
                || !sender.name().equals(session.peer().name())) {
            return refuse(PeerRefusal.SIGNATURE);
        }
        // Mark the number only after the signature was checked, so that strangers cannot use up a peer's numbers.
        if (!session.numbers().take(number)) {
            return refuse(PeerRefusal.NUMBER);
        }
        sessions.used(session, nanos.getAsLong());
        return new Passed(session, number);
    }

    private Refused refuse(PeerRefusal why) {
        refused.merge(why, 1L, Long::sum);
        return new Refused(why);
    }

    public long refused(PeerRefusal why) {
        return refused.getOrDefault(why, 0L);
    }

    public Map<String, Long> counters() {
        Map<String, Long> counters = new LinkedHashMap<>();
        counters.put("peer-sessions-opened", opened.sum());
        for (PeerRefusal why : PeerRefusal.values()) {
            counters.put("peer-refused-" + why.code(), refused(why));
        }
        return counters;
    }
}
