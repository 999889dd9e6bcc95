package io.rollcall.server.cli.doctor;

import io.rollcall.server.api.ClusterDocument;
import io.rollcall.server.api.ProtectionDocument;
import io.rollcall.server.api.RaftDocument;
import io.rollcall.server.cli.remote.NodeClient;
import io.rollcall.server.diagnosis.findings.NodeReport;
import java.util.stream.Collectors;

/** A node that a command has asked, with its answers. */
public record RunningNode(String url, NodeReport report) {
    public RunningNode {
        url = url.replaceFirst("/$", "");
    }

    public static RunningNode ask(NodeClient node) {
        return new RunningNode(
                node.addresses().get(0).withoutNamespace(),
                new NodeReport(
                        node.get("cluster", ClusterDocument.class),
                        node.get("protection", ProtectionDocument.class),
                        node.get("raft", RaftDocument.class)));
    }

    String name() {
        return report.name();
    }

    ClusterDocument cluster() {
        return report.cluster();
    }

    RaftDocument raft() {
        return report.raft();
    }

    /** Whether one of its {@code peers} leads to a node, or may do so as soon as it answers. */
    boolean mayKnow(String node) {
        return cluster().peers().stream()
                .anyMatch(peer -> peer.node() == null || peer.node().equals(node));
    }

    /** The setting {@code peers} with one more address. */
    String peersWith(String address) {
        ClusterDocument.Configuration peers = cluster().configuration();
        String before =
                peers.entries().stream().map(source -> source.entry() + ",").collect(Collectors.joining());
        return "peers: " + before + address + "   (node " + name() + (before.isEmpty() ? "" : ", " + peers.setBy())
                + ")";
    }
}
