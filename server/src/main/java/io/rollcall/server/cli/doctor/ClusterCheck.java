package io.rollcall.server.cli.doctor;

import io.rollcall.server.api.AddressesDocument;
import io.rollcall.server.diagnosis.findings.AddressFindings;
import io.rollcall.server.feature.Finding;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Judges each running node, and compares what they say about their cluster. */
record ClusterCheck(List<RunningNode> nodes, List<AddressesDocument> addresses) implements Check {
    @Override
    public List<Finding> run() {
        Set<Finding> found = new LinkedHashSet<>(new IsolationCheck(nodes).run());
        Set<String> stalled = nodes.stream()
                .filter(node -> node.raft().hasStalledDisk())
                .map(RunningNode::name)
                .collect(Collectors.toSet());
        nodes.forEach(node -> found.addAll(node.report().findings(stalled)));
        for (RunningNode one : nodes) {
            for (RunningNode other : nodes.subList(nodes.indexOf(one) + 1, nodes.size())) {
                compare(one, other, found);
            }
        }
        SettingsCheck settings = new SettingsCheck(nodes, addresses);
        found.removeAll(settings.repeated());
        found.addAll(settings.run());
        found.addAll(new CoverageCheck(nodes).run());
        found.addAll(AddressFindings.of(addresses));
        if (!nodes.isEmpty() && found.stream().noneMatch(Finding::isProblem)) {
            found.add(Finding.ok("The nodes that were asked (" + nodes.size() + ") know of no problem."));
        }
        return List.copyOf(found);
    }

    private static void compare(RunningNode one, RunningNode other, Set<Finding> found) {
        if (one.name().equals(other.name())) {
            if (one.cluster().incarnation() != other.cluster().incarnation()) {
                found.add(Finding.problem(
                        "The nodes at " + one.url() + " and " + other.url() + " are both called " + one.name()
                                + ", so the older one takes no writes.",
                        "name: " + one.name() + "-2   (at one of them)"));
            }
            return;
        }
        findUnknown(one, other, found);
        findUnknown(other, one, found);
        compareGroups(one, other, found);
    }

    private static void findUnknown(RunningNode one, RunningNode other, Set<Finding> found) {
        if (!one.mayKnow(other.name())) {
            found.add(Finding.problem(
                    "The setting 'peers' of node " + one.name() + " does not lead to node " + other.name() + ".",
                    one.peersWith(other.url())));
        }
    }

    private static void compareGroups(RunningNode one, RunningNode other, Set<Finding> found) {
        String leader = one.raft().leader();
        String otherLeader = other.raft().leader();
        if (leader != null && otherLeader != null && !members(one).equals(members(other))) {
            found.add(Finding.problem(
                    "Nodes " + one.name() + " and " + other.name()
                            + " store persistent entries in different groups, led by " + leader + " and " + otherLeader
                            + ".",
                    "raft.members: " + String.join(",", members(one)) + "   (the same at both, like raft.cluster)"));
        }
    }

    private static List<String> members(RunningNode node) {
        return node.raft().members().stream()
                .map(member -> member.name() + "@" + member.address())
                .sorted()
                .toList();
    }
}
