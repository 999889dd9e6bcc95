package io.rollcall.benchmarks.tls;

import io.grpc.netty.shaded.io.netty.bootstrap.Bootstrap;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelFuture;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandler;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInitializer;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import io.grpc.netty.shaded.io.netty.channel.EventLoop;
import io.grpc.netty.shaded.io.netty.channel.SimpleChannelInboundHandler;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioSocketChannel;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A new TLS connection that waits for one answer at a time. Only its loop may call it. */
abstract class TlsConnection<M> extends SimpleChannelInboundHandler<M> {
    private final ChannelFuture connected;
    private CompletableFuture<Integer> answer = new CompletableFuture<>();

    /** Each client has its own loopback address, because a node prefers the address of its peers. */
    static String addressOf(int client) {
        return "127.1." + client / 250 % 250 + "." + (1 + client % 250);
    }

    /**
     * @param tls null leaves out TLS
     * @param from the client's own address
     */
    TlsConnection(EventLoop loop, @Nullable SslContext tls, String from, int port, ChannelHandler... decoders) {
        connected = new Bootstrap()
                .group(loop)
                .channel(NioSocketChannel.class)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, RenewingFleet.CONNECT_MILLIS)
                .handler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        if (tls != null) {
                            SslHandler handshake = tls.newHandler(channel.alloc());
                            handshake.setHandshakeTimeoutMillis(RenewingFleet.CONNECT_MILLIS);
                            channel.pipeline().addLast(handshake);
                        }
                        channel.pipeline().addLast(decoders).addLast(TlsConnection.this);
                    }
                })
                .connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), new InetSocketAddress(from, 0));
    }

    /** Completes with the status of the answer. */
    public final CompletableFuture<Integer> ask(byte[]... request) {
        answer = new CompletableFuture<>();
        send(request);
        return answer;
    }

    final void send(byte[]... parts) {
        ChannelFuture _ = connected.addListener(done -> {
            if (done.isSuccess()) {
                ChannelFuture unusedWrite = connected.channel().writeAndFlush(Unpooled.copiedBuffer(parts));
            } else {
                answer.completeExceptionally(done.cause());
            }
        });
    }

    final void answered(int status) {
        answer.complete(status);
    }

    public final boolean isOpen() {
        return connected.channel().isOpen();
    }

    public final void close() {
        ChannelFuture _ = connected.channel().close();
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        answer.completeExceptionally(new IOException("the connection has ended"));
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
        answer.completeExceptionally(failure);
        close();
    }
}
