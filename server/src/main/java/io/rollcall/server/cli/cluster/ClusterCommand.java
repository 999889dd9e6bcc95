package io.rollcall.server.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.server.cli.console.Command;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.console.Options;
import io.rollcall.server.cli.console.PrintedText;
import io.rollcall.server.cli.console.TextTable;
import io.rollcall.server.cli.doctor.ClusterProblems;
import io.rollcall.server.cli.remote.NodeClient;
import io.rollcall.server.protocol.Finding;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code rollcall cluster}: shows the nodes and links of a cluster, and what is wrong. */
public record ClusterCommand() implements Command {
    @Override
    public CommandSpec spec() {
        return NodeClient.addOptions(Options.command(
                "cluster",
                "Shows the cluster as one node sees it, and what is wrong. Each node has a view of its own: ask others"
                        + " with --at."));
    }

    @Override
    public int run(ParseResult parsed, Console console) {
        NodeClient node = NodeClient.of(parsed, NodeClient.TIMEOUT);
        JsonNode cluster = node.ask("GET", "cluster");
        if (parsed.hasMatchedOption(NodeClient.JSON)) {
            console.out().println(cluster.toPrettyString());
            return 0;
        }
        console.out().println(PrintedText.printable(cluster.at("/mesh/summary").asText()));
        console.out().println();
        nodes(cluster).print(console.out());
        if (!cluster.path("peers").isEmpty()) {
            console.out().println();
            peers(cluster.path("peers")).print(console.out());
        }
        JsonNode raft = node.ask("GET", "raft");
        if (!raft.path("members").isEmpty() && !raft.path("leader").asText("").isEmpty()) {
            console.out().println();
            console.out().println("Persistent entries: " + PrintedText.printable(members(raft)));
        }
        List<Finding> problems = ClusterProblems.of(cluster, node.ask("GET", "protection"), raft);
        console.out().println();
        console.out().println(problems.isEmpty() ? "No problem is known." : "Problems:");
        for (Finding problem : problems) {
            console.out().println("- " + PrintedText.printable(problem.what()));
            console.out().println("  Look at " + PrintedText.printable(problem.change()));
        }
        return 0;
    }

    private static String members(JsonNode raft) {
        List<String> names = new ArrayList<>();
        raft.path("members").forEach(member -> names.add(member.path("name").asText()));
        return "stored by " + String.join(", ", names) + "; "
                + raft.path("leader").asText() + " leads";
    }

    private static TextTable nodes(JsonNode cluster) {
        TextTable table = new TextTable("NODE", "INSTANCES", "LAST HEARD OF", "STATE");
        for (JsonNode node : cluster.path("nodes")) {
            table.add(
                    PrintedText.of(node.path("name").asText()),
                    PrintedText.of(node.path("homes").asText()),
                    PrintedText.of(heard(node)),
                    PrintedText.of(state(node, cluster.path("peers"))));
        }
        return table;
    }

    private static String heard(JsonNode node) {
        if (node.path("self").asBoolean()) {
            return "now";
        }
        JsonNode millis = node.path("vouchedMillisAgo");
        return millis.isNumber() ? PrintedText.time(Duration.ofMillis(millis.asLong())) + " ago" : "never";
    }

    private static String state(JsonNode node, JsonNode peers) {
        if (node.path("self").asBoolean()) {
            return "the node that answers";
        }
        if (node.path("hidden").asInt() > 0) {
            return "silent, " + node.path("hidden").asInt() + " instances hidden";
        }
        if (node.path("preserved").asBoolean()) {
            return "silent, instances kept";
        }
        for (JsonNode peer : peers) {
            if (peer.path("node").equals(node.path("name"))
                    && peer.path("link").asText().equals("DOWN")) {
                return "does not answer";
            }
        }
        return node.path("behind").asLong() > 0 ? node.path("behind").asLong() + " changes not here yet" : "up to date";
    }

    private static TextTable peers(JsonNode peers) {
        TextTable table = new TextTable("PEER", "NODE", "LINK");
        for (JsonNode peer : peers) {
            table.add(
                    PrintedText.of(peer.path("address").asText()),
                    PrintedText.of(peer.path("node").asText("?")),
                    PrintedText.of(link(peer.path("link").asText())));
        }
        return table;
    }

    private static String link(String name) {
        return switch (name) {
            case "SELF" -> "this node itself";
            case "DUPLICATE" -> "the same node as another peer";
            case "NEW" -> "not tried yet";
            case "ONE_WAY" -> "one way: it does not reach this node";
            default -> PrintedText.words(name);
        };
    }
}
