package io.rollcall.benchmarks.tls;

import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.EventLoop;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpDecoderConfig;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpObject;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpResponse;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpResponseDecoder;
import io.grpc.netty.shaded.io.netty.handler.codec.http.LastHttpContent;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import org.jspecify.annotations.Nullable;

/** HTTP/1.1 over TLS. It reads each answer to its end, and drops the body. */
public final class HttpsConnection extends TlsConnection<HttpObject> {
    private int status;

    /**
     * @param tls null for plain HTTP
     * @param from the client's own address
     */
    public HttpsConnection(EventLoop loop, @Nullable SslContext tls, String from, int port) {
        super(
                loop,
                tls,
                from,
                port,
                new HttpResponseDecoder(new HttpDecoderConfig().setMaxChunkSize(Integer.MAX_VALUE)));
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, HttpObject part) {
        if (part.decoderResult().isFailure()) {
            exceptionCaught(context, part.decoderResult().cause());
        } else if (part instanceof HttpResponse head) {
            status = head.status().code();
        } else if (part instanceof LastHttpContent) {
            answered(status);
        }
    }
}
