package io.rollcall.server.cli.setup;

import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.platform.files.SyncedFile;
import io.rollcall.server.platform.files.TextFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The nodes to be set up: one, or all of a cluster. */
public record SetupPlan(List<PlannedNode> nodes) {
    /** More members of the Raft group only make its writes slower. */
    private static final int MAX_NODES = 9;

    /** Lists the nodes of a folder of {@link Setup#create}. */
    static final String FILE = Authorities.FOLDER + "/nodes";

    private static final int MAX_BYTES = 1 << 20;

    /** @throws IllegalArgumentException if the nodes could not work together; the message says why */
    public SetupPlan {
        nodes = List.copyOf(nodes);
        if (nodes.isEmpty()) {
            throw new IllegalArgumentException("name the nodes: " + PlannedNode.FORM);
        }
        if (nodes.size() > MAX_NODES) {
            throw new IllegalArgumentException(nodes.size() + " nodes are too many; use up to " + MAX_NODES);
        }
        Set<String> names = new HashSet<>();
        Map<String, String> owners = new HashMap<>();
        for (PlannedNode node : nodes) {
            // Some file systems ignore case.
            if (!names.add(node.name().toLowerCase(Locale.ROOT))) {
                throw new IllegalArgumentException("two nodes have the name " + node.name());
            }
            for (int port : nodes.size() == 1 ? List.of(node.port()) : List.of(node.port(), node.raftPort())) {
                String address = node.hosts().get(0).at(port);
                String other = owners.put(address, node.name());
                if (other != null) {
                    throw new IllegalArgumentException(other + " and " + node.name() + " both use " + address
                            + ": write first a host that only one of them has, or another port, as in b=HOST:8762");
                }
            }
            if (node.isLoopback() != nodes.get(0).isLoopback()) {
                throw new IllegalArgumentException(
                        "some nodes are on loopback and others are not, so they cannot reach each other");
            }
        }
    }

    /** Reads one node from each argument. */
    public static SetupPlan parse(List<String> arguments) {
        return parse(arguments, Map.of());
    }

    /** Same as {@link #parse(List)}, but a node of this plan keeps its port if its argument names none. */
    SetupPlan parseChanges(List<String> arguments) {
        return parse(arguments, nodes.stream().collect(Collectors.toMap(PlannedNode::name, PlannedNode::port)));
    }

    private static SetupPlan parse(List<String> arguments, Map<String, Integer> earlierPorts) {
        return new SetupPlan(arguments.stream()
                .map(argument -> PlannedNode.parse(argument, earlierPorts))
                .toList());
    }

    /** Reads the nodes of a folder that {@link Setup#create} has written. */
    static SetupPlan read(Path folder) {
        Path file = folder.resolve(FILE);
        try {
            return parse(TextFile.read(file, MAX_BYTES).lines());
        } catch (IOException unreadable) {
            throw new CommandFailedException(file + " cannot be read (" + TextFile.reason(unreadable)
                    + "): --folder names the directory that init has written");
        }
    }

    /** Replaces the nodes that {@link #read} returns. */
    void record(Path folder) throws IOException {
        SyncedFile.update(folder.resolve(FILE), text());
    }

    /** The nodes, one a line, in the form that {@link #parse} reads. */
    String text() {
        return nodes.stream().map(node -> node.argument() + "\n").collect(Collectors.joining());
    }

    /** Returns this plan with other hosts for some nodes, or with more nodes. */
    SetupPlan with(List<PlannedNode> changed) {
        Map<String, PlannedNode> byName = new LinkedHashMap<>();
        nodes.forEach(node -> byName.put(node.name(), node));
        changed.forEach(node -> byName.put(node.name(), node));
        return new SetupPlan(List.copyOf(byName.values()));
    }

    boolean has(String name) {
        return nodes.stream().anyMatch(node -> node.name().equals(name));
    }

    boolean isCluster() {
        return nodes.size() > 1;
    }

    /** Returns something of each node, with commas between. */
    String each(Function<PlannedNode, String> part) {
        return nodes.stream().map(part).collect(Collectors.joining(","));
    }
}
