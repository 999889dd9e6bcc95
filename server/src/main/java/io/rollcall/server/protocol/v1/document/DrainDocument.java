package io.rollcall.server.protocol.v1.document;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.rollcall.replication.wire.PeerAnswer.Watching;
import io.rollcall.server.registry.watch.DeliveryTracker;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The answer to a drain request: the clients of each node, and how many still lack the change. */
public record DrainDocument(
        @JsonProperty(required = true) boolean complete,
        int watchers,
        int behind,
        int pollers,
        long slowestPollMillis,
        List<Node> nodes) {
    public record Node(String name, String state, int watchers, int behind, int pollers) {}

    /** Sums up what the nodes say. */
    public static DrainDocument of(DeliveryTracker.Report report) {
        List<Watching> answers =
                report.nodes().values().stream().flatMap(Optional::stream).toList();
        return new DrainDocument(
                report.complete(),
                answers.stream().mapToInt(Watching::watchers).sum(),
                answers.stream().mapToInt(Watching::behind).sum(),
                answers.stream().mapToInt(Watching::pollers).sum(),
                report.nodes().values().stream()
                        .map(one -> one.map(Watching::slowestPoll).orElse(report.assumedPoll()))
                        .mapToLong(Duration::toMillis)
                        .max()
                        .orElse(0),
                report.nodes().entrySet().stream()
                        .map(node -> node(node.getKey(), node.getValue()))
                        .toList());
    }

    private static Node node(String name, Optional<Watching> answer) {
        return answer.map(said -> new Node(name, said.state().name(), said.watchers(), said.behind(), said.pollers()))
                .orElseGet(() -> new Node(name, "UNANSWERED", 0, 0, 0));
    }
}
