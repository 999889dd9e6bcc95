package io.rollcall.server.protocol.eureka.servers;

import io.rollcall.client.loop.ThreadLoop;
import io.rollcall.client.tls.CertificatesInUse;
import io.rollcall.client.tls.TrustedFile;
import io.rollcall.replication.LiveInstance;
import io.rollcall.replication.Replica;
import io.rollcall.replication.eureka.EurekaPeerView;
import io.rollcall.replication.eureka.EurekaPeers;
import io.rollcall.replication.eureka.EurekaSettings;
import io.rollcall.replication.peer.PeerAddress;
import io.rollcall.replication.peer.ReplicatorSettings;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.CredentialsFile;
import io.rollcall.server.platform.config.InvalidConfigException;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.discovery.AddressForm;
import io.rollcall.server.platform.discovery.Discovery;
import io.rollcall.server.platform.discovery.JdkDns;
import io.rollcall.server.platform.discovery.PeerHosts;
import io.rollcall.server.platform.tls.TlsFiles;
import io.rollcall.server.protocol.EurekaReport;
import io.rollcall.server.protocol.peers.PeerHttpClient;
import io.rollcall.server.registry.Caller;
import io.rollcall.server.registry.EurekaPeerRequests;
import io.rollcall.server.registry.history.ChangeAuthor;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.net.http.HttpClient;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Wires replication with the configured Eureka servers. Without any, it does nothing. */
public final class EurekaReplication implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(EurekaReplication.class);

    private static final Duration BETWEEN_LOOKUPS = Duration.ofSeconds(10);
    private static final Duration LAST_SEND_TIMEOUT = Duration.ofSeconds(1);

    private final ThreadLoop loop = new ThreadLoop("eureka-peers");
    private final ThreadLoop lookups = new ThreadLoop("eureka-lookups");
    private final ExecutorService io = PeerHttpClient.threads("eureka-io", 2);
    private final ExecutorService reading = PeerHttpClient.threads("eureka-reading", 1);
    private final Config config;
    private final IntSupplier ownPort;
    private final Optional<String> credentials;
    private final Optional<TrustedFile> trusted;
    private final EurekaPeers peers;
    private final Discovery discovery;
    private final PeerHosts hosts;
    private final EurekaTrust trust;
    /** All configured peers at the last look-up. Used only on the {@code lookups} loop. */
    private Set<PeerAddress> named = Set.of();

    private volatile Set<PeerAddress> selves = Set.of();
    private volatile boolean begun;
    private volatile boolean timedOut;

    /** @param ownPort port on which this node listens; called only after {@link #start()} */
    public EurekaReplication(
            Config config, Replica replica, Function<LiveInstance, byte[]> entity, IntSupplier ownPort) {
        this.config = config;
        this.ownPort = ownPort;
        this.credentials = config.get(Keys.EUREKA_PEERS_CREDENTIALS)
                .map(file -> CredentialsFile.read(Keys.EUREKA_PEERS_CREDENTIALS.name(), file));
        HttpClient.Builder http = PeerHttpClient.settings(io);
        this.trusted = TlsFiles.trusted(config, Keys.EUREKA_PEERS_CERTIFICATES);
        trusted.ifPresent(file -> http.sslContext(file.context()));
        InetAddress bind = bind(config);
        this.peers = new EurekaPeers(
                replica,
                new HttpEurekaTransport(
                        PeerHttpClient.lazily(http), io, reading, loop, entity, credentials, ownAddress(bind)),
                loop,
                new SplittableRandom(new SecureRandom().nextLong()),
                EurekaSettings.DEFAULT.with(config.get(Keys.EUREKA_PEERS_DELAY), config.get(Keys.LIMIT_INSTANCES)));
        this.discovery =
                new Discovery(config.get(Keys.EUREKA_PEERS), AddressForm.EUREKA, new JdkDns(), lookups, this::named);
        this.hosts = new PeerHosts(bind);
        this.trust = new EurekaTrust(config.isLoopback());
        trust.update(List.of(), credentials.stream().toList());
    }

    private static InetAddress bind(Config config) {
        try {
            return InetAddress.getByName(config.get(Keys.BIND));
        } catch (UnknownHostException unknown) {
            throw new InvalidConfigException("bind: '" + config.get(Keys.BIND) + "' is not known as an address");
        }
    }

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

    public void start() {
        if (!isConfigured()) {
            return;
        }
        loop.execute(() -> ChangeAuthor.always("a Eureka server"));
        peers.start();
        discovery.start();
        trusted.ifPresent(file -> file.watch(lookups, lookups::execute));
        lookups.after(BETWEEN_LOOKUPS, this::lookAgain);
        Duration patience = config.get(ReplicatorSettings.class).syncTimeout();
        loop.after(patience, () -> {
            timedOut = true;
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
        hosts.lookUp(named);
        Set<PeerAddress> others = new TreeSet<>();
        Set<PeerAddress> own = new TreeSet<>();
        named.forEach(peer -> (hosts.isSelf(peer, ownPort.getAsInt()) ? own : others).add(peer));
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

    public Predicate<Caller> trust() {
        return trust;
    }

    /** The CAs that this node accepts from Eureka servers now; empty if it trusts those of Java. */
    public CertificatesInUse authorities() {
        return trusted.map(TrustedFile::inUse).orElse(CertificatesInUse.NONE);
    }

    /** Whether a Eureka server's registry was read, none is needed, or {@code sync.timeout} is over. */
    public boolean isSynchronized() {
        return !isConfigured() || timedOut || peers.haveCompared() || (begun && selves.size() == named().size());
    }

    /** Returns the Eureka servers, and the entries of {@code eureka-peers} without any, each with the last failure. */
    public Map<String, String> missing() {
        Map<String, String> missing = discovery.withoutPeers();
        peers.views()
                .forEach(peer ->
                        missing.put(peer.address().address(), peer.comparison().failure()));
        return missing;
    }

    public EurekaReport report(EurekaPeerRequests.Totals received) {
        List<EurekaPeerView> views = new ArrayList<>(peers.views());
        selves.forEach(self -> views.add(EurekaPeerView.self(self)));
        return new EurekaReport(
                views,
                discovery.states(),
                config.setting(Keys.EUREKA_PEERS).source(),
                peers.droppedChanges(),
                received,
                peers.knownOnlyThroughThem());
    }

    /** Sends the last changes, for one second at most, and stops. */
    @Override
    public void close() {
        discovery.stop();
        lookups.close();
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
        loop.close();
        io.shutdown();
        reading.shutdown();
    }
}
