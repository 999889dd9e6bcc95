package io.rollcall.server.protocol.v1;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.lease.Protection;
import io.rollcall.server.api.Documents;
import io.rollcall.server.api.ProtectionDocument;
import io.rollcall.server.api.http.JsonResponse;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.http.route.RoutePolicy;
import io.rollcall.server.platform.http.workers.WorkerPool;
import io.rollcall.server.platform.memory.MappedList;
import io.rollcall.server.registry.Registry;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import java.time.Instant;
import java.util.Collection;
import java.util.List;

/** The instances that self-preservation holds, and why. */
@Path(NativeApiFeature.BASE + "/protection")
public record ProtectionResource(Registry registry) {
    @GET
    @RoutePolicy(role = Role.READ, pool = WorkerPool.READS)
    public Response protection(@Context Namespace namespace) {
        // Not a finished document, which would stay in memory while a large answer waits for a thread.
        return JsonResponse.streamed(out -> Documents.write(out, document(namespace)));
    }

    public ProtectionDocument document(Namespace namespace) {
        Protection now = registry.protection(namespace);
        List<ProtectionDocument.SilentNode> silent = now.silentHomes().stream()
                .map(home -> new ProtectionDocument.SilentNode(
                        home.node(),
                        home.since().toString(),
                        home.until().toString(),
                        home.reason(),
                        held(home.held())))
                .toList();
        return new ProtectionDocument(
                now.active(),
                now.active() ? Instant.ofEpochMilli(now.sinceMillis()).toString() : null,
                now.active() ? now.reason() : null,
                held(now.held()),
                silent);
    }

    private static List<ProtectionDocument.Held> held(Collection<InstanceKey> keys) {
        return new MappedList<>(
                List.copyOf(keys), key -> new ProtectionDocument.Held(Namespace.shown(key.app()), key.id()));
    }
}
