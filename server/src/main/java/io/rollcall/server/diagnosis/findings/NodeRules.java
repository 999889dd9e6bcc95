package io.rollcall.server.diagnosis.findings;

import static io.rollcall.server.diagnosis.findings.Sentences.instances;
import static io.rollcall.server.diagnosis.findings.Sentences.lookAt;
import static io.rollcall.server.platform.logging.Words.ended;

import io.rollcall.server.api.ClusterDocument;
import io.rollcall.server.cluster.ClusterReport;
import io.rollcall.server.feature.Finding;
import io.rollcall.server.platform.logging.LogState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Judges the readiness, the links, the settings, the limits and the heap of a node. */
public final class NodeRules {
    private static final Set<String> NO_CONNECTION = Set.of("REFUSED", "CONNECT_TIMEOUT");

    private NodeRules() {}

    public static List<Finding> of(ClusterDocument cluster) {
        List<Finding> found = new ArrayList<>();
        readiness(cluster).ifPresent(found::add);
        cluster.mesh().missing().forEach(missing -> link(cluster, missing).ifPresent(found::add));
        found.addAll(lostLargeMessages(cluster));
        lastAddresses(cluster).ifPresent(found::add);
        found.addAll(lastPeers(cluster));
        found.addAll(hiddenInstances(cluster));
        Optional.ofNullable(cluster.eureka()).ifPresent(eureka -> found.addAll(EurekaRules.of(cluster.node(), eureka)));
        found.addAll(RemoteRules.of(cluster.node(), cluster.remotes()));
        found.addAll(RemoteRules.ofFailovers(cluster.node(), cluster.failovers()));
        found.addAll(RemoteRules.ofFallbacks(cluster));
        found.addAll(warnings(cluster));
        found.addAll(otherUnsavedFiles(cluster));
        cluster.notInEffect().forEach(each -> found.add(notInEffect(cluster, each)));
        found.addAll(ConfigClientRules.of(cluster.node(), cluster.configClients()));
        fullRegistry(cluster).ifPresent(found::add);
        Optional.ofNullable(cluster.log())
                .flatMap(log -> log(cluster.node(), log))
                .ifPresent(found::add);
        if (cluster.heap() != null) {
            found.addAll(HeapRules.of(cluster.node(), cluster.heap()));
            found.addAll(HeapRules.ofCopies(cluster.node(), cluster.heap(), cluster.remotes()));
        }
        return found;
    }

    private static Optional<Finding> readiness(ClusterDocument cluster) {
        if (cluster.ready()) {
            return Optional.empty();
        }
        String place = cluster.fenced()
                ? "the setting 'name' of both processes"
                : "the reasons in GET /health/ready of node " + cluster.node();
        return Optional.of(Finding.problem(
                ended("Node " + cluster.node() + " is not ready: " + cluster.notReadyBecause()), lookAt(place)));
    }

    private static Optional<Finding> link(ClusterDocument cluster, ClusterReport.Missing missing) {
        String peer = missing.node() == null ? missing.what() : "Node " + missing.node() + " (" + missing.what() + ")";
        String self = "node " + cluster.node();
        Optional<Finding> explained = cluster.peers().stream()
                .filter(each -> each.address().equals(missing.what()))
                .findFirst()
                .flatMap(each -> olderRelease(cluster.node(), each)
                        .or(() -> networkFault(cluster.node(), each, missing.hint())));
        if (explained.isPresent()) {
            return explained;
        }
        Optional<String> what = switch (String.valueOf(missing.link())) {
            case "DOWN" -> Optional.of(peer + " does not respond to " + self + failure(cluster, missing.what()));
            // The other nodes rightly do not call a node that has given up its name.
            case "ONE_WAY" ->
                Optional.of(peer + " responds to " + self + ", but never calls it")
                        .filter(any -> !cluster.fenced());
            default ->
                Optional.of("Node " + cluster.node() + " has no link to " + missing.what() + ": " + missing.why());
        };
        return what.map(text -> Finding.problem(ended(text), lookAt(missing.hint())));
    }

    private static Optional<Finding> olderRelease(String node, ClusterDocument.Peer peer) {
        return "OLDER_RELEASE".equals(peer.cause())
                ? Optional.of(Finding.problem(
                        ended("Node " + node + " rejects " + peer.address() + ", because " + peer.detail()),
                        "See docs/upgrade.md#an-older-cluster."))
                : Optional.empty();
    }

