package io.rollcall.server.protocol.v1;

import io.rollcall.server.api.Documents;
import io.rollcall.server.api.NamespacesDocument;
import io.rollcall.server.api.http.Parameters;
import io.rollcall.server.platform.access.Identity;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.http.guard.Admission;
import io.rollcall.server.platform.http.route.RoutePolicy;
import io.rollcall.server.platform.http.route.Scope;
import io.rollcall.server.platform.http.workers.WorkerPool;
import io.rollcall.server.registry.read.RegistryReader;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import org.glassfish.grizzly.http.server.Request;
import org.jspecify.annotations.Nullable;

/** Lists {@code public} and the namespaces that have instances, as far as the client may read them. */
@Path(NativeApiFeature.BASE + "/namespaces")
public record NamespacesResource(RegistryReader reader) {

    @GET
    @RoutePolicy(role = Role.READ, scope = Scope.ANY, pool = WorkerPool.READS, needsSync = true)
    public Response namespaces(@Context Request request, @QueryParam("digest") @Nullable String digest) {
        boolean withDigest = Parameters.flag("digest", digest).orElse(false);
        Identity sender = Admission.identity(request.getRequest());
        return Documents.response(new NamespacesDocument(reader.own().namespaces().keySet().stream()
                .filter(namespace -> sender == null || sender.mayRead(namespace))
                .map(namespace -> new NamespacesDocument.Listed(
                        namespace.name(),
                        reader.own().applicationCount(namespace),
                        reader.own().size(namespace),
                        withDigest ? Long.toHexString(reader.own().digest(namespace)) : null))
                .toList()));
    }
}
