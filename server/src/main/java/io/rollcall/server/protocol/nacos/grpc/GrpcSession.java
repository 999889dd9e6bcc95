package io.rollcall.server.protocol.nacos.grpc;

import io.grpc.Attributes;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.grpc.netty.shaded.io.netty.channel.ChannelFuture;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslHandler;
import io.rollcall.server.platform.access.Identity;
import io.rollcall.server.platform.http.connections.ClientCertificates;
import io.rollcall.server.platform.memory.HeapBudget;
import io.rollcall.server.protocol.nacos.lease.ConnectionInstances;
import io.rollcall.server.protocol.nacos.naming.ClientKind;
import io.rollcall.server.protocol.nacos.naming.Logins;
import io.rollcall.server.protocol.nacos.naming.ServiceListing;
import io.rollcall.server.protocol.nacos.naming.ServiceQuery;
import io.rollcall.server.protocol.nacos.naming.UsedLogins;
import io.rollcall.server.protocol.nacos.push.PushChannel;
import io.rollcall.server.protocol.nacos.push.PushHub;
import io.rollcall.server.protocol.nacos.push.Subscriber;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** One connection of a gRPC client, with its instances and subscriptions. Thread-safe. */
final class GrpcSession implements PushChannel {
    static final Attributes.Key<GrpcSession> KEY = Attributes.Key.create("nacos-session");

    /** A client that has not left after this number of ticks has nowhere to go, or has missed the request. */
    private static final int MOVE_TICKS = 3;

    /**
     * The heap that a waiting request uses, apart from its texts. This memory stays in use even if the client cancels
     * the call.
     */
    private static final int WAITING_BYTES = 2_048;

    private static final Duration INPUT_WAIT = Duration.ofMillis(5);

    /** Longer than a usual move, and well below the 3 s for which a Java client waits for an answer. */
    private static final Duration MOVE_WAIT = Duration.ofSeconds(1);

    /** The addresses of both ends, which identify a connection. */
    record Ends(@Nullable SocketAddress remote, @Nullable SocketAddress local) {}

    /** A later connection has a higher number. */
    final long number;

    final Ends ends;
    final ConnectionInstances instances;
    final Subscriber subscriber;
    final InboundMemory inbound;
    final StalledReader reader;

    final UsedLogins used = new UsedLogins();

    /** The number of consecutive ticks at which this connection's token or certificate was no longer valid. */
    final AtomicInteger unprovenTicks = new AtomicInteger();

    /** The ticks of {@link GrpcSessions} since the last message, and since the start. */
    final AtomicInteger silentTicks = new AtomicInteger();

    final AtomicInteger ageTicks = new AtomicInteger();

    /** The ticks for which the client still counts as moving. */
    final AtomicInteger movingTicks = new AtomicInteger();

    /** Counts the messages that the node has sent on the stream. Each attempt to end the stream counts as one more. */
    final AtomicInteger sent = new AtomicInteger();

    final AtomicBoolean hasStream = new AtomicBoolean();

    /** The bytes that this connection's certificates and logins have taken from the heap budget. */
    final AtomicInteger proofBytes = new AtomicInteger();

    /** Null if the client sent no certificate. */
    volatile ClientCertificates.@Nullable Shown certificate;

    /** Whether any call had a proxy's header. The certificate then belongs to the proxy, and is ignored. */
    volatile boolean isFromProxy;

    /** Whether the last request relied on a missing or invalid certificate. */
    volatile boolean needsNewCertificate;

    /** Known from the set-up on. */
    volatile ClientKind kind = ClientKind.OTHER;

    private volatile boolean wasAskedToMove;
    private volatile CompletableFuture<Void> moveWait = CompletableFuture.completedFuture(null);

    private final ChannelHandlerContext socket;
    private final InetAddress address;

    /** Null until the set-up has arrived. Writes are guarded by this. */
    private volatile @Nullable ServerCall<?, byte[]> stream;

    GrpcSession(
            long number,
            ChannelHandlerContext socket,
            ConnectionInstances instances,
            PushHub hub,
            HeapBudget budget,
            Duration stallLimit) {
        this.number = number;
        this.socket = socket;
        this.instances = instances;
        ends = new Ends(socket.channel().remoteAddress(), socket.channel().localAddress());
        address = ((InetSocketAddress) socket.channel().remoteAddress()).getAddress();
        inbound = new InboundMemory(budget, this::disconnect);
        reader = new StalledReader(socket, stallLimit, () -> isSetUp() && !isReady());
        subscriber = hub.subscriber(this);
        instances.onLoss(() -> {
            if (isReady()) {
                send(Messages.DETECTION);
            }
        });
    }

