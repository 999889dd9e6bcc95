package io.rollcall.server.cli.export;

import static com.github.tomakehurst.wiremock.client.WireMock.aResponse;
import static com.github.tomakehurst.wiremock.client.WireMock.okJson;
import static com.github.tomakehurst.wiremock.client.WireMock.post;
import static com.github.tomakehurst.wiremock.client.WireMock.urlPathEqualTo;

import com.fasterxml.jackson.databind.JsonNode;
import com.github.tomakehurst.wiremock.WireMockServer;
import com.github.tomakehurst.wiremock.client.ResponseDefinitionBuilder;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import io.rollcall.server.protocol.nacos.grpc.Payload;
import io.rollcall.testkit.JsonText;
import io.rollcall.testkit.Ports;
import io.rollcall.testkit.TlsMock;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** Answers on both Nacos ports with the recorded answers that a test names. */
final class RecordedNacos implements AutoCloseable {
    private static final Path RECORDINGS = Path.of("src/test/resources/fixtures/export");

    private final int port = Ports.freePair(1_000);
    final WireMockServer http = new WireMockServer(TlsMock.options().port(port));

    /** Maps each type of gRPC request to the name of its recorded answer. */
    final Map<String, String> answers = new ConcurrentHashMap<>(Map.of(
            "HealthCheckRequest", "healthy",
            "ServiceQueryRequest", "empty-service",
            "BatchInstanceRequest", "batch-accepted",
            "InstanceRequest", "deregistered"));

    volatile String expiredToken = "none";

    private final List<Payload> received = new CopyOnWriteArrayList<>();
    private final Map<String, Recorded> recorded = new HashMap<>();
    private final Server grpc;

    private record Recorded(String typeOrStatus, String body) {}

    RecordedNacos() throws IOException {
        load("3.0.3");
        http.start();
        issue("first");
        grpc = NettyServerBuilder.forAddress(Ports.loopback(port + 1_000))
                .addService(ServerServiceDefinition.builder("Request")
                        .addMethod(Payload.REQUEST, ServerCalls.asyncUnaryCall(this::answer))
                        .build())
                .addService(ServerServiceDefinition.builder("BiRequestStream")
                        .addMethod(Payload.STREAM, ServerCalls.asyncBidiStreamingCall(this::open))
                        .build())
                .build()
                .start();
    }

    /** Replaces the answers that were also recorded from this version. */
    void load(String version) throws IOException {
        Files.readAllLines(RECORDINGS.resolve("nacos-" + version + ".txt")).stream()
                .map(line -> line.split(" ", 3))
                .forEach(parts -> recorded.put(parts[0], new Recorded(parts[1], parts[2])));
    }

    String url() {
        return "http://ops:secret@127.0.0.1:" + port + "/nacos";
    }

    /** Sets the token of the next logins. */
    void issue(String token) {
        http.stubFor(post(urlPathEqualTo("/nacos/v3/auth/user/login"))
                .willReturn(okJson("{\"accessToken\":\"" + token + "\"}")));
    }

    ResponseDefinitionBuilder response(String name) {
        Recorded answer = Objects.requireNonNull(recorded.get(name));
        return aResponse().withStatus(Integer.parseInt(answer.typeOrStatus)).withBody(answer.body);
    }

    /** The bodies of all gRPC messages of a type. */
    List<JsonNode> received(String type) {
        return received.stream()
                .filter(each -> each.type().equals(type))
                .map(each -> JsonText.read(each.body()))
                .toList();
    }

    private byte[] message(String name) {
        Recorded answer = Objects.requireNonNull(recorded.get(name));
        return new Payload(answer.typeOrStatus, "", answer.body.getBytes(StandardCharsets.UTF_8)).encode();
    }

    /**
     * Answers a request. The first health check gets the error for an unfinished set-up, as it can at a real server.
     */
    private void answer(byte[] message, StreamObserver<byte[]> client) {
        Payload request = Payload.decode(message);
        String name = answers.getOrDefault(request.type(), "unknown-request");
        if (request.type().equals("HealthCheckRequest")) {
            name = received(request.type()).isEmpty() ? "before-setup" : name;
        } else if (request.token().isEmpty()) {
            name = "no-token";
        } else if (request.token().equals(expiredToken)) {
            name = "expired-token";
        }
        received.add(request);
        client.onNext(message(name));
        client.onCompleted();
    }

    private StreamObserver<byte[]> open(StreamObserver<byte[]> client) {
        client.onNext(message("detection"));
        client.onNext(message("detection"));
        return new StreamObserver<>() {
            @Override
            public void onNext(byte[] message) {
                received.add(Payload.decode(message));
            }

            @Override
            public void onError(Throwable cancelled) {}

            @Override
            public void onCompleted() {}
        };
    }

    @Override
    public void close() {
        grpc.shutdownNow();
        http.stop();
    }
}
