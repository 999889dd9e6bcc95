package io.rollcall.server.protocol.eureka;

import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.http.route.RoutePolicy;
import io.rollcall.server.platform.http.workers.WorkerPool;
import io.rollcall.server.registry.format.Rendering;
import io.rollcall.server.registry.view.Answer;
import io.rollcall.server.registry.view.Query;
import io.rollcall.server.registry.view.RegistryReader;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import org.glassfish.grizzly.http.server.Request;
import org.jspecify.annotations.Nullable;

/** Eureka's routes that find instances by ID or by virtual address, without the name of the application. */
@Path(EurekaFeature.BASE)
public record LookupResource(RegistryReader reader) {
    @GET
    @Path("instances/{id}")
    @RoutePolicy(role = Role.READ, pool = WorkerPool.READS, needsSync = true)
    public Response instance(
            @Context Namespace namespace, @PathParam("id") String id, @HeaderParam("Accept") @Nullable String accept) {
        LiveInstance found = reader.firstWithId(namespace, id);
        if (found == null) {
            return Response.status(404).build();
        }
        Rendering.Format format = Negotiation.instanceFormat(accept);
        return Negotiation.response(200, reader.instance(found, format), format);
    }

    /** An unknown address is not an error: the answer has no instances. */
    @GET
    @Path("{kind:vips|svips}/{vip}")
    @RoutePolicy(role = Role.READ, pool = WorkerPool.READS, needsSync = true)
    public Response virtualAddress(
            @Context Namespace namespace,
            @PathParam("kind") String kind,
            @PathParam("vip") String vip,
            @Context Request request) {
        Rendering rendering = Negotiation.list(request.getRequest());
        Answer answer = reader.read(new Query.VirtualAddress(namespace, vip, kind.equals("svips")), rendering);
        return answer == null ? Response.status(404).build() : Negotiation.response(answer, rendering);
    }
}
