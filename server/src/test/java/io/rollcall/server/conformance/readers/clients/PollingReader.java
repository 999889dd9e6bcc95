package io.rollcall.server.conformance.readers.clients;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.server.node.VirtualNode;
import io.rollcall.testkit.HttpAnswer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** A reader that asks once a second. */
abstract class PollingReader implements ListReader {
    private final NodeChoice nodes;
    final String namespace;

    /** The last answer of each node. Most answers repeat it, and parsing them again would be the test's largest cost. */
    private final Map<VirtualNode, Parsed> lastAnswers = new HashMap<>();

    private record Parsed(HttpAnswer answer, JsonNode json) {}

    PollingReader(NodeChoice nodes, String namespace) {
        this.nodes = nodes;
        this.namespace = namespace;
    }

    /** Returns the instances by address; empty if the client would ask the next node. */
    abstract Optional<Map<String, Shown>> poll(VirtualNode node);

    @Override
    public List<Listing> read() {
        return nodes.ask(node -> poll(node).map(instances -> new Listing(node, instances))).stream()
                .toList();
    }

    /** Returns the JSON of an answer; empty if the node refuses with 503. */
    Optional<JsonNode> get(VirtualNode node, int port, String path) {
        HttpAnswer answer = node.send(port, VirtualNode.request("GET " + path, ""));
        if (answer.status() == 503) {
            return Optional.empty();
        }
        answer.expect(200);
        Parsed last = lastAnswers.get(node);
        if (last == null || !Arrays.equals(last.answer.body(), answer.body())) {
            last = new Parsed(answer, answer.json());
            lastAnswers.put(node, last);
        }
        return Optional.of(last.json);
    }

    static String prefix(String namespace) {
        return namespace.equals("public") ? "" : "/ns/" + namespace;
    }

    static Stream<JsonNode> elements(JsonNode array) {
        return StreamSupport.stream(array.spliterator(), false);
    }
}
