package io.rollcall.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.server.process.traffic.LedgerEntry;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;

/**
 * Nodes that store persistent entries together, each in its own process and directory. Ephemeral replication has
 * separate links that never break, so a test can disturb the Raft log alone.
 */
public final class PersistentCluster implements AutoCloseable {
    static final Duration PATIENCE = Duration.ofSeconds(10);
    /** Time-out for operations that include a start of the JVM or a new member. */
    public static final Duration LONG = Duration.ofSeconds(60);

    public final List<ClusterNode> nodes = new ArrayList<>();
    private final Path folder;
    private final List<String> arguments;
    private final Map<String, Integer> ports = new LinkedHashMap<>();
    private final Map<String, Integer> raftPorts = new LinkedHashMap<>();
    /** The links between the members; null if the test breaks none. */
    private final @Nullable ProxyNetwork links;

    private PersistentCluster(Path folder, @Nullable ProxyNetwork links, String... arguments) {
        this.folder = folder;
        this.links = links;
        this.arguments = List.of(arguments);
        prepare();
        try {
            startAll();
        } catch (RuntimeException | Error failed) {
            System.out.println(output());
            close();
            throw failed;
        }
    }

    /** Starts three nodes, and waits until they reach each other and have a leader. */
    public static PersistentCluster started(Path folder, String... arguments) {
        return new PersistentCluster(folder, null, arguments);
    }

    /** Like {@link #started}, with links between the members that the test can break. */
    public static PersistentCluster linked(Path folder, String... arguments) {
        return new PersistentCluster(folder, new ProxyNetwork(), arguments);
    }

    private void prepare() {
        Iterator<Integer> free = Ports.free(2 * ClusterNetwork.NODES.size()).iterator();
        for (String name : ClusterNetwork.NODES) {
            int port = free.next();
            ports.put(name, port);
            raftPorts.put(name, links == null ? free.next() : links.port(name));
            nodes.add(new ClusterNode(name, "127.0.0.1:" + port, List.of(), List.of()));
        }
        RollcallProcess.secretFile(folder);
        writePeers();
        configure();
    }

