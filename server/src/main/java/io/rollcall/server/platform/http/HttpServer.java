package io.rollcall.server.platform.http;

import io.rollcall.server.platform.Environment.HttpTuning;
import io.rollcall.server.platform.access.AccessControl;
import io.rollcall.server.platform.access.AuditLog;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.http.codec.StrictCodec;
import io.rollcall.server.platform.http.connections.Connections;
import io.rollcall.server.platform.http.guard.AccessFilter;
import io.rollcall.server.platform.http.guard.Admission;
import io.rollcall.server.platform.http.guard.BrowserGate;
import io.rollcall.server.platform.http.guard.FilterRefusals;
import io.rollcall.server.platform.http.guard.HttpsGate;
import io.rollcall.server.platform.http.guard.RequestLog;
import io.rollcall.server.platform.http.jersey.CompletionStageWriter;
import io.rollcall.server.platform.http.jersey.JerseyHandler;
import io.rollcall.server.platform.http.reply.AsyncResponses;
import io.rollcall.server.platform.http.reply.DateHeader;
import io.rollcall.server.platform.http.reply.InFlight;
import io.rollcall.server.platform.http.reply.Problem;
import io.rollcall.server.platform.http.reply.ReplySender;
import io.rollcall.server.platform.http.route.ContextPath;
import io.rollcall.server.platform.http.route.DirectResource;
import io.rollcall.server.platform.http.route.FastPath;
import io.rollcall.server.platform.http.route.PathSpelling;
import io.rollcall.server.platform.http.route.RequestTimes;
import io.rollcall.server.platform.http.route.Route;
import io.rollcall.server.platform.http.route.RouteReader;
import io.rollcall.server.platform.http.route.RouteTable;
import io.rollcall.server.platform.http.wire.HeaderBytes;
import io.rollcall.server.platform.http.workers.WorkerPool;
import io.rollcall.server.platform.http.workers.Workers;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.glassfish.grizzly.filterchain.Filter;
import org.glassfish.grizzly.http.HttpRequestPacket;
import org.glassfish.grizzly.http.server.HttpServerFilter;
import org.glassfish.grizzly.http.server.NetworkListener;
import org.glassfish.grizzly.http.util.ByteChunk;
import org.glassfish.grizzly.http.util.DataChunk;
import org.glassfish.grizzly.nio.transport.TCPNIOTransport;
import org.glassfish.jersey.server.ResourceConfig;
import org.glassfish.jersey.server.ServerProperties;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One HTTP port of a node: a listener with its filters and routes. {@link HttpPorts} creates it. */
public final class HttpServer implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(HttpServer.class);

    /** Maximum time for the last answers to reach the kernel after the last request has ended. */
    private static final long FLUSH_MILLIS = 250;

    private final org.glassfish.grizzly.http.server.HttpServer server =
            new org.glassfish.grizzly.http.server.HttpServer();
    private final NetworkListener listener;
    private final RouteTable routes;
    private final RequestDispatcher dispatcher;
    private final FastLane lane;
    private final InFlight inFlight = new InFlight();

    private final Supplier<? extends Future<?>> endStreams;
    private final Duration grace;
    private final HttpTuning tuning;
    private final @Nullable AccessControl access;

    HttpServer(
            HttpPorts shared,
            String host,
            int port,
            String contextPath,
            List<?> endpoints,
            Supplier<? extends Future<?>> endStreams) {
        Config config = shared.config();
        RequestTimes times = shared.times();
        Connections connections = shared.connections();
        Workers workers = shared.workers();
        tuning = shared.tuning();
        access = shared.access();
        this.endStreams = endStreams;
        grace = config.get(Keys.SHUTDOWN_GRACE);
        ReplySender sender = new ReplySender(
                workers, inFlight, tuning, new DateHeader(InstantSource.system()), RouteTable::refusalForm);
        AsyncResponses later = new AsyncResponses(
                workers.executor(WorkerPool.RESPONSES), config.get(Keys.LIMIT_QUEUE), times.refusals);
        JerseyHandler jersey = new JerseyHandler(resources(endpoints), later, sender);
        if (tuning.preload()) {
            jersey.load();
        }
        routes = new RouteReader(config, jersey, endpoints, tuning.fastLane(), times).table();
        dispatcher = new RequestDispatcher(shared, routes, jersey, sender, later, System::nanoTime);
        listener = new NetworkListener("rollcall", host, port);
        configure(listener);
        connections.install(listener, shared.budget(), System::nanoTime);
        RequestLog requests = config.get(Keys.LOG_REQUESTS) ? new RequestLog(System::nanoTime, access) : null;
        listener.registerAddOn(new StrictCodec(
                listener, config, tuning, plainPaths(routes, contextPath), this::provesLogin, times, requests));
        FilterRefusals refusals = new FilterRefusals(
                routes,
                sender,
                System::nanoTime,
                config.get(Keys.LIMIT_BODY_TIME).toMillis());
        if (connections.hasTls() && config.get(Keys.TLS_REQUIRED)) {
            AuditLog audit = access == null ? new AuditLog(System::nanoTime) : access.audit();
            insertAfterCodec(new HttpsGate(audit, access, refusals));
        }
        boolean asksWhoCalls = access != null && !access.admitsAnonymous();
        insertAfterCodec(
                new BrowserGate(config.get(Keys.BROWSER_ORIGINS), asksWhoCalls, config.isLoopback(), refusals));
        if (requests != null) {
            // Inserted last, so that it sees the refusals of the gates.
            insertAfterCodec(requests);
        }
        if (access != null) {
            insertBeforeDispatcher(
                    new AccessFilter(access, routes, connections.hasTls(), refusals, shared.abandoned()::queued));
        }
        lane = new FastLane(shared, routes, sender, later, System::nanoTime);
        if (tuning.fastLane()) {
            insertBeforeDispatcher(lane);
        }
        server.addListener(listener);
        server.getServerConfiguration().addHttpHandler(dispatcher, "/");
        // The dispatcher checks the body size and the method itself, and explains a refusal.
        server.getServerConfiguration().setMaxPostSize(-1);
        server.getServerConfiguration().setPassTraceRequest(true);
        server.getServerConfiguration().setJmxEnabled(false);
    }

    private void insertAfterCodec(Filter filter) {
        listener.registerAddOn((_, chain) -> chain.add(chain.indexOfType(StrictCodec.class) + 1, filter));
    }

    private void insertBeforeDispatcher(Filter filter) {
        listener.registerAddOn((_, chain) -> chain.add(chain.indexOfType(HttpServerFilter.class), filter));
    }

    /** Whether an answered request shows a known caller. Without an access file, any request but a probe does. */
    private boolean provesLogin(HttpRequestPacket request) {
        Route route = routes.of(request);
        if (route.role() == Role.PEER) {
            // A greeting gets 204 without a proof of the secret.
            return request.getResponse().getStatus() == 200;
        }
        return access == null ? !route.isForAnyone() : Admission.identity(request) != null;
    }

    /** Corrects the spelling of a path, and removes its prefixes. The context path stays if it is part of a route. */
    private static Consumer<HttpRequestPacket> plainPaths(RouteTable routes, String prefix) {
        if (!prefix.isEmpty() && routes.knows(prefix.getBytes(StandardCharsets.US_ASCII), 0, prefix.length())) {
            log.warn(
                    "http.context-path: {} is the path of a route, so the web UI is only at /; choose another", prefix);
        }
        PathSpelling spelling = new PathSpelling(routes.leadingSegments());
        ContextPath context = new ContextPath(prefix);
        return request -> {
            DataChunk written = request.getRequestURIRef().getRequestURIBC();
            spelling.correct(written);
            ByteChunk path = HeaderBytes.path(request);
            if (context.isStartOf(path) && !routes.knows(path.getBuffer(), path.getStart(), path.getEnd())) {
                context.remove(request, path);
                spelling.correct(written);
            }
            if (ContextPath.removeNamespace(request, HeaderBytes.path(request))) {
                spelling.correct(written);
            }
        };
    }

    private static ResourceConfig resources(List<?> endpoints) {
        ResourceConfig resources = new ResourceConfig()
                .register(new CompletionStageWriter())
                .property(ServerProperties.WADL_FEATURE_DISABLE, true)
                // Only a browser knows under which address it reached the node, for example through a proxy.
                .property(ServerProperties.LOCATION_HEADER_RELATIVE_URI_RESOLUTION_DISABLED, true)
                .property(ServerProperties.FEATURE_AUTO_DISCOVERY_DISABLE, true)
                .property(ServerProperties.METAINF_SERVICES_LOOKUP_DISABLE, true)
                .property(ServerProperties.RESPONSE_SET_STATUS_OVER_SEND_ERROR, true);
        for (Object endpoint : endpoints) {
            if (!(endpoint instanceof DirectResource) && !(endpoint instanceof FastPath)) {
                resources.register(endpoint);
            }
        }
        return resources;
    }

    private void configure(NetworkListener listener) {
        // One thread for each processor: the fast lane runs on them, and more threads would only compete.
        listener.getTransport()
                .setSelectorRunnersCount(Math.max(2, Runtime.getRuntime().availableProcessors()));
        listener.setMaxHttpHeaderSize(8_192);
        listener.setMaxRequestHeaders(100);
        // Paced writes shrink a connection's queue to one byte, and a further write must not fail. UnreadData limits
        // the queues.
        listener.setPendingBytesHardLimitMultiplier(Integer.MAX_VALUE);
        listener.getKeepAlive().setMaxRequestsCount(-1);
        listener.getKeepAlive().setIdleTimeoutInSeconds((int) tuning.idle().toSeconds());
        listener.setDefaultErrorPageGenerator((request, status, reason, description, exception) -> Problem.ofStatus(
                        status, String.valueOf(reason), "the request could not be read")
                .text());
        TCPNIOTransport transport = listener.getTransport();
        transport.setReadTimeout(5, TimeUnit.SECONDS);
        transport.setWriteTimeout(10, TimeUnit.SECONDS);
        transport.setWriteBufferSize(ReplySender.SEND_BUFFER);
    }

    public void start() throws IOException {
        server.start();
    }

    /** The port that the server listens on. Valid after {@link #start()}. */
    public int port() {
        return listener.getPort();
    }

    public List<Route> routes() {
        return routes.routes();
    }

    /** Refuses new connections, gives running requests the grace period to finish, and then stops the server. */
    @Override
    public void close() {
        lane.close();
        dispatcher.startClosing();
        endStreams();
        if (grace.isZero()) {
            // Grizzly waits without a limit if the grace period is 0.
            stop();
            return;
        }
        var ended = server.shutdown(grace.toMillis(), TimeUnit.MILLISECONDS);
        try {
            // After the last request has ended, its answer needs up to one more interval to reach the kernel.
            for (int idle = 0; idle < 2 && !ended(ended, FLUSH_MILLIS); ) {
                idle = inFlight.count() > 0 ? 0 : idle + 1;
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException failed) {
            log.debug("the server did not end well", failed);
        }
        stop();
    }

    private void stop() {
        server.shutdownNow();
        dispatcher.end();
    }

    /** Ends the streams first. Otherwise Grizzly would wait the whole grace period for them, and then cut them off. */
    private void endStreams() {
        try {
            endStreams.get().get(tuning.threadWait().toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException failed) {
            log.warn("some watchers notice only by the end of their connection that this node stops");
        }
    }

    private static boolean ended(Future<?> end, long millis) throws InterruptedException, ExecutionException {
        try {
            end.get(millis, TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException notYet) {
            return false;
        }
    }
}
