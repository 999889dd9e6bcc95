package io.rollcall.server.cli.doctor;

import io.rollcall.client.tls.TrustedFile;
import io.rollcall.replication.peer.PeerAddress;
import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.cli.remote.ClockReading;
import io.rollcall.server.cli.remote.RegistryAddress;
import io.rollcall.server.cli.remote.RegistryHttp;
import io.rollcall.server.feature.Finding;
import io.rollcall.server.node.Features;
import io.rollcall.server.platform.Environment;
import io.rollcall.server.platform.SystemEnvironment;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.InvalidConfigException;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.discovery.AddressForm;
import io.rollcall.server.platform.discovery.Dns;
import io.rollcall.server.platform.discovery.JdkDns;
import io.rollcall.server.platform.discovery.Lookup;
import io.rollcall.server.platform.discovery.PeerHosts;
import io.rollcall.server.platform.discovery.PeerSource;
import io.rollcall.server.platform.http.outgoing.PeerHttpClient;
import io.rollcall.server.platform.memory.ProcessMemory;
import io.rollcall.server.platform.tls.TlsFiles;
import io.rollcall.server.protocol.peers.ClusterSecret;
import io.rollcall.server.protocol.peers.PeerGreeting;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import javax.net.ssl.SSLContext;

/**
 * Runs all checks of a configuration and its cluster.
 *
 * @param random cryptographically secure
 */
public record Doctor(Config config, InstantSource wall, RandomGenerator random) {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** Checks what the configuration says, this machine, and the nodes that {@code peers} names. Blocks. */
    public List<Finding> examineConfig() {
        Dns dns = new JdkDns();
        List<Finding> found = new ArrayList<>();
        found.addAll(new FileCheck(config).run());
        found.addAll(new AddressCheck(config).run());
        found.addAll(new EffectCheck(config).run());
        found.addAll(new IssuerCheck(config).run());
        found.addAll(new PortCheck(config).run());
        Features.on(Features.ALL, config).forEach(feature -> found.addAll(feature.examine(config)));
        found.addAll(new NameCheck(config, dns).run());
        ProcessMemory memory = ProcessMemory.current();
        found.addAll(new MemoryCheck(config, memory.heapBytes(), memory.totalBytes()).run());
        Set<PeerAddress> peers = peers(dns, found);
        List<PeerAddress> selves = selves(peers);
        List<String> ownHosts = selves.stream()
                .map(self -> NamedHost.of(URI.create(self.address())).host())
                .toList();
        found.addAll(new CertificateCheck(config, wall, ownHosts).run());
        if (!peers.isEmpty() && selves.isEmpty()) {
            found.add(Finding.note(
                    "The setting 'peers' does not name this node. That is fine if the other nodes name it."));
        }
        peers.removeAll(selves);
        found.addAll(examine(peers));
        found.addAll(examineEurekaServers());
        return found;
    }

    /** Compares the answers and clocks of running nodes. */
    List<Finding> examineNodes(ClusterCheck cluster, List<ClockReading> clocks) {
        List<Finding> found = new ArrayList<>(cluster.run());
        found.addAll(new MemberCheck(config, cluster.nodes()).run());

        found.addAll(new ClockCheck(config, clocks).run());
        return found;
    }

    private Set<PeerAddress> peers(Dns dns, List<Finding> found) {
        String scheme = config.get(Keys.TLS_TRUSTED_FILE).isPresent() ? "https" : "http";
        Lookup lookup = new Lookup(dns, AddressForm.NODE, scheme);
        Set<PeerAddress> peers = new TreeSet<>();
        for (PeerSource source : config.get(Keys.PEERS)) {
            try {
                peers.addAll(lookup.peers(source));
            } catch (IOException failed) {
                if (NamedHost.of(source).isEmpty()) {
                    found.add(Finding.problem(
                            "peers: no node is known from " + source.entry() + ": " + failed.getMessage(),
                            new ConfigLine(config).now(Keys.PEERS)));
                }
            }
        }
        return peers;
    }

    private List<PeerAddress> selves(Set<PeerAddress> peers) {
        try (Environment environment = new SystemEnvironment()) {
            PeerHosts hosts = new PeerHosts(environment.hosts(), peers, InetAddress.getByName(config.get(Keys.BIND)));
            return peers.stream()
                    .filter(peer -> hosts.isSelf(peer, config.get(Keys.PORT)))
                    .toList();
        } catch (UnknownHostException unknown) {
            throw new InvalidConfigException("bind: '" + config.get(Keys.BIND) + "' is not known as an address");
        }
    }

    private List<Finding> examineEurekaServers() {
        try {
            Optional<SSLContext> tls =
                    TlsFiles.trusted(config, Keys.EUREKA_PEERS_CERTIFICATES).map(TrustedFile::context);
            Set<PeerAddress> servers = new TreeSet<>();
            for (PeerSource source : config.get(Keys.EUREKA_PEERS)) {
                if (source instanceof PeerSource.Fixed fixed) {
                    servers.add(fixed.address());
                }
            }
            servers.removeAll(selves(servers));
            return new EurekaServerCheck(config, List.copyOf(servers), new RegistryHttp(TIMEOUT, TIMEOUT, tls)).run();
        } catch (InvalidConfigException reported) {
            return List.of();
        }
    }

    /** Asks the other nodes, unless this one could not speak to them: {@link FileCheck} has reported that. */
    private List<Finding> examine(Set<PeerAddress> others) {
        TlsFiles tls;
        Optional<ClusterSecret> secret;
        try {
            tls = TlsFiles.open(config);
            secret = config.get(Keys.CLUSTER_SECRET_FILE).map(ClusterSecret::read);
        } catch (InvalidConfigException reported) {
            return List.of();
        }
        if (secret.isEmpty()) {
            return List.of();
        }
        List<Finding> found = new ArrayList<>();
        try (Environment environment = new SystemEnvironment()) {
            PeerHttpClient http = new PeerHttpClient(environment, environment.loop("greetings"), tls.outgoing());
            PeerGreeting greeting = new PeerGreeting(http, secret.get(), config.get(Keys.NAME), random);
            found.addAll(askAtOnce(others, environment, other -> new PeerCheck(config, other, greeting).run()));
            RegistryHttp probes = new RegistryHttp(TIMEOUT, TIMEOUT, tls.outgoing());
            List<ClockReading> clocks = new ArrayList<>(List.of(new ClockReading("this machine", Duration.ZERO)));
            clocks.addAll(askAtOnce(others, environment, other -> clock(other, probes)));
            found.addAll(new ClockCheck(config, clocks).run());
        }
        return Collections.unmodifiableList(found);
    }

    /** Asks each peer on its own thread, so that the timeouts of hung peers do not add up. */
    static <T> List<T> askAtOnce(
            Set<PeerAddress> peers, Environment environment, Function<PeerAddress, List<T>> question) {
        ExecutorService threads = environment.threadPerTask("doctor-peer");
        List<CompletableFuture<List<T>>> answers = peers.stream()
                .map(peer -> CompletableFuture.supplyAsync(() -> question.apply(peer), threads))
                .toList();
        threads.shutdown();
        return answers.stream().flatMap(answer -> answer.join().stream()).toList();
    }

    private List<ClockReading> clock(PeerAddress other, RegistryHttp http) {
        try {
            return List.of(ClockReading.of(http, RegistryAddress.parse(Keys.PEERS.name(), other.address()), wall));
        } catch (CommandFailedException reported) {
            // PeerCheck says why there is no answer.
            return List.of();
        }
    }
}
