package io.rollcall.server.node;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.LeaseTerms;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.replication.peer.PeerTransport;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.replica.Replica;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.replication.replica.state.ReplicationCounter;
import io.rollcall.replication.wire.OutboxItem;
import io.rollcall.replication.wire.PeerRequest;
import io.rollcall.server.cluster.ClusterReport;
import io.rollcall.server.feature.Feature;
import io.rollcall.server.platform.Environment.HttpTuning;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.Key;
import io.rollcall.server.platform.discovery.ScriptedDns;
import io.rollcall.server.platform.http.route.Route;
import io.rollcall.server.platform.http.workers.WorkerPool;
import io.rollcall.server.platform.memory.HeapBudget;
import io.rollcall.server.platform.tls.TlsFiles;
import io.rollcall.server.protocol.peers.PeersFeature;
import io.rollcall.server.registry.Caller;
import io.rollcall.server.registry.Change;
import io.rollcall.server.registry.EurekaPeerRequests;
import io.rollcall.server.registry.Outcome;
import io.rollcall.server.registry.Precondition;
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
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A whole node in this process, on a real socket. It runs in {@link VirtualTime} with its persistent entries in memory,
 * unless it was started {@link #inRealTime}. Settings have the form {@code key=value}.
 */
public class LocalNode implements HttpTarget, AutoCloseable {
    public static final Instant START = VirtualTime.START;

    private static final Duration NEVER = Duration.ofMinutes(5);

    /** Real limits of the HTTP port that no test reaches. */
    public static final HttpTuning PATIENT = new HttpTuning(NEVER, NEVER, NEVER, NEVER, true, false);

    private static final Map<String, String> DEFAULTS =
            Map.of("port", "0", "shutdown.grace", "0ms", "limits.body-time", "5m");

    /** In virtual time, the node also checks no entry over the network, and reaches its limits soon. */
    private static final Map<String, String> VIRTUAL_DEFAULTS =
            Map.of("name", "steered", "health.enabled", "false", "limits.instances", "1000", "cache-mib", "1");

    public final Node node;
    public final Registry registry;
    public final Replica replica;
    public final PersistentEntries entries;
    public final HeapBudget budget;
    public final WatchHub watches;
    public final DeliveryTracker drains;
    public final TlsFiles tls;
    public final ScriptedDns resolver;
    public final VirtualPorts ports;
    public final SteeredState state = new SteeredState();
    /** The clock and the store. A node in real time uses neither. */
    public final VirtualTime time;

    public final MemoryStore store;
    /** Replaces the node's own report of its cluster. */
    public volatile @Nullable ClusterReport cluster;

    private volatile boolean isPaused;
    private volatile boolean trustsEurekaServers;

    /** How a node differs from the usual one. */
    public static final class Setup {
        private final Map<String, String> settings;
        private final List<Feature> features = new ArrayList<>(Features.ALL);
        private VirtualTime time = new VirtualTime();
        private @Nullable MemoryStore store;
        private long heapBytes = Runtime.getRuntime().maxMemory();
        private HttpTuning tuning = PATIENT;
        private boolean inRealTime;
        private boolean onDisk;
        private Map<String, String> variables = Map.of();
        private Optional<Path> file = Optional.empty();

        private TestEnvironment.@Nullable Simulation simulation;

        private Setup(Map<String, String> settings) {
            this.settings = settings;
        }

        /** Uses a clock that other nodes may share. */
        public Setup on(VirtualTime shared) {
            time = shared;
            return this;
        }

        public Setup store(MemoryStore shared) {
            store = shared;
            return this;
        }

        /** Uses the heap budget of another heap than that of this process. */
        public Setup heap(long bytes) {
            heapBytes = bytes;
            return this;
        }

        public Setup variables(String... environment) {
            variables = settings(environment);
            return this;
        }

        public Setup file(Path config) {
            file = Optional.of(config);
            return this;
        }

        public Setup tuning(HttpTuning other) {
            tuning = other;
            return this;
        }

        public Setup feature(Feature more) {
            features.add(more);
            return this;
        }

        /** Lets the test replicate in place of the node. */
        public Setup peers(Feature instead) {
            features.replaceAll(feature -> feature instanceof PeersFeature ? instead : feature);
            return this;
        }

        /** Uses real clocks, and the Raft store on disk. */
        public Setup inRealTime() {
            inRealTime = true;
            return this;
        }

        /** Uses the Raft store on disk in virtual time. Once it has an entry, it has limits of real time. */
        public Setup onDisk() {
            onDisk = true;
            return this;
        }

        /** Sends the messages for peers into a simulated network, and takes all random numbers from the seed. */
        Setup simulated(PeerTransport network, long seed, @Nullable Supplier<VirtualNode.Link> remoteLink) {
            simulation = new TestEnvironment.Simulation(network, new Random(seed), remoteLink);
            return this;
        }

        public LocalNode start() {
            return new LocalNode(this);
        }
    }

    public LocalNode(String... settings) {
        this(with(settings));
    }

    /** Starts a node with additional resources, which may complete their responses on the given threads. */
    public LocalNode(Function<Executor, List<?>> more, String... settings) {
        this(with(settings)
                .feature(
                        node -> Feature.Part.of(more.apply(node.http().workers().executor(WorkerPool.RESPONSES)))));
    }

    /** Lets the test replicate as a Eureka server, although the node has no {@code eureka-peers} to call. */
    public LocalNode trustingEurekaServers() {
        trustsEurekaServers = true;
        return this;
    }

    @SuppressWarnings("this-escape") // the parts read only fields of this class
    protected LocalNode(Setup setup) {
        Map<String, String> settings = new TreeMap<>(DEFAULTS);
        settings.putAll(setup.inRealTime ? Map.of() : VIRTUAL_DEFAULTS);
        if (!setup.settings.containsKey("data-dir")) {
            // Nodes of other tests have the same directory.
            settings.putAll(Map.of("remember", "false", "proxies.restart-grace", "0s"));
        }
        settings.putAll(setup.settings);
        time = setup.time;
        store = setup.store == null ? new MemoryStore("steered", time) : setup.store;
        List<Feature> features = new ArrayList<>(setup.features);
        features.add(context -> state);
        features.add(context -> new Feature.Part() {
            @Override
            public ClusterReport addTo(ClusterReport report) {
                return Objects.requireNonNullElse(cluster, report);
            }

            @Override
            public boolean trusts(EurekaPeerRequests.Sender sender) {
                return trustsEurekaServers;
            }
        });
        PatientEnvironment environment = setup.inRealTime
                ? new PatientEnvironment(setup.tuning)
                : new TestEnvironment(
                        time, setup.heapBytes, setup.tuning, setup.onDisk ? null : store, setup.simulation);

        resolver = environment.dns();
        ports = environment.ports;
        node = new Node(
                Config.resolve(Features.keys(features), setup.file, setup.variables, settings), environment, features);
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

    public static Setup with(String... settings) {
        return with(settings(settings));
    }

    public static Setup with(Map<String, String> settings) {
        return new Setup(settings);
    }

    public static LocalNode inRealTime(String... settings) {
        return inRealTime(settings(settings));
    }

    public static LocalNode inRealTime(Map<String, String> settings) {
        return with(settings).inRealTime().start();
    }

    /** Starts a node with all features on: each has a key {@code NAME.enabled} or {@code NAME.port}, or is always on. */
    public static LocalNode withEveryFeature() {
        Map<String, String> switches = new TreeMap<>();
        for (Feature feature : Features.ALL) {
            for (Key<?> key : feature.keys()) {
                if (key.name().matches("[^.]+[.](enabled|port)")) {
                    switches.put(key.name(), key.name().endsWith("port") ? "0" : "true");
                }
            }
        }
        ServerSocket remote = silentServer();
        switches.put("remotes", "silent=http://127.0.0.1:" + remote.getLocalPort());
        return with(switches)
                .feature(context -> new Feature.Part() {
                    @Override
                    public void close() {
                        try {
                            remote.close();
                        } catch (IOException failed) {
                            throw new UncheckedIOException(failed);
                        }
                    }
                })
                .start();
    }

    private static ServerSocket silentServer() {
        try {
            return new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    public static LocalNode withoutLane() {
        return of(Map.of(), false);
    }

    public static LocalNode of(Map<String, String> settings, boolean withLane) {
        return with(settings).tuning(PATIENT.withFastLane(withLane)).start();
    }

    public static LocalNode withHeap(long heapBytes, String... settings) {
        return with(settings).heap(heapBytes).start();
    }

    /** Returns settings by their keys. */
    public static Map<String, String> settings(String... settings) {
        Map<String, String> read = new TreeMap<>();
        for (String setting : settings) {
            String[] parts = setting.split("=", 2);
            read.put(parts[0], parts[1]);
        }
        return read;
    }

    /** The service URL to configure in Eureka clients. */
    public String serviceUrl() {
        return url() + "/eureka/";
    }

    public void register(RegisteredInstance... instances) {
        for (RegisteredInstance instance : instances) {
            registry.apply(new Change.Register(instance, null), Caller.NODE);
        }
    }

    public @Nullable LiveInstance find(String app, String id) {
        return registry.registered(new InstanceKey(app, id));
    }

    public boolean isReadyAndLinked() {
        return node.notReadyBecause().isEmpty()
                && node.isSynchronized()
                && node.report().missing().isEmpty();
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

    /**
     * Stops all loops of this node while the clock goes on. Its ports still answer. In a cluster, use
     * {@link VirtualNode#pause}.
     */
    public void pause() {
        isPaused = true;
        ((TestEnvironment) node.environment()).pause();
    }

    /** Runs all tasks and timers that came due in the pause. */
    public void resume() {
        isPaused = false;
        ((TestEnvironment) node.environment()).resume();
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
            replica.peering().runLocked(parts -> parts.streams.receive(other, new PeerRequest.Batch(List.of(summary))));
            pass(Duration.ofSeconds(1));
        }
    }

    public InstanceKey register(String app, String id) {
        return register(instance(app, id));
    }

    public InstanceKey register(Instance instance) {
        register(Instances.registered(instance));
        return instance.key();
    }

    /** Registers an instance as a persistent entry. */
    public InstanceKey persist(Instance instance) {
        putJson("/api/v1/instances/" + instance.key() + "?ephemeral=false", InstanceBody.of(instance))
                .expect(200);
        return instance.key();
    }

    /** Stores an entry as a restore does, so also one whose health check cannot run. */
    public void restore(Instance instance) {
        Outcome outcome = registry.apply(new Change.Restore(instance, null, Precondition.NONE), Caller.NODE);
        time.passUntil(outcome.settled()::isDone);
    }

    /** Sets the result of a health check, after the first round of the checks, which removes those of unchecked entries. */
    public void healthStatus(InstanceKey key, InstanceStatus status) {
        pass(Duration.ZERO);
        replica.entryKeys().note(key, status);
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
    public LiveInstance stored(InstanceKey key) {
        return Objects.requireNonNull(registry.registered(key), key::toString);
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
        // After a failed test, the stop would wait minutes for the paused loops.
        if (isPaused) {
            resume();
        }
        node.close();
        time.throwFailures();
    }
}
