package io.rollcall.server.protocol.v1.operators;

import io.rollcall.client.wire.Namespace;
import io.rollcall.server.api.Documents;
import io.rollcall.server.api.EvictionDocument;
import io.rollcall.server.api.http.JsonResponse;
import io.rollcall.server.api.http.Parameters;
import io.rollcall.server.feature.NodeContext;
import io.rollcall.server.platform.access.Identity;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.http.guard.Admission;
import io.rollcall.server.platform.http.route.RoutePolicy;
import io.rollcall.server.platform.http.workers.WorkerPool;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import org.glassfish.grizzly.http.server.Request;
import org.jspecify.annotations.Nullable;

/** Evicts held instances at this node and its peers. A GET previews what the POST does. */
@Path("api/v1/eviction")
public record EvictionResource(NodeContext node) {
    private static final String ALL = "all-namespaces";

    @GET
    @RoutePolicy(role = Role.OPERATE, pool = WorkerPool.READS, needsSync = true)
    public Response preview(
            @Context Namespace namespace, @Context Request request, @QueryParam(ALL) @Nullable String all) {
        return response(plan(namespace, request, all));
    }

    @POST
    @RoutePolicy(role = Role.OPERATE, pool = WorkerPool.CHANGES, needsSync = true)
    public CompletionStage<Response> evict(
            @Context Namespace namespace, @Context Request request, @QueryParam(ALL) @Nullable String all) {
        EvictionDocument plan = plan(namespace, request, all);
        plan.applications()
                .forEach(app -> Admission.audit(
                        request.getRequest(),
                        () -> app.held().size() + " held of " + app.name() + " in " + app.namespace()));
        return node.liveness()
                .eviction()
                .evict(plan, node.http().workers().executor(WorkerPool.RESPONSES))
                .thenApply(EvictionResource::response);
    }

    private static Response response(EvictionDocument document) {
        return JsonResponse.streamed(out -> Documents.write(out, document));
    }

    private EvictionDocument plan(Namespace namespace, Request request, @Nullable String all) {
        Identity sender = Admission.identity(request.getRequest());
        Predicate<Namespace> isIncluded = Parameters.flag(ALL, all).orElse(false)
                ? each -> sender == null || sender.has(Role.OPERATE, each)
                : namespace::equals;
        return node.liveness().eviction().plan(isIncluded, sender);
    }
}
