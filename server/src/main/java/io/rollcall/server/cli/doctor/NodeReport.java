package io.rollcall.server.cli.doctor;

import io.rollcall.server.cli.remote.NodeClient;
import io.rollcall.server.protocol.Finding;
import io.rollcall.server.protocol.v1.document.ClusterDocument;
import io.rollcall.server.protocol.v1.document.ProtectionDocument;
import io.rollcall.server.protocol.v1.document.RaftDocument;
import java.util.List;
import java.util.stream.Collectors;

/** What one running node says about its cluster. */
public record NodeReport(String url, ClusterDocument cluster, ProtectionDocument protection, RaftDocument raft) {
    public NodeReport {
        url = url.replaceFirst("/$", "");
    }

    public static NodeReport ask(NodeClient node) {
        return new NodeReport(
                node.toString(),
                node.get("cluster", ClusterDocument.class),
                node.get("protection", ProtectionDocument.class),
                node.get("raft", RaftDocument.class));
    }

    String name() {
        return cluster.node();
    }

    public List<Finding> problems() {
        return ClusterProblems.of(this);
    }

    /** Whether one of its {@code peers} leads to a node, or may do so as soon as it answers. */
    boolean mayKnow(String node) {
        return cluster.peers().stream()
                .anyMatch(peer -> peer.node() == null || peer.node().equals(node));
    }

    /** The setting {@code peers} with one more address. */
    String peersWith(String address) {
        ClusterDocument.Configuration peers = cluster.configuration();
        String before =
                peers.entries().stream().map(source -> source.entry() + ",").collect(Collectors.joining());
        return "peers: " + before + address + "   (node " + name() + (before.isEmpty() ? "" : ", " + peers.setBy())
                + ")";
    }
}
