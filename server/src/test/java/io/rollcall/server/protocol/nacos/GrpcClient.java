package io.rollcall.server.protocol.nacos;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import io.rollcall.server.protocol.nacos.grpc.Payload;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.JsonText;
import io.rollcall.testkit.Ports;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A light Nacos client with one connection. It does nothing by itself, not even acknowledge a push. */
public final class GrpcClient implements AutoCloseable {
    public static final String JAVA = "Nacos-Java-Client:v3.0.3";
    public static final String GO = "Nacos-Go-Client:v2.3.5";
    public static final String PYTHON = "Nacos-Python-Client:v3.2.0";

    /** Completes when the node has ended the stream or the connection; with the reason, or with the empty text. */
    public final CompletableFuture<String> ended = new CompletableFuture<>();

    String token = "";
    String app = "unknown";
    String namespace = "";

    /** The headers that this client sends with each call. */
    final Metadata headers = new Metadata();

    private final ManagedChannel channel;
    private final BlockingQueue<Payload> received = new LinkedBlockingQueue<>();
    private @Nullable StreamObserver<byte[]> stream;

    /** Connects without a set-up. */
    public GrpcClient(int nacosPort, @Nullable SslContext tls) {
        NettyChannelBuilder builder = NettyChannelBuilder.forAddress(Ports.loopback(nacosPort + 1_000))
                .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, (int) Eventually.PATIENCE.toMillis())
                .intercept(MetadataUtils.newAttachHeadersInterceptor(headers))
                .directExecutor()
                .disableRetry();
        channel = (tls == null ? builder.usePlaintext() : builder.sslContext(tls)).build();
    }

    /** Sets the connection up as clients from 2.3 on do. */
    GrpcClient setUp() {
        return setUp("");
    }

    GrpcClient setUp(String clientVersion) {
        send("ConnectionSetupRequest", "{'clientVersion':'" + clientVersion + "','abilityTable':{}}");
        assertThat(next("SetupAckRequest")
                        .at("/abilityTable/supportPersistentInstanceByGrpc")
                        .asBoolean())
                .isTrue();
        return this;
    }

    /** Sends a message on the stream. Here and below, JSON has single quotes. */
    public void send(String type, String json) {
        send(encode(type, json));
    }

    void send(byte[] message) {
        if (stream == null) {
            stream = ClientCalls.asyncBidiStreamingCall(
                    channel.newCall(Payload.STREAM, CallOptions.DEFAULT), new StreamObserver<>() {
                        @Override
                        public void onNext(byte[] next) {
                            received.add(Payload.decode(next));
                        }

                        @Override
                        public void onError(Throwable failure) {
                            ended.complete(String.valueOf(failure.getMessage()));
                        }

                        @Override
                        public void onCompleted() {
                            ended.complete("");
                        }
                    });
        }
        stream.onNext(message);
    }

    private byte[] encode(String type, String json) {
        return new Payload(type, token, app, json.replace('\'', '"').getBytes(UTF_8)).encode();
    }

    JsonNode ask(String type, String json) {
        return ask(encode(type, json));
    }

    String answerType(String type) {
        return Payload.decode(call(Payload.REQUEST, encode(type, "{}"))).type();
    }

    JsonNode ask(byte[] message) {
        return JsonText.read(Payload.decode(call(Payload.REQUEST, message)).body());
    }

    private byte[] call(MethodDescriptor<byte[], byte[]> method, byte[] message) {
        CallOptions options = CallOptions.DEFAULT.withDeadlineAfter(Eventually.PATIENCE.toSeconds(), TimeUnit.SECONDS);
        return ClientCalls.blockingUnaryCall(channel, method, options, message);
    }

    /** Returns a missing node if the connection has ended. */
    public JsonNode tryAsk(String type, String json) {
        try {
            return ask(type, json);
        } catch (StatusRuntimeException cut) {
            return MissingNode.getInstance();
        }
    }

    /**
     * Works like {@link #healthCheck}, but gives the node no sign of life: gRPC itself refuses the method. Returns whether
     * the connection is open.
     */
    public boolean roundTrip() {
        try {
            call(
                    Payload.REQUEST.toBuilder()
                            .setFullMethodName("Request/unknown")
                            .build(),
                    new byte[0]);
            throw new AssertionError("the node knows the method Request/unknown");
        } catch (StatusRuntimeException refused) {
            return refused.getStatus().getCode() == Status.Code.UNIMPLEMENTED;
        }
    }

    /** The number of requests that have arrived and are not taken. */
    public int waiting() {
        return received.size();
    }

    /** Takes all requests that have arrived. */
    public List<Payload> takeAll() {
        List<Payload> all = new ArrayList<>();
        received.drainTo(all);
        return all;
    }

    /** Sends a request about a service, which may have the form {@code GROUP@@name}. */
    JsonNode ask(String type, String service, String fields) {
        return ask(
                type,
                "{'namespace':'" + namespace + "','serviceName':'" + service + "'"
                        + (fields.isEmpty() ? "" : "," + fields) + "}");
    }

    static String instance(int port, String fields) {
        return "{'ip':'10.0.0.1','port':" + port + (fields.isEmpty() ? "" : "," + fields) + "}";
    }

    JsonNode tryRegister(String service, int port, String fields) {
        return ask("InstanceRequest", service, "'type':'registerInstance','instance':" + instance(port, fields));
    }

    void register(String service, int port, String fields) {
        succeeded(tryRegister(service, port, fields));
    }

    void deregister(String service, int port, String fields) {
        succeeded(ask("InstanceRequest", service, "'type':'deregisterInstance','instance':" + instance(port, fields)));
    }

    /** Subscribes, discards the answer as a client does after a move, and returns the push that follows. */
    JsonNode subscribe(String service) {
        succeeded(ask("SubscribeServiceRequest", service, "'subscribe':true"));
        return nextPush();
    }

    JsonNode query(String service, String fields) {
        return succeeded(ask("ServiceQueryRequest", service, fields)).path("serviceInfo");
    }

    /** Returns once the node has read all earlier messages, and this client all that the node had sent before. */
    void healthCheck() {
        succeeded(ask("HealthCheckRequest", "{}"));
    }

    /** Waits for the next request of the node. */
    JsonNode next(String type) {
        Eventually.until(() -> !received.isEmpty());
        Payload next = received.remove();
        assertThat(next.type()).isEqualTo(type);
        return JsonText.read(next.body());
    }

    /** Waits for a push, acknowledges it, and returns its service. */
    JsonNode nextPush() {
        JsonNode push = next("NotifySubscriberRequest");
        acknowledge(push);
        return push.path("serviceInfo");
    }

    /** Waits for the node to ask for a sign of life, and gives one. */
    void answerDetection() {
        next("ClientDetectionRequest");
        send("ClientDetectionResponse", "{'requestId':'0'}");
        healthCheck();
    }

    void acknowledge(JsonNode push) {
        send(
                "NotifySubscriberResponse",
                "{'resultCode':200,'requestId':'" + push.path("requestId").asText() + "'}");
        healthCheck();
    }

    /** The types of the node's requests that the test has not taken. */
    List<String> unread() {
        healthCheck();
        return received.stream().map(Payload::type).toList();
    }

    static JsonNode succeeded(JsonNode answer) {
        assertThat(answer.path("resultCode").asInt()).as("%s", answer).isEqualTo(200);
        return answer;
    }

    static void assertRefused(JsonNode answer, int errorCode, String words) {
        assertThat(answer.path("errorCode").asInt()).as("%s", answer).isEqualTo(errorCode);
        assertThat(answer.path("resultCode").asInt()).isEqualTo(500);
        assertThat(answer.path("message").asText()).contains(words);
    }

    static List<Integer> ports(JsonNode service) {
        assertThat(service.path("hosts").isArray()).as("%s", service).isTrue();
        return service.path("hosts").findValues("port").stream()
                .map(JsonNode::asInt)
                .toList();
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }
}
