package io.rollcall.server.protocol.peers;

import io.rollcall.client.loop.ThreadLoop;
import io.rollcall.client.settings.Settings;
import io.rollcall.replication.Replica;
import io.rollcall.replication.peer.ClusterView;
import io.rollcall.replication.peer.PeerAddress;
import io.rollcall.replication.peer.PeerReplicator;
import io.rollcall.replication.peer.PeerReply;
import io.rollcall.replication.peer.PeerTransport;
import io.rollcall.replication.peer.ReplicatorSettings;
import io.rollcall.replication.wire.PeerAnswer;
import io.rollcall.replication.wire.PeerRequest;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.discovery.AddressForm;
import io.rollcall.server.platform.discovery.Discovery;
import io.rollcall.server.platform.discovery.JdkDns;
import io.rollcall.server.platform.discovery.PeerHosts;
import io.rollcall.server.platform.http.NotReadyReason;
import io.rollcall.server.platform.memory.HeapBudget;
import io.rollcall.server.platform.tls.TlsFiles;
import io.rollcall.server.platform.tls.TlsReport;
import io.rollcall.server.protocol.ClusterReport;
import io.rollcall.server.protocol.EurekaReport;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Connects a node to its peers: discovery, transport, replication and authentication. Idle without peers. */
public final class Membership implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Membership.class);

    /** What becomes of writes that only this node had when it stopped. */
    private static final String REPAIR = "clients register again when they renew, and cancelled instances expire";

    /** A waiting write takes about 200 bytes, so the lane of a slow peer takes at most a fortieth of the heap. */
    private static final int HEAP_BYTES_PER_LANE_WRITE = 8_192;

    private static final Set<ClusterView.Link> UNHEARD =
            EnumSet.of(ClusterView.Link.NEW, ClusterView.Link.DOWN, ClusterView.Link.ONE_WAY);

    private final ThreadLoop loop = new ThreadLoop("peers");
    private final ThreadLoop lookups = new ThreadLoop("peer-lookups");
    private final ExecutorService io = PeerHttpClient.threads("peer-io", 2);
    private final SecureRandom chance = new SecureRandom();
    private final Config config;
    private final Replica replica;
    private final PeerReplicator replicator;
    private final Discovery discovery;
    private final @Nullable PeerGate gate;
    private final AtomicBoolean begun = new AtomicBoolean();

    public Membership(
            Config config,
            TlsFiles tls,
            Replica replica,
            HeapBudget budget,
            Function<PeerRequest.DeliveryQuery, PeerAnswer.Watching> delivery) {
        this.config = config;
        this.replica = replica;
        ClusterSecret secret =
                config.get(Keys.CLUSTER_SECRET_FILE).map(ClusterSecret::read).orElse(null);
        replicator = new PeerReplicator(
                replica,
                transport(secret, tls),
                loop,
                new SplittableRandom(chance.nextLong()),
                settings(config, budget),
                delivery);
        discovery = new Discovery(
                config.get(Keys.PEERS),
                AddressForm.NODE,
                tls.outgoing().isPresent() ? "https" : "http",
                new JdkDns(),
                lookups,
                this::told);
        gate = secret == null ? null : new PeerGate(secret, chance, loop::nanos);
    }

    private static ReplicatorSettings settings(Config config, HeapBudget budget) {
        ReplicatorSettings settings = config.get(ReplicatorSettings.class);
        int laneBound = (int) Math.min(settings.laneBound(), budget.heapBytes() / HEAP_BYTES_PER_LANE_WRITE);
        return Settings.with(settings, "laneBound", laneBound);
    }

    private PeerTransport transport(@Nullable ClusterSecret secret, TlsFiles tls) {
        if (secret == null) {
            return (to, kind, request, whenDone) ->
                    whenDone.accept(new PeerReply.Failed("this node has no --cluster-secret-file"));
        }
        HttpClient.Builder http = PeerHttpClient.settings(io);
        tls.outgoing().ifPresent(http::sslContext);
        return new HttpPeerTransport(
                new PeerHttpClient(http.build(), io, loop),
                io,
                secret,
                replica::self,
                chance,
                HttpPeerTransport.MAX_ANSWER_BYTES);
    }

    /** Marks the node as not synchronized if it has peers. Must run before the node answers any request. */
    public void prepare() {
        if (!config.get(Keys.PEERS).isEmpty()) {
            replica.synced(false);
        }
    }

    /** Starts replication once the address of a peer is known, or after the synchronization timeout. */
    public void start() {
        discovery.start();
        if (config.get(Keys.PEERS).isEmpty()) {
            begin();
            return;
        }
        Duration patience = config.get(ReplicatorSettings.class).syncTimeout();
        loop.after(patience, () -> {
            if (begun.compareAndSet(false, true)) {
                log.warn(
                        "the setting peers led to no address within {} s, so this node starts alone; check it",
                        patience.toSeconds());
                replica.synced(true);
                replicator.start();
            }
        });
    }

    private void told(Set<PeerAddress> peers) {
        replicator.peers(peers);
        if (!peers.isEmpty()) {
            begin();
        }
    }

    private void begin() {
        if (begun.compareAndSet(false, true)) {
            replicator.start();
        }
    }

    public PeerReplicator replicator() {
        return replicator;
    }

    public @Nullable PeerGate gate() {
        return gate;
    }

    /** @param more counters of other parts of the node */
    public ClusterReport report(EurekaReport eureka, Map<String, Long> more, TlsReport tls) {
        ClusterView view = replicator.view();
        Map<String, Long> counters = new TreeMap<>(view.counters());
        counters.putAll(more);
        if (gate != null) {
            counters.putAll(gate.counters());
        }
        return new ClusterReport(
                new ClusterView(
                        view.self(),
                        view.ready(),
                        view.notReadyBecause(),
                        view.fenced(),
                        view.nodes(),
                        view.peers(),
                        counters),
                discovery.states(),
                config.setting(Keys.PEERS).source(),
                eureka,
                tls);
    }

    /** The hosts by which the key {@code peers} calls this node, which listens on {@code port}. Blocks. */
    public Set<String> ownHosts(int port) {
        Set<PeerAddress> peers = new TreeSet<>();
        discovery.states().forEach(state -> peers.addAll(state.peers()));
        PeerHosts hosts = new PeerHosts(new InetSocketAddress(config.get(Keys.BIND), port).getAddress());
        hosts.lookUp(peers);
        return peers.stream()
                .filter(peer -> hosts.isSelf(peer, port))
                .map(peer -> URI.create(peer.address()).getHost().replaceAll("[\\[\\]]", ""))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Why the replicator is not ready, if it is not. */
    public NotReadyReason.Cause notReadyCause() {
        if (replica.fenced().isPresent()) {
            return NotReadyReason.Cause.SAME_NAME;
        }
        return replica.isSynced() ? NotReadyReason.Cause.UNREACHABLE : NotReadyReason.Cause.FIRST_SYNC;
    }

    /**
     * Returns the peers that do not answer or do not reach this node, and the entries of {@code peers} that name none,
     * each with the last failure.
     */
    public Map<String, String> missing() {
        Map<String, String> missing = discovery.withoutPeers();
        replicator.view().peers().stream()
                .filter(peer -> UNHEARD.contains(peer.link()))
                .forEach(peer -> missing.put(peer.address().address(), peer.detail()));
        return missing;
    }

    /** Names of the ready nodes: this node if it is ready, and the peers that it can reach. */
    public Set<String> ready() {
        ClusterView view = replicator.view();
        Set<String> ready = new TreeSet<>();
        if (view.ready()) {
            ready.add(view.self().name());
        }
        for (ClusterView.Peer peer : view.peers()) {
            if (peer.link() == ClusterView.Link.UP) {
                peer.node().ifPresent(node -> ready.add(node.name()));
            }
        }
        return ready;
    }

    /** Address of the node with this name; empty if no configured peer has answered under it. */
    public Optional<String> urlOf(String node) {
        return replicator.view().peers().stream()
                .filter(peer -> peer.node().filter(id -> id.name().equals(node)).isPresent())
                .map(peer -> peer.address().address())
                .findFirst();
    }

    /** Addresses of the peers that can be reached, or of those that cannot. */
    public List<String> peers(boolean reached) {
        return replicator.view().peers().stream()
                .filter(peer -> (peer.link() == ClusterView.Link.UP) == reached)
                .filter(peer -> peer.link() != ClusterView.Link.SELF)
                .map(peer -> peer.address().address())
                .toList();
    }

    private void finish() {
        Duration patience = config.get(Keys.SHUTDOWN_GRACE);
        try {
            CompletableFuture<Integer> ended = new CompletableFuture<>();
            replicator.finish(patience, ended::complete);
            int left = ended.get(patience.toMillis() + 1_000, TimeUnit.MILLISECONDS);
            if (left > 0) {
                log.warn("{} writes were not taken by a peer within {} s; {}", left, patience.toSeconds(), REPAIR);
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException failed) {
            log.warn(
                    "peers did not confirm the last writes of this node within {} s; {}", patience.toSeconds(), REPAIR);
        }
    }

    /** Closes once the reachable peers have received every acknowledged write, or after the grace period. */
    @Override
    public void close() {
        discovery.stop();
        lookups.close();
        finish();
        loop.close();
        io.shutdown();
    }
}
