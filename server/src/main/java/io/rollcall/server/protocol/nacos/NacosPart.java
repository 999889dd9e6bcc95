package io.rollcall.server.protocol.nacos;

import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import io.grpc.netty.shaded.io.netty.util.concurrent.DefaultThreadFactory;
import io.rollcall.client.loop.Loop;
import io.rollcall.client.model.Port;
import io.rollcall.server.api.http.ProblemMapper;
import io.rollcall.server.cluster.ClusterReport;
import io.rollcall.server.feature.Feature;
import io.rollcall.server.feature.NodeContext;
import io.rollcall.server.platform.Environment;
import io.rollcall.server.platform.access.AccessControl;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.http.HttpServer;
import io.rollcall.server.platform.measurement.Metric;
import io.rollcall.server.platform.measurement.MetricPage;
import io.rollcall.server.protocol.nacos.config.NoConfig;
import io.rollcall.server.protocol.nacos.grpc.ClientMoves;
import io.rollcall.server.protocol.nacos.grpc.GrpcPort;
import io.rollcall.server.protocol.nacos.grpc.GrpcRequests;
import io.rollcall.server.protocol.nacos.grpc.GrpcSessions;
import io.rollcall.server.protocol.nacos.http.InstanceListResource;
import io.rollcall.server.protocol.nacos.http.InstanceResource;
import io.rollcall.server.protocol.nacos.http.LoginResource;
import io.rollcall.server.protocol.nacos.http.NamingCalls;
import io.rollcall.server.protocol.nacos.http.NoConfigResource;
import io.rollcall.server.protocol.nacos.http.ProbeResource;
import io.rollcall.server.protocol.nacos.http.PrometheusResource;
import io.rollcall.server.protocol.nacos.http.ServiceListResource;
import io.rollcall.server.protocol.nacos.http.ServiceResource;
import io.rollcall.server.protocol.nacos.http.UdpPush;
import io.rollcall.server.protocol.nacos.http.UnservedResource;
import io.rollcall.server.protocol.nacos.lease.ConnectionLeases;
import io.rollcall.server.protocol.nacos.naming.ClientMemory;
import io.rollcall.server.protocol.nacos.naming.InstanceUpdates;
import io.rollcall.server.protocol.nacos.naming.Logins;
import io.rollcall.server.protocol.nacos.naming.Naming;
import io.rollcall.server.protocol.nacos.naming.ServiceListings;
import io.rollcall.server.protocol.nacos.push.PushHub;
import io.rollcall.server.registry.view.changes.ChangeFeed;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Wires the Nacos protocol of one node, and owns its ports and timers. */
public final class NacosPart implements Feature.Part {
    private static final Logger log = LoggerFactory.getLogger(NacosPart.class);

    /** With {@code nacos.port: 0}, the port above a free one can be taken. */
    private static final int FREE_PORT_ATTEMPTS = 20;

    private final NodeContext node;
    private final Loop pushLoop;

    /** Apart from the pushes, so that no renewal waits for one. */
    private final Loop leaseLoop;

    private final PushHub hub;
    private final ConnectionLeases leases;
    private final GrpcSessions sessions;
    private final GrpcRequests requests;
    private final NoConfig noConfig;
    private final GrpcPort grpc;
    private final UdpPush udp;
    private final List<Object> resources;
    private @Nullable EventLoopGroup threads;
    private @Nullable HttpServer http;
    private ChangeFeed.@Nullable Subscription changes;

    /** Returns the interface, so that verifying the caller does not load this class. */
    static Feature.Part open(NodeContext node) {
        return new NacosPart(node);
    }

    private NacosPart(NodeContext node) {
        this.node = node;
        Config config = node.config();
        Environment environment = node.environment();
        AccessControl access = node.access();
        pushLoop = environment.loop("nacos-push");
        leaseLoop = environment.loop("nacos-leases");
        ClientMemory memory = new ClientMemory(node.budget());
        Naming naming =
                new Naming(node.registry(), node.reader(), environment.wall(), access == null ? null : access.audit());
        ServiceListings listings = new ServiceListings(node.reader(), environment.wall(), node.budget(), node.grace());
        Logins logins = new Logins(config, access);
        hub = new PushHub(config, listings, memory, node.core().watches(), node::mayBeRead, pushLoop);

        leases = new ConnectionLeases(naming, memory, node::peers, leaseLoop);
        sessions = new GrpcSessions(node, leases, hub, logins, memory);
        noConfig = new NoConfig(config.get(NacosFeature.REFUSE_CONFIG_READS), environment::nanos);
        requests = new GrpcRequests(node, naming, listings, logins, sessions, noConfig);
        grpc = new GrpcPort(node, sessions, requests);
        udp = new UdpPush(hub, logins);
        NamingCalls calls = new NamingCalls(logins, naming);
        resources = List.of(
                new InstanceResource(
                        calls, naming, new InstanceUpdates(naming), node.http().abandoned()),
                new InstanceListResource(calls, listings, udp, node.core().watches()),
                new ServiceResource(calls, naming, listings),
                new ServiceListResource(calls, listings),
                new PrometheusResource(calls, listings),
                new ProbeResource(node),
                new UnservedResource(),
                new LoginResource(logins),
                new NoConfigResource(noConfig, pushLoop, new Semaphore(config.get(Keys.LIMIT_QUEUE))),
                new ProblemMapper());
    }

