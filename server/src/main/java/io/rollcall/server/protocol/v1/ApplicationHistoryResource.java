package io.rollcall.server.protocol.v1;

import io.rollcall.client.wire.Namespace;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.http.route.RoutePolicy;
import io.rollcall.server.platform.http.workers.WorkerPool;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import org.glassfish.grizzly.http.server.Request;

/** The instances of an application that came and went lately, in the form of {@link HistoryResource}. */
@Path(NativeApiFeature.BASE + "/applications/{app}/history")
public record ApplicationHistoryResource(HistoryResource instances) {
    @GET
    @RoutePolicy(role = Role.READ, pool = WorkerPool.READS)
    public Response events(@Context Namespace namespace, @PathParam("app") String app, @Context Request request) {
        return instances.response(instances.history().comingsAndGoings(namespace.stored(app)), request);
    }
}
