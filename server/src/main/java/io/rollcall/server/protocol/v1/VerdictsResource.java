package io.rollcall.server.protocol.v1;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.platform.access.Identity;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.http.guard.Admission;
import io.rollcall.server.platform.http.reply.ProblemCode;
import io.rollcall.server.platform.http.reply.ProblemException;
import io.rollcall.server.platform.http.route.RoutePolicy;
import io.rollcall.server.platform.http.route.Scope;
import io.rollcall.server.platform.http.workers.WorkerPool;
import io.rollcall.server.protocol.v1.document.Documents;
import io.rollcall.server.protocol.v1.document.VerdictDocument;
import io.rollcall.server.registry.verdict.ApplicationVerdict;
import io.rollcall.server.registry.verdict.Verdicts;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import java.util.Optional;
import java.util.stream.Stream;
import org.glassfish.grizzly.http.server.Request;

/** Says how the applications are doing. */
@Path(NativeApiFeature.BASE + "/verdicts")
public record VerdictsResource(Verdicts verdicts) {
    @GET
    @RoutePolicy(role = Role.READ, pool = WorkerPool.READS, needsSync = true)
    public Response inNamespace(@Context Namespace namespace) {
        return response(verdicts.in(namespace).stream());
    }

    /** Also covers a namespace that has lost its last instance, which no list of namespaces shows. */
    @GET
    @Path("trouble")
    @RoutePolicy(role = Role.READ, scope = Scope.ANY, pool = WorkerPool.READS, needsSync = true)
    public Response inTrouble(@Context Request request) {
        Identity sender = Admission.identity(request.getRequest());
        return response(verdicts.inTrouble().stream()
                .filter(each ->
                        sender == null || sender.mayRead(each.application().namespace())));
    }

    private static Response response(Stream<ApplicationVerdict> found) {
        return Documents.response(
                new VerdictDocument.Listing(found.map(VerdictDocument::of).toList()));
    }

    /** The verdict of one application. */
    @Path(NativeApiFeature.BASE + "/applications")
    public record OfApplication(Verdicts verdicts) {
        @GET
        @Path("{app}/verdict")
        @RoutePolicy(role = Role.READ, pool = WorkerPool.READS, needsSync = true)
        public Response verdict(@Context Namespace namespace, @PathParam("app") String app) {
            String name = InstanceKey.appName(app);
            // With a slash, the name would lead into another namespace.
            Optional<ApplicationVerdict> found =
                    name.contains("/") ? Optional.empty() : verdicts.of(StoredName.of(namespace, name));
            return Documents.response(found.map(VerdictDocument::of)
                    .orElseThrow(() -> new ProblemException(
                            ProblemCode.NO_SUCH_APPLICATION,
                            "no instance of '" + name + "' is here, and this node knows of no outage")));
        }
    }
}
