package io.rollcall.server.conformance.readers.clients;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.server.node.VirtualNode;
import io.rollcall.testkit.HttpAnswer;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** A reader that asks once a second. */
abstract class PollingReader implements ListReader {
    private final NodeChoice nodes;

    PollingReader(NodeChoice nodes) {
        this.nodes = nodes;
    }

    /** Returns the usable addresses; empty if the client would ask the next node. */
    abstract Optional<Set<String>> poll(VirtualNode node);

    @Override
    public List<Listing> read() {
        return nodes.ask(node -> poll(node).map(addresses -> new Listing(node, addresses))).stream()
                .toList();
    }

    /** Returns the JSON of an answer; empty if the node refuses with 503. */
    static Optional<JsonNode> get(VirtualNode node, int port, String path) {
        HttpAnswer answer = node.send(port, VirtualNode.request("GET " + path, ""));
        return answer.status() == 503
                ? Optional.empty()
                : Optional.of(answer.expect(200).json());
    }

    static Stream<JsonNode> elements(JsonNode array) {
        return StreamSupport.stream(array.spliterator(), false);
    }
}
