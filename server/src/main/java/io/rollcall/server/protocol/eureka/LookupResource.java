package io.rollcall.server.protocol.eureka;

import io.rollcall.client.wire.Namespace;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.http.route.RoutePolicy;
import io.rollcall.server.platform.http.workers.WorkerPool;
import io.rollcall.server.registry.read.Query;
import io.rollcall.server.registry.read.RegistryReader;
import io.rollcall.server.registry.watch.CallerTable;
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
public record LookupResource(RegistryReader reader, CallerTable callers) {
    @GET
    @Path("instances/{id}")
    @RoutePolicy(role = Role.READ, pool = WorkerPool.READS, needsSync = true)
    public Response instance(
            @Context Namespace namespace, @PathParam("id") String id, @HeaderParam("Accept") @Nullable String accept) {
        return Negotiation.instance(
                200, reader, reader.firstWithId(namespace, id).orElse(null), accept);
    }

    /** An unknown address is not an error: the answer has no instances. */
    @GET
    @Path("{kind:vips|svips}/{vip}")
    @RoutePolicy(role = Role.READ, pool = WorkerPool.READS, needsSync = true, eurekaList = true)
    public Response virtualAddress(
            @Context Namespace namespace,
            @PathParam("kind") String kind,
            @PathParam("vip") String vip,
            @Context Request request) {
        callers.read(EurekaFeature.interest(request.getRequest(), vip));
        Query query = new Query.VirtualAddress(namespace, vip, kind.equals("svips"));
        return Negotiation.read(reader, query, request.getRequest());
    }
}
