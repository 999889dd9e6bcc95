package io.rollcall.server.conformance.readers.clients;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.server.node.VirtualNode;
import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.HttpConnection;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A watcher that resumes with its token at any node. It uses long polls of one second, because their answer is certain
 * once that second has passed. A stream has no sign that all events have arrived.
 */
final class LongPollReader implements ListReader {
    private final NodeChoice nodes;
    private final String namespace;
    private final Map<String, JsonNode> instances = new HashMap<>();
    private String token = "";
    private @Nullable Poll open;

    /** @param answer null unless the node has answered at once */
    private record Poll(VirtualNode node, int starts, HttpConnection connection, @Nullable HttpAnswer answer) {}

    LongPollReader(NodeChoice nodes, String namespace) {
        this.nodes = nodes;
        this.namespace = namespace;
    }

    @Override
    public List<Listing> read() {
        Poll last = open;
        List<Listing> lists = new ArrayList<>();
        if (last != null && last.node.isRunning() && last.node.starts() == last.starts) {
            apply(last).ifPresent(lists::add);
        }
        disconnect();
        open = nodes.ask(this::begin).orElse(null);
        return lists;
    }

    /** Returns when the node has answered, or has started the timer of the poll. Empty if the node refuses. */
    private Optional<Poll> begin(VirtualNode node) {
        try {
            HttpConnection connection = new HttpConnection(node.port);
            // Thousands of polls would otherwise leave as many ports in TIME_WAIT.
            connection.socket().setSoLinger(true, 0);
            int others = node.local().watches.polls();
            connection.send(VirtualNode.request(
                    "GET " + PollingReader.prefix(namespace) + "/api/v1/watch?apps=ORDERS&wait=1s&since=" + token, ""));
            SocketBarrier.until(
                    () -> connection.hasInput() || node.local().watches.polls() > others);
            nodes.cluster.settle();
            HttpAnswer answer = connection.hasInput() ? connection.read() : null;
            if (answer != null && answer.status() == 503) {
                connection.close();
                return Optional.empty();
            }
            return Optional.of(new Poll(node, node.starts(), connection, answer));
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private Optional<Listing> apply(Poll poll) {
        HttpAnswer answer;
        try {
            answer = poll.answer == null ? poll.connection.read() : poll.answer;
        } catch (IOException ended) {
            return Optional.empty();
        }
        JsonNode document = answer.expect(200).json();
        token = document.path("token").asText();
        if (document.path("snapshot").asBoolean()) {
            instances.clear();
            document.path("instances").forEach(this::put);
        } else if (document.path("changes").isEmpty()) {
            return Optional.empty();
        }
        for (JsonNode change : document.path("changes")) {
            if (change.has("instance")) {
                put(change.path("instance"));
            } else {
                instances.remove(change.path("id").asText());
            }
        }
        return Optional.of(new Listing(poll.node, EurekaListReader.orders(instances.values())));
    }

    private void put(JsonNode instance) {
        instances.put(instance.path("instanceId").asText(), instance);
    }

    @Override
    public void disconnect() {
        try {
            if (open != null) {
                open.connection.close();
            }
            open = null;
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
