package io.rollcall.benchmarks.tls;

import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.EventLoop;
import io.grpc.netty.shaded.io.netty.handler.codec.http.FullHttpResponse;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpObjectAggregator;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpResponseDecoder;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;

final class HttpsConnection extends TlsConnection<FullHttpResponse> {
    private static final int MAX_BODY_BYTES = 1 << 20;

    HttpsConnection(EventLoop loop, SslContext tls, int client, int port) {
        super(loop, tls, client, port, new HttpResponseDecoder(), new HttpObjectAggregator(MAX_BODY_BYTES));
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, FullHttpResponse response) {
        answered(response.status().code());
    }
}
