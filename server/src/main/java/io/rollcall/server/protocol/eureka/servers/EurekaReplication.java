package io.rollcall.server.protocol.eureka.servers;

import io.rollcall.client.loop.Loop;
import io.rollcall.client.tls.TrustedFile;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.ReplicatorSettings;
import io.rollcall.replication.eureka.EurekaPeerSettings;
import io.rollcall.replication.eureka.EurekaPeerView;
import io.rollcall.replication.eureka.EurekaPeers;
import io.rollcall.replication.peer.PeerAddress;
import io.rollcall.server.cluster.ClusterReport;
import io.rollcall.server.cluster.EurekaReport;
import io.rollcall.server.feature.Feature;
import io.rollcall.server.feature.NodeContext;
import io.rollcall.server.platform.Environment;
import io.rollcall.server.platform.access.AuditLog;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.CredentialsFile;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.discovery.AddressForm;
import io.rollcall.server.platform.discovery.Discovery;
import io.rollcall.server.platform.discovery.JdkDns;
import io.rollcall.server.platform.discovery.Lookup;
import io.rollcall.server.platform.discovery.PeerHosts;
import io.rollcall.server.platform.http.NotReadyReason;
import io.rollcall.server.platform.measurement.MetricPage;
import io.rollcall.server.platform.tls.TlsFiles;
import io.rollcall.server.registry.EurekaPeerRequests.Sender;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Wires replication with the configured Eureka servers. Without any, it does nothing. */
public final class EurekaReplication implements Feature.Part {
    private static final Logger log = LoggerFactory.getLogger(EurekaReplication.class);

    private static final Duration BETWEEN_LOOKUPS = Duration.ofSeconds(10);
    private static final Duration LAST_SEND_TIMEOUT = Duration.ofSeconds(1);

    private final NodeContext node;
    private final List<?> routes;
    private final AuditLog audit;
    private final Loop loop;
    private final Loop lookups;
    private final Config config;
    private final Optional<String> credentials;
    private final Optional<TrustedFile> trusted;
    private final EurekaPeers peers;
    private final Discovery discovery;
    private final InetAddress bind;
    private final EurekaTrust trust;
    /** All configured peers at the last look-up. Used only on the {@code lookups} loop. */
    private Set<PeerAddress> named = Set.of();

    private volatile Set<PeerAddress> selves = Set.of();
    private volatile boolean begun;
    /** Stays true, so that a Eureka server that appears later does not stop the reads of a ready node. */
    private volatile boolean wasSynchronized;

    /**
     * Creates the replication, which begins with {@link #start}.
     *
     * @param routes the resources of the Eureka API
     */
    public EurekaReplication(NodeContext node, List<?> routes, AuditLog audit) {
        Environment environment = node.environment();
        this.node = node;
        this.routes = routes;
        this.audit = audit;
        this.config = node.config();
        this.loop = environment.loop("eureka-peers");
        this.lookups = environment.loop("eureka-lookups");
        this.credentials = config.get(Keys.EUREKA_PEERS_CREDENTIALS)
                .map(file -> CredentialsFile.read(Keys.EUREKA_PEERS_CREDENTIALS.name(), file));
        this.trusted = TlsFiles.trusted(config, Keys.EUREKA_PEERS_CERTIFICATES);
        trusted.ifPresent(file -> node.certificates().follow(Keys.EUREKA_PEERS_CERTIFICATES, file::inUse));
        this.bind = config.bindAddress();
        this.peers = new EurekaPeers(
                node.core().replica(),
                environment.eurekaTransport(new HttpEurekaTransport(
                        environment,
                        loop,
                        trusted.map(TrustedFile::context),
                        node.reader().eureka()::entity,
                        credentials,
                        isConfigured() ? ownAddress(bind) : "")),
                loop,
                new SplittableRandom(environment.random().nextLong()),
                new EurekaPeerSettings(
                        config.get(Keys.EUREKA_PEERS_DELAY),
                        EurekaPeerSettings.DEFAULT.bound(),
                        config.get(Keys.LIMIT_INSTANCES)));
        Lookup lookup = new Lookup(new JdkDns(), AddressForm.EUREKA, "http");
        this.discovery = new Discovery(
                config.get(Keys.EUREKA_PEERS), lookup, () -> environment.loop("eureka-source"), this::named);
        this.trust = new EurekaTrust();
        trust.update(List.of(), credentials.stream().toList());
    }

    /**
     * Returns the bind address, or the local host's address if the node listens on all interfaces. May wait for DNS.
     */
    private static String ownAddress(InetAddress bind) {
        try {
            return (bind.isAnyLocalAddress() ? InetAddress.getLocalHost() : bind).getHostAddress();
        } catch (UnknownHostException unnamed) {
            return bind.getHostAddress();
        }
    }

