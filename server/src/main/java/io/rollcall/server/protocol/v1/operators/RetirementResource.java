package io.rollcall.server.protocol.v1.operators;

import io.rollcall.client.wire.Excerpt;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.api.Documents;
import io.rollcall.server.feature.NodeContext;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.http.reply.Problem;
import io.rollcall.server.platform.http.reply.ProblemCode;
import io.rollcall.server.platform.http.route.RoutePolicy;
import io.rollcall.server.platform.http.workers.WorkerPool;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import java.util.concurrent.CompletionStage;

/** Ends the outage of an application at this node and its peers. */
@Path("api/v1/applications")
public record RetirementResource(NodeContext node) {
    @POST
    @Path("{app}/retire")
    @RoutePolicy(role = Role.OPERATE, pool = WorkerPool.CHANGES, needsSync = true)
    public CompletionStage<Response> retire(@Context Namespace namespace, @PathParam("app") String app) {
        StoredName application = StoredName.of(namespace, app);
        return node.outages()
                .retire(application, node.http().workers().executor(WorkerPool.RESPONSES))
                .thenApply(retired -> retired.map(Documents::response).orElseGet(() -> unknown(application)));
    }

    private static Response unknown(StoredName application) {
        return new Problem(
                        ProblemCode.NO_SUCH_APPLICATION,
                        "no node that responds knows of an outage of '" + Excerpt.of(application.shown())
                                + "'; check the name and the namespace")
                .response();
    }
}
