package io.rollcall.server.protocol.dns;

import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.measurement.MetricPage;
import io.rollcall.server.protocol.Feature;
import io.rollcall.server.protocol.NodeContext;
import io.rollcall.server.registry.routing.RestartGrace;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.DatagramChannel;
import java.nio.channels.ServerSocketChannel;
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

    /** A free port of TCP may be in use for UDP. */
    private static final int FREE_PORT_ATTEMPTS = 20;

    private final NodeContext node;
    private final Config config;
    private final RestartGrace grace;
    private final ServiceZone zone;
    private final DnsMetrics metrics = new DnsMetrics();
    private volatile @Nullable Listening listening;

    private record Sockets(ServerSocketChannel tcp, DatagramChannel udp) {}

    private record Listening(DatagramChannel udp, TcpListener tcp, int port, CompletableFuture<Void> ended) {}

    private DnsServer(NodeContext node) {
        this.node = node;
        this.config = node.config();
        this.grace = new RestartGrace(config, "dns", "dns", node.environment()::nanos);
        this.zone = new ServiceZone(
                new Domain(config.get(DnsFeature.DOMAIN), config.get(DnsFeature.TTL)),
                DnsFeature.shownNamespaces(config),
                node.reader(),
                node.core().watches().pollers(),
                node::mayBeRead,
                grace);
    }

    /** The return type keeps the JVM from loading this class when it verifies {@link DnsFeature}. */
    static Feature.Part of(NodeContext node) {
        return new DnsServer(node);
    }

    @Override
    public void start() throws IOException {
        InetAddress address = DnsFeature.address(config);
        Sockets sockets = bind(address, config.get(DnsFeature.PORT).orElseThrow());
        TcpListener tcp = new TcpListener(
                sockets.tcp,
                responder(Transport.TCP),
                node.budget(),
                metrics,
                node.environment()::nanos,
                config.get(DnsFeature.CONNECTIONS));
        grace.start();
        Executor threads = node.environment().threads("dns", 2);
        CompletableFuture<Void> ended = CompletableFuture.allOf(
                run(tcp, threads), run(new UdpListener(sockets.udp, responder(Transport.UDP)), threads));
        listening = new Listening(sockets.udp, tcp, sockets.udp.socket().getLocalPort(), ended);
        log.info(
                "DNS answers at {} port {} for *.service.{}, without a login, to clients from: {}",
                address.getHostAddress(),
                port(),
                config.get(DnsFeature.DOMAIN),
                config.shown(DnsFeature.ALLOW));
    }

    private static CompletableFuture<Void> run(Runnable listener, Executor threads) {
        return CompletableFuture.runAsync(listener, threads).exceptionally(fault -> {
            log.error("DNS has stopped on a fault of this server; please report it, and restart this node", fault);
            return null;
        });
    }

    private static Sockets bind(InetAddress address, int port) throws IOException {
        for (int attempt = 1; ; attempt++) {
            ServerSocketChannel tcp = ServerSocketChannel.open();
            DatagramChannel udp = DatagramChannel.open();
            try {
                tcp.bind(new InetSocketAddress(address, port), 1_024);
                udp.bind(new InetSocketAddress(address, tcp.socket().getLocalPort()));
                udp.setOption(StandardSocketOptions.SO_RCVBUF, RECEIVE_BUFFER);
                return new Sockets(tcp, udp);
            } catch (IOException failed) {
                close(tcp);
                close(udp);
                if (!(failed instanceof BindException) || port != 0 || attempt == FREE_PORT_ATTEMPTS) {
                    throw failed;
                }
            }
        }
    }

    Responder responder(Transport transport) {
        SplittableRandom random =
                new SplittableRandom(node.environment().random().nextLong());
        return new Responder(transport, zone, config.get(DnsFeature.ALLOW), metrics, random);
    }

    /** The port for UDP and TCP; 0 before the start. */
    public int port() {
        Listening now = listening;
        return now == null ? 0 : now.port;
    }

    @Override
    public void metrics(MetricPage page) {
        metrics.read(page);
    }

    /** The port is free when this method returns. */
    @Override
    public void close() {
        Listening now = listening;
        if (now != null) {
            now.tcp.stop();
            close(now.udp);
            now.ended.join();
        }
    }

    private static void close(Closeable socket) {
        try {
            socket.close();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
