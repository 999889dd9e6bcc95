package io.rollcall.server.protocol.v1.hosts;

import io.rollcall.client.wire.Namespace;
import io.rollcall.server.feature.NodeContext;
import io.rollcall.server.feature.http.HttpCallers;
import io.rollcall.server.platform.access.Identity;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.config.Keys;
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
import java.util.ArrayList;
import java.util.List;
import org.glassfish.grizzly.http.server.Request;

/** Lists the lasting drains of all namespaces that the sender may read. It searches no instances. */
@Path("api/v1/host-drains")
public record LastingDrainsResource(NodeContext node) {
    @GET
    @RoutePolicy(role = Role.READ, scope = Scope.ANY, pool = WorkerPool.READS, needsSync = true)
    public Response list(@Context Request request, @Context Namespace asked) {
        Identity sender = Admission.identity(request.getRequest());
        List<LastingDrainDocument> drains = new ArrayList<>();
        for (LastingDrain drain : node.registry().lastingDrains().active()) {
            boolean isEverywhere = drain.target().isEverywhere();
            Namespace namespace =
                    isEverywhere ? asked : new Namespace(drain.target().namespace());
            if (isEverywhere || sender == null || sender.mayRead(namespace)) {
                drains.add(LastingDrainDocument.of(drain, HttpCallers.operates(request.getRequest(), namespace)));
            }
        }
        return Documents.response(new LastingDrainDocument.Listing(drains, problems(drains)));
    }

    private List<String> problems(List<LastingDrainDocument> drains) {
        List<String> problems = new ArrayList<>();
        if (node.drains().isUnsaved()) {
            problems.add("Node " + node.config().get(Keys.NAME)
                    + " cannot save the lasting drains; see its log, and check data-dir");
        }
        if (!drains.isEmpty()) {
            node.drains()
                    .olderPeers()
                    .forEach(
                            peer -> problems.add(
                                    "Node " + peer
                                            + " runs a release that ignores lasting drains; upgrade it, or also drain the hosts without --lasting"));
        }
        if (LastingPlan.meetsEurekaPeers(drains.stream().map(LastingDrainDocument::target), node)) {
            problems.add(
                    "The servers of eureka-peers know no lasting drains; drain the hosts without --lasting, and then undrain them once");
        }
        return problems;
    }
}
