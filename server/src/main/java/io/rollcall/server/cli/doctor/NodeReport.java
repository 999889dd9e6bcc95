package io.rollcall.server.cli.doctor;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.server.protocol.Finding;
import java.util.ArrayList;
import java.util.List;

/** The answers of one node to {@code GET cluster}, {@code protection} and {@code raft}. */
public record NodeReport(String url, JsonNode cluster, JsonNode protection, JsonNode raft) {
    public NodeReport {
        url = url.replaceFirst("/$", "");
    }

    String name() {
        return cluster.path("node").asText();
    }

    long incarnation() {
        return cluster.path("incarnation").asLong();
    }

    List<Finding> problems() {
        return ClusterProblems.of(cluster, protection, raft);
    }

    /** Whether one of its {@code peers} leads to a node, or may do so as soon as it answers. */
    boolean mayKnow(String node) {
        for (JsonNode peer : cluster.path("peers")) {
            if (peer.path("node").isNull() || peer.path("node").asText().equals(node)) {
                return true;
            }
        }
        return false;
    }

    /** The setting {@code peers} with one more address. */
    String peersWith(String address) {
        List<String> entries = new ArrayList<>();
        cluster.at("/configuration/entries")
                .forEach(entry -> entries.add(entry.path("entry").asText()));
        entries.add(address);
        return "peers: " + String.join(",", entries) + "   (node " + name()
                + (entries.size() == 1
                        ? ""
                        : ", " + cluster.at("/configuration/setBy").asText()) + ")";
    }
}
