package io.rollcall.server.node;

import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.peer.PeerReply;
import io.rollcall.replication.wire.MalformedMessageException;
import io.rollcall.replication.wire.PeerRequest;
import io.rollcall.server.cli.setup.Setup;
import io.rollcall.server.feature.Feature;
import io.rollcall.server.process.RollcallProcess;
import io.rollcall.server.protocol.peers.PeerResource;
import io.rollcall.server.registry.persistent.MemoryStore;
import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.HttpConnection;
import io.rollcall.testkit.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One node of the {@link VirtualCluster}. It keeps its ports and its data directory over restarts. */
public final class VirtualNode {

    public final int port;
    public final int nacosPort = Ports.freePair(1_000);
    public final int dnsPort = Ports.free();

    final String name;
    final VirtualDns dns;

    private final int raftPort = Ports.free();
    private final VirtualCluster cluster;
    private final Map<String, String> ownSettings = new HashMap<>();
    private final Path folder;
    private final Random seeds;
    private final Map<Integer, HttpConnection> connections = new HashMap<>();
    /** The requests that have arrived during the pause. */
    private final Queue<Runnable> backlog = new ConcurrentLinkedQueue<>();

    private volatile @Nullable LocalNode node;
    private volatile boolean isPaused;
    private boolean isDamaged;
    private int starts;
    private long heapBytes = Runtime.getRuntime().maxMemory();
    private volatile @Nullable Link remoteLink;

    /** The way from a node to its remotes. */
    public enum Link {
        OPEN,
        CUT,
        /** A request neither succeeds nor fails. */
        SLOW
    }

    VirtualNode(VirtualCluster cluster, String name, int port, Path folder, long seed) {
        this.port = port;
        this.cluster = cluster;
        this.name = name;
        this.dns = new VirtualDns(cluster.time);
        this.folder = folder;
        this.seeds = new Random(seed);
    }

    /** Adds settings of the form {@code key=value} for the next starts. */
    public VirtualNode set(String... settings) {
        ownSettings.putAll(LocalNode.settings(settings));
        return this;
    }

    /** Gives the next starts other URLs of the same nodes, so that the last list seems to be from another cluster. */
    public void useOtherPeerUrls() {
        set("peers=" + ofAll(member -> member.url() + "/other"));
    }

    /** Returns to the cluster's value of a setting at the next start. */
    public void unset(String key) {
        ownSettings.remove(key);
    }

    /** A node that starts after the first call polls its remotes, and the clock waits for each answer. */
    public void linkToRemotes(Link link) {
        remoteLink = link;
    }

    /** Sets whether this node's DNS look-ups of its peers succeed, fail or hang. */
    public void setDns(VirtualDns.State state) {
        cluster.note("DNS at " + name + ": " + state);
        dns.set(state);
    }

    /** Sets the heap from which the next starts take their budget. */
    public void setHeap(long bytes) {
        heapBytes = bytes;
    }

    /** Empties the data directory of a node that is down. */
    public void replaceDisk() {
        forEachFile(Files::delete);
    }

    /** Turns Nacos, DNS and the Consul catalog on for the next starts. */
    public VirtualNode serveAllProtocols() {
        return set("nacos.port=" + nacosPort, "dns.port=" + dnsPort, "consul.enabled=true");
    }

    /** Starts without a move of the clock. To close the result is the same as {@link #stop}. */
    public LocalNode start() {
        cluster.note(name + " starts");
        MemoryStore store = new MemoryStore(name, cluster.time, cluster.log);
        store.barrier().join();
        isDamaged = false;
        return start(store);
    }

    /** Starts with an empty store in this state, which does not follow the log of the cluster. */
    public LocalNode startWithOwnStore(MemoryStore.Fault damage) {
        cluster.note(name + " starts without its persistent entries: " + damage);
        MemoryStore store = new MemoryStore(name, cluster.time);
        store.simulate(damage);
        isDamaged = true;
        return start(store);
    }

    /** Stops the store of the running node, which keeps the entries that it has. */
    public void diverge() {
        cluster.note(name + " finds that its entries are not those of its group");
        isDamaged = true;
        local().store.simulate(MemoryStore.Fault.DIVERGED);
    }

    private LocalNode start(MemoryStore store) {
        starts++;
        dns.forgetAddresses();
        Map<String, String> settings = LocalNode.settings(
                "name=" + name,
                "port=" + port,
                "data-dir=" + dataDir(),
                "cluster-secret-file=" + RollcallProcess.secretFile(folder),
                "peers=" + ofAll(VirtualNode::url),
                "raft.members=" + ofAll(member -> member.name + "@127.0.0.1:" + member.raftPort));
        // All nodes and targets are on this machine.
        settings.putIfAbsent("health.allow", "loopback, registrar");
        settings.putAll(ownSettings);
        if (settings.containsKey("access.file")) {
            // The store is in memory, so there is no Raft port to protect.
            settings.putIfAbsent("insecure", "true");
        }
        LocalNode.Setup setup = LocalNode.with(settings)
                .on(cluster.time)
                .store(store)
                .heap(heapBytes)
                .simulated(
                        cluster.transportOf(this),
                        seeds.nextLong(),
                        remoteLink == null ? null : () -> Objects.requireNonNull(remoteLink));
        // The network waits, so that no answer meets a node that counts as down.
        cluster.holdMessages();
        try {
            node = new Run(setup);
        } finally {
            cluster.releaseMessages();
        }
        cluster.settle();
        return local();
    }

