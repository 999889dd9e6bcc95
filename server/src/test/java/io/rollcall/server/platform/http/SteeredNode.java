package io.rollcall.server.platform.http;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.LeaseTerms;
import io.rollcall.replication.peer.ClusterView;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.replica.Replica;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.replication.replica.state.ReplicationCounter;
import io.rollcall.replication.wire.OutboxItem;
import io.rollcall.replication.wire.PeerAnswer;
import io.rollcall.replication.wire.PeerRequest;
import io.rollcall.server.node.Features;
import io.rollcall.server.node.Node;
import io.rollcall.server.node.RunningNode;
import io.rollcall.server.node.TestEnvironment;
import io.rollcall.server.node.VirtualTime;
import io.rollcall.server.platform.Environment;
import io.rollcall.server.platform.http.route.Route;
import io.rollcall.server.platform.http.workers.WorkerPool;
import io.rollcall.server.platform.memory.HeapBudget;
import io.rollcall.server.platform.tls.TlsFiles;
import io.rollcall.server.protocol.ClusterReport;
import io.rollcall.server.protocol.Feature;
import io.rollcall.server.protocol.Peers;
import io.rollcall.server.protocol.peers.PeersFeature;
import io.rollcall.server.registry.Caller;
import io.rollcall.server.registry.Change;
import io.rollcall.server.registry.Registry;
import io.rollcall.server.registry.persistent.MemoryStore;
import io.rollcall.server.registry.persistent.PersistentEntries;
import io.rollcall.server.registry.watch.DeliveryTracker;
import io.rollcall.server.registry.watch.WatchHub;
import io.rollcall.testkit.HttpTarget;
import io.rollcall.testkit.InstanceBody;
import io.rollcall.testkit.Instances;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A node with a real socket, whose clock and readiness the test controls. */
public final class SteeredNode implements HttpTarget, AutoCloseable {
    public static final Instant START = VirtualTime.START;

    private static final NodeId SELF = new NodeId("steered", START.toEpochMilli());
    private static final long HEAP = Runtime.getRuntime().maxMemory();

    public final SteeredState state = new SteeredState();
    public final Registry registry;
    public final Replica replica;
    public final PersistentEntries entries;
    public final HeapBudget budget;
    /** The store of its persistent entries. */
    public final MemoryStore store;

    public final WatchHub watches;
    public final DeliveryTracker drains;
    public volatile ClusterReport cluster = ClusterReport.alone(SELF);
    /** Answers for the other nodes whether their watchers have received a change. */
    public volatile DeliveryTracker.Others others = (told, whenAll) -> whenAll.accept(Map.of());

    /** Looks at its files only when the test calls {@link TlsFiles#refresh}. */
    public final TlsFiles tls;

    public final Node node;

    private final VirtualTime time;

    /** @param settings in addition to the defaults for tests, each of the form {@code key=value} */
    public SteeredNode(String... settings) {
        this(later -> List.of(), settings);
    }

    /** @param more creates additional resources */
    public SteeredNode(Function<Executor, List<?>> more, String... settings) {
        this(SELF, new VirtualTime(), null, RunningNode.settings(settings), true, more, HEAP);
    }

    /** Creates a node without the fast lane. */
    public static SteeredNode withoutLane() {
        return of(Map.of(), false);
    }

    public static SteeredNode of(Map<String, String> settings, boolean withLane) {
        return new SteeredNode(SELF, new VirtualTime(), null, settings, withLane, later -> List.of(), HEAP);
    }

    /** Creates a node with the heap budget of another heap than that of this process. */
    public static SteeredNode withHeap(long heapBytes, String... settings) {
        return new SteeredNode(
                SELF, new VirtualTime(), null, RunningNode.settings(settings), true, later -> List.of(), heapBytes);
    }

    /**
     * Creates one of several nodes.
     *
     * @param time the clock that they share
     * @param store the store of the persistent entries
     */
    public static SteeredNode sharing(NodeId self, VirtualTime time, MemoryStore store) {
        return new SteeredNode(self, time, store, Map.of(), true, later -> List.of(), HEAP);
    }

    private SteeredNode(
            NodeId self,
            VirtualTime time,
            @Nullable MemoryStore shared,
            Map<String, String> settings,
            boolean lane,
            Function<Executor, List<?>> more,
            long heapBytes) {
        this.time = time;
        Map<String, String> all = new TreeMap<>(
                Map.of("port", "0", "shutdown.grace", "0ms", "limits.instances", "1000", "cache-mib", "1"));
        all.putAll(settings);
        all.putIfAbsent("name", self.name());
        all.putIfAbsent("health.enabled", "false");
        store = shared == null ? new MemoryStore("steered", time) : shared;
        List<Feature> features = new ArrayList<>(Features.ALL);
        if (shared != null) {
            // The test replicates by hand.
            features.removeIf(PeersFeature.class::isInstance);
        }
        features.add(0, context -> new SteeredPeers());
        features.add(context -> state);
        features.add(
                context -> Feature.Part.of(more.apply(context.http().workers().executor(WorkerPool.RESPONSES))));
        features.add(context -> new Feature.Part() {
            @Override
            public ClusterReport addTo(ClusterReport report) {
                return cluster;
            }
        });
        Environment.HttpTuning usual = Environment.HttpTuning.DEFAULT;
        Environment.HttpTuning tuning = new Environment.HttpTuning(usual.firstByte(), usual.stalledClient(), lane);
        node = new Node(Features.config(all), new TestEnvironment(time, heapBytes, tuning, store), features);
        budget = node.budget();
        replica = node.core().replica();
        entries = node.core().entries();
        registry = node.registry();
        watches = node.core().watches();
        drains = node.deliveries();
        tls = node.tls();
        try {
            node.start();
        } catch (IOException taken) {
            throw new UncheckedIOException(taken);
        }
    }

