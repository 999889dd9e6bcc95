package io.rollcall.server.protocol.nacos.grpc;

import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.buffer.ByteBufUtil;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.ChannelDuplexHandler;
import io.grpc.netty.shaded.io.netty.channel.ChannelFuture;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelPromise;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslHandler;
import io.rollcall.server.platform.http.connections.Connections;
import io.rollcall.server.platform.http.connections.HandshakeQueue;
import io.rollcall.server.platform.tls.TlsEngine;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import javax.net.ssl.SSLSession;

/**
 * Adds TLS to a connection that begins with a TLS record. Other connections stay plain, so that their requests can get a
 * readable error, or pass with {@code tls.required: false}. gRPC writes its settings at once; they wait here until the first byte has arrived,
 * and a handshake has had its turn in the {@link HandshakeQueue}.
 */
final class TlsDetector extends ChannelDuplexHandler {
    private static final byte HANDSHAKE_RECORD = 22;

    /** A client sends only its ClientHello before the node answers. That usually has less than 2 KB. */
    private static final int MAX_HELLO_BYTES = 16_384;

    private final Connections connections;
    private final Consumer<SSLSession> afterHandshake;
    private final List<Write> waiting = new ArrayList<>();

    private final ByteArrayOutputStream hello = new ByteArrayOutputStream(0);
    private Runnable leaveQueue = () -> {};

    private record Write(Object message, ChannelPromise promise) {}

    TlsDetector(Connections connections, Consumer<SSLSession> afterHandshake) {
        this.afterHandshake = afterHandshake;
        this.connections = connections;
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        waiting.add(new Write(message, promise));
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        boolean isFirst = hello.size() == 0;
        if (isFirst && bytes.getByte(bytes.readerIndex()) != HANDSHAKE_RECORD) {
            passOn(context, bytes);
            return;
        }
        hello.writeBytes(ByteBufUtil.getBytes(bytes));
        bytes.release();
        if (hello.size() > MAX_HELLO_BYTES) {
            ChannelFuture _ = context.close();
        } else if (isFirst) {
            leaveQueue = connections.handshakes().begin(context.channel().remoteAddress(), () -> takeTurn(context));
        }
    }

    /** Waits for the connection's thread, so that this thread serves its open connections between two handshakes. */
    private void takeTurn(ChannelHandlerContext context) {
        TlsEngine engine = connections.newTlsEngine();
        try {
            CompletableFuture.runAsync(() -> shakeHands(context, engine), context.executor())
                    .join();
        } catch (RejectedExecutionException stopped) {
            engine.close();
        }
    }

    private void shakeHands(ChannelHandlerContext context, TlsEngine engine) {
        if (!context.channel().isActive()) {
            engine.close();
            return;
        }
        SslHandler handler = new SslHandler(engine.ssl());
        var _ = handler.handshakeFuture().addListener(handshake -> {
            if (handshake.isSuccess()) {
                afterHandshake.accept(handler.engine().getSession());
            }
        });
        context.pipeline().addFirst(handler);
        passOn(context, Unpooled.wrappedBuffer(hello.toByteArray()));
        context.pipeline().fireChannelReadComplete();
    }

    private void passOn(ChannelHandlerContext context, ByteBuf first) {
        release(context);
        context.pipeline().fireChannelRead(first);
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        leaveQueue.run();
        // The writes fail, which frees their buffers.
        release(context);

        context.fireChannelInactive();
    }

    private void release(ChannelHandlerContext context) {
        // First, because gRPC answers a failed write with further ones.
        context.pipeline().remove(this);
        for (Write write : waiting) {
            ChannelFuture _ = context.write(write.message(), write.promise());
        }
        waiting.clear();
        context.flush();
    }
}
