package io.rollcall.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Three nodes a, b and c, each in its own process.
 *
 * <pre>{@code
 * try (ProcessCluster cluster = new ProcessCluster(folder).secured().with("log.level=debug").start()) {
 *     cluster.a.kill();
 * }
 * }</pre>
 */
public final class ProcessCluster implements AutoCloseable {
    public final RollcallProcess a;
    public final RollcallProcess b;
    public final RollcallProcess c;
    public final List<RollcallProcess> nodes = new ArrayList<>();

    private final Path folder;
    private final List<String> shared = new ArrayList<>();
    private Optional<RaftMembers> members = Optional.empty();

    /** Creates nodes on free ports of loopback. Their processes start with {@link #start}. */
    public ProcessCluster(Path folder) {
        this.folder = folder;
        a = add("a", "127.0.0.1", Ports.free());
        b = add("b", "127.0.0.1", Ports.free());
        c = add("c", "127.0.0.1", Ports.free());
        with("peers=file:" + writePeers(), "cluster-secret-file=" + RollcallProcess.secretFile(folder));
    }

    /** Creates nodes on a network that the test can break. The test also closes it. */
    public ProcessCluster(Path folder, ClusterNetwork network) {
        this.folder = folder;
        a = add("a", network.host("a"), network.port("a"));
        b = add("b", network.host("b"), network.port("b"));
        c = add("c", network.host("c"), network.port("c"));
        with("cluster-secret-file=" + RollcallProcess.secretFile(folder));
        for (RollcallProcess node : nodes) {
            node.launchWith(network.launcher(node.name()));
            node.with("insecure=" + !network.host(node.name()).startsWith("127."));
            node.with(without(node).stream()
                    .map(other -> network.peer(node.name(), other.name()))
                    .collect(Collectors.joining(",", "peers=", "")));
        }
    }

    private RollcallProcess add(String name, String host, int port) {
        RollcallProcess node = new RollcallProcess(name, host, port)
                .with("name=" + name, "data-dir=" + folder.resolve("data"))
                // On a busy machine, the default lets a node start without the instances of its peers.
                .with("sync.timeout=1m")
                // The targets of checks and of crash detection are on this machine.
                .with("health.allow=loopback, registrar")
                .with(shared.toArray(String[]::new));
        nodes.add(node);
        return node;
    }

    /** Running nodes read this file every second, so they learn of new nodes. */
    private Path writePeers() {
        try {
            return Files.write(
                    folder.resolve("peers"),
                    nodes.stream().map(node -> "http://" + node.address()).toList());
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** Gives all nodes more settings, each {@code key=value}, from their next start on. */
    public ProcessCluster with(String... settings) {
        shared.addAll(List.of(settings));
        nodes.forEach(node -> node.with(settings));
        return this;
    }

    /** Runs another version from the next start on. */
    public ProcessCluster of(RollcallJar release) {
        nodes.forEach(node -> node.of(release));
        return this;
    }

    /** Makes the nodes the members of a Raft group. */
    public ProcessCluster persistent() {
        return persistent(new RaftMembers());
    }

    /** Gives the nodes the current addresses of these members, from their next start on. */
    public ProcessCluster persistent(RaftMembers group) {
        members = Optional.of(group);
        nodes.forEach(node -> node.with(group.setting(node.name())));
        // On a busy machine, the default leads to needless elections.
        return with("raft.election-timeout=1s");
    }

    /**
     * Sets the nodes up with {@code rollcall init}: TLS, an access file in the folder of each node, and a Raft group.
     * Requests to a node have the operator's credentials, and {@link RollcallProcess#setup} has all else.
     */
    public ProcessCluster secured() {
        return securedBy(RollcallJar.CURRENT);
    }

    /** Same as {@link #secured}, with the files that {@code init} of this release writes. */
    public ProcessCluster securedBy(RollcallJar release) {
        SecuredSetup setup = SecuredSetup.create(folder, this, release);
        nodes.forEach(node -> node.securedBy(setup, setup.operator()).without("peers", "cluster-secret-file"));
        return persistent();
    }

    /** Starts all nodes at once, and waits until they reach each other and, as members, have a leader. */
    public ProcessCluster start() {
        try {
            nodes.forEach(RollcallProcess::start);
            nodes.forEach(RollcallProcess::awaitReady);
            awaitWhole();
            if (members.isPresent()) {
                awaitLeader();
                // The vote of a member counts only after its first log entry.
                nodes.forEach(node -> Eventually.until(
                        node + " has a log entry",
                        () -> node.raft().path("appliedIndex").asLong(-1) >= 0));
            }
            return this;
        } catch (RuntimeException | Error failed) {
            close();
            throw failed;
        }
    }

    /** Restarts one node after the other. */
    public void roll() {
        for (RollcallProcess node : nodes) {
            node.restart();
            awaitWhole();
        }
    }

    /** Replaces a lost member by a node that waits to join. Running nodes keep their list of members. */
    public RollcallProcess replace(RollcallProcess gone, String by) {
        nodes.remove(gone);
        members().remove(gone.name());
        members().move(by);
        RollcallProcess node = add(by, "127.0.0.1", Ports.free());
        writePeers();
        persistent(members());
        node.start();
        node.awaitListening();
        Eventually.until(() -> node.raft().path("state").asText().equals("JOINING"));
        return node;
    }

    public RaftMembers members() {
        return members.orElseThrow();
    }

    public List<RollcallProcess> without(RollcallProcess gone) {
        return nodes.stream().filter(node -> node != gone).toList();
    }

    /** Waits until each node reports that all nodes reach each other. */
    public void awaitWhole() {
        Eventually.asserted(() -> {
            for (RollcallProcess node : nodes) {
                JsonNode cluster = node.cluster();
                if (!cluster.at("/mesh/whole").asBoolean()
                        || cluster.path("nodes").size() < nodes.size()) {
                    throw new AssertionError(node + " reports " + cluster);
                }
            }
        });
    }

    /** Waits for a leader among the available nodes. */
    public RollcallProcess awaitLeader() {
        return Eventually.present(
                "a leader",
                () -> nodes.stream()
                        .filter(node -> node.turn() != 0
                                && node.raft().path("role").asText().equals("LEADER"))
                        .findFirst());
    }

    /** Waits until all nodes list exactly these instances. */
    public void awaitShown(Set<String> ids) {
        Eventually.asserted(() -> nodes.forEach(
                node -> assertThat(node.instances()).as("at %s", node).contains(ids)));
    }

    /** Waits until each pair of nodes has made a new comparison of all instances without a difference. */
    public void awaitEqualDigests() {
        long start = System.nanoTime();
        Eventually.asserted(() -> {
            long millis = (System.nanoTime() - start) / 1_000_000;
            Set<Set<String>> equalPairs = new HashSet<>();
            for (RollcallProcess node : nodes) {
                for (JsonNode peer : node.cluster().path("peers")) {
                    if (peer.at("/digest/result").asText().equals("equal")
                            && peer.at("/digest/millisAgo").asLong() <= millis) {
                        equalPairs.add(Set.of(node.name(), peer.path("node").asText()));
                    }
                }
            }
            assertThat(equalPairs).as("pairs with equal digests").hasSameSizeAs(nodes);
        });
    }

    /** Returns the output of all nodes, for failure messages. */
    public String output() {
        return ServerProcess.outputOf(nodes);
    }

    @Override
    public void close() {
        nodes.forEach(RollcallProcess::close);
    }
}
