package io.rollcall.server.protocol.metrics;

import io.rollcall.server.api.http.AcceptedTypes;
import io.rollcall.server.platform.access.Identity;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.http.guard.Admission;
import io.rollcall.server.platform.http.route.RoutePolicy;
import io.rollcall.server.platform.http.route.Scope;
import io.rollcall.server.platform.http.workers.WorkerPool;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import org.glassfish.grizzly.http.server.Request;

/** Answers Prometheus. */
@Path("metrics")
public record MetricsResource(MetricsRegistry metrics) {
    private static final String PROMETHEUS = "text/plain; version=0.0.4; charset=utf-8";
    private static final String OPEN_METRICS = "application/openmetrics-text; version=1.0.0; charset=utf-8";

    @GET
    @RoutePolicy(role = Role.READ, scope = Scope.PUBLIC, pool = WorkerPool.READS)
    public Response scrape(@HeaderParam("Accept") @DefaultValue("*/*") String accept, @Context Request request) {
        Identity sender = Admission.identity(request.getRequest());
        AcceptedTypes accepted = AcceptedTypes.read(accept);
        boolean prefersOpenMetrics = accepted.of("application", "openmetrics-text") > accepted.of("text", "plain");
        String format = prefersOpenMetrics ? OPEN_METRICS : PROMETHEUS;
        return Response.ok(metrics.scrape(format, namespace -> sender == null || sender.mayRead(namespace)))
                .header("Content-Type", format)
                .header("Cache-Control", "no-store")
                .build();
    }
}
