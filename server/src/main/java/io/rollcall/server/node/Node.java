package io.rollcall.server.node;

import io.rollcall.client.loop.ThreadLoop;
import io.rollcall.client.tls.CertificatesInUse;
import io.rollcall.raft.MemberCertificates;
import io.rollcall.raft.PersistentStore;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.wire.PeerAnswer;
import io.rollcall.replication.wire.PeerRequest;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.InvalidConfigException;
import io.rollcall.server.platform.config.Key;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.http.HttpServer;
import io.rollcall.server.platform.http.NodeState;
import io.rollcall.server.platform.http.NotReadyReason;
import io.rollcall.server.platform.http.connections.Connections;
import io.rollcall.server.platform.measurement.TimeHistogram;
import io.rollcall.server.platform.tls.CertificateNames;
import io.rollcall.server.platform.tls.CertificateWarnings;
import io.rollcall.server.platform.tls.TlsFiles;
import io.rollcall.server.platform.tls.TlsReport;
import io.rollcall.server.protocol.ClusterReport;
import io.rollcall.server.protocol.eureka.StatusReport;
import io.rollcall.server.protocol.eureka.servers.EurekaReplication;
import io.rollcall.server.protocol.peers.Membership;
import io.rollcall.server.registry.Caller;
import io.rollcall.server.registry.Registry;
import io.rollcall.server.registry.RegistryCore;
import io.rollcall.server.registry.view.IdleRecompressor;
import io.rollcall.server.registry.watch.DeliveryTracker;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One registry server: a {@link RegistryCore} with an HTTP server, the replication with other nodes and Eureka servers,
 * and the store of persistent entries.
 */