    /**
     * Returns a finding if the fault is known to lie in the network between the nodes, and not in the peer's process.
     */
    private static Optional<Finding> networkFault(String node, ClusterDocument.Peer peer, String hint) {
        String called = peer.node() == null ? peer.address() : "node " + peer.node() + " (" + peer.address() + ")";
        String cause = String.valueOf(peer.cause());
        if (cause.equals("UNKNOWN_HOST")) {
            return Optional.of(Finding.problem(
                    "Node " + node + " cannot call " + called + ": DNS does not resolve the name.", lookAt(hint)));
        }
        return peer.calling() && NO_CONNECTION.contains(cause)
                ? Optional.of(Finding.problem(
                        "One-way link: node " + node + " cannot call " + called + ", but " + peer.node() + " calls it.",
                        lookAt("the firewall from node " + node + " to that port, and " + hint)))
                : Optional.empty();
    }

    /** Reports links that lose large messages. They are up most of the time, so no other rule reports them. */
    private static List<Finding> lostLargeMessages(ClusterDocument cluster) {
        return cluster.peers().stream()
                .filter(peer -> "LARGE_MESSAGES_LOST".equals(peer.cause()))
                .map(peer -> Finding.problem(
                        "Small messages pass between node " + cluster.node() + " and " + peer.address()
                                + ", but large ones time out.",
                        lookAt("the MTU of both hosts and of the network between them")))
                .toList();
    }

    private static String failure(ClusterDocument cluster, String address) {
        return cluster.peers().stream()
                .filter(peer -> peer.address().equals(address) && peer.detail() != null)
                .map(peer -> ": " + peer.detail())
                .findFirst()
                .orElse("");
    }

    /**
     * Reports unresolved hosts whose last known addresses are in use. An unresolved host without such an address is
     * reported as a broken link.
     */
    private static Optional<Finding> lastAddresses(ClusterDocument cluster) {
        List<String> hosts = cluster.unresolvedHosts().entrySet().stream()
                .filter(host -> !host.getValue().isEmpty())
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
        return hosts.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        Finding.problem(
                                "DNS does not resolve " + String.join(", ", hosts) + " for node " + cluster.node()
                                        + ", which uses the last known addresses.",
                                "Repair DNS, because the node cannot follow a changed address. See docs/runbook.md#dns-fails."));
    }

    private static List<Finding> lastPeers(ClusterDocument cluster) {
        return cluster.configuration().entries().stream()
                .filter(source -> source.failure() != null && !source.peers().isEmpty())
                .map(source -> Finding.note(
                        ended("Node " + cluster.node() + " uses the last known peers of " + source.entry() + ": "
                                + source.failure()),
                        "Repair DNS or the file before you restart the node, because a restart loses these peers."))
                .toList();
    }

    /** Only a note, because the node that is silent may have been removed on purpose. */
    private static List<Finding> hiddenInstances(ClusterDocument cluster) {
        return cluster.nodes().stream()
                .filter(node -> node.hidden() > 0)
                .map(node -> Finding.note(
                        "Node " + cluster.node() + " hides " + instances(node.hidden()) + " of node " + node.name()
                                + ", from which it hears nothing.",
                        "An instance is listed again when it sends a heartbeat to any node."))
                .toList();
    }

    private static List<Finding> warnings(ClusterDocument cluster) {
        return cluster.warnings().stream()
                .filter(warning -> cluster.notInEffect().stream()
                        .noneMatch(each -> each.what().contains(warning)))
                .map(warning -> Finding.problem(
                        ended("Node " + cluster.node() + " warns: " + warning),
                        lookAt("that file or setting at node " + cluster.node())))
                .toList();
    }

    /** Only a note, because scripts depend on the exit code of {@code doctor}. A warning has always been a problem. */
    public static Finding notInEffect(ClusterDocument cluster, ClusterDocument.NotInEffect found) {
        return cluster.warnings().stream().anyMatch(found.what()::contains)
                ? Finding.problem(found.what(), found.remedy())
                : Finding.note(found.what(), found.remedy());
    }

    private static List<Finding> otherUnsavedFiles(ClusterDocument cluster) {
        return cluster.unsavedFiles().stream()
                .filter(warning -> !cluster.warnings().contains(warning))
                .map(warning -> Finding.note(ended("Node " + cluster.node() + " " + warning)))
                .toList();
    }

    private static Optional<Finding> log(String node, LogState log) {
        String dropped = " Dropped lines since its start: " + log.droppedLines() + ".";
        String reader = lookAt("the process or disk that takes the standard error and output of node " + node);
        if (log.blocked()) {
            return Optional.of(Finding.problem("The log of node " + node + " is blocked." + dropped, reader));
        }
        return log.droppedLines() == 0
                ? Optional.empty()
                : Optional.of(Finding.note("The log of node " + node + " has gaps." + dropped, reader));
    }

    private static Optional<Finding> fullRegistry(ClusterDocument cluster) {
        return Optional.ofNullable(cluster.roomForInstances())
                .filter(room -> room == 0)
                .map(
                        room -> Finding.problem(
                                "The registry of node " + cluster.node() + " is full, so it rejects new instances.",
                                "Raise the setting 'limits.instances' at every node, or find the application with too many instances: rollcall ls"));
    }
}
