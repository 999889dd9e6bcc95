package io.rollcall.server.protocol.nacos.servers;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.ApplicationProtocolConfig;
import io.grpc.netty.shaded.io.netty.handler.ssl.ClientAuth;
import io.grpc.netty.shaded.io.netty.handler.ssl.IdentityCipherSuiteFilter;
import io.grpc.netty.shaded.io.netty.handler.ssl.JdkSslContext;
import io.rollcall.client.internal.http.HttpFailure;
import io.rollcall.client.wire.Excerpt;
import io.rollcall.client.wire.Json;
import io.rollcall.server.feature.ServerReader;
import io.rollcall.server.platform.logging.Words;
import io.rollcall.server.protocol.nacos.grpc.Payload;
import io.rollcall.server.protocol.nacos.mapping.Fields;
import io.rollcall.server.protocol.nacos.mapping.NacosJson;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.SocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;

/**
 * One gRPC connection to a Nacos server. When the connection ends, the server removes its instances. Not thread-safe.
 */
public final class NacosChannel implements AutoCloseable {
    /** The application name that Nacos shows in its list of clients. */
    private static final String APP = "rollcall-export";

    /** Nacos 2 keeps instances only for connections with these labels. */
    private static final String SETUP =
            "{\"clientVersion\":\"Rollcall\",\"labels\":{\"source\":\"sdk\",\"module\":\"naming\",\"AppName\":\"" + APP
                    + "\"}}";

    private static final int MAX_ANSWER_BYTES = 32 << 20;

    private final ManagedChannel channel;
    private final ClientCall<byte[], byte[]> stream;
    private final Duration within;
    private final Queue<byte[]> serverRequests = new ConcurrentLinkedQueue<>();
    private volatile boolean isUsable = true;

    /**
     * Starts to connect. The server answers with error 301 until it has processed the set-up.
     *
     * @param authority the host and port that the server's certificate must match
     * @param within the time limit of each answer
     */
    public NacosChannel(SocketAddress address, String authority, Optional<SSLContext> tls, Duration within) {
        this.within = within;
        NettyChannelBuilder builder = NettyChannelBuilder.forAddress(address)
                .overrideAuthority(authority)
                .maxInboundMessageSize(MAX_ANSWER_BYTES)
                .directExecutor()
                .disableRetry();
        channel = tls.map(context -> builder.sslContext(withHttp2(context)))
                .orElseGet(builder::usePlaintext)
                .build();
        stream = start(Payload.STREAM, CallOptions.DEFAULT, serverRequests::add, status -> isUsable = false);
        stream.sendMessage(new Payload("ConnectionSetupRequest", "", SETUP.getBytes(StandardCharsets.UTF_8)).encode());
    }

    private static JdkSslContext withHttp2(SSLContext context) {
        var alpn = new ApplicationProtocolConfig(
                ApplicationProtocolConfig.Protocol.ALPN,
                ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
                ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
                "h2");
        return new JdkSslContext(
                context, true, null, IdentityCipherSuiteFilter.INSTANCE, alpn, ClientAuth.NONE, null, false);
    }

    private ClientCall<byte[], byte[]> start(
            MethodDescriptor<byte[], byte[]> method,
            CallOptions options,
            Consumer<byte[]> messages,
            Consumer<Status> end) {
        ClientCall<byte[], byte[]> call = channel.newCall(method, options);
        call.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onMessage(byte[] message) {
                        messages.accept(message);
                    }

                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        end.accept(status);
                    }
                },
                new Metadata());
        call.request(1);
        return call;
    }

    /** A request that is under way. */
    @FunctionalInterface
    public interface Call {
        /** Throws {@link ServerReader.RefusedException} with Nacos's error code, or {@link UncheckedIOException} if no answer comes. */
        Fields await();
    }

    /** Sends a request, and returns at once. */
    public Call ask(String type, String token, Json.Writing fields) {
        CompletableFuture<byte[]> answer = new CompletableFuture<>();
        ClientCall<byte[], byte[]> call = start(
                Payload.REQUEST,
                CallOptions.DEFAULT.withDeadlineAfter(within.toNanos(), TimeUnit.NANOSECONDS),
                answer::complete,
                status -> answer.completeExceptionally(status.asException()));
        call.sendMessage(message(type, token, fields));
        call.halfClose();
        return () -> {
            try {
                return accepted(Fields.parse(Payload.decode(answer.join()).body()));
            } catch (CompletionException failed) {
                throw new UncheckedIOException(explain(Status.fromThrowable(failed)), new IOException(failed));
            }
        };
    }

    private static Fields accepted(Fields answer) {
        if (answer.integer("resultCode", 0) != 200) {
            throw new ServerReader.RefusedException(
                    answer.integer("errorCode", 0), "says: " + Excerpt.of(answer.text("message"), 300));
        }
        return answer;
    }

    private String explain(Status status) {
        if (status.getCode() == Status.Code.DEADLINE_EXCEEDED) {
            return "no response within " + Words.time(within);
        }
        Throwable cause = status.getCause();
        return cause == null
                ? status.getCode() + ": " + status.getDescription()
                : HttpFailure.of(cause).why();
    }

    /**
     * Answers the server's queued requests on the calling thread. If that thread hangs, the server gets no answers and
     * drops the connection, as intended.
     *
     * @return false if the connection has ended, or the server has asked this client to connect again
     */
    public boolean answerServer() {
        for (byte[] message = serverRequests.poll(); message != null; message = serverRequests.poll()) {
            Payload request = Payload.decode(message);
            String id = Fields.parse(request.body()).text("requestId");
            stream.sendMessage(message(request.type().replace("Request", "Response"), "", json -> {
                json.writeNumberField("resultCode", 200);
                json.writeStringField("requestId", id);
            }));
            if (request.type().equals("ConnectResetRequest")) {
                isUsable = false;
            }
            stream.request(1);
        }
        return isUsable;
    }

    private static byte[] message(String type, String token, Json.Writing fields) {
        return new Payload(type, token, APP, NacosJson.object(fields)).encode();
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }
}
