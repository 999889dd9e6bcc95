package io.rollcall.server.protocol.metrics;

import io.rollcall.server.platform.access.AccessControl;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.http.NodeState;
import io.rollcall.server.platform.http.connections.Connections;
import io.rollcall.server.platform.http.route.RequestTimes;
import io.rollcall.server.platform.http.route.RoutePolicy;
import io.rollcall.server.platform.http.workers.WorkerPool;
import io.rollcall.server.platform.measurement.TimeHistogram;
import io.rollcall.server.protocol.AcceptedTypes;
import io.rollcall.server.protocol.ClusterReport;
import io.rollcall.server.protocol.peers.PeerGate;
import io.rollcall.server.registry.Registry;
import io.rollcall.server.registry.view.RegistryReader;
import io.rollcall.server.registry.watch.WatchHub;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Answers Prometheus. */
@Path("metrics")
public record MetricsResource(MetricsRegistry metrics) {
    private static final String PROMETHEUS = "text/plain; version=0.0.4; charset=utf-8";
    private static final String OPEN_METRICS = "application/openmetrics-text; version=1.0.0; charset=utf-8";

    /**
     * Creates the resource with all groups, in the order of the page.
     *
     * @param acknowledgements the time from a write until a peer acknowledged it
     */
    public static MetricsResource of(
            NodeState state,
            Registry registry,
            RegistryReader reader,
            WatchHub watches,
            Supplier<ClusterReport> cluster,
            TimeHistogram acknowledgements,
            RequestTimes times,
            Connections connections,
            @Nullable AccessControl access,
            @Nullable PeerGate gate,
            InstantSource wall) {
        return new MetricsResource(new MetricsRegistry(List.of(
                new NodeMetrics(state),
                new RegistryMetrics(registry, reader),
                new RequestMetrics(times),
                new LeaseMetrics(registry.replica()),
                new ConflictMetrics(registry.replica().counters()),
                new ReportMetrics(cluster, wall),
                new PropagationMetrics(acknowledgements, watches),
                new WatchMetrics(watches),
                new RaftMetrics(registry.entries()),
                new HealthCheckMetrics(registry.entries()),
                new LimitMetrics(registry.replica().counters(), times, watches, connections, access, gate),
                new HeapMetrics(registry.budget()),
                new ProcessMetrics())));
    }

    @GET
    @RoutePolicy(role = Role.READ, pool = WorkerPool.READS)
    public Response scrape(@HeaderParam("Accept") @DefaultValue("*/*") String accept) {
        AcceptedTypes accepted = AcceptedTypes.read(accept);
        String format = accepted.openMetrics() > accepted.plainText() ? OPEN_METRICS : PROMETHEUS;
        return Response.ok(metrics.registry().scrape(format))
                .header("Content-Type", format)
                .header("Cache-Control", "no-store")
                .build();
    }
}