    @Override
    public void start() throws IOException {
        EventLoopGroup network = new MultiThreadIoEventLoopGroup(
                Runtime.getRuntime().availableProcessors(),
                new DefaultThreadFactory("nacos-network", true),
                NioIoHandler.newFactory());
        threads = network;
        changes = node.reader().changes().subscribe(key -> {
            hub.changed(key.app());
            leases.changed(key);
        });
        node.deliveries().include(hub);
        leases.start();
        InetAddress bind = InetAddress.getByName(node.config().get(Keys.BIND));
        udp.start(bind, network);
        listen(bind, network);

        pushLoop.every(Duration.ofSeconds(1), hub::tick);
        pushLoop.every(Duration.ofSeconds(1), hub.absent().start(node.peers().questions()));
        leaseLoop.every(GrpcSessions.TICK, sessions::tick);
        ClientMoves moves = new ClientMoves(node, sessions);
        moves.start();
        leaseLoop.every(ClientMoves.TICK, moves::tick);
        pushLoop.every(GrpcSessions.TICK, udp::expire);
        log.info("Nacos clients can use port {}, and gRPC at port {}", port(), port() + NacosFeature.GRPC_OFFSET);
    }

    private void listen(InetAddress bind, EventLoopGroup network) throws IOException {
        int wanted = node.config().get(NacosFeature.PORT).orElseThrow();
        for (int attempt = 1; ; attempt++) {
            HttpServer server = node.http().server(node.config().get(Keys.BIND), wanted, resources);
            http = server;
            server.start();
            try {
                int grpcPort = server.port() + NacosFeature.GRPC_OFFSET;
                if (grpcPort > Port.GREATEST) {
                    throw new BindException("the free port " + server.port() + " is too high");
                }
                grpc.start(new InetSocketAddress(bind, grpcPort), network);
                return;
            } catch (IOException failed) {
                if (wanted != 0 || attempt == FREE_PORT_ATTEMPTS) {
                    throw failed.getCause() instanceof BindException cause ? cause : failed;
                }
                server.close();
            }
        }
    }

    public GrpcSessions sessions() {
        return sessions;
    }

    /** The HTTP port. Valid after {@link #start}. */
    public int port() {
        return Objects.requireNonNull(http).port();
    }

    @Override
    public void metrics(MetricPage page) {
        page.gauge("registry_nacos_connections", "Open gRPC connections of Nacos clients")
                .add((long) sessions.count());
        page.gauge("registry_nacos_subscriptions", "Subscriptions of Nacos clients, by gRPC and UDP")
                .add(hub.subscriptions());
        Metric answered = page.counter(
                "registry_nacos_requests_total",
                "gRPC requests of Nacos clients; `error` is Nacos's error code, or 0",
                "type",
                "error");
        requests.counts()
                .forEach((result, count) ->
                        answered.add(count.sum(), result.type(), Integer.toString(result.errorCode())));
        page.counter("registry_nacos_pushes_total", "Pushes to Nacos clients, including retries")
                .add(hub.pushes());
        page.counter(
                        "registry_nacos_lagging_subscribers_total",
                        "Nacos subscribers that were dropped after `limits.watcher-lag`")
                .add(hub.laggards());
        page.counter(
                        "registry_nacos_fault_disconnects_total",
                        "Nacos connections that closed with many others, and deregistered nothing")
                .add(leases.faults());
    }

    @Override
    public ClusterReport addTo(ClusterReport report) {
        return report.withConfigClients(noConfig.clients());
    }

    /** Clients move while this node still replicates and pushes. */
    @Override
    public void stopping() {
        grpc.close();
    }

    @Override
    public void close() {
        Optional.ofNullable(http).ifPresent(HttpServer::close);
        Optional.ofNullable(changes).ifPresent(ChangeFeed.Subscription::close);
        if (threads != null) {
            threads.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly(5, TimeUnit.SECONDS);
        }
    }
}
