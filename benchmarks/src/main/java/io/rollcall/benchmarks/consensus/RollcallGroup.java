package io.rollcall.benchmarks.consensus;

import io.rollcall.benchmarks.Disk;
import io.rollcall.benchmarks.Fleet;
import io.rollcall.benchmarks.NodeGroup;
import io.rollcall.benchmarks.Server;
import io.rollcall.benchmarks.StartScript;
import io.rollcall.benchmarks.load.Load;
import io.rollcall.benchmarks.load.LoadRequest;
import io.rollcall.benchmarks.load.Protocol;
import io.rollcall.client.model.Instance;
import io.rollcall.testkit.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Rollcall nodes with persistent entries. */
final class RollcallGroup implements Group {
    private final Path directory;
    private final NodeGroup cluster;
    private final List<String> names;

    /** The members in the configuration of each node. */
    enum Members {
        /** All nodes. */
        ALL,
        /** A single node without configured members. */
        ALONE
    }

    private RollcallGroup(Path directory, NodeGroup cluster, List<String> names) {
        this.directory = directory;
        this.cluster = cluster;
        this.names = names;
    }

    /** Starts the nodes and waits until they are connected. There are no persistent entries yet. */
    static RollcallGroup start(Path jar, List<String> jvm, Path below, Members members) throws IOException {
        Path directory = Files.createTempDirectory(below, "rollcall-data-");
        List<Integer> ports = Ports.free(NodeGroup.NAMES.size());
        List<String> names = members == Members.ALONE ? NodeGroup.NAMES.subList(0, 1) : NodeGroup.NAMES;
        Function<String, List<String>> extraArguments = name -> {
            List<String> arguments = new ArrayList<>(
                    List.of("--data-dir", directory.resolve(name).toString()));
            if (members == Members.ALL) {
                arguments.addAll(List.of("--raft.members", list(ports)));
            }
            return arguments;
        };
        NodeGroup cluster = new NodeGroup(
                        jar, StartScript.flags(jar, jvm), names, NodeGroup.Links.DIRECT, extraArguments)
                .start(names);
        // Connected nodes may still wait for persistent entries, and answer no reads before.
        for (Server node : cluster.nodes()) {
            node.awaitAnswer("/health/ready");
        }
        return new RollcallGroup(directory, cluster, names);
    }

    /** The value of {@code raft.members}. */
    private static String list(List<Integer> ports) {
        return IntStream.range(0, NodeGroup.NAMES.size())
                .mapToObj(i -> NodeGroup.NAMES.get(i) + "@127.0.0.1:" + ports.get(i))
                .collect(Collectors.joining(","));
    }

    /** The names of all nodes, running or not. */
    List<String> names() {
        return names;
    }

    @Override
    public List<Server> nodes() {
        return cluster.nodes();
    }

    NodeGroup cluster() {
        return cluster;
    }

    /**
     * Creates the first persistent entry, which starts the consensus engines, and waits for a leader. This first
     * request may have to be repeated.
     */
    void wake(Instance first) throws IOException {
        LoadRequest request = LoadRequest.registerPersistent(first);
        for (Server node : nodes()) {
            NodeGroup.await("a first persistent entry", () -> node.status(request.bytes()) == request.expected());
        }
        awaitLeader();
    }

    /** Waits until all running nodes have the same entries and one leader, and returns it. */
    Server awaitLeader() throws IOException {
        List<Server> leaders = new ArrayList<>();
        NodeGroup.await("the nodes to have one leader and to hold the same", () -> {
            leaders.clear();
            Set<Long> seqs = new TreeSet<>();
            for (Server node : nodes()) {
                RaftStatus status = RaftStatus.of(node);
                seqs.add(status.number("seq"));
                if (status.leads()) {
                    leaders.add(node);
                }
            }
            return leaders.size() == 1 && seqs.size() == 1;
        });
        return leaders.get(0);
    }

    /** Registers persistent instances from several connections. */
    void register(int writers, List<Instance> instances) throws IOException {
        try (Load load = new Load(ports(), writers, Protocol.HTTP, Workload.persistent(instances, Fleet.DIRTY))) {
            load.some(instances.size());
        }
    }

    @Override
    public Map<String, Long> counted() throws IOException {
        Map<String, Long> counted = new TreeMap<>();
        for (Server node : nodes()) {
            RaftStatus.of(node).numbers().forEach((name, value) -> counted.merge(name, value, Long::sum));
        }
        return counted;
    }

    /** Size of a node's log and snapshots in bytes. */
    long diskBytes(String name) throws IOException {
        return Disk.size(directory.resolve(name));
    }

    @Override
    public void close() throws IOException {
        cluster.close();
        Disk.remove(directory);
    }
}
