package io.rollcall.server.protocol.nacos.grpc;

import io.grpc.ServerCall;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.rollcall.server.feature.NodeContext;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.http.connections.ClientCertificates;
import io.rollcall.server.platform.http.connections.Connections;
import io.rollcall.server.platform.memory.Share;
import io.rollcall.server.protocol.nacos.lease.ConnectionLeases;
import io.rollcall.server.protocol.nacos.naming.ClientMemory;
import io.rollcall.server.protocol.nacos.naming.Logins;
import io.rollcall.server.protocol.nacos.naming.UsedLogins;
import io.rollcall.server.protocol.nacos.push.PushHub;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Admits gRPC connections within the limits, renews their leases, and ends those that fall silent. Thread-safe. Times
 * are counted in ticks, so a pause of the node ends no connection.
 */
public final class GrpcSessions {
    private static final Logger log = LoggerFactory.getLogger(GrpcSessions.class);

    /** The interval at which {@link #tick} must be called. Idle clients send a health check as often. */
    public static final Duration TICK = Duration.ofSeconds(5);

    /** After this number of ticks without a message, the node stops renewing and sends a detection request. */
    private static final int QUIET_TICKS = 2;

    private static final int SILENT_TICKS = 5;
    private static final int SETUP_TICKS = 2;

    /** How many ticks a client has to reconnect or send a new token, once its token or certificate is invalid. */
    private static final int UNPROVEN_TICKS = 6;

    /** Clients wait 3 s for the answer to their first request. */
    private static final Duration REFUSAL_DELAY = Duration.ofMillis(500);

    /** Estimated heap of a connection with its stream, and what TLS adds. */
    private static final int PLAIN_BYTES = 14_336;

    private static final int TLS_BYTES = 16_384;

    /** Maximum part of the heap budget for connections that have not logged in. */
    private static final int ANONYMOUS_PERCENT = 10;

    private final ConnectionLeases leases;
    private final PushHub hub;
    private final Logins logins;
    private final Connections limits;
    private final ClientMemory memory;
    private final int sessionBytes;
    private final long bodyTicks;

    /** The real time for which a client may take none of its answers and pushes. */
    private final Duration stallLimit;

    private final Map<GrpcSession.Ends, GrpcSession> open = new ConcurrentHashMap<>();

    /** The oldest first. Guarded by itself. */
    private final Set<GrpcSession> anonymous = new LinkedHashSet<>();

    /** Includes connections whose end is still being processed. */
    private final AtomicInteger count = new AtomicInteger();

    private final AtomicLong numbers = new AtomicLong();
    private final CompletableFuture<Void> allMoved = new CompletableFuture<>();
    private volatile boolean isStopping;

    public GrpcSessions(NodeContext node, ConnectionLeases leases, PushHub hub, Logins logins, ClientMemory memory) {
        this.leases = leases;
        this.hub = hub;
        this.logins = logins;
        this.memory = memory;
        limits = node.http().connections();
        stallLimit = node.environment().httpTuning().stalledClient();
        sessionBytes = PLAIN_BYTES + (limits.hasTls() ? TLS_BYTES : 0);
        bodyTicks = node.config().get(Keys.LIMIT_BODY_TIME).dividedBy(TICK) + 1;
    }

    /** Null if the connection must be closed. */
    @Nullable
    GrpcSession admit(ChannelHandlerContext socket) {
        GrpcSession session =
                new GrpcSession(numbers.incrementAndGet(), socket, leases.open(), hub, memory.budget(), stallLimit);
        if (isStopping || !limits.tryOpen(session.address())) {
            return null;
        }
        if (!takeRoom(sessionBytes)) {
            limits.closed(session.address());
            log.warn("rejected a Nacos connection: {}", memory.budget().refuse(Share.CONNECTIONS));
            return null;
        }
        synchronized (anonymous) {
            anonymous.add(session);
        }
        // The client may have used the same port again before the end of its last connection was processed.
        Optional.ofNullable(open.get(session.ends)).ifPresent(this::closed);
        open.put(session.ends, session);
        count.incrementAndGet();
        return session;
    }

    /** Makes room by closing the oldest connections that have not logged in. */
    private boolean takeRoom(int bytes) {
        long maxAnonymous = memory.budget().limitBytes() / 100 * ANONYMOUS_PERCENT / sessionBytes;
        while (true) {
            GrpcSession oldest;
            synchronized (anonymous) {
                if (anonymous.size() <= maxAnonymous && memory.tryTake(bytes)) {
                    return true;
                }
                if (anonymous.isEmpty()) {
                    return false;
                }
                oldest = anonymous.iterator().next();
                anonymous.remove(oldest);
            }
            closed(oldest);
            oldest.disconnect();
        }
    }

    @Nullable
    GrpcSession find(GrpcSession.Ends ends) {
        return open.get(ends);
    }

    void setUp(GrpcSession session, ServerCall<?, byte[]> stream) {
        session.setUp(stream);
        if (logins.admitsAnonymous()) {
            leaveAnonymous(session);
        }
    }

    void loggedIn(GrpcSession session, Logins.Admitted client) {
        if (client.login() != null && session.used.add(client.login())) {
            leaveAnonymous(session);
            countProofs(session);
        }
    }

