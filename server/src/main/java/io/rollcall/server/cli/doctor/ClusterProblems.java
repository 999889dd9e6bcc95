package io.rollcall.server.cli.doctor;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.server.protocol.Finding;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Says what is wrong in a cluster as one node sees it, each problem with the setting or command to look at. */
public final class ClusterProblems {
    private static final Set<String> HEALTHY_RAFT = Set.of("NONE", "ASLEEP", "RUNNING");
    private static final Set<String> HEALTHY_EUREKA = Set.of("NEW", "UP", "SELF");

    private final JsonNode cluster;
    private final String self;
    private final List<Finding> found = new ArrayList<>();

    private ClusterProblems(JsonNode cluster) {
        this.cluster = cluster;
        this.self = cluster.path("node").asText();
    }

    /** Reads the answers of one node to {@code GET cluster}, {@code protection} and {@code raft}. */
    public static List<Finding> of(JsonNode cluster, JsonNode protection, JsonNode raft) {
        ClusterProblems problems = new ClusterProblems(cluster);
        problems.findReadiness();
        problems.findLinks();
        problems.findEurekaServers();
        cluster.path("warnings")
                .forEach(warning -> problems.add(warning.asText(), "that file at node " + problems.self));
        problems.findProtection(protection);
        problems.findRaft(raft);
        return List.copyOf(problems.found);
    }

    private void add(String what, String look) {
        found.add(Finding.problem(what, look));
    }

    private void findRaft(JsonNode raft) {
        String state = raft.path("state").asText();
        boolean lacksLeader = state.equals("RUNNING") && raft.path("leader").isNull();
        if (lacksLeader || !HEALTHY_RAFT.contains(state)) {
            add("Persistent entries cannot be changed: " + raft.path("why").asText(), "rollcall raft status");
        }
        for (JsonNode member : raft.path("members")) {
            if (member.path("comparison").asText().equals("DIFFERENT")) {
                add(
                        "The persistent entries of node " + self + " differ from those of member "
                                + member.path("name").asText() + " at the same log index",
                        "start all members: the majority then stops the one that is wrong");
            }
        }
        String stale = raft.path("staleBecause").asText("");
        if (!stale.isEmpty()) {
            add("The persistent entries of node " + self + " may be old: " + stale, "rollcall raft status");
        }
    }

    private void findReadiness() {
        if (cluster.path("ready").asBoolean()) {
            return;
        }
        String look = cluster.path("fenced").asBoolean()
                ? "the key name of both nodes"
                : cluster.at("/mesh/missing").isEmpty() ? "the log of node " + self : "the links that are missing";
        add("Node " + self + " is not ready: " + cluster.path("notReadyBecause").asText(), look);
    }

    private void findLinks() {
        for (JsonNode missing : cluster.at("/mesh/missing")) {
            String node = missing.path("node").asText("");
            String address = missing.path("what").asText();
            String name = node.isEmpty() ? address : "Node " + node + " (" + address + ")";
            String detail = detail(address);
            String look = missing.path("look").asText();
            switch (missing.path("link").asText()) {
                case "DOWN" -> add(name + " does not answer node " + self + ": " + detail, look(detail, look));
                case "ONE_WAY" -> {
                    // The other nodes rightly leave out a node that has stepped back.
                    if (!cluster.path("fenced").asBoolean()) {
                        add(name + " answers node " + self + ", but never calls it", look);
                    }
                }
                default -> add(name + ": " + missing.path("why").asText(), look);
            }
        }
    }

    private String detail(String address) {
        for (JsonNode peer : cluster.path("peers")) {
            if (peer.path("address").asText().equals(address)) {
                return peer.path("detail").asText("");
            }
        }
        return "";
    }

    /** Names the setting that is wrong if the address in {@code peers} is right. */
    private static String look(String detail, String peers) {
        if (detail.contains("secret")) {
            return "the key cluster-secret-file of both nodes: the files must be equal";
        }
        return detail.contains("another process is named") ? "the key name of both nodes" : peers;
    }

    private void findEurekaServers() {
        for (JsonNode server : cluster.at("/eureka/peers")) {
            if (!HEALTHY_EUREKA.contains(server.path("link").asText())) {
                add(
                        "Eureka server " + server.path("address").asText() + ": "
                                + server.path("detail").asText(),
                        "the key eureka-peers of node " + self);
            }
        }
    }

    private void findProtection(JsonNode protection) {
        if (protection.path("active").asBoolean()) {
            add(
                    "Self-preservation keeps " + protection.path("held").size() + " expired instances: "
                            + protection.path("reason").asText(),
                    "rollcall ls APP, which marks them as held");
        }
        for (JsonNode silent : protection.path("silentNodes")) {
            add(
                    "Node " + silent.path("node").asText() + " is silent: "
                            + silent.path("reason").asText(),
                    "that node and its host");
        }
    }
}
