package io.rollcall.server.protocol.v1.operators;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.api.Documents;
import io.rollcall.server.diagnosis.callers.CallerSurvey;
import io.rollcall.server.feature.NodeContext;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.http.guard.Admission;
import io.rollcall.server.platform.http.reply.ProblemException;
import io.rollcall.server.platform.http.route.RoutePolicy;
import io.rollcall.server.platform.http.workers.WorkerPool;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import java.util.concurrent.CompletionStage;
import org.glassfish.grizzly.http.server.Request;

/** Serves the callers of an application. */
@Path("api/v1/applications")
public record CallersResource(NodeContext node) {
    /** An application without instances is no error, because clients may still ask for it. */
    @GET
    @Path("{app}/callers")
    @RoutePolicy(role = Role.OPERATE, pool = WorkerPool.READS)
    public CompletionStage<Response> callers(
            @Context Namespace namespace, @PathParam("app") String app, @Context Request request) {
        if (app.length() > InstanceKey.MAX_LENGTH || app.contains("/")) {
            throw ProblemException.badRequest(
                    "the name of an application has at most " + InstanceKey.MAX_LENGTH + " characters, and no slash");
        }
        return new CallerSurvey(node)
                .of(StoredName.of(namespace, app), Admission.identity(request.getRequest()))
                .thenApply(Documents::response);
    }
}
