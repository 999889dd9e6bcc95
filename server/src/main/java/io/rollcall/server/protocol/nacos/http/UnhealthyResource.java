package io.rollcall.server.protocol.nacos.http;

import io.rollcall.client.wire.Namespace;
import io.rollcall.server.feature.http.JsonResponse;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.http.route.RoutePolicy;
import io.rollcall.server.platform.http.workers.WorkerPool;
import io.rollcall.server.registry.read.RegistryReader;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Lists the skipped instances, for {@code rollcall export} up to release 7. This route is on the main port. */
@Path("/api/v1/nacos/unhealthy")
public record UnhealthyResource(RegistryReader reader) {
    @GET
    @RoutePolicy(role = Role.READ, pool = WorkerPool.READS, needsSync = true)
    public Response idsByApplication(@Context Namespace namespace) {
        Map<String, Set<String>> ids = new TreeMap<>();
        reader.holds().byApplication().forEach((name, held) -> {
            if (name.namespace().equals(namespace) && !held.skipped().isEmpty()) {
                ids.put(name.shown(), held.skipped());
            }
        });
        return JsonResponse.of(json -> {
            for (var application : ids.entrySet()) {
                JsonResponse.writeStrings(json, application.getKey(), application.getValue());
            }
        });
    }
}
