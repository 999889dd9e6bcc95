package io.rollcall.server.conformance.readers.clients;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.server.node.VirtualNode;
import io.rollcall.server.protocol.nacos.GrpcClient;
import io.rollcall.server.protocol.nacos.NacosPart;
import io.rollcall.server.protocol.nacos.grpc.GrpcSessions;
import io.rollcall.server.protocol.nacos.grpc.Payload;
import io.rollcall.testkit.JsonText;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The connection of a Nacos client, which behaves like {@code RpcClient} and the redo task of its {@link NacosSdk}.
 * It moves to the next node when the connection ends, and when a health check fails. Only Java obeys a request to move.
 */
final class NacosRpcClient {
    private static final int HEALTH_CHECK_SECONDS = 5;

    /** A node closes the connection 8 s after its request to move. */
    static final int FORCED_MOVE_SECONDS = 9;

    private static final int NO_SETUP = 301;
    private static final String MOVE_REQUEST = "ConnectResetRequest";

    private final NacosSdk sdk;
    private final NodeChoice nodes;
    private final BooleanSupplier redo;
    private final Consumer<JsonNode> pushes;
    private @Nullable Link link;
    private boolean needsRedo;
    private boolean readsRarely;
    private String connectionId = "";
    private int takenRequests;
    private int seconds;
    private int redoneAt;
    private int unansweredSeconds;
    private long sentAwayAt = Integer.MIN_VALUE;

    private record Link(VirtualNode node, int starts, GrpcClient client) {
        boolean hasOutlivedNode() {
            return node.isDown() || node.starts() != starts;
        }
    }

    /**
     * @param redo repeats the client's registration or subscription, and returns whether the node has accepted it
     * @param pushes gets the service of each push
     */
    NacosRpcClient(NacosSdk sdk, NodeChoice nodes, BooleanSupplier redo, Consumer<JsonNode> pushes) {
        this.sdk = sdk;
        this.nodes = nodes;
        this.redo = redo;
        this.pushes = pushes;
    }

    /** Runs once a second. */
    void tick() {
        seconds++;
        if (link == null || !isUsable(link)) {
            move();
        }
        // A Python application makes its first request itself, long before the timer.
        if (needsRedo && (seconds % sdk.redoSeconds == 0 || (sdk == NacosSdk.PYTHON && seconds == 1))) {
            redoNow();
        }
    }

    /** Registers or subscribes at once, as a call of the application does. After a failure, the redo repeats it. */
    void redoNow() {
        needsRedo = !redo.getAsBoolean();
        redoneAt = seconds;
    }

    void readRarely() {
        readsRarely = true;
    }

    void redoSoon() {
        needsRedo = true;
    }

    /** Whether the client has still to repeat its registration or subscription. */
    boolean isMoving() {
        return needsRedo;
    }

    /** Whether the client follows a request to move or waits for Python's timer, so that no push is due yet. */
    boolean isSentAway() {
        if (sdk == NacosSdk.JAVA) {
            return secondsSinceSentAway() <= sdk.redoSeconds;
        }
        return secondsSinceSentAway() <= FORCED_MOVE_SECONDS
                || (sdk == NacosSdk.PYTHON && (needsRedo || seconds == redoneAt));
    }

    long secondsSinceSentAway() {
        return seconds - sentAwayAt;
    }

    /** Empty without a connection. */
    Optional<VirtualNode> node() {
        return Optional.ofNullable(link).map(Link::node);
    }

    private boolean isUsable(Link open) {
        if (open.hasOutlivedNode()) {
            return false;
        }
        if (!open.node.isRunning()) {
            return ++unansweredSeconds < sdk.patienceSeconds;
        }
        unansweredSeconds = 0;
        if (seconds % HEALTH_CHECK_SECONDS == 0) {
            return answerRequests(open) && succeeds(ask(open, "HealthCheckRequest", "{}"));
        }
        return readsRarely || answerRequests(open);
    }