    /** One run of the node. It leaves the network once its last messages have arrived. */
    private final class Run extends LocalNode {
        Run(Setup setup) {
            super(setup);
        }

        @Override
        public void close() {
            super.close();
            if (equals(VirtualNode.this.node)) {
                VirtualNode.this.cluster.settle();
                end();
            }
        }
    }

    private String ofAll(Function<VirtualNode, String> text) {
        return cluster.members().stream().map(text).collect(Collectors.joining(","));
    }

    private Path dataDir() {
        return folder.resolve(name);
    }

    public void stop() {
        cluster.note(name + " stops");
        local().close();
    }

    /** Ends the node so that neither its peers nor its data directory get anything from its stop. */
    public void kill() {
        cluster.note(name + " is killed");
        Map<Path, byte[]> before = new HashMap<>();
        forEachFile(file -> before.put(file, Files.readAllBytes(file)));
        close();
        forEachFile(Files::delete);
        before.forEach((file, bytes) -> unchecked(same -> Files.write(same, bytes), file));
        cluster.settle();
    }

    private interface FileAction {
        void accept(Path path) throws IOException;
    }

    private void forEachFile(FileAction action) {
        unchecked(
                directory -> {
                    try (Stream<Path> all = Files.walk(Files.createDirectories(directory))) {
                        all.filter(Files::isRegularFile).toList().forEach(file -> unchecked(action, file));
                    }
                },
                dataDir());
    }

    private static void unchecked(FileAction action, Path path) {
        try {
            action.accept(path);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    public void pause() {
        cluster.note(name + " is paused");
        local().pause();
        isPaused = true;
    }

    public void wake() {
        cluster.note(name + " wakes up");
        isPaused = false;
        local().resume();
        for (Runnable next = backlog.poll(); next != null; next = backlog.poll()) {
            next.run();
            cluster.settle();
        }
        cluster.settle();
    }

    /** Runs a request now, or keeps it until the pause ends, as the node's socket would. */
    public void whenAwake(Runnable request) {
        if (isPaused) {
            backlog.add(request);
        } else {
            request.run();
        }
    }

    public boolean isRunning() {
        return node != null && !isPaused;
    }

    public boolean isDown() {
        return node == null;
    }

    public boolean isDamaged() {
        return isDamaged;
    }

    /** Tells one run of the node from the next. */
    public int starts() {
        return starts;
    }

    /** The current run of the node. */
    public LocalNode local() {
        return Objects.requireNonNull(node, () -> name + " is down");
    }

    /** Sends a request to a port of the running node, and returns when the cluster has settled. */
    public HttpAnswer send(int toPort, byte[] request) {
        try {
            HttpConnection connection = connections.remove(toPort);
            if (connection == null) {
                connection = new HttpConnection(toPort);
            }
            HttpAnswer answer = connection.ask(request);
            if (answer.header("Connection").equals("close")) {
                connection.close();
            } else {
                connections.put(toPort, connection);
            }
            cluster.settle();
            return answer;
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** Sends a request without a body, such as {@code GET /health/ready}, to the main port. */
    public HttpAnswer send(String line) {
        return send(port, request(line, ""));
    }

    /** Does this node's part of an eviction in the namespace public. Its peers are not asked. */
    public void evictHeld() {
        local().replica.expiry().releaseSilentHomes();
        local().registry.releaseHeld(Namespace.PUBLIC);
        cluster.settle();
    }

    /** Returns an HTTP request with a line such as {@code GET /path}. The body is JSON, or empty. */
    public static byte[] request(String line, String json) {
        String type = json.isEmpty() ? "" : "Content-Type: application/json\r\n";
        return (line + " HTTP/1.1\r\nHost: localhost\r\nAccept: application/json\r\n" + type + "Content-Length: "
                        + json.length() + "\r\n\r\n" + json)
                .getBytes(StandardCharsets.US_ASCII);
    }

    public String url() {
        return "http://127.0.0.1:" + port;
    }

    boolean votes() {
        return isRunning() && !isDamaged;
    }

    void followLog(boolean hasMajority) {
        if (votes()) {
            local().store.simulate(hasMajority ? MemoryStore.Fault.NONE : MemoryStore.Fault.NO_QUORUM);
            local().store.barrier().join();
        }
    }

    PeerReply answer(PeerRequest.Kind kind, byte[] request) {
        PeerResource peers =
                (PeerResource) ((Feature.Part) local().node.peers()).routes().get(0);
        try {
            return new PeerReply.Answered(peers.answers().answer(kind, request));
        } catch (MalformedMessageException malformed) {
            return new PeerReply.Failed(malformed.toString());
        }
    }

    void close() {
        LocalNode last = node;
        if (last != null) {
            end();

            last.close();
        }
    }

    /** Lets other nodes have the ports. This node must not start again. */
    public void releasePorts() {
        Stream.of(port, nacosPort, nacosPort + 1_000, dnsPort, raftPort).forEach(Ports::release);
    }

    private void end() {
        node = null;
        isPaused = false;
        backlog.clear();
        for (HttpConnection connection : connections.values()) {
            try {
                connection.close();
            } catch (IOException failed) {
                throw new UncheckedIOException(failed);
            }
        }
        connections.clear();
    }

    @Override
    public String toString() {
        return name;
    }
}
