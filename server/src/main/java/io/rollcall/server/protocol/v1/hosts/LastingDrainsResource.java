package io.rollcall.server.protocol.v1.hosts;

import io.rollcall.server.feature.NodeContext;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.http.guard.Admission;
import io.rollcall.server.platform.http.route.RoutePolicy;
import io.rollcall.server.platform.http.route.Scope;
import io.rollcall.server.platform.http.workers.WorkerPool;
import io.rollcall.server.protocol.v1.document.Documents;
import io.rollcall.server.protocol.v1.document.LastingDrainDocument;
import io.rollcall.server.registry.drains.LastingDrain;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.glassfish.grizzly.http.server.Request;

/** Lists the lasting drains of all namespaces that the sender may read. It searches no instances. */
@Path("api/v1/host-drains")
public record LastingDrainsResource(NodeContext node) {
    @GET
    @RoutePolicy(role = Role.READ, scope = Scope.ANY, pool = WorkerPool.READS, needsSync = true)
    public Response list(@Context Request request) {
        RulePolicy policy = new RulePolicy(node);
        List<LastingDrain> rules = policy.visibleTo(Admission.identity(request.getRequest()));
        List<LastingDrainDocument> drains = rules.stream()
                .filter(rule -> rule.target().isWholeHost())
                .map(rule -> LastingDrainDocument.of(rule, RulePolicy.showsAuthor(request.getRequest(), rule.target())))
                .toList();
        return Documents.response(new LastingDrainDocument.Listing(drains, policy.problems(rules)));
    }
}
