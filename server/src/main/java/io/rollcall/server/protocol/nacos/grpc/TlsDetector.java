package io.rollcall.server.protocol.nacos.grpc;

import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.channel.ChannelDuplexHandler;
import io.grpc.netty.shaded.io.netty.channel.ChannelFuture;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelPromise;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslHandler;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSession;

/**
 * Adds TLS to a connection that begins with a TLS record. Other connections stay plain, so that their requests can get a
 * readable error, or pass with {@code tls.required: false}. gRPC writes its settings at once; they wait here until the
 * first byte has arrived.
 */
final class TlsDetector extends ChannelDuplexHandler {
    private static final byte HANDSHAKE_RECORD = 22;

    private final Supplier<SSLEngine> tls;
    private final Consumer<SSLSession> afterHandshake;
    private final List<Write> waiting = new ArrayList<>();

    private record Write(Object message, ChannelPromise promise) {}

    TlsDetector(Supplier<SSLEngine> tls, Consumer<SSLSession> afterHandshake) {
        this.afterHandshake = afterHandshake;
        this.tls = tls;
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        waiting.add(new Write(message, promise));
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        if (bytes.getByte(bytes.readerIndex()) == HANDSHAKE_RECORD) {
            SslHandler handler = new SslHandler(engine());
            var unused = handler.handshakeFuture().addListener(handshake -> {
                if (handshake.isSuccess()) {
                    afterHandshake.accept(handler.engine().getSession());
                }
            });
            context.pipeline().addFirst(handler);
        }
        release(context);
        context.pipeline().remove(this).fireChannelRead(bytes);
    }

    private SSLEngine engine() {
        SSLEngine engine = tls.get();
        SSLParameters parameters = engine.getSSLParameters();

        parameters.setApplicationProtocols(new String[] {"h2"});
        engine.setSSLParameters(parameters);
        return engine;
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        // The writes fail, which frees their buffers.
        release(context);
        context.pipeline().remove(this);
        context.fireChannelInactive();
    }

    private void release(ChannelHandlerContext context) {
        for (Write write : List.copyOf(waiting)) {
            ChannelFuture unused = context.write(write.message(), write.promise());
        }
        waiting.clear();
        context.flush();
    }
}