    private boolean isConfigured() {
        return !config.get(Keys.EUREKA_PEERS).isEmpty();
    }

    @Override
    public List<?> routes() {
        return routes;
    }

    @Override
    public void start() {
        if (!isConfigured()) {
            return;
        }
        peers.start();
        discovery.start();
        trusted.ifPresent(file -> file.watch(loop, node.environment().threads("eureka-files-io", 1)));
        lookups.after(BETWEEN_LOOKUPS, this::lookAgain);
        Duration patience = config.get(ReplicatorSettings.class).syncTimeout();
        loop.after(patience, () -> {
            wasSynchronized = true;
            if (begun && !peers.haveCompared() && selves.size() < named().size()) {
                log.warn(
                        "no Eureka server could be read within {} s, so this node starts without; check eureka-peers",
                        patience.toSeconds());
            }
        });
    }

    private List<PeerAddress> named() {
        return discovery.states().stream()
                .flatMap(state -> state.peers().stream())
                .distinct()
                .toList();
    }

    private void named(Set<PeerAddress> all) {
        lookups.execute(() -> {
            named = all;
            lookUp();
        });
    }

    private void lookAgain() {
        lookups.after(BETWEEN_LOOKUPS, this::lookAgain);
        lookUp();
    }

    private void lookUp() {
        PeerHosts hosts = new PeerHosts(node.environment().hosts(), named, bind);
        Set<PeerAddress> others = new TreeSet<>();
        Set<PeerAddress> own = new TreeSet<>();
        named.forEach(peer -> (hosts.isSelf(peer, node.port()) ? own : others).add(peer));
        List<String> secrets = new ArrayList<>(credentials.stream().toList());
        others.forEach(peer -> peer.userInfo().ifPresent(secrets::add));
        trust.update(hosts.of(others), secrets);
        if (!own.isEmpty() && !own.equals(selves)) {
            log.info("eureka-peers: {} leads to this node itself and is left out", own);
        }
        selves = own;
        peers.peers(others);
        begun = true;
    }

    @Override
    public boolean trusts(Sender sender) {
        return trust.test(sender);
    }

    /** Whether a Eureka server's registry was read, none was needed, or {@code sync.timeout} is over. */
    @Override
    public boolean mayBeRead() {
        if (!wasSynchronized
                && (!isConfigured() || peers.haveCompared() || (begun && selves.size() == named().size()))) {
            wasSynchronized = true;
        }
        return wasSynchronized;
    }

    @Override
    public boolean hasCopied(Namespace namespace) {
        return namespace.isPublic() && isConfigured() && peers.haveCompared();
    }

    @Override
    public List<NotReadyReason> notReadyBecause() {
        return mayBeRead()
                ? List.of()
                : List.of(new NotReadyReason(
                        NotReadyReason.Cause.EUREKA_SERVERS,
                        "this node has not read yet what the Eureka servers beside it know",
                        "these servers and eureka-peers; after sync.timeout, this node goes on without them",
                        missing()));
    }

    /** Returns the Eureka servers, and the entries of {@code eureka-peers} without any, each with the last failure. */
    private Map<String, String> missing() {
        Map<String, String> missing = discovery.withoutPeers();
        peers.views()
                .forEach(peer ->
                        missing.put(peer.address().address(), peer.comparison().failure()));
        return missing;
    }

    @Override
    public ClusterReport addTo(ClusterReport report) {
        return report.with(report());
    }

    @Override
    public void metrics(MetricPage page) {
        new EurekaMetrics(report()).read(page);
    }

    private EurekaReport report() {
        List<EurekaPeerView> views = new ArrayList<>(peers.views());
        selves.forEach(self -> views.add(EurekaPeerView.self(self)));
        return new EurekaReport(
                views,
                discovery.states(),
                config.setting(Keys.EUREKA_PEERS).source(),
                peers.droppedChanges(),
                node.registry().eurekaPeers().totals(),
                audit.lastRefusedBatch(),
                node.core().replica().leases().renewedOnlyByEurekaPeers());
    }

    /** Sends the last changes, for one second at most, and stops. */
    @Override
    public void close() {
        discovery.stop();
        if (begun) {
            CountDownLatch sent = new CountDownLatch(1);
            peers.finish(sent::countDown);
            try {
                if (!sent.await(LAST_SEND_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                    log.warn("the last changes of clients could not be sent to every Eureka server");
                }
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
            }
        }
        peers.stop();
    }
}
