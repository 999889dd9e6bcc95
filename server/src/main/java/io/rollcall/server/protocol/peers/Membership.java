package io.rollcall.server.protocol.peers;

import io.rollcall.client.loop.Loop;
import io.rollcall.client.settings.Settings;
import io.rollcall.replication.PeerReplicator;
import io.rollcall.replication.ReplicatorSettings;
import io.rollcall.replication.peer.ClusterView;
import io.rollcall.replication.peer.PeerAddress;
import io.rollcall.replication.peer.PeerReply;
import io.rollcall.replication.peer.PeerTransport;
import io.rollcall.replication.replica.Replica;
import io.rollcall.replication.wire.PeerAnswer;
import io.rollcall.replication.wire.PeerRequest;
import io.rollcall.server.cluster.ClusterReport;
import io.rollcall.server.cluster.PeerQuestions;
import io.rollcall.server.cluster.Peers;
import io.rollcall.server.feature.Feature;
import io.rollcall.server.feature.NodeContext;
import io.rollcall.server.platform.Environment;
import io.rollcall.server.platform.access.AccessControl;
import io.rollcall.server.platform.access.SecretDigests;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.discovery.AddressForm;
import io.rollcall.server.platform.discovery.Discovery;
import io.rollcall.server.platform.discovery.JdkDns;
import io.rollcall.server.platform.discovery.Lookup;
import io.rollcall.server.platform.http.NotReadyReason;
import io.rollcall.server.platform.http.NotReadyReason.Cause;
import io.rollcall.server.platform.http.outgoing.PeerHttpClient;
import io.rollcall.server.platform.measurement.Metric;
import io.rollcall.server.platform.measurement.MetricPage;
import io.rollcall.server.platform.measurement.TimeHistogram;
import io.rollcall.server.platform.memory.HeapBudget;
import io.rollcall.server.platform.tls.TlsFiles;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Connects a node to its peers: discovery, transport, replication and authentication. Idle without peers. */
final class Membership implements Feature.Part, Peers {
    private static final Logger log = LoggerFactory.getLogger(Membership.class);

    /** What becomes of writes that only this node had when it stopped. */
    private static final String REPAIR =
            "clients register again at their next heartbeat, and deregistered instances expire";

    /** A waiting write takes about 200 bytes, so the lane of a slow peer takes at most a fortieth of the heap. */
    private static final int HEAP_BYTES_PER_OUTBOX_WRITE = 8_192;

    private static final Duration REPORT_WAIT = Duration.ofSeconds(1);

    private static final Set<ClusterView.Link> UNHEARD =
            EnumSet.of(ClusterView.Link.NEW, ClusterView.Link.DOWN, ClusterView.Link.ONE_WAY);

    private final TimeHistogram acknowledgements = new TimeHistogram();
    private final NodeContext node;
    private final Environment environment;
    private final Loop loop;
    private final Config config;
    private final List<byte[]> secrets;
    private final Replica replica;
    private final PeerReplicator replicator;
    private final PeerQuestions questions;
    private final Discovery discovery;
    private final @Nullable PeerGate gate;
    private final AtomicBoolean begun = new AtomicBoolean();

    private volatile boolean hasBegunWithoutAddress;

    Membership(NodeContext node) {
        this.node = node;
        environment = node.environment();
        loop = environment.loop("peers");
        config = node.config();
        replica = node.core().replica();
        TlsFiles tls = node.tls();
        ClusterSecret secret =
                config.get(Keys.CLUSTER_SECRET_FILE).map(ClusterSecret::read).orElse(null);
        secrets = secret == null ? List.of() : secret.all();
        AccessControl access = node.access();
        if (secret != null && access != null) {
            access.credentials().useClusterSecrets(secrets);
        }
        replicator = new PeerReplicator(
                replica,
                transport(secret, tls),
                loop,
                new SplittableRandom(environment.random().nextLong()),
                settings(config, node.budget()),
                node.deliveries()::watching,
                acknowledgements::add);
        questions =
                new PeerQuestions((inquiry, whenAll) -> replicator.askAll(inquiry, PeerAnswer.Insight.class, whenAll));
        replicator.onInquiry(questions::dispatch);
        Lookup lookup =
                new Lookup(new JdkDns(), AddressForm.NODE, tls.outgoing().isPresent() ? "https" : "http");
        discovery = new Discovery(
                config.get(Keys.PEERS), lookup, () -> environment.loop("peer-lookups"), this::peersChanged);
        gate = secret == null ? null : new PeerGate(secret, environment.random(), loop::nanos);
        if (!config.get(Keys.PEERS).isEmpty()) {
            replica.peering().synced(false);
        }
    }

    private static ReplicatorSettings settings(Config config, HeapBudget budget) {
        ReplicatorSettings settings = config.get(ReplicatorSettings.class);
        int outboxBound = (int) Math.min(settings.outboxBound(), budget.heapBytes() / HEAP_BYTES_PER_OUTBOX_WRITE);
        return Settings.with(settings, "outboxBound", outboxBound);
    }

    private PeerTransport transport(@Nullable ClusterSecret secret, TlsFiles tls) {
        if (secret == null) {
            return environment.peerTransport((to, kind, request, whenDone) ->
                    whenDone.accept(new PeerReply.Failed("this node has no --cluster-secret-file")));
        }
        HttpPeerTransport signed = new HttpPeerTransport(
                new PeerHttpClient(environment, loop, tls.outgoing()),
                secret,
                replica::self,
                environment.random(),
                HttpPeerTransport.MAX_ANSWER_BYTES);
        return environment.peerTransport(signed);
    }