    /** Running nodes read this file every second, so they learn of new nodes. */
    private void writePeers() {
        try {
            Files.write(
                    folder.resolve("peers"),
                    ports.values().stream()
                            .map(port -> "http://127.0.0.1:" + port)
                            .toList());
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private int raftPort(String name) {
        Integer port = raftPorts.get(name);
        if (port == null) {
            throw new IllegalArgumentException("no member " + name);
        }
        return port;
    }

    /** The list of members in the configuration of one of them. */
    private String members(String of) {
        return raftPorts.keySet().stream()
                .map(name -> links == null || name.equals(of)
                        ? member(name)
                        : name + "@127.0.0.1:" + links.link(of, name).port())
                .collect(Collectors.joining(","));
    }

    /** The notation of a member in commands. */
    public String member(String name) {
        return name + "@127.0.0.1:" + raftPort(name);
    }

    /** Configures the current members on all nodes. Takes effect at their next start. */
    void configure() {
        for (ClusterNode node : nodes) {
            List<String> all = new ArrayList<>(List.of(
                    "--port", String.valueOf(ports.get(node.name())),
                    "--peers", "file:" + folder.resolve("peers"),
                    "--cluster-secret-file", folder.resolve("cluster-secret").toString(),
                    "--data-dir", folder.resolve("data").toString(),
                    "--raft.members", members(node.name())));
            all.addAll(arguments);
            node.configure(all);
        }
    }

    /** Assigns unused addresses to all members. Takes effect at their next start. */
    public void moveMembers() {
        List<String> names = List.copyOf(raftPorts.keySet());
        List<Integer> free = Ports.free(names.size());
        for (int i = 0; i < names.size(); i++) {
            raftPorts.put(names.get(i), free.get(i));
        }
        configure();
    }

    /** Assigns to each member the address of another one. Takes effect at their next start. */
    public void swapMembers() {
        List<String> names = List.copyOf(raftPorts.keySet());
        List<Integer> before = List.copyOf(raftPorts.values());
        for (int i = 0; i < names.size(); i++) {
            raftPorts.put(names.get(i), before.get((i + 1) % names.size()));
        }
        configure();
    }

    /** Replaces a lost node. The new one knows all members; the running nodes keep their configuration. */
    public ClusterNode replace(ClusterNode gone, String by) {
        nodes.remove(gone);
        ports.remove(gone.name());
        raftPorts.remove(gone.name());
        List<Integer> free = Ports.free(2);
        ports.put(by, free.get(0));
        raftPorts.put(by, free.get(1));
        ClusterNode node = new ClusterNode(by, "127.0.0.1:" + free.get(0), List.of(), List.of());
        nodes.add(node);
        writePeers();
        configure();
        return node;
    }

    /**
     * Creates a node that pretends to be a member: it has the member's name and address, and an empty directory. It is
     * not connected to the other nodes otherwise.
     */
    public ClusterNode stranger(ClusterNode victim, Path directory, String... more) {
        List<String> all = new ArrayList<>(List.of(
                "--port", String.valueOf(ports.get(victim.name())),
                "--data-dir", directory.toString(),
                "--sync.timeout", "2s",
                "--raft.members", members(victim.name())));
        all.addAll(List.of(more));
        return new ClusterNode(victim.name(), "127.0.0.1:" + ports.get(victim.name()), List.of(), all);
    }

    public Path directory(ClusterNode node) {
        return folder.resolve("data").resolve(node.name());
    }

    public void startAll() {
        nodes.forEach(ClusterNode::start);
        nodes.forEach(ClusterNode::awaitReady);
        ProcessCluster.awaitWhole(nodes);
        awaitLeader();
    }

    public ClusterNode node(String name) {
        return nodes.stream()
                .filter(node -> node.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no node " + name));
    }

    public List<ClusterNode> without(ClusterNode... gone) {
        List<ClusterNode> left = new ArrayList<>(nodes);
        left.removeAll(List.of(gone));
        return left;
    }

    /** Waits for a leader that answers. */
    public ClusterNode awaitLeader() {
        return Awaitility.await("a leader")
                .atMost(LONG)
                .pollInterval(Duration.ofMillis(20))
                .until(this::leader, leader -> leader != null);
    }

    private @Nullable ClusterNode leader() {
        return nodes.stream()
                .filter(node ->
                        node.turn() != 0 && node.raft().path("role").asText().equals("LEADER"))
                .findFirst()
                .orElse(null);
    }

    /** Drops all packets between a member and the others, without a reset. */
    public void isolate(ClusterNode member) {
        Objects.requireNonNull(links).isolate(member.name());
    }

    public void heal() {
        Objects.requireNonNull(links).heal();
    }

    /** Waits until all nodes list the same persistent entries and have applied the same changes. */
    public Map<String, LedgerEntry> awaitEqual() {
        Eventually.asserted(this::assertEqual);
        return Objects.requireNonNull(shown(nodes.get(0)));
    }

    private void assertEqual() {
        List<String> seqs = new ArrayList<>();
        for (ClusterNode node : nodes) {
            seqs.add(node.raft().path("seq").asText());
        }
        assertThat(Set.copyOf(seqs)).as("applied changes: " + seqs).hasSize(1);
        for (ClusterNode node : nodes) {
            assertThat(shown(node)).as("entries at " + node).isEqualTo(shown(nodes.get(0)));
        }
    }

    /** The entries that a node lists for Eureka clients; null if it does not answer reads now. */
    public static @Nullable Map<String, LedgerEntry> shown(ClusterNode node) {
        HttpAnswer answer = node.trySend("GET", "/eureka/apps", "", PATIENCE);
        if (answer.status() != 200) {
            return null;
        }
        Map<String, LedgerEntry> shown = new TreeMap<>();
        for (JsonNode application : answer.json().at("/applications/application")) {
            if (application.path("name").asText().equals(LedgerEntry.APP)) {
                application
                        .path("instance")
                        .forEach(instance ->
                                shown.put(instance.path("instanceId").asText(), LedgerEntry.read(instance)));
            }
        }
        return shown;
    }

    /** The output of all nodes, for failure messages. */
    public String output() {
        return ClusterNode.outputOf(nodes);
    }

    @Override
    public void close() {
        nodes.forEach(ClusterNode::close);
        if (links != null) {
            links.close();
        }
    }
}