public final class Node implements NodeState, AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Node.class);

    /** Interval between clock ticks. A lease ends at most slightly more than this after it expires. */
    private static final Duration TICK = Duration.ofMillis(200);

    private static final int TICKS_A_SECOND = 5;

    private final ThreadLoop clock = new ThreadLoop("registry-clock");
    private final ThreadLoop entryLoop = new ThreadLoop("persistent-entries");
    private final ThreadLoop watchLoop = new ThreadLoop("watches");
    private final ThreadLoop quietLoop = new ThreadLoop("quiet-view");
    private final ThreadLoop fileLoop = new ThreadLoop("certificates");
    private final InstantSource wall = InstantSource.system();
    private final Config config;
    private final WarmUp warmUp;
    private final RegistryCore core;
    private final TlsFiles tls;
    private final Connections connections;
    private final CertificateWarnings warnings;
    private final IdleRecompressor quiet;
    private final EurekaReplication eureka;
    private final Membership membership;
    private final Persistence persistence;
    private final HeapShortage shortage;
    private final Readiness readiness;
    private final HttpServer door;
    private long ticks;

    public Node(Config config) {
        this(config, WarmUp.NONE);
    }

    public Node(Config config, WarmUp warmUp) {
        this.config = config;
        this.warmUp = warmUp;
        SecureRandom random = new SecureRandom();
        core = RegistryCore.create(
                config,
                new NodeId(config.get(Keys.NAME), wall.millis()),
                new RegistryCore.Environment(wall, clock::nanos, random, entryLoop, watchLoop),
                this::isEurekaPeer,
                this::mayBeRead);
        quiet = new IdleRecompressor(core.reader(), quietLoop);
        tls = TlsFiles.open(config);
        connections = new Connections(config, tls);
        eureka = new EurekaReplication(config, core.replica(), core.reader()::entity, this::port);
        persistence = new Persistence(config, core, entryLoop);
        DeliveryTracker deliveries =
                new DeliveryTracker(core.watches(), core.source(), this::queryDelivery, watchLoop, random.nextLong());
        membership = new Membership(config, tls, core.replica(), core.budget(), deliveries::watching);
        warnings = new CertificateWarnings(config, wall, () -> membership.ownHosts(port()), certificatesInUse());
        TimeHistogram acknowledgements = new TimeHistogram();
        membership.replicator().onAcknowledged(acknowledgements::add);
        shortage = new HeapShortage(core.budget(), core.replica().shortfall());
        readiness = new Readiness(membership, persistence, warmUp, eureka, shortage, wall);
        door = ApiServer.create(
                config,
                connections,
                core,
                deliveries,
                wall,
                new StatusReport(config, core.replica().self(), membership, this::port, clock::nanos, clock.nanos())
                        ::status,
                this,
                this::clusterReport,
                acknowledgements,
                membership.gate(),
                membership.replicator()::answer,
                // To measure the effect of the fast lane.
                !"off".equals(System.getProperty("rollcall.lane")),
                responses -> List.of());
    }

    private void queryDelivery(
            PeerRequest.DeliveryQuery query, Consumer<Map<String, Optional<PeerAnswer.Watching>>> whenAll) {
        membership.replicator().queryDelivery(query, whenAll);
    }

    private boolean isEurekaPeer(Caller caller) {
        return eureka.trust().test(caller);
    }

    private Map<Key<Optional<Path>>, Supplier<CertificatesInUse>> certificatesInUse() {
        Supplier<MemberCertificates> raft =
                () -> Optional.ofNullable(core.entries().store())
                        .map(PersistentStore::certificates)
                        .orElse(MemberCertificates.NONE);
        return Map.of(
                Keys.TLS_CERTIFICATES_FILE, tls::chain,
                Keys.TLS_TRUSTED_FILE, tls::authorities,
                Keys.RAFT_CERTIFICATES_FILE, () -> raft.get().chain(),
                Keys.RAFT_TRUSTED_FILE, () -> raft.get().authorities(),
                Keys.EUREKA_PEERS_CERTIFICATES, eureka::authorities);
    }

    private ClusterReport clusterReport() {
        Map<String, Long> counters = new TreeMap<>(core.entries().counters());
        counters.putAll(connections.counters());
        TlsReport certificates = new TlsReport(
                tls.identity().map(files -> CertificateNames.of(files.chain().get(0))),
                warnings.raftEnd(),
                warnings.current());
        return membership.report(eureka.report(core.registry().eurekaPeers().totals()), counters, certificates);
    }

    @Override
    public List<NotReadyReason> notReadyBecause() {
        return readiness.reasons();
    }

    @Override
    public List<NotReadyReason> reservations() {
        return readiness.reservations();
    }

    @Override
    public boolean mayBeRead() {
        return core.replica().isSynced()
                && !core.replica().shortfall().isSinceFirstSync()
                && eureka.isSynchronized()
                && persistence.mayBeRead();
    }

    /**
     * Starts the node. It answers requests when this method returns.
     *
     * @throws IOException if the node cannot listen on its address now
     * @throws InvalidConfigException if this process can never listen on that address
     */
    public void start() throws IOException {
        membership.prepare();
        try {
            door.start();
        } catch (IOException failed) {
            Optional<String> wrongKey = HttpAddress.wrongKey(config, failed);
            if (wrongKey.isPresent()) {
                close();
                throw new InvalidConfigException(wrongKey.get());
            }
            throw failed;
        }
        persistence.start(wall, membership::ready, this::urlOf);
        if (warmUp != WarmUp.NONE) {
            // The node that a warm-up starts has no warm-up itself. It stores nothing, and serves no clients.
            persistence.warnOfFirstWrite();
            readiness.watch(clock);
        }
        // The first tick sets the start time, so that the time of the start does not count as a pause of the process.
        core.replica().tick();
        clock.after(TICK, this::tick);
        // Must follow the start of the HTTP server. If another process already has this address, a second node must not
        // send messages to peers under the same name.
        membership.start();
        eureka.start();
        quiet.start();
        tls.watch(fileLoop);
        warnings.start(fileLoop);
        if (warmUp.isWanted()) {
            warmUp.start(clock, this::mayBeRead);
            persistence.warmUpLater();
        }
        readiness.started();
    }

    /** The URL of a node for the commands that messages recommend. The peers may not name this node. */
    private Optional<String> urlOf(String node) {
        boolean isSelf = node.equals(config.get(Keys.NAME));
        return membership
                .urlOf(node)
                .or(() -> isSelf ? Optional.of(HttpAddress.url(config, port())) : Optional.empty());
    }

    private void tick() {
        try {
            Duration stoodStill = core.replica().tick();
            if (!stoodStill.isZero()) {
                log.warn(
                        "this process stood still for {} ms, and extended all leases by that time. If this happens often,"
                                + " give it more memory (-Xmx) or CPU time",
                        stoodStill.toMillis());
            }
            if (++ticks % TICKS_A_SECOND == 0) {
                core.publisher().expireChanges();
                core.reader().trim();
                shortage.check();
            }
        } finally {
            clock.after(TICK, this::tick);
        }
    }

    public int port() {
        return door.port();
    }

    /** Stops accepting requests, completes those in flight, and closes all parts. */
    @Override
    public void close() {
        readiness.stopping();
        warmUp.close();
        quiet.close();
        quietLoop.close();
        fileLoop.close();
        door.close();
        eureka.close();
        persistence.close();
        membership.close();
        entryLoop.close();
        watchLoop.close();
        clock.close();
    }

    public Registry registry() {
        return core.registry();
    }

    public Config config() {
        return config;
    }
}