    private final class SteeredPeers implements Feature.Part, Peers {
        @Override
        public Optional<Peers> peers() {
            return Optional.of(this);
        }

        @Override
        public ClusterView view() {
            return cluster.view();
        }

        @Override
        public void ask(PeerRequest.DeliveryQuery query, Consumer<Map<String, Optional<PeerAnswer.Watching>>> whenAll) {
            others.ask(query, whenAll);
        }
    }

    public int port() {
        return node.port();
    }

    public List<Route> routes() {
        return node.routes();
    }

    /** Returns method and path template of each route. */
    public List<String> routeLabels() {
        return routes().stream().map(Route::label).toList();
    }

    private long fastAnswers(String method) {
        return routes().stream()
                .filter(route -> route.label().startsWith(method + " "))
                .mapToLong(route -> route.fastAnswers().sum())
                .sum();
    }

    /** Returns the number of renewals that the fast lane answered. */
    public long plainRenewals() {
        return fastAnswers("PUT");
    }

    /** Returns the number of reads that the fast lane answered. */
    public long plainReads() {
        return fastAnswers("GET");
    }

    /** Returns the number of registrations that the fast lane answered. */
    public long plainRegistrations() {
        return fastAnswers("POST");
    }

    /** Returns the number of cancelled instances whose request the fast lane answered. */
    public long plainCancels() {
        return fastAnswers("DELETE");
    }

    @Override
    public String url() {
        return "http://127.0.0.1:" + node.port();
    }

    /** Advances the clock, with the regular ticks of a node. */
    public void pass(Duration duration) {
        time.pass(duration);
    }

    /** Creates an instance that is UP, renews every 30 s and has a lease of 90 s. */
    public static Instance instance(String app, String id) {
        return Instances.up(app, id).withLease(new LeaseTerms(30, 90)).withLastDirtyTimestamp(START.toEpochMilli());
    }

    /** Simulates another process with the same node name and a later start, so that this node steps back. */
    public void fence() {
        NodeId other = new NodeId("other", 1);
        NodeId namesake = new NodeId(replica.self().name(), replica.self().incarnation() + 1);
        for (long beat = 1; beat <= 5; beat++) {
            OutboxItem.Summary.Progress alive = new OutboxItem.Summary.Progress(namesake, 0, beat);
            OutboxItem summary = new OutboxItem.Summary(List.of(alive), new TreeMap<>(), List.of());
            replica.protocol().receive(other, new PeerRequest.Batch(List.of(summary)));
            pass(Duration.ofSeconds(1));
        }
    }

    public InstanceKey register(String app, String id) {
        return register(instance(app, id));
    }

    public InstanceKey register(Instance instance) {
        registry.apply(new Change.Register(Instances.registered(instance), null), Caller.NODE);
        return instance.key();
    }

    /** Registers an instance as a persistent entry. */
    public InstanceKey persist(Instance instance) {
        putJson("/api/v1/instances/" + instance.key() + "?ephemeral=false", InstanceBody.of(instance))
                .expect(200);
        return instance.key();
    }

    public void cancel(InstanceKey key) {
        registry.apply(new Change.Cancel(key), Caller.NODE);
    }

    public void override(InstanceKey key, InstanceStatus status) {
        registry.apply(new Change.SetStatus(key, status, OptionalLong.empty()), Caller.NODE);
    }

    /** Removes the override of a status. */
    public void clearOverride(InstanceKey key, InstanceStatus fallback) {
        registry.apply(new Change.ClearStatus(key, fallback, OptionalLong.empty()), Caller.NODE);
    }

    public void renew(InstanceKey key) {
        registry.renew(key, OptionalLong.empty(), null, Caller.NODE);
    }

    /** Returns an instance that the node must have. */
    public LiveInstance held(InstanceKey key) {
        return Objects.requireNonNull(registry.get(key), key::toString);
    }

    /** Registers ten instances that stop renewing at the same time, so that self-preservation holds them. */
    public void holdTen() {
        for (int i = 0; i < 10; i++) {
            register("HELD", "held-" + i);
        }
        pass(Duration.ofSeconds(100));
    }

    /** The number of leases that clients have renewed. */
    public long renewals() {
        return replica.counters().of(ReplicationCounter.RENEWED_HOME)
                + replica.counters().of(ReplicationCounter.RENEWED_FORWARDED);
    }

    @Override
    public void close() {
        node.close();
    }
}
