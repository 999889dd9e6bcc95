package io.rollcall.server.protocol.v1.operators;

import io.rollcall.client.wire.Namespace;
import io.rollcall.server.api.Documents;
import io.rollcall.server.feature.NodeContext;
import io.rollcall.server.maintenance.hosts.Inventory;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.http.route.RoutePolicy;
import io.rollcall.server.platform.http.workers.WorkerPool;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;

/** Lists the hosts of a namespace. */
@Path("api/v1/hosts")
public final class HostsResource {
    private final Inventory inventory;

    public HostsResource(NodeContext node) {
        inventory = new Inventory(node.reader());
    }

    @GET
    @RoutePolicy(role = Role.READ, pool = WorkerPool.READS, needsSync = true)
    public Response hosts(@Context Namespace namespace) {
        return Documents.response(inventory.hosts(namespace));
    }
}
