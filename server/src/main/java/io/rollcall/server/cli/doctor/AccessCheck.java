package io.rollcall.server.cli.doctor;

import io.rollcall.server.feature.Finding;
import io.rollcall.server.protocol.v1.document.ClusterDocument;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds nodes whose access files differ, so that a password that was removed at one node still works at another. */
record AccessCheck(List<RunningNode> nodes) implements Check {
    @Override
    public List<Finding> run() {
        return nodes.stream()
                .filter(node -> !digests(node).isEmpty())
                .findFirst()
                .map(first -> nodes.stream()
                        .flatMap(other -> compare(first, other).stream())
                        .toList())
                .orElse(List.of());
    }

    private static Optional<Finding> compare(RunningNode one, RunningNode other) {
        if (other.cluster().access() == null) {
            return Optional.of(Finding.problem(
                    "Node " + one.name() + " has an access file, and node " + other.name()
                            + " has none, so it admits every client.",
                    "Copy the file to node " + other.name() + ", and name it in the setting 'access.file'."));
        }
        // Digests under different cluster secrets say nothing about the files.
        boolean differs = digests(other).entrySet().stream().anyMatch(digest -> !digests(one)
                .getOrDefault(digest.getKey(), digest.getValue())
                .equals(digest.getValue()));
        return differs
                ? Optional.of(Finding.problem(
                        "The access files of nodes " + one.name() + " and " + other.name()
                                + " differ, so a password that was removed from one still works at the other node.",
                        "Copy the right file to every node. rollcall access list shows the names in a file."))
                : Optional.empty();
    }

    private static Map<String, String> digests(RunningNode node) {
        ClusterDocument.Access access = node.cluster().access();
        return access == null ? Map.of() : access.fileDigests();
    }
}
