package io.rollcall.server.protocol.v1.operators;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.api.Documents;
import io.rollcall.server.api.OutageDocument;
import io.rollcall.server.diagnosis.why.OtherPlaces;
import io.rollcall.server.diagnosis.why.OutageSearch;
import io.rollcall.server.feature.NodeContext;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.platform.access.Identity;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.http.guard.Admission;
import io.rollcall.server.platform.http.route.RoutePolicy;
import io.rollcall.server.platform.http.workers.WorkerPool;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import org.glassfish.grizzly.http.server.Request;
import org.jspecify.annotations.Nullable;

/**
 * Serves the outage of an application. The answer omits callers and the authors of changes, because the role
 * {@code read} may not see them.
 */
@Path("api/v1/applications")
public record OutageResource(NodeContext node) {
    private static final int MOST_PLACES = 50;

    /**
     * Describes an application's outage. An application without instances gets an answer too, because it may have lost
     * them all.
     */
    @GET
    @Path("{app}/outage")
    @RoutePolicy(role = Role.READ, pool = WorkerPool.READS, needsSync = true)
    public Response outage(@Context Namespace namespace, @PathParam("app") String app, @Context Request request) {
        new InstanceKey(app, "any").requireAddressable();
        StoredName name = StoredName.of(namespace, app);
        Instant now = Instant.ofEpochMilli(node.environment().wall().millis());
        List<OutageDocument.Place> elsewhere =
                node.reader().own().instances(name).isEmpty()
                        ? rememberedElsewhere(name, Admission.identity(request.getRequest()))
                        : List.of();
        return Documents.response(new OutageSearch(node, name, now)
                .run()
                .document(
                        name.shown(),
                        node.config().get(Keys.NAME),
                        now,
                        elsewhere,
                        node.core().pods().notes(name)));
    }

    private List<OutageDocument.Place> rememberedElsewhere(StoredName wanted, @Nullable Identity sender) {
        return node.registry().history().applications().stream()
                .map(StoredName::new)
                .filter(other -> OtherPlaces.isElsewhere(wanted, other))
                .filter(other -> sender == null || sender.mayRead(other.namespace()))
                .sorted(Comparator.comparing(StoredName::text))
                .limit(MOST_PLACES)
                .map(other -> new OutageDocument.Place(other.namespace().name(), other.shown()))
                .toList();
    }
}
