package io.rollcall.server.conformance.readers.clients;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.rollcall.client.ClientSettings;
import io.rollcall.client.RegistryClient;
import io.rollcall.client.ServerAddress;
import io.rollcall.client.internal.http.FailureListener;
import io.rollcall.client.internal.http.HttpWatch;
import io.rollcall.client.internal.transport.ClientEnvironment;
import io.rollcall.client.internal.transport.Interest;
import io.rollcall.client.internal.transport.RegistryReply;
import io.rollcall.client.internal.transport.RegistryRequest;
import io.rollcall.client.internal.transport.RegistryTransport;
import io.rollcall.client.internal.transport.WatchSignal;
import io.rollcall.client.wire.EurekaJson;
import io.rollcall.testkit.JsonText;
import io.rollcall.testkit.ManualLoop;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Rollcall's own client, which follows on demand and keeps adding names. Its stream consists of the answers to long polls. It distrusts
 * no list, so that it hides no fault of a node.
 */
final class OnDemandReader implements ListReader, RegistryTransport {
    private static final int READS_BETWEEN_NAMES = 23;
    private static final int FURTHER_NAMES = 50;

    private final ManualLoop loop = new ManualLoop();
    private final LongPolls polls;
    private final RegistryClient client;
    private Consumer<WatchSignal> signals = signal -> {};
    private String route = "";
    private int reads;

    OnDemandReader(NodeChoice nodes, String namespace) {
        polls = new LongPolls(nodes, namespace);
        SplittableRandom random = new SplittableRandom(1);
        client = RegistryClient.start(
                ClientSettings.builder()
                        .server("http://nodes/")
                        .onDemand(Duration.ZERO)
                        .everyStatus()
                        .distrust(Duration.ZERO)
                        .build(),
                new ClientEnvironment(loop, loop, random, () -> random, this, Runnable::run, Runnable::run, () -> {}));
        client.followAsync("orders");
    }

    @Override
    public void send(ServerAddress server, RegistryRequest request, Consumer<RegistryReply> whenAnswered) {
        throw new AssertionError("a watching client sent " + request);
    }

    @Override
    public Stream follow(
            ServerAddress server, Interest interest, @Nullable String since, Consumer<WatchSignal> receiver) {
        route = "/api/v1/watch/applications?names=" + String.join(",", interest.names()) + "&since="
                + Objects.toString(since, "");
        signals = receiver;
        signals.accept(new WatchSignal.Opened());
        return polls::disconnect;
    }

    @Override
    public List<Listing> read() {
        Optional<LongPolls.Polled> answer = polls.answer();
        answer.ifPresent(polled -> stream(polled.document()));
        loop.settle();
        client.followAsync("other-" + reads++ / READS_BETWEEN_NAMES % FURTHER_NAMES);
        loop.settle();
        polls.start(route);
        return answer.filter(LongPolls.Polled::hasNews).map(polled -> new Listing(polled.node(), orders())).stream()
                .toList();
    }

    /** The client's decoder skips unknown fields, so the document is also the data of its event. */
    private void stream(JsonNode document) {
        String token = document.path("token").asText();
        route = route.substring(0, route.lastIndexOf('=') + 1) + token;
        String overview = document.has("registry") ? "event: registry\ndata: " + document.get("registry") + "\n\n" : "";
        String event = "event: %s\ndata: %s\nid: %s\n\n"
                .formatted(
                        document.path("snapshot").asBoolean() ? "snapshot" : "changes",
                        ((ObjectNode) document).put("complete", true),
                        token);
        new HttpWatch(loop, Integer.MAX_VALUE, FailureListener.NONE, signals, (receipt, from) -> {})
                .decode(ByteBuffer.wrap(EurekaJson.utf8(overview + event)));
    }

    private Map<String, Shown> orders() {
        return EurekaListReader.orders(client.application("orders").stream()
                .map(instance -> EurekaJson.registration(
                        client.directory().instance(instance.key()).orElseThrow()))
                .map(json ->
                        JsonText.read(new String(json, StandardCharsets.UTF_8)).path("instance"))
                .toList());
    }

    @Override
    public void disconnect() {
        polls.disconnect();
    }
}
