package io.rollcall.server.protocol.eureka;

import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.http.reply.Problem;
import io.rollcall.server.platform.http.route.RoutePolicy;
import io.rollcall.server.platform.http.workers.WorkerPool;
import io.rollcall.server.registry.format.NodeStatus;
import io.rollcall.server.registry.format.Rendering;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Eureka's routes about the server itself instead of instances. */
@Path(EurekaFeature.BASE)
public record StatusResource(Supplier<NodeStatus> node) {
    @GET
    @Path("status")
    @RoutePolicy(role = Role.READ, pool = WorkerPool.READS)
    public Response status(@HeaderParam("Accept") @Nullable String accept) {
        Rendering.Format format = Negotiation.instanceFormat(accept);
        NodeStatus now = node.get();
        byte[] body = format == Rendering.Format.XML ? now.xml() : now.json();
        return Negotiation.response(200, body, format);
    }

    /** Auto-scaling groups exist only on AWS. Netflix Eureka also refuses this request elsewhere. */
    @PUT
    @Path("asg/{name}/status")
    @RoutePolicy(role = Role.OPERATE, pool = WorkerPool.CHANGES, immediate = true)
    public Response scalingGroup() {
        return Problem.badRequest("this registry runs outside Amazon and knows no auto-scaling groups")
                .response();
    }
}
