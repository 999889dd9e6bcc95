package io.rollcall.server.cli.setup;

import io.rollcall.server.cli.console.CommandFailedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Further nodes for a cluster that {@link Setup#create} has set up. No file of another node changes.
 *
 * @param folder the one that {@link Setup#create} has written
 * @param all the nodes from then on
 */
public record Addition(Path folder, SetupPlan before, SetupPlan all) {
    /** The files that are the same at all nodes, and that only nodes have. */
    static final List<String> SHARED = List.of(NodeConfig.ACCESS, NodeConfig.CLUSTER_SECRET);

    /**
     * Reads the nodes of a folder, and adds these.
     *
     * @throws IllegalArgumentException unless all of them are new and fit to the others
     */
    public static Addition plan(Path folder, List<String> nodes) {
        SetupPlan before = SetupPlan.read(folder);
        List<PlannedNode> added = SetupPlan.parse(nodes).nodes();
        for (PlannedNode node : added) {
            if (before.has(node.name())) {
                throw new IllegalArgumentException(
                        "the node " + node.name() + " exists already; --renew gives it new certificates");
            }
        }
        if (!Authorities.areForCluster(folder)) {
            throw new CommandFailedException(folder + " is for a single node and has no CA for the Raft port."
                    + " Run init with another --folder and all nodes");
        }
        return new Addition(folder, before, before.with(added));
    }

    List<PlannedNode> added() {
        return all.nodes().stream().filter(node -> !before.has(node.name())).toList();
    }

    /** Returns the folder of a node that has the shared files. The operator may have moved all of them away. */
    Optional<Path> source() {
        return before.nodes().stream()
                .map(node -> folder.resolve(node.name()))
                .filter(node -> SHARED.stream().map(node::resolve).allMatch(Files::isReadable))
                .findFirst();
    }

    /** Writes the folder of each new node, and then records the nodes. */
    public void write(Function<Path, NewFolder> folders) throws IOException {
        added().forEach(node -> NewFolder.requireFree(folder.resolve(node.name())));
        for (PlannedNode node : added()) {
            try (NewFolder made = folders.apply(folder.resolve(node.name()))) {
                Authorities.read(Keytool.ofThisJava(made.work()), folder).certify(node, made);
                made.write(node.file(NodeConfig.FILE), NodeConfig.yaml(node, all));
                Optional<Path> source = source();
                if (source.isPresent()) {
                    for (String file : SHARED) {
                        made.write(
                                node.file(file), Files.readAllBytes(source.get().resolve(file)));
                    }
                }
                made.publishOnly(node.name());
            }
        }
        all.record(folder);
    }
}
