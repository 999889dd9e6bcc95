package io.rollcall.server.node;

import io.rollcall.client.loop.Loop;
import io.rollcall.replication.record.NodeId;
import io.rollcall.server.cluster.DeliveryPeers;
import io.rollcall.server.cluster.OwnStanding;
import io.rollcall.server.cluster.PollerExchange;
import io.rollcall.server.cluster.ReceiptRelay;
import io.rollcall.server.feature.NodeContext;
import io.rollcall.server.liveness.ClusterLiveness;
import io.rollcall.server.liveness.HoldFile;
import io.rollcall.server.maintenance.Maintenance;
import io.rollcall.server.outages.Outages;
import io.rollcall.server.platform.Environment;
import io.rollcall.server.platform.Pauses;
import io.rollcall.server.platform.access.AccessControl;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.discovery.PeerHosts;
import io.rollcall.server.platform.files.UnsavedFiles;
import io.rollcall.server.platform.http.AbandonedWrites;
import io.rollcall.server.platform.http.HttpPorts;
import io.rollcall.server.platform.http.connections.Connections;
import io.rollcall.server.platform.http.connections.HandshakeQueue;
import io.rollcall.server.platform.http.route.RequestTimes;
import io.rollcall.server.platform.http.workers.Workers;
import io.rollcall.server.platform.issuers.Issuers;
import io.rollcall.server.platform.tls.CertificateWarnings;
import io.rollcall.server.platform.tls.TlsFiles;
import io.rollcall.server.registry.EurekaPeerRequests.Sender;
import io.rollcall.server.registry.RegistryCore;
import io.rollcall.server.registry.read.IdleRecompressor;
import io.rollcall.server.registry.restart.RestartGrace;
import io.rollcall.server.registry.watch.DeliveryTracker;
import io.rollcall.server.registry.watch.WatchHub;
import java.util.Optional;
import java.util.Set;

/**
 * The services of a {@link Node} that exist before its features open, so that the features can use them. The
 * constructor only passes on the methods of the subclass, and must not call them.
 */
abstract class NodeServices implements NodeContext {
    final Config config;
    final Environment environment;
    final NodeClock clock;
    final Pauses pauses;
    final RegistryCore core;
    final DeliveryTracker deliveries;
    final DeliveryPeers deliveryPeers;
    final PollerExchange pollers;
    final ReceiptRelay receipts;
    final OwnStanding standing;
    final TlsFiles tls;
    final Optional<Issuers> issuers;
    final CertificateWarnings certificates;
    final HttpPorts http;
    final Persistence persistence;
    final HeapShortage shortage;
    final IdleRecompressor recompressor;
    final UnsavedFiles unsaved = new UnsavedFiles();
    final RestartGrace grace;
    final ClusterLiveness liveness;
    final Outages outages;
    final Maintenance maintenance;
    final Loop clockLoop;
    final Loop listLoop;

