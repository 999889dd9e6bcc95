package io.rollcall.server.protocol.v1;

import com.fasterxml.jackson.core.JsonGenerator;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.replication.lease.Protection;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.http.route.RoutePolicy;
import io.rollcall.server.platform.http.workers.WorkerPool;
import io.rollcall.server.protocol.JsonResponse;
import io.rollcall.server.registry.Registry;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import java.io.IOException;
import java.time.Instant;
import java.util.List;

/** The instances that self-preservation holds, and why. An operator can release them if they are really gone. */
@Path(NativeApi.BASE + "/protection")
public record ProtectionResource(Registry registry) {
    @GET
    @RoutePolicy(role = Role.READ, pool = WorkerPool.READS)
    public Response protection() {
        Protection now = registry.replica().protection();
        return JsonResponse.of(json -> {
            json.writeBooleanField("active", now.active());
            json.writeStringField(
                    "since",
                    now.active() ? Instant.ofEpochMilli(now.sinceMillis()).toString() : null);
            json.writeStringField("reason", now.active() ? now.reason() : null);
            writeHeld(json, now.held());
            if (!now.silentHomes().isEmpty()) {
                JsonResponse.writeObjects(json, "silentNodes", now.silentHomes(), home -> {
                    json.writeStringField("node", home.node());
                    json.writeStringField("since", home.since().toString());
                    json.writeStringField("until", home.until().toString());
                    json.writeStringField("reason", home.reason());
                    writeHeld(json, home.held());
                });
            }
        });
    }

    private static void writeHeld(JsonGenerator json, List<InstanceKey> held) throws IOException {
        JsonResponse.writeObjects(json, "held", held, key -> {
            json.writeStringField("app", key.app());
            json.writeStringField("id", key.id());
        });
    }

    /** Evicts the held instances at the next tick, and hides those of silent nodes. */
    @DELETE
    @RoutePolicy(role = Role.OPERATE, pool = WorkerPool.CHANGES, immediate = true)
    public Response release() {
        registry.replica().releaseProtection();
        return Response.noContent().build();
    }
}