    String id() {
        return socket.channel().id().asShortText() + "_" + address.getHostAddress();
    }

    Logins.Origin origin() {
        ClientCertificates.Shown shown = certificate;
        return new Logins.Origin(
                address,
                socket.pipeline().get(SslHandler.class) != null,
                shown == null || isFromProxy ? null : shown.proof());
    }

    /**
     * Returns a future that completes on the connection's thread once the check is done. Until then, the waiting
     * request counts against the heap budget.
     */
    <T> CompletableFuture<T> await(CompletableFuture<T> check, Payload request) {
        if (check.isDone()) {
            return check;
        }
        InboundMemory.Hold hold = inbound.hold(WAITING_BYTES
                + request.body().length
                + 2L * (request.token().length() + request.app().length()));
        hold.complete();
        return check.whenCompleteAsync((result, failure) -> hold.release(), socket.executor());
    }

    /** Notes a message, which proves that the client is alive and still uses this connection. */
    void heard() {
        silentTicks.set(0);
        instances.heard();
    }

    synchronized void setUp(ServerCall<?, byte[]> call) {
        stream = call;
    }

    boolean isSetUp() {
        return stream != null;
    }

    /** Ends the stream with a status. Nothing is sent on it afterwards. */
    synchronized void end(ServerCall<?, byte[]> call, Status status) {
        if (call.equals(stream)) {
            stream = null;
        }
        sent.incrementAndGet();
        call.close(status, new Metadata());
    }

    synchronized void send(byte[] message) {
        ServerCall<?, byte[]> call = stream;
        if (call != null) {
            sent.incrementAndGet();
            call.sendMessage(message);
            if (!call.isReady()) {
                reader.watch();
            }
        }
    }

    /** The client connects to another node, closes this connection, and repeats its requests there. */
    void askToMove() {
        wasAskedToMove = true;
        movingTicks.set(MOVE_TICKS);
        if (obeysMoves()) {
            moveWait = after(MOVE_WAIT);
        }
        send(Messages.RESET);
    }

    /**
     * Completes when the node may confirm a registration or a subscription. A Java client that gets a confirmation just
     * as it changes its connection does not repeat the request at its next node. It does repeat an unanswered request.
     */
    CompletableFuture<Void> afterMove() {
        return moveWait;
    }

    /** Closes the connection. Its instances stay as if the client had moved by itself. */
    void forceMove() {
        movingTicks.set(MOVE_TICKS);
        disconnect();
    }

    boolean obeysMoves() {
        return kind.has(ClientKind.Trait.OBEYS_MOVES);
    }

    boolean isMoving() {
        return movingTicks.get() > 0;
    }

    /** Whether the client tries its addresses until one accepts it. It keeps this connection until then. */
    boolean seeksAnotherNode() {
        return obeysMoves() && wasAskedToMove;
    }

    /** Completes on the thread of the connection, after a real time. */
    CompletableFuture<Void> after(Duration time) {
        CompletableFuture<Void> passed = new CompletableFuture<>();
        Future<?> _ = socket.executor().schedule(() -> passed.complete(null), time.toMillis(), TimeUnit.MILLISECONDS);
        return passed;
    }

    /**
     * Completes on the thread of the connection, once that has read what follows the current request. The first timer
     * can end before the thread's next read, but the second cannot.
     */
    CompletableFuture<Void> afterWaitingInput() {
        return after(INPUT_WAIT).thenCompose(passed -> after(INPUT_WAIT));
    }

    boolean isClosed() {
        return !socket.channel().isActive();
    }

    @Override
    public InetAddress address() {
        return address;
    }

    @Override
    public @Nullable Identity identity() {
        return used.identity();
    }

    @Override
    public boolean isReady() {
        ServerCall<?, byte[]> call = stream;
        return call != null && call.isReady();
    }

    @Override
    public void push(long id, ServiceQuery query, ServiceListing listing) {
        send(Messages.push(id, query.service(), listing));
    }

    /** Closes the socket directly: gRPC would wait for the client to end its calls. The end follows as a new task. */
    @Override
    public void disconnect() {
        sent.incrementAndGet();
        ChannelFuture _ = socket.close();
    }
}
