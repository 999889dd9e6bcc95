package io.rollcall.server.protocol.v1;

import io.rollcall.server.api.Documents;
import io.rollcall.server.api.IdentityDocument;
import io.rollcall.server.platform.access.Identity;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.access.RoleGrant;
import io.rollcall.server.platform.http.guard.Admission;
import io.rollcall.server.platform.http.route.ContextPath;
import io.rollcall.server.platform.http.route.RoutePolicy;
import io.rollcall.server.platform.http.route.Scope;
import io.rollcall.server.platform.http.workers.WorkerPool;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Locale;
import org.glassfish.grizzly.http.server.Request;

/** Tells a caller who it is for this node, and what it may do, so that the web page offers only that. */
@Path(NativeApiFeature.BASE + "/identity")
public record IdentityResource() {

    @GET
    @RoutePolicy(role = Role.READ, scope = Scope.ANY, pool = WorkerPool.READS)
    public Response identity(@Context Request request) {
        Identity sender = Admission.identity(request.getRequest());
        RoleGrant grant = sender == null
                ? new RoleGrant(Role.ADMIN, List.of(), List.of())
                : sender.strongestIn(ContextPath.namespace(request.getRequest()));
        return Documents.response(new IdentityDocument(
                sender == null ? null : sender.name(),
                grant.role().name().toLowerCase(Locale.ROOT),
                grant.patterns(),
                grant.namespaces()));
    }
}
