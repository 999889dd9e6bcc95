package io.rollcall.server.api;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.rollcall.replication.wire.PeerAnswer.Watching;
import io.rollcall.server.registry.watch.DeliveryTracker;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The answer to a drain request: the clients of each node, and how many still lack the change.
 *
 * @param watchers the sum of {@code confirmed} and {@code sent}
 */
public record DrainDocument(
        @JsonProperty(required = true) boolean complete,
        int watchers,
        int confirmed,
        int sent,
        int behind,
        int pollers,
        long slowestPollMillis,
        List<Node> nodes) {
    public record Node(String name, String state, boolean dead, int watchers, int confirmed, int behind, int pollers) {}

    /** Sums up what the nodes say. */
    public static DrainDocument of(DeliveryTracker.Report report) {
        List<Node> nodes = report.nodes().entrySet().stream()
                .map(node -> node(node.getKey(), node.getValue(), report))
                .toList();
        int watchers = nodes.stream().mapToInt(Node::watchers).sum();
        int confirmed = nodes.stream().mapToInt(Node::confirmed).sum();
        return new DrainDocument(
                report.complete(),
                watchers,
                confirmed,
                watchers - confirmed,
                nodes.stream().mapToInt(Node::behind).sum(),
                nodes.stream().mapToInt(Node::pollers).sum(),
                report.nodes().entrySet().stream()
                        .map(node ->
                                node.getValue().map(Watching::slowestPoll).orElse(assumedPoll(node.getKey(), report)))
                        .mapToLong(Duration::toMillis)
                        .max()
                        .orElse(0),
                nodes);
    }

    /**
     * Returns how much longer to wait for the pollers of a node that gave no answer. The time for which it has been
     * dead is deducted, because its pollers send their next request to another node, which then counts them.
     */
    private static Duration assumedPoll(String node, DeliveryTracker.Report report) {
        Duration rest = report.assumedPoll().minus(report.dead().getOrDefault(node, Duration.ZERO));
        return rest.isNegative() || report.deadWithoutPollers().contains(node) ? Duration.ZERO : rest;
    }

    private static Node node(String name, Optional<Watching> answer, DeliveryTracker.Report report) {
        if (answer.isEmpty()) {
            boolean isDead = report.dead().containsKey(name);
            // Report one poller for a dead node, because the command prints a waiting time only if there are pollers.
            int pollers = isDead && !assumedPoll(name, report).isZero() ? 1 : 0;
            return new Node(name, "UNANSWERED", isDead, 0, 0, 0, pollers);
        }
        Watching said = answer.get();
        int confirmed = Math.min(said.watchers(), report.confirmed().getOrDefault(name, 0));
        return new Node(name, said.state().name(), false, said.watchers(), confirmed, said.behind(), said.pollers());
    }
}
