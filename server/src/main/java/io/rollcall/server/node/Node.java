package io.rollcall.server.node;

import io.rollcall.client.tls.CertificateNames;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.peer.ClusterView;
import io.rollcall.server.api.http.ProblemMapper;
import io.rollcall.server.cluster.ClusterReport;
import io.rollcall.server.cluster.Peers;
import io.rollcall.server.cluster.StartSequence;
import io.rollcall.server.cluster.settings.IneffectiveSetting;
import io.rollcall.server.cluster.settings.SharedValue;
import io.rollcall.server.feature.Feature;
import io.rollcall.server.outages.OutageFile;
import io.rollcall.server.platform.Environment;
import io.rollcall.server.platform.access.AccessControl;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.InvalidConfigException;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.discovery.AddressFile;
import io.rollcall.server.platform.http.HttpServer;
import io.rollcall.server.platform.http.NotReadyReason;
import io.rollcall.server.platform.http.route.Route;
import io.rollcall.server.platform.issuers.Issuers;
import io.rollcall.server.platform.measurement.MetricPage;
import io.rollcall.server.platform.tls.TlsReport;
import io.rollcall.server.registry.EurekaPeerRequests.Sender;
import io.rollcall.server.registry.RegistryCore;
import java.io.IOException;
import java.net.BindException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One registry server: a {@link RegistryCore}, the store of persistent entries, an HTTP port and the {@link Feature}s. */
public final class Node extends NodeServices implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Node.class);

    private final List<Feature> features;
    /** The part of each feature, in the same order. */
    private final List<Feature.Part> parts;

    private final Peers peers;
    private final StartSequence sequence;
    private final Restart restart;
    private final Referral referral;
    private final Readiness readiness;
    private final IneffectiveSettings settings;
    private final HttpServer server;
    private final AtomicBoolean closed = new AtomicBoolean();

    /**
     * Creates a node that does not listen yet. It opens the features that are on; one of them must have the peers.
     *
     * @throws InvalidConfigException if a feature rejects the configuration, or a file that it names is unusable
     */
    public Node(Config config, Environment environment, List<Feature> features) {
        super(validated(config, features), environment);
        this.features = Features.on(features, config);
        parts = this.features.stream().map(feature -> feature.open(this)).toList();
        peers = parts.stream()
                .flatMap(part -> part.peers().stream())
                .findFirst()
                .orElseThrow();
        deliveryPeers.answerWith(deliveries);
        pollers.answerPeers();
        receipts.answerPeers();
        liveness.answerPeers();
        settings = new IneffectiveSettings(this, parts, peers);
        settings.exchange().answerPeers();
        maintenance.load();
        sequence = new StartSequence(peers, !config.get(Keys.PEERS).isEmpty(), listLoop);
        restart = new Restart(this, parts, listLoop);
        restart.loadSoon();
        referral = new Referral(this, persistence, clockLoop);
        readiness = new Readiness(parts, persistence, restart, referral, sequence, shortage, environment.wall());
        core.registry().lateWrites().refuseWhile(this::mayLackRegistrations);
        List<Object> endpoints = new ArrayList<>(List.of(new ProblemMapper()));
        parts.forEach(part -> endpoints.addAll(part.routes()));
        server = http.mainServer(endpoints, core.watches()::end);
    }

    private static Config validated(Config config, List<Feature> features) {
        Features.validate(features, config);
        checkStorage(config);
        return config;
    }

    /**
     * Checks the settings of the Raft store and the data directory, as the start does. Changes nothing.
     *
     * @throws InvalidConfigException if a node in this working directory would not start with them
     */
    public static void checkStorage(Config config) {
        RaftConfig.settings(config);
        new SettingsOnDisk(config).requireOwnData();
    }

    @Override
    void flushList() {
        restart.flushList();
    }

    /**
     * Starts the node. It answers requests when this method returns. After a failure, the node is closed.
     *
     * @throws IOException if the node cannot listen on an address now; the message says what to do
     * @throws InvalidConfigException if this process can never listen on that address
     */
    public void start() throws IOException {
        try {
            restart.load();
            liveness.startProbes(this::isSynchronized);
            listen();
            if (config.get(Keys.REMEMBER)) {
                new AddressFile(
                                config.nodeFile("addresses"),
                                environment.hosts(),
                                config.bindAddress(),
                                environment.wall(),
                                unsaved)
                        .start(environment.loop("address-file"));
            }
            persistence.start(peers, port());
            clock.start();
            runStartSequence();
            // Only now: if another process has this address, a second node must not speak to peers under the same name.
            for (int i = 0; i < parts.size(); i++) {
                start(features.get(i), parts.get(i));
            }
            grace.writeMarkers(unsaved);
            referral.start();
        } catch (IOException | RuntimeException failed) {
            close();
            throw failed;
        }
        tls.watch(environment.loop("certificates"));
        // The check of the certificates has its own loop, because it may wait for DNS.
        certificates.start(environment.loop("certificate-warnings"));
        readiness.started();
    }

    private void runStartSequence() {
        Optional<OutageFile> outageFile = config.get(Keys.REMEMBER)
                ? Optional.of(new OutageFile(
                        config.nodeFile("outages"), environment.wall(), environment.loop("outage-file"), unsaved))
                : Optional.empty();
        outages.start(this::isSynchronized, standing, liveness.holds(), outageFile, sequence);
        liveness.holds().start();
        maintenance.cluster().addTo(sequence);
        pollers.addTo(sequence);
        restart.addTo(sequence);
        sequence.run(restart::hasRecords, this::hasCopiedAll, restart::beginReads);
    }

    private void listen() throws IOException {
        issuers.ifPresent(Issuers::start);
        Optional.ofNullable(access()).ifPresent(AccessControl::start);
        try {
            server.start();
        } catch (IOException failed) {
            throw HttpAddress.explained(config, failed);
        }
    }

    private void start(Feature feature, Feature.Part part) throws IOException {
        try {
            part.start();
        } catch (BindException failed) {
            throw Features.explained(feature, config, failed);
        }
    }

    /** Logs from now on what only the operator of a server needs: when the node is ready, and what its store lacks. */
    public void logForOperator() {
        persistence.warnOfFirstWrite();
        settings.warnOfOtherData();
        readiness.watch();
    }

    @Override
    void check() {
        core.publisher().expireChanges();
        core.watches().callers().trim();
        core.reader().trim();
        shortage.check();

        Persistence.Condition entries = persistence.condition();
        ClusterView view = peers.view();
        if (!config.get(Keys.PEERS).isEmpty()) {
            deliveryPeers.check(view);
            settings.exchange().check(view);
            if (isSynchronized()) {
                standing.check(view, entries.staleBecause());
            }
        }

        if (mayBeRead()) {
            pollers.check(view);
        }
        liveness.check(view);
        maintenance.cluster().check(view);
        referral.check(entries);
        readiness.check(entries);
        recompressor.check();
    }

    private boolean mayLackRegistrations() {
        return pauses.isRecovering() || !isSynchronized() || standing.mayBeCutOff();
    }

    @Override
    boolean trusts(Sender sender) {
        return parts.stream().anyMatch(part -> part.trusts(sender));
    }

    @Override
    public ClusterReport report() {
        ClusterReport report = ClusterReport.alone(core.replica().self())
                .with(new TlsReport(
                        tls.identity()
                                .map(files -> CertificateNames.of(files.chain().get(0))),
                        certificates.raftEnd(),
                        certificates.current()))
                .withCounters(core.entries().counters())
                .withCounters(http.connections().counters());
        for (Feature.Part part : parts) {
            report = part.addTo(report);
        }
        return report;
    }

    @Override
    public List<IneffectiveSetting> notInEffect(Predicate<Namespace> mayRead) {
        return settings.list(mayRead);
    }

    @Override
    public Map<String, SharedValue> sharedSettings() {
        return settings.exchange().own();
    }

    @Override
    public void metrics(MetricPage page) {
        parts.forEach(part -> part.metrics(page));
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
        return isSynchronized() && !referral.refusesLists();
    }

    @Override
    public boolean isSynchronized() {
        return restart.isSettled() && hasCopiedAll();
    }

    /** Whether the node has what other servers and its Raft log can give it, or has waited for that long enough. */
    private boolean hasCopiedAll() {
        // Each read passes here, so the loop creates no iterator.
        for (int i = 0; i < parts.size(); i++) {
            if (!parts.get(i).mayBeRead()) {
                return false;
            }
        }
        return !core.replica().shortfall().isSinceFirstSync() && persistence.mayBeRead() && sequence.hasAnswers();
    }

    /** Returns the part of a feature that is on, for example to ask for its port. */
    public <P extends Feature.Part> P part(Class<P> type) {
        return parts.stream()
                .filter(type::isInstance)
                .map(type::cast)
                .findFirst()
                .orElseThrow();
    }

    /** The routes of the main port. */
    public List<Route> routes() {
        return server.routes();
    }

    @Override
    public int port() {
        return server.port();
    }

    @Override
    public Peers peers() {
        return peers;
    }

    /** Stops accepting requests, completes those in flight, and closes all parts in the reverse order of their start. */
    @Override
    public void close() {
        if (closed.getAndSet(true)) {
            return;
        }
        readiness.stopping();
        List<Feature.Part> lastFirst = new ArrayList<>(parts);
        Collections.reverse(lastFirst);
        lastFirst.forEach(part -> evenIfItFails(part::stopping));
        recompressor.close();
        evenIfItFails(server::close);
        evenIfItFails(pollers::close);
        lastFirst.forEach(part -> evenIfItFails(part::close));
        evenIfItFails(restart::close);
        evenIfItFails(liveness::close);
        evenIfItFails(persistence::close);
        http.workers().close();
        http.connections().close();
        environment.close();
    }

    /** A failure of one part must not keep the peers from getting the last writes, or the store from closing. */
    private static void evenIfItFails(Runnable step) {
        try {
            step.run();
        } catch (RuntimeException failed) {
            log.error("a part of this node failed to stop; the others stop all the same", failed);
        }
    }
}