    NodeServices(Config config, Environment environment) {
        this.config = config;
        this.environment = environment;
        clockLoop = environment.loop("registry-clock");
        Loop entryLoop = environment.loop("persistent-entries");
        Loop watchLoop = environment.loop("watches");
        core = RegistryCore.create(
                config,
                new NodeId(config.get(Keys.NAME), environment.wall().millis()),
                new RegistryCore.Inputs(
                        environment.wall(),
                        environment::nanos,
                        environment.random(),
                        entryLoop,
                        watchLoop,
                        environment.watchInterval(WatchHub.ROUND_INTERVAL),
                        environment.heapBytes()),
                this::trusts,
                this::mayBeRead);
        outages = new Outages(core, config, environment.wall(), this::peers);
        pauses = new Pauses(environment::nanos);
        clock = new NodeClock(clockLoop, core.replica().expiry(), pauses, this::check);
        standing = new OwnStanding(core::announce);
        receipts = new ReceiptRelay(core.watches().receipts(), this::peers, watchLoop);
        listLoop = environment.loop("last-list");
        pollers = new PollerExchange(config, core.watches().pollers(), this::peers, listLoop, unsaved);
        deliveryPeers = new DeliveryPeers(this::peers, pollers, environment::nanos);
        deliveries = new DeliveryTracker(
                core.watches(),
                core.source(),
                deliveryPeers,
                watchLoop,
                environment.random().nextLong());
        recompressor = new IdleRecompressor(core.reader().eureka(), environment.loop("quiet-view"));
        shortage = new HeapShortage(core.budget(), core.replica().shortfall());
        persistence = new Persistence(config, environment, core, entryLoop);
        tls = TlsFiles.open(config);
        certificates = new CertificateWarnings(config, environment.wall(), this::ownHosts);
        certificates.follow(Keys.TLS_CERTIFICATES_FILE, tls::chain);
        certificates.follow(Keys.TLS_TRUSTED_FILE, tls::authorities);
        tls.clientAuthorities().ifPresent(file -> certificates.follow(Keys.TLS_CLIENT_TRUSTED_FILE, file::inUse));
        certificates.follow(
                Keys.RAFT_CERTIFICATES_FILE, () -> persistence.certificates().chain());
        certificates.follow(
                Keys.RAFT_TRUSTED_FILE, () -> persistence.certificates().authorities());
        issuers = Issuers.open(config, environment, unsaved);
        http = new HttpPorts(
                config,
                environment.httpTuning(),
                new RequestTimes(),
                new Connections(
                        config,
                        tls,
                        new HandshakeQueue(
                                environment,
                                () -> issuers.filter(Issuers::isBehind).isPresent())),
                core.budget(),
                new Workers(config),
                this,
                new AbandonedWrites(pauses, environment::nanos),
                config.get(Keys.ACCESS_FILE)
                        .map(file -> AccessControl.open(
                                file,
                                config,
                                environment,
                                app -> reader().isOwnOrLent(app),
                                core.budget(),
                                issuers.orElse(null)))
                        .orElse(null));

        AccessControl access = http.access();
        if (access != null) {
            core.registry().permissions().enforce(access);
        }

        grace = new RestartGrace(config, environment::nanos);
        Optional<HoldFile> holdFile = config.get(Keys.REMEMBER)
                ? Optional.of(new HoldFile(config.nodeFile("holds"), this::flushList))
                : Optional.empty();
        liveness = new ClusterLiveness(core, config, environment, this::peers, standing, pauses, holdFile, unsaved);
        maintenance = new Maintenance(core, config, environment, this::peers, deliveries, liveness.signs(), unsaved);
    }

    /** Runs all periodic checks once a second, so that they share one wake-up, store status and cluster view. */
    abstract void check();

    abstract boolean trusts(Sender sender);

    abstract void flushList();

    /** The hosts by which the key {@code peers} calls this node. Blocks. */
    private Set<String> ownHosts() {
        return PeerHosts.ownHosts(environment.hosts(), report().sources(), config.bindAddress(), port());
    }

    @Override
    public Config config() {
        return config;
    }

    @Override
    public Environment environment() {
        return environment;
    }

    @Override
    public RegistryCore core() {
        return core;
    }

    @Override
    public DeliveryTracker deliveries() {
        return deliveries;
    }

    @Override
    public ReceiptRelay receipts() {
        return receipts;
    }

    @Override
    public OwnStanding standing() {
        return standing;
    }

    @Override
    public Optional<Issuers> issuers() {
        return issuers;
    }

    @Override
    public TlsFiles tls() {
        return tls;
    }

    @Override
    public CertificateWarnings certificates() {
        return certificates;
    }

    @Override
    public HttpPorts http() {
        return http;
    }

    @Override
    public RestartGrace grace() {
        return grace;
    }

    @Override
    public ClusterLiveness liveness() {
        return liveness;
    }

    @Override
    public Outages outages() {
        return outages;
    }

    @Override
    public Maintenance maintenance() {
        return maintenance;
    }

    @Override
    public UnsavedFiles unsavedFiles() {
        return unsaved;
    }
}
