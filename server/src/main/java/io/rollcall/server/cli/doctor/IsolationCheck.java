package io.rollcall.server.cli.doctor;

import io.rollcall.server.feature.Finding;
import java.util.List;

/**
 * Finds a node that has no working link while the other nodes reach each other. That node's own report would wrongly
 * blame all other nodes.
 */
record IsolationCheck(List<RunningNode> nodes) implements Check {
    @Override
    public List<Finding> run() {
        return nodes.stream()
                .filter(this::isIsolated)
                .map(node -> Finding.problem(
                        "Node " + node.name() + " has no working link, while nodes "
                                + String.join(", ", namesWithout(node)) + " reach each other.",
                        "Begin at node " + node.name() + ": its network, firewall, DNS and settings."))
                .toList();
    }

    private boolean isIsolated(RunningNode node) {
        List<String> others = namesWithout(node);
        return others.size() >= 2
                && !node.cluster().fenced()
                && linked(node).isEmpty()
                && nodes.stream()
                        .filter(other -> others.contains(other.name()))
                        .allMatch(other -> reachesAll(other, others));
    }

    private static boolean reachesAll(RunningNode node, List<String> names) {
        return names.stream()
                .allMatch(name -> name.equals(node.name()) || linked(node).contains(name));
    }

    private List<String> namesWithout(RunningNode node) {
        return nodes.stream()
                .map(RunningNode::name)
                .filter(name -> !name.equals(node.name()))
                .distinct()
                .toList();
    }

    private static List<String> linked(RunningNode node) {
        return node.cluster().peers().stream()
                .filter(peer -> "UP".equals(peer.link()))
                .map(peer -> String.valueOf(peer.node()))
                .toList();
    }
}