    /** Whether the certificate expires soon. The client must reconnect before then to present a renewed one. */
    private boolean hasExpiringCertificate(GrpcSession session) {
        ClientCertificates.Shown shown = session.certificate;
        return shown != null && logins.endsWithin(shown.proof(), TICK.multipliedBy(2));
    }

    /** Notes the certificate of a completed handshake. */
    void secured(GrpcSession.Ends ends, SSLSession tls) {
        GrpcSession session = open.get(ends);
        if (session != null) {
            session.certificate = limits.clientCertificate(tls).orElse(null);
            countProofs(session);
        }
    }

    /**
     * Charges the session's certificates and logins to the heap budget, and closes the connection if they do not fit.
     * Runs on the thread of the connection.
     */
    private void countProofs(GrpcSession session) {
        ClientCertificates.Shown shown = session.certificate;
        int more = (shown == null ? 0 : shown.chainBytes()) + session.used.heapBytes() - session.proofBytes.get();
        if (more <= 0) {
            return;
        }
        if (!takeRoom(more)) {
            log.warn("closed a Nacos connection: {}", memory.budget().refuse(Share.CONNECTIONS));
            session.disconnect();
            return;
        }
        session.proofBytes.addAndGet(more);
        // Another thread may have closed the session meanwhile.
        if (!session.equals(open.get(session.ends))) {
            memory.giveBack(session.proofBytes.getAndSet(0));
        }
    }

    private void leaveAnonymous(GrpcSession session) {
        synchronized (anonymous) {
            anonymous.remove(session);
        }
    }

    /** Idempotent. */
    void closed(GrpcSession session) {
        if (!open.remove(session.ends, session)) {
            return;
        }
        leaveAnonymous(session);
        session.subscriber.close();
        // A client that was asked to move is alive, and may need longer than a reconnection.
        if (isStopping) {
            session.instances.abandon();
        } else if (session.isMoving() || session.seeksAnotherNode()) {
            session.instances.moved();
        } else {
            session.instances.close();
        }
        memory.giveBack((long) sessionBytes + session.proofBytes.getAndSet(0));
        limits.closed(session.address());
        if (count.decrementAndGet() == 0 && isStopping) {
            allMoved.complete(null);
        }
    }

    public void tick() {
        open.values().forEach(this::tick);
    }

    private void tick(GrpcSession session) {
        int silent = session.silentTicks.incrementAndGet();
        int age = session.ageTicks.incrementAndGet();
        session.movingTicks.updateAndGet(ticks -> Math.max(0, ticks - 1));
        boolean isSlow = session.inbound.tickFindsSlow(bodyTicks);
        UsedLogins.State state = session.used.state(logins);
        boolean isUnproven = state == UsedLogins.State.PROOF_ENDED
                || session.needsNewCertificate
                || session.instances.needsNewToken();
        int unproven = session.unprovenTicks.updateAndGet(ticks -> isUnproven ? ticks + 1 : 0);
        if ((unproven > 0 || hasExpiringCertificate(session)) && !session.isMoving()) {
            // Ask the client to reconnect, because an idle client sends a new token only then. Its instances stay
            // listed meanwhile.
            session.askToMove();
        }
        if (silent > QUIET_TICKS) {
            session.instances.markQuiet();
        }
        if (silent > SILENT_TICKS) {
            // The client may be alive behind a failed link, so self-preservation must see its leases end.
            session.instances.abandon();
            session.disconnect();
        } else if ((age > SETUP_TICKS && !session.isSetUp())
                || isSlow
                || state == UsedLogins.State.REVOKED
                || unproven > UNPROVEN_TICKS) {
            // A client that still has its rights connects again, and repeats its requests.
            session.disconnect();
        } else if ((silent > QUIET_TICKS || !session.instances.renew()) && session.isReady()) {
            session.send(Messages.DETECTION);
        }
    }

    /** Asks all clients to move, and completes when they have left. Their instances stay: the clients are alive. */
    CompletableFuture<Void> askToMove() {
        isStopping = true;
        for (GrpcSession session : open.values()) {
            if (session.isSetUp()) {
                session.askToMove();
            } else {
                session.disconnect();
            }
        }
        if (open.isEmpty()) {
            allMoved.complete(null);
        }
        return allMoved;
    }

    /** The clients that were not asked to move lately, with the oldest connection first. */
    List<GrpcSession> staying() {
        return open.values().stream()
                .filter(session -> session.isSetUp() && !session.isMoving())
                .sorted(Comparator.comparingLong(session -> session.number))
                .toList();
    }

    /**
     * Completes when the node may refuse a new connection. A moving Java client tries its addresses without a pause, so
     * one that has only this node's would otherwise keep both busy.
     */
    CompletableFuture<Void> beforeRefusal(GrpcSession session) {
        return open.values().stream().anyMatch(GrpcSession::isMoving)
                ? session.after(REFUSAL_DELAY)
                : CompletableFuture.completedFuture(null);
    }

    void disconnectAll() {
        open.values().forEach(GrpcSession::disconnect);
    }

    public int count() {
        return count.get();
    }

    /**
     * Returns how many messages the node has sent on a connection's stream, including its end. A test in virtual time waits
     * for them before it moves the clock. Empty if the connection is closed.
     */
    public OptionalInt sentOn(String connectionId) {
        return open.values().stream()
                .filter(session -> session.id().equals(connectionId))
                .mapToInt(session -> session.sent.get())
                .findAny();
    }
}
