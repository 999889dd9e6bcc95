package io.rollcall.server.node;

import io.rollcall.server.platform.access.AccessControl;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.http.HttpServer;
import io.rollcall.server.platform.http.NodeState;
import io.rollcall.server.platform.http.connections.Connections;
import io.rollcall.server.platform.http.route.RequestTimes;
import io.rollcall.server.platform.http.workers.WorkerPool;
import io.rollcall.server.platform.http.workers.Workers;
import io.rollcall.server.platform.measurement.TimeHistogram;
import io.rollcall.server.protocol.ClusterReport;
import io.rollcall.server.protocol.ProblemMapper;
import io.rollcall.server.protocol.eureka.EurekaApi;
import io.rollcall.server.protocol.metrics.MetricsResource;
import io.rollcall.server.protocol.peers.PeerGate;
import io.rollcall.server.protocol.peers.PeerMessageHandler;
import io.rollcall.server.protocol.peers.PeerResource;
import io.rollcall.server.protocol.v1.NativeApi;
import io.rollcall.server.protocol.v1.page.PageResource;
import io.rollcall.server.registry.RegistryCore;
import io.rollcall.server.registry.format.NodeStatus;
import io.rollcall.server.registry.watch.DeliveryTracker;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Creates the HTTP server of a node with the resources of all APIs. */
public final class ApiServer {
    private ApiServer() {}

    /**
     * Creates a server that does not listen yet.
     *
     * @param drains checks whether the watchers of all nodes have received a change
     * @param acknowledgements the time from a write until a peer acknowledged it
     * @param gate authenticates peers; null if the node is not part of a cluster
     * @param withFastLane false to let the resources answer every request
     * @param more creates additional resources, for tests. They may complete their responses on the given threads
     */
    public static HttpServer create(
            Config config,
            Connections connections,
            RegistryCore core,
            DeliveryTracker drains,
            InstantSource wall,
            Supplier<NodeStatus> status,
            NodeState state,
            Supplier<ClusterReport> cluster,
            TimeHistogram acknowledgements,
            @Nullable PeerGate gate,
            PeerMessageHandler answers,
            boolean withFastLane,
            Function<Executor, List<?>> more) {
        AccessControl access = config.get(Keys.ACCESS_FILE)
                .map(file ->
                        new AccessControl(file, config, app -> core.reader().instances(app) != null))
                .orElse(null);
        Workers workers = new Workers(config);
        List<Object> endpoints = new ArrayList<>();
        endpoints.addAll(EurekaApi.endpoints(
                config, core.registry(), core.reader(), core.watches().pollers(), wall, status));
        endpoints.addAll(NativeApi.endpoints(
                config,
                core.registry(),
                core.reader(),
                core.watches(),
                drains,
                wall,
                state,
                cluster,
                access,
                workers.executor(WorkerPool.LONG_POLLS)));
        RequestTimes times = new RequestTimes();
        endpoints.add(MetricsResource.of(
                state,
                core.registry(),
                core.reader(),
                core.watches(),
                cluster,
                acknowledgements,
                times,
                connections,
                access,
                gate,
                wall));
        endpoints.add(new PeerResource(gate, answers));
        endpoints.add(new PageResource(core.registry(), core.reader()));
        endpoints.add(new ProblemMapper());
        endpoints.addAll(more.apply(workers.executor(WorkerPool.RESPONSES)));
        return new HttpServer(
                config,
                times,
                connections,
                core.budget(),
                workers,
                state,
                endpoints,
                core.watches()::end,
                withFastLane,
                access);
    }
}
