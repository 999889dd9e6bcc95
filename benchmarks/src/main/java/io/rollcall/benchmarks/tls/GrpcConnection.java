package io.rollcall.benchmarks.tls;

import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.EventLoop;
import io.grpc.netty.shaded.io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.rollcall.benchmarks.load.GrpcFrames;
import io.rollcall.server.protocol.nacos.grpc.Payload;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;

/** The connection of a Nacos client. It writes its own frames, because gRPC's client needs more CPU time than a node. */
final class GrpcConnection extends TlsConnection<ByteBuf> {
    private static final int SETUP_STREAM = 1;
    private static final int LENGTH_BYTES = 3;
    private static final int MAX_FRAME_BYTES = 1 << 15;

    private final String token;
    private final StringBuilder received = new StringBuilder();
    private int stream = SETUP_STREAM;

    GrpcConnection(EventLoop loop, SslContext tls, int client, int port, String token) {
        super(
                loop,
                tls,
                addressOf(client),
                port,
                new LengthFieldBasedFrameDecoder(
                        MAX_FRAME_BYTES, 0, LENGTH_BYTES, GrpcFrames.HEAD - LENGTH_BYTES, LENGTH_BYTES));
        this.token = token;
    }

    CompletableFuture<Integer> setUp() {
        byte[] call = encode(
                Payload.STREAM.getFullMethodName(),
                "ConnectionSetupRequest",
                "",
                "{'clientVersion':'Nacos-Java-Client:v3.0.3','abilityTable':{},'labels':{'module':'naming'}}");
        GrpcFrames.keepOpen(call);
        return ask(GrpcFrames.preface(), call);
    }

    CompletableFuture<Integer> register(String service, int port) {
        return call(
                "InstanceRequest",
                token,
                "{'serviceName':'" + service + "','type':'registerInstance','instance':{'ip':'127.0.0.1','port':" + port
                        + ",'ephemeral':true}}");
    }

    CompletableFuture<Integer> checkHealth() {
        return call("HealthCheckRequest", "", "{}");
    }

    private CompletableFuture<Integer> call(String type, String login, String json) {
        stream += 2;
        received.setLength(0);
        return ask(encode(Payload.REQUEST.getFullMethodName(), type, login, json));
    }

    /** JSON has single quotes here. */
    private byte[] encode(String method, String type, String login, String json) {
        byte[] call = GrpcFrames.call(
                "/" + method,
                new Payload(type, login, json.replace('\'', '"').getBytes(StandardCharsets.UTF_8)).encode());
        GrpcFrames.number(call, stream);
        return call;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, ByteBuf frame) {
        int kind = frame.readByte();
        int flags = frame.readByte();
        boolean isAwaited = frame.readInt() == stream;
        if (kind == GrpcFrames.SETTINGS && flags == 0) {
            send(GrpcFrames.frame(kind, GrpcFrames.ACKNOWLEDGED, new byte[0]));
        } else if (isAwaited && kind == GrpcFrames.DATA) {
            received.append(frame.toString(StandardCharsets.ISO_8859_1));
            if (received.indexOf("SetupAckRequest") >= 0) {
                answered(200);
            }
        } else if (isAwaited && kind == GrpcFrames.HEADERS && (flags & GrpcFrames.END_STREAM) != 0) {
            answered(received.indexOf("\"resultCode\":200") >= 0 ? 200 : 500);
        }
    }
}
