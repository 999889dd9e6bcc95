package io.rollcall.server.protocol.v1.document;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/** The answer to a drain request: the clients of each node, and how many still lack the change. */
public record DrainDocument(
        @JsonProperty(required = true) boolean complete,
        int watchers,
        int behind,
        int pollers,
        long slowestPollMillis,
        List<Node> nodes) {

    public record Node(String name, String state, int watchers, int behind, int pollers) {}
}
