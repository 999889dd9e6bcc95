package io.rollcall.server.cli.cluster;

import io.rollcall.server.api.ClusterDocument;
import io.rollcall.server.api.RaftDocument;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.console.TextTable;
import io.rollcall.server.cli.doctor.RunningNode;
import io.rollcall.server.cli.remote.NodeClient;
import io.rollcall.server.cli.remote.NodeCommand;
import io.rollcall.server.cluster.RemoteReport;
import io.rollcall.server.diagnosis.findings.NodeReport;
import io.rollcall.server.feature.Finding;
import io.rollcall.server.platform.logging.Words;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;

@Command(
        name = "cluster",
        aliases = "status",
        description = "Shows the nodes, links and problems as one node sees them. Use --at for another node's view.")
public final class ClusterCommand extends NodeCommand {
    @Override
    public int run(Console console) {
        NodeClient node = at.connect(console);
        if (json.isWanted()) {
            console.printJson(node.ask("GET", "cluster"));
            return 0;
        }
        NodeReport report = RunningNode.ask(node).report();
        ClusterDocument cluster = report.cluster();
        console.out().println(Words.printable(cluster.mesh().summary()));
        console.out().println();
        nodes(cluster).print(console.out());
        if (cluster.nodes().size() > 1) {
            console.out()
                    .println(
                            "An instance sends its heartbeats to one node, its home. The other nodes list a copy of it.");
        }
        if (!cluster.peers().isEmpty()) {
            console.out().println();
            peers(cluster.peers()).print(console.out());
        }
        if (!cluster.remotes().isEmpty()) {
            console.out().println();
            remotes(cluster.remotes()).print(console.out());
        }
        printReleases(cluster, console.out());
        RaftDocument raft = report.raft();
        if (!raft.members().isEmpty() && raft.leader() != null) {
            String names =
                    raft.members().stream().map(RaftDocument.Member::name).collect(Collectors.joining(", "));
            console.out().println();
            console.out()
                    .println(Words.printable(
                            "Persistent entries: stored by " + names + "; " + raft.leader() + " leads"));
        }
        List<Finding> findings = report.findings();
        console.out().println();
        if (findings.stream().noneMatch(Finding::isProblem)) {
            console.out().println("No problem is known.");
        }
        print("Problems:", Finding.Result.PROBLEM, findings, console.out());
        print("Notes:", Finding.Result.NOTE, findings, console.out());
        return 0;
    }

    private static void printReleases(ClusterDocument cluster, PrintWriter out) {
        if (cluster.release() == null) {
            return;
        }
        Map<Integer, Set<String>> nodes = new TreeMap<>();
        nodes.put(cluster.release(), new TreeSet<>(Set.of(cluster.node())));
        for (ClusterDocument.Peer peer : cluster.peers()) {
            if (peer.release() != null && peer.node() != null && !peer.link().equals("SELF")) {
                nodes.computeIfAbsent(peer.release(), first -> new TreeSet<>()).add(peer.node());
            }
        }
        out.println();
        nodes.forEach((release, names) ->
                out.println(Words.printable("Release " + release + ": " + String.join(", ", names))));
    }

    private static void print(String title, Finding.Result result, List<Finding> findings, PrintWriter out) {
        List<Finding> shown =
                findings.stream().filter(finding -> finding.result() == result).toList();
        if (!shown.isEmpty()) {
            out.println(title);
        }
        for (Finding finding : shown) {
            out.println("- " + Words.printable(finding.what()));
            out.println("  " + Words.printable(finding.change()));
        }
    }

    private static TextTable nodes(ClusterDocument cluster) {
        TextTable table = new TextTable("NODE", "HOME OF", "LAST CONTACT", "STATE");
        for (ClusterDocument.Node node : cluster.nodes()) {
            String homes = node.homes() + (node.homes() == 1 ? " instance" : " instances");
            table.add(node.name(), homes, heard(node), state(node, cluster.peers()));
        }
        return table;
    }

    private static String heard(ClusterDocument.Node node) {
        return node.self() ? "now" : ago(node.vouchedMillisAgo());
    }

    private static String ago(@Nullable Long millis) {
        return millis != null ? Words.time(Duration.ofMillis(millis)) + " ago" : "never";
    }

    private static String state(ClusterDocument.Node node, List<ClusterDocument.Peer> peers) {
        if (node.self()) {
            return "the node that you asked";
        }
        if (node.hidden() > 0) {
            return "silent, " + node.hidden() + " instances hidden";
        }
        // A node that runs has this flag too, after each crash of an instance.
        if (node.preserved()
                && peers.stream()
                        .noneMatch(peer ->
                                node.name().equals(peer.node()) && peer.link().equals("UP"))) {
            return "silent, instances kept";
        }
        for (ClusterDocument.Peer peer : peers) {
            if (node.name().equals(peer.node()) && peer.link().equals("DOWN")) {
                return "does not respond";
            }
        }
        if (peers.stream().noneMatch(peer -> node.name().equals(peer.node()))) {
            return "not a peer";
        }
        return node.behind() > 0 ? node.behind() + " changes not here yet" : "up to date";
    }

    private static TextTable peers(List<ClusterDocument.Peer> peers) {
        TextTable table = new TextTable("PEER", "NODE", "LINK");
        for (ClusterDocument.Peer peer : peers) {
            table.add(peer.address(), Objects.requireNonNullElse(peer.node(), "?"), link(peer.link()));
        }
        return table;
    }

    private static TextTable remotes(List<RemoteReport> remotes) {
        TextTable table = new TextTable("REMOTE", "INSTANCES", "LAST READ", "STATE", "URL");
        for (RemoteReport remote : remotes) {
            table.add(
                    remote.name(),
                    Integer.toString(remote.instances()),
                    ago(remote.readMillisAgo()),
                    Words.words(remote.state()),
                    String.join(" ", remote.urls()));
        }
        return table;
    }

    private static String link(String name) {
        return switch (name) {
            case "SELF" -> "this node itself";
            case "DUPLICATE" -> "the same node as another peer";
            case "NEW" -> "not tried yet";
            case "ONE_WAY" -> "one way: it does not reach this node";
            default -> Words.words(name);
        };
    }
}