    /** Answers the node's requests, also those that follow from the answers. Returns false if the client must move. */
    private boolean answerRequests(Link open) {
        for (List<Payload> requests = takeRequests(open); !requests.isEmpty(); requests = takeRequests(open)) {
            for (Payload payload : requests) {
                JsonNode request = JsonText.read(payload.body());
                switch (payload.type()) {
                    case "NotifySubscriberRequest" -> pushes.accept(request.path("serviceInfo"));
                    case MOVE_REQUEST -> {
                        nodes.cluster.note(open.node + " asks a Nacos client to move");
                        sentAwayAt = seconds;
                        if (sdk == NacosSdk.JAVA) {
                            return false;
                        }
                    }
                    default -> {}
                }
                open.client.send(
                        payload.type().replace("Request", "Response"),
                        "{'resultCode':200,'requestId':'"
                                + request.path("requestId").asText() + "'}");
            }
            open.client.roundTrip();
            nodes.cluster.settle();
        }
        return !open.client.ended.isDone();
    }

    /** Waits for all requests that the node has sent. Its count saves two round trips in each second. */
    private List<Payload> takeRequests(Link open) {
        int sent = sessions(open.node).sentOn(connectionId).orElse(Integer.MAX_VALUE);
        SocketBarrier.until(() -> takenRequests + open.client.waiting() >= sent || open.client.ended.isDone());
        List<Payload> requests = open.client.takeAll();
        takenRequests += requests.size();
        return requests;
    }

    /** Opens the next connection before it closes the last. */
    void move() {
        Link last = link;
        if (last != null) {
            nodes.leave();
        }
        link = nodes.ask(this::connect).orElse(null);
        needsRedo = true;
        unansweredSeconds = 0;
        if (last != null) {
            close(last);
        }
    }

    private Optional<Link> connect(VirtualNode node) {
        Link next = new Link(node, node.starts(), new GrpcClient(node.nacosPort, null));
        JsonNode check = ask(next, "ServerCheckRequest", "{}");
        if (!succeeds(check)) {
            close(next);
            return Optional.empty();
        }
        connectionId = check.required("connectionId").asText();
        takenRequests = 0;
        next.client.send("ConnectionSetupRequest", "{'clientVersion':'" + sdk.clientVersion + "'}");
        next.client.roundTrip();
        return Optional.of(next);
    }

    /** Sends a request about the service {@code orders}, and returns the answer if it reports success. */
    Optional<JsonNode> request(String type, String fields) {
        Link open = link;
        String json = "{'serviceName':'orders'," + fields + "}";
        if (open == null || open.hasOutlivedNode()) {
            return Optional.empty();
        }
        if (!open.node.isRunning()) {
            nodes.later(open.node, () -> ask(open, type, json));
            return Optional.empty();
        }
        JsonNode answer = ask(open, type, json);
        if (answer.path("errorCode").asInt() == NO_SETUP) {
            move();
        }
        return Optional.of(answer).filter(NacosRpcClient::succeeds);
    }

    /** Returns a missing node if the connection has ended. */
    private JsonNode ask(Link open, String type, String json) {
        JsonNode answer = open.client.tryAsk(type, json);
        nodes.cluster.settle();
        return answer;
    }

    private static boolean succeeds(JsonNode answer) {
        return answer.path("resultCode").asInt() == 200;
    }

    /** Closes the connection, and notes a request to move that the client has not read. The node has acted on it anyway. */
    void crash() {
        if (link != null
                && !link.hasOutlivedNode()
                && link.node.isRunning()
                && takeRequests(link).stream()
                        .anyMatch(request -> request.type().equals(MOVE_REQUEST))) {
            sentAwayAt = seconds;
        }
        close();
    }

    /** Closes the connection. The next tick opens one to the next node. */
    void close() {
        if (link != null) {
            close(link);
            link = null;
            nodes.leave();
        }
    }

    /** Returns when the node has noticed, so that its timers begin in this second. */
    private void close(Link open) {
        if (open.hasOutlivedNode()) {
            open.client.close();
            return;
        }
        open.node.whenAwake(() -> {
            boolean isOpen = open.client.roundTrip();
            int before = sessions(open.node).count();
            open.client.close();
            SocketBarrier.until(() -> !isOpen || sessions(open.node).count() < before);
            nodes.cluster.settle();
        });
    }

    private static GrpcSessions sessions(VirtualNode node) {
        return node.local().node.part(NacosPart.class).sessions();
    }
}
