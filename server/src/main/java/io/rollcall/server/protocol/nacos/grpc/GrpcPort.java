package io.rollcall.server.protocol.nacos.grpc;

import io.grpc.Attributes;
import io.grpc.DecompressorRegistry;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServerStreamTracer;
import io.grpc.ServerTransportFilter;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelFuture;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.ServerChannel;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioServerSocketChannel;
import io.rollcall.server.feature.NodeContext;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.http.connections.ClientCertificates;
import io.rollcall.server.platform.http.connections.Connections;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The gRPC server for Nacos clients. Strangers reach it, so it uses grpc-java itself, and not the older copy in Ratis. */
public final class GrpcPort {
    private static final Logger log = LoggerFactory.getLogger(GrpcPort.class);

    /** Clients queue further calls. */
    private static final int MAX_CALLS = 64;

    /** Room for the headers around a body of the largest size. */
    private static final int ENVELOPE_BYTES = 65_536;

    /** Longest wait for clients to move. With a single node, they have nowhere to go. */
    private static final Duration MOVE_TIME = Duration.ofSeconds(2);

    private final NodeContext node;
    private final GrpcSessions sessions;
    private final GrpcRequests requests;
    private @Nullable Server server;

    public GrpcPort(NodeContext node, GrpcSessions sessions, GrpcRequests requests) {
        this.node = node;
        this.sessions = sessions;
        this.requests = requests;
    }

    public void start(InetSocketAddress address, EventLoopGroup threads) throws IOException {
        int largestKib =
                Math.max(node.config().get(Keys.LIMIT_BATCH), node.config().get(Keys.LIMIT_DOCUMENT));
        int largestMessage = largestKib * 1_024 + ENVELOPE_BYTES;
        server = NettyServerBuilder.forAddress(address)
                .bossEventLoopGroup(threads)
                .workerEventLoopGroup(threads)
                .channelFactory(this::listener)
                .withOption(ChannelOption.SO_BACKLOG, 4_096)
                .directExecutor()
                .maxConcurrentCallsPerConnection(MAX_CALLS)
                .maxInboundMessageSize(largestMessage)
                .decompressorRegistry(
                        DecompressorRegistry.getDefaultInstance().with(new GzipMessages(largestMessage), true))
                // A fixed window needs no pings to measure the link.
                .flowControlWindow(NettyServerBuilder.DEFAULT_FLOW_CONTROL_WINDOW)
                // Go clients send pings also while they have no call.
                .permitKeepAliveTime(10, TimeUnit.SECONDS)
                .permitKeepAliveWithoutCalls(true)
                .addTransportFilter(new SessionFinder())
                .addStreamTracerFactory(new ServerStreamTracer.Factory() {
                    @Override
                    public ServerStreamTracer newServerStreamTracer(String method, Metadata headers) {
                        return new CallMemory();
                    }
                })
                .addService(service(
                        Payload.REQUEST, (call, session) -> new UnaryCall(call, session, requests, node.budget())))
                .addService(service(Payload.STREAM, (call, session) -> new StreamCall(call, session, sessions)))
                .build()
                .start();
    }

    private interface Calls {
        ServerCall.Listener<InputStream> begin(ServerCall<?, byte[]> call, GrpcSession session);
    }

    private static ServerServiceDefinition service(MethodDescriptor<byte[], byte[]> method, Calls calls) {
        return ServerServiceDefinition.builder(Objects.requireNonNull(method.getServiceName()))
                .addMethod(Payload.unread(method), (call, headers) -> {
                    GrpcSession session = call.getAttributes().get(GrpcSession.KEY);
                    if (session != null
                            && session.certificate != null
                            && ClientCertificates.PROXY_HEADERS.stream().anyMatch(headers.keys()::contains)) {
                        session.isFromProxy = true;
                    }
                    // Without a session, the socket is closed already.
                    return session == null ? new ServerCall.Listener<>() {} : calls.begin(call, session);
                })
                .build();
    }

    /** gRPC neither limits connections nor lets a server close one, so a handler in front of it does both. */
    private ServerChannel listener() {
        NioServerSocketChannel listener = new NioServerSocketChannel();
        listener.pipeline().addLast(new ChannelInboundHandlerAdapter() {
            @Override
            public void channelRead(ChannelHandlerContext context, Object accepted) {
                Channel socket = (Channel) accepted;
                Connections connections = node.http().connections();
                if (connections.hasTls()) {
                    socket.pipeline()
                            .addLast(new TlsDetector(
                                    connections,
                                    tls -> sessions.secured(
                                            new GrpcSession.Ends(socket.remoteAddress(), socket.localAddress()), tls)));
                }
                socket.pipeline().addLast(new SocketEvents());
                context.fireChannelRead(socket);
            }
        });
        return listener;
    }

    private final class SocketEvents extends ChannelInboundHandlerAdapter {
        private @Nullable GrpcSession session;

        @Override
        public void channelActive(ChannelHandlerContext context) {
            session = context.channel().remoteAddress() == null ? null : sessions.admit(context);
            if (session == null) {
                ChannelFuture _ = context.close();
            } else {
                context.pipeline()
                        .addAfter(context.name(), null, new FrameCopier(session.inbound))
                        .addAfter(context.name(), null, session.reader);
                context.fireChannelActive();
            }
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            if (session != null) {
                sessions.closed(session);
            }
            context.fireChannelInactive();
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
            if (failure.getCause() instanceof SSLException handshake) {
                log.warn(
                        "TLS with a Nacos client failed: {}. Does the client trust this node's CA?",
                        handshake.getMessage());
            } else {
                log.debug("a Nacos connection failed", failure);
            }
            ChannelFuture _ = context.close();
        }
    }

    private final class SessionFinder extends ServerTransportFilter {
        @Override
        public Attributes transportReady(Attributes transport) {
            GrpcSession session = sessions.find(new GrpcSession.Ends(
                    transport.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR), transport.get(Grpc.TRANSPORT_ATTR_LOCAL_ADDR)));
            return session == null
                    ? transport
                    : transport.toBuilder().set(GrpcSession.KEY, session).build();
        }
    }

    /** Asks the clients to move, waits at most {@link #MOVE_TIME} for them, and closes the port. Cancels no instance. */
    public void close() {
        if (server == null) {
            return;
        }
        Duration moveTime = node.environment().realLimit(MOVE_TIME);
        long wait = Math.min(
                moveTime.toMillis(), node.config().get(Keys.SHUTDOWN_GRACE).toMillis());
        try {
            sessions.askToMove().get(wait, TimeUnit.MILLISECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException stillHere) {
            log.info("{} Nacos clients have not moved to another node; closing their connections", sessions.count());
        }
        sessions.disconnectAll();
        server.shutdownNow();
    }
}
