package io.rollcall.server.protocol.eureka;

import io.rollcall.client.wire.Namespace;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.http.route.RoutePolicy;
import io.rollcall.server.platform.http.workers.WorkerPool;
import io.rollcall.server.registry.format.Rendering;
import io.rollcall.server.registry.read.RegistryReader;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;

/** The status overrides, at the only path of the Netflix server that has no version. */
@Path("serverinfo/statusoverrides")
public record ServerInfoResource(RegistryReader reader) {
    @GET
    @RoutePolicy(role = Role.READ, pool = WorkerPool.READS)
    public Response overrides(@Context Namespace namespace) {
        return Negotiation.response(200, reader.eureka().overrides(namespace), Rendering.Format.JSON);
    }
}
