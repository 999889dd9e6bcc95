package io.rollcall.server.cli.setup;

import io.rollcall.client.model.internal.HostAndPort;
import io.rollcall.raft.model.Member;
import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.platform.config.InvalidConfigException;
import io.rollcall.server.platform.files.PrivateFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Further nodes for a node or cluster that {@link Setup#create} has set up. No file of another node changes.
 *
 * @param folder the one that {@link Setup#create} has written
 * @param all the nodes from then on
 * @param formsCluster whether the folder is for a single node, and so lacks the cluster secret and the CA for Raft
 */
public record Addition(Path folder, SetupPlan before, SetupPlan all, boolean formsCluster) {
    /**
     * Reads the nodes of a folder, and adds these.
     *
     * @throws IllegalArgumentException unless all of them are new and fit to the others
     */
    public static Addition plan(Path folder, List<String> nodes) {
        SetupPlan before = SetupPlan.read(folder);
        boolean formsCluster = !Authorities.areForCluster(folder);
        if (formsCluster && before.isCluster()) {
            // Running members would refuse the certificates of a new CA.
            throw new CommandFailedException(
                    folder.resolve(Authorities.RAFT_FILE) + " is missing: put it back. If only one"
                            + " node runs, delete the other nodes from " + folder.resolve(SetupPlan.FILE));
        }
        List<PlannedNode> added = SetupPlan.parse(nodes).nodes();
        for (PlannedNode node : added) {
            if (before.has(node.name())) {
                throw new IllegalArgumentException(
                        "the node " + node.name() + " exists already; --renew gives it new certificates");
            }
        }
        return new Addition(folder, before, before.with(added), formsCluster);
    }

    PlannedNode first() {
        return before.nodes().get(0);
    }

    /**
     * The name of the folder with the further files of a single node, whose own folder may be on another machine. No node
     * can have this name.
     */
    String supplement() {
        return first().name() + "+cluster";
    }

    /** The files that new nodes need from an existing node. */
    List<String> shared() {
        return formsCluster ? List.of(NodeConfig.ACCESS) : List.of(NodeConfig.ACCESS, NodeConfig.CLUSTER_SECRET);
    }

    List<PlannedNode> added() {
        return all.nodes().stream().filter(node -> !before.has(node.name())).toList();
    }

    /** Returns the folder of a node that has the shared files. The operator may have moved all of them away. */
    Optional<Path> source() {
        return before.nodes().stream()
                .map(node -> folder.resolve(node.name()))
                .filter(node -> shared().stream().map(node::resolve).allMatch(Files::isReadable))
                .findFirst();
    }

    /** Reads the settings of the first node whose folder has a usable file. */
    Optional<CopiedSettings> settings() {
        boolean sharesMachine = added().stream()
                .anyMatch(node -> all.nodes().stream()
                        .anyMatch(other -> !other.equals(node)
                                && ((node.isLoopback() && other.isLoopback())
                                        || node.hosts()
                                                .get(0)
                                                .equals(other.hosts().get(0)))));
        return before.nodes().stream()
                .flatMap(node -> readSettings(folder.resolve(node.file(NodeConfig.FILE)), sharesMachine).stream())
                .findFirst();
    }

    /** Returns the value of {@code raft.members} from then on. Existing members keep the addresses that their settings have. */
    String raftMembers() {
        List<Member> present = settings().map(CopiedSettings::members).orElse(List.of());
        return all.each(node -> present.stream()
                .filter(member -> member.id().equals(node.name()) && before.has(node.name()))
                .map(member -> member.id() + "@" + HostAndPort.join(member.host(), member.port()))
                .findFirst()
                .orElseGet(node::raftMember));
    }

    private static Optional<CopiedSettings> readSettings(Path file, boolean sharesMachine) {
        try {
            return Optional.of(CopiedSettings.read(file, sharesMachine));
        } catch (InvalidConfigException unusable) {
            // The instructions then ask the operator to copy the settings.
            return Optional.empty();
        }
    }

    /** Writes the folder of each new node, and records the nodes. Nothing is published before all files are complete. */
    public void write(Setup setup, Function<Path, NewFolder> folders) throws IOException {
        added().forEach(node -> NewFolder.requireFree(folder.resolve(node.name())));
        try (NewFolder made = folders.apply(
                folder.resolve(formsCluster ? supplement() : added().get(0).name()))) {
            Authorities authorities = Authorities.read(Keytool.ofThisJava(made.work()), folder);
            if (formsCluster) {
                formCluster(authorities.withNewRaft(setup.authorityNumber()), setup.clusterSecret(), made);
            } else {
                writeNodes(authorities, made);
                publishNodes(made);
            }
        }
    }

    private void formCluster(Authorities authorities, String clusterSecret, NewFolder made) throws IOException {
        writeNodes(authorities, made);
        authorities.certifyMember(first(), made);
        for (PlannedNode node : all.nodes()) {
            made.write(node.file(NodeConfig.CLUSTER_SECRET), clusterSecret);
        }
        // Of two commands at once, the second one fails here.
        made.publish(first().name(), supplement());
        publishNodes(made);
        // The CA comes last, so that no later command takes an unfinished folder for that of a cluster.
        PrivateFile.create(
                folder.resolve(Authorities.RAFT_FILE),
                authorities.raft().orElseThrow().store());
    }

    private void writeNodes(Authorities authorities, NewFolder made) throws IOException {
        Optional<Path> source = source();
        Optional<CopiedSettings> copied = settings();
        for (PlannedNode node : added()) {
            authorities.certify(node, made);
            made.write(
                    node.file(NodeConfig.FILE),
                    copied.map(each -> NodeConfig.yaml(node, all, raftMembers(), each.lines()))
                            .orElseGet(() -> NodeConfig.yaml(node, all)));
            if (source.isPresent()) {
                for (String file : shared()) {
                    made.write(node.file(file), Files.readAllBytes(source.get().resolve(file)));
                }
            }
            for (String file : copied.map(CopiedSettings::filesToCopy).orElse(List.of())) {
                // A setting may name a file that each node has by itself, such as its trusted certificates.
                if (!Files.exists(made.work().resolve(node.file(file)))) {
                    made.write(
                            node.file(file),
                            Files.readAllBytes(copied.orElseThrow().source().resolveSibling(file)));
                }
            }
        }
    }

    private void publishNodes(NewFolder made) throws IOException {
        for (PlannedNode node : added()) {
            made.publish(node.name(), node.name());
        }
        all.record(folder);
    }
}
