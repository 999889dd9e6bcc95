package io.rollcall.server.protocol.v1;

import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.config.Release;
import io.rollcall.server.platform.http.route.RoutePolicy;
import io.rollcall.server.platform.http.workers.WorkerPool;
import io.rollcall.server.protocol.JsonResponse;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;

/** The name of this node, and its versions of Rollcall and Java. */
@Path(NativeApi.BASE + "/version")
public record VersionResource(String node) {
    @GET
    @RoutePolicy(role = Role.READ, pool = WorkerPool.READS)
    public Response version() {
        return JsonResponse.of(json -> {
            json.writeStringField("version", Release.VERSION);
            json.writeStringField("java", Runtime.version().toString());
            json.writeStringField("node", node);
        });
    }
}