    @Override
    public List<?> routes() {
        return List.of(new PeerResource(gate, replicator::answer));
    }

    /** Starts replication once the address of a peer is known, or after the synchronization timeout. */
    @Override
    public void start() {
        discovery.start();
        if (config.get(Keys.PEERS).isEmpty()) {
            begin();
            return;
        }
        startAloneAfter(config.get(ReplicatorSettings.class).syncTimeout());
    }

    private void startAloneAfter(Duration patience) {
        loop.after(patience, () -> {
            if (!begun.get() && replicator.leaveClientsToCallers()) {
                startAloneAfter(patience);
            } else if (begun.compareAndSet(false, true)) {
                log.warn(
                        "the setting 'peers' led to no address within {} s, so this node starts alone; check it",
                        patience.toSeconds());
                hasBegunWithoutAddress = true;
                replica.peering().synced(true);
                replicator.start();
            }
        });
    }

    private void peersChanged(Set<PeerAddress> peers) {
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

    @Override
    public Map<String, String> digests(String topic, String text) {
        return SecretDigests.of(topic, text, secrets);
    }

    @Override
    public Optional<Peers> peers() {
        return Optional.of(this);
    }

    @Override
    public ClusterView view() {
        return replicator.view();
    }

    @Override
    public void ask(PeerRequest.DeliveryQuery query, Consumer<Map<String, Optional<PeerAnswer.Watching>>> whenAll) {
        replicator.askAll(query, PeerAnswer.Watching.class, whenAll);
    }

    @Override
    public PeerQuestions questions() {
        return questions;
    }

    @Override
    public boolean areSilentSinceStart() {
        return (hasBegunWithoutAddress || replicator.hasSyncTimedOut()) && !replicator.hasPulled();
    }

    @Override
    public Optional<String> copiedFrom() {
        return replicator.copiedFrom();
    }

    @Override
    public ClusterReport addTo(ClusterReport report) {
        CountDownLatch refreshed = new CountDownLatch(1);
        replicator.refreshView(refreshed::countDown);
        try {
            if (!refreshed.await(environment.realLimit(REPORT_WAIT).toMillis(), TimeUnit.MILLISECONDS)) {
                log.debug("the loop of the peers is busy, so the report shows the links of its last round");
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        return report.withPeers(
                        view(), discovery.states(), config.setting(Keys.PEERS).source())
                .withCounters(gate == null ? Map.of() : gate.counters());
    }

    @Override
    public void metrics(MetricPage page) {
        new ClusterMetrics(node.peers().view()).read(page);
        page.declared("registry_propagation_seconds").add(acknowledgements, "peer_acked");
        if (gate != null) {
            Metric failures = page.declared("registry_auth_failures_total");
            for (PeerRefusal why : PeerRefusal.values()) {
                failures.add(gate.refused(why), "peer_" + why.name().toLowerCase(Locale.ROOT));
            }
        }
    }

    @Override
    public boolean mayBeRead() {
        return replica.isSynced();
    }

    @Override
    public List<NotReadyReason> notReadyBecause() {
        String detail = replicator.notReadyBecause();
        if (detail.isEmpty()) {
            return List.of();
        }
        if (replica.fenced().isPresent()) {
            return List.of(
                    new NotReadyReason(Cause.SAME_NAME, detail, "the setting 'name' of both processes", Map.of()));
        }
        if (replica.isSynced()) {
            String hint = "the setting 'peers' of the other nodes, which must lead to this one";
            return List.of(new NotReadyReason(Cause.UNREACHABLE, detail, hint, missing()));
        }
        String hint = view().peers().stream().anyMatch(peer -> peer.cause() == PeerReply.Cause.OLDER_RELEASE)
                ? "the release of these peers; this node waits while they run"
                : "these peers and the setting 'peers'; after sync.timeout, this node goes on without them,"
                        + " unless several of them call it";
        return List.of(new NotReadyReason(Cause.FIRST_SYNC, detail, hint, missing()));
    }

    /**
     * Returns the peers that do not answer or do not reach this node, and the entries of {@code peers} that name none,
     * each with the last failure.
     */
    private Map<String, String> missing() {
        Map<String, String> missing = discovery.withoutPeers();
        view().peers().stream()
                .filter(peer -> UNHEARD.contains(peer.link()))
                .forEach(peer -> missing.put(peer.address().address(), peer.detail()));
        return missing;
    }

    /** Closes once the reachable peers have received every acknowledged write, or after the grace period. */
    @Override
    public void close() {
        discovery.stop();
        Duration patience = config.get(Keys.SHUTDOWN_GRACE);
        try {
            CompletableFuture<Integer> ended = new CompletableFuture<>();
            replicator.finish(patience, ended::complete);
            int left = ended.get(patience.toMillis() + 1_000, TimeUnit.MILLISECONDS);
            if (left > 0) {
                log.warn("a peer did not acknowledge {} writes within {} s; {}", left, patience.toSeconds(), REPAIR);
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException failed) {
            log.warn(
                    "peers did not confirm the last writes of this node within {} s; {}", patience.toSeconds(), REPAIR);
        }
    }
}
