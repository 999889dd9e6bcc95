package io.rollcall.server.protocol.dns;

import io.rollcall.client.loop.Loop;
import io.rollcall.server.cluster.settings.IneffectiveSetting;
import io.rollcall.server.feature.Feature;
import io.rollcall.server.feature.NodeContext;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.http.NotReadyReason;
import io.rollcall.server.platform.measurement.MetricPage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The DNS server of a node: one port for UDP and TCP, with one thread for each. */
public final class DnsServer implements Feature.Part {

    /** nginx asks for the address of each instance at once: 2,000 datagrams for 1,000 instances. */
    static final int RECEIVE_BUFFER = 4 << 20;

    private static final Logger log = LoggerFactory.getLogger(DnsServer.class);

    private static final Duration POLL = Duration.ofMillis(50);
    private static final Duration RETRY = Duration.ofSeconds(10);

    private final NodeContext node;
    private final Config config;
    private final Loop loop;
    private final ServiceZone zone;
    private final WaitingQueries waiting;
    private final DnsMetrics metrics = new DnsMetrics();

    /** These two change under the lock of this object. */
    private volatile @Nullable DnsPort port;

    private volatile @Nullable Listening listening;

    private volatile boolean bindsAll;

    private record Listening(TcpListener tcp, CompletableFuture<Void> ended) {}

    private DnsServer(NodeContext node) {
        this.node = node;
        this.config = node.config();
        this.loop = node.environment().loop("dns-timers");
        this.waiting = new WaitingQueries(node.budget(), metrics);
        Domain domain = new Domain(config.get(DnsFeature.DOMAIN), config.get(DnsFeature.TTL));
        node.core().watches().pollers().expectCaching(domain.ttl());
        this.zone = new ServiceZone(node, domain, new HostAddresses(node, domain, loop, metrics), this::addressFor);
    }

    /** The return type keeps the JVM from loading this class when it verifies {@link DnsFeature}. */
    static Feature.Part of(NodeContext node) {
        return new DnsServer(node);
    }

    @Override
    public List<IneffectiveSetting> notInEffect() {
        return bindsAll
                ? WildcardBind.finding(config.get(Keys.NAME), WildcardBind.ownAddresses()).stream()
                        .toList()
                : List.of();
    }

    private InetAddress addressFor(InetAddress client) {
        DnsPort bound = port;
        return bound == null ? InetAddress.getLoopbackAddress() : bound.addressFor(client);
    }

    /** CoreDNS passes SERVFAIL on to its clients, but asks the next node if a port is closed. */
    @Override
    public synchronized void start() throws IOException {
        InetAddress address = DnsFeature.address(config);
        bindsAll = address.isAnyLocalAddress();
        DnsPort bound = DnsPort.bind(address, config.get(DnsFeature.PORT).orElseThrow());
        port = bound;
        if (config.get(Keys.PEERS).isEmpty() || node.mayBeRead()) {
            listen(bound);
        } else {
            bound.refuseDatagrams();
            log.info("DNS port {} stays closed until this node has the registry", bound.number());
            loop.after(POLL, this::listenWhenReadable);
        }
    }

    private synchronized void listenWhenReadable() {
        DnsPort bound = port;
        if (bound == null) {
            return;
        }
        if (!node.mayBeRead()) {
            loop.after(POLL, this::listenWhenReadable);
            return;
        }
        try {
            listen(bound);
        } catch (IOException failed) {
            log.error(
                    "cannot listen on DNS port {} ({}); has another program taken it? This node tries again",
                    bound.number(),
                    failed.toString());
            loop.after(RETRY, this::listenWhenReadable);
        }
    }

    private void listen(DnsPort bound) throws IOException {
        TcpListener tcp = new TcpListener(node, bound.openTcp(), responder(Transport.TCP), waiting, metrics);
        UdpListener udp =
                new UdpListener(bound.openUdp(), responder(Transport.UDP), waiting, loop, responder(Transport.UDP));
        Executor threads = node.environment().threads("dns", 2);
        listening = new Listening(tcp, CompletableFuture.allOf(run(tcp, threads), run(udp, threads)));
        log.info(
                "DNS responds at {} port {} for *.service.{}, without authentication, to clients from: {}",
                DnsFeature.address(config).getHostAddress(),
                bound.number(),
                config.get(DnsFeature.DOMAIN),
                config.shown(DnsFeature.ALLOW));
    }

    /** While the node refuses reads, it has a better reason. */
    @Override
    public List<NotReadyReason> notReadyBecause() {
        return listening == null && port != null && node.mayBeRead()
                ? List.of(new NotReadyReason(
                        NotReadyReason.Cause.STARTING,
                        "this node is opening its DNS port",
                        "its log, if that lasts",
                        Map.of()))
                : List.of();
    }

    private static CompletableFuture<Void> run(Runnable listener, Executor threads) {
        return CompletableFuture.runAsync(listener, threads).exceptionally(fault -> {
            log.error("DNS has stopped on a fault of this server; please report it, and restart this node", fault);
            return null;
        });
    }

    Responder responder(Transport transport) {
        SplittableRandom random =
                new SplittableRandom(node.environment().random().nextLong());
        return new Responder(
                transport, zone, config.get(DnsFeature.ALLOW), metrics, new ResponseWriter(transport, random));
    }

    /** The port for UDP and TCP; 0 before the start. */
    public int port() {
        DnsPort bound = port;
        return bound == null ? 0 : bound.number();
    }

    @Override
    public void metrics(MetricPage page) {
        metrics.read(page);
    }

    /** The port is free when this method returns. */
    @Override
    public synchronized void close() {
        DnsPort bound = port;
        Listening now = listening;
        port = null;
        if (now != null) {
            now.tcp.stop();
        }
        if (bound != null) {
            try {
                bound.close();
            } catch (IOException failed) {
                throw new UncheckedIOException(failed);
            }
        }
        if (now != null) {
            now.ended.join();
        }
    }
}
