package io.rollcall.server.protocol.v1;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.api.Documents;
import io.rollcall.server.api.http.JsonResponse;
import io.rollcall.server.outages.ApplicationVerdict;
import io.rollcall.server.outages.VerdictDocument;
import io.rollcall.server.outages.Verdicts;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.platform.access.Identity;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.http.guard.Admission;
import io.rollcall.server.platform.http.reply.ProblemCode;
import io.rollcall.server.platform.http.reply.ProblemException;
import io.rollcall.server.platform.http.route.RoutePolicy;
import io.rollcall.server.platform.http.route.Scope;
import io.rollcall.server.platform.http.workers.WorkerPool;
import io.rollcall.server.platform.memory.Grant;
import io.rollcall.server.platform.memory.GrantedBytes;
import io.rollcall.server.registry.read.RegistryReader;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import java.io.IOException;
import java.util.Optional;
import java.util.stream.Stream;
import org.glassfish.grizzly.http.server.Request;

/** Serves the verdicts of applications. */
@Path(NativeApiFeature.BASE + "/verdicts")
public record VerdictsResource(Verdicts verdicts, RegistryReader reader) {
    /** The estimated heap size of one verdict with its document. */
    private static final int VERDICT_BYTES = 400;

    @GET
    @RoutePolicy(role = Role.READ, pool = WorkerPool.READS, needsSync = true)
    public Response inNamespace(@Context Namespace namespace) throws IOException {
        try (Grant grant = reader.grant()) {
            grant.take((long) VERDICT_BYTES * reader.list(namespace).applicationCount());
            return response(verdicts.in(namespace).stream(), grant);
        }
    }

    /**
     * Lists the applications in trouble. This includes namespaces that have lost their last instance, and so appear in
     * no list of namespaces.
     */
    @GET
    @Path("trouble")
    @RoutePolicy(role = Role.READ, scope = Scope.ANY, pool = WorkerPool.READS, needsSync = true)
    public Response inTrouble(@Context Request request) throws IOException {
        Identity sender = Admission.identity(request.getRequest());
        try (Grant grant = reader.grant()) {
            return response(
                    verdicts.inTrouble().stream()
                            .filter(each -> sender == null
                                    || sender.mayRead(each.application().namespace())),
                    grant);
        }
    }

    private static Response response(Stream<ApplicationVerdict> found, Grant grant) throws IOException {
        GrantedBytes bytes = new GrantedBytes(grant);
        Documents.write(
                bytes,
                new VerdictDocument.Listing(found.map(VerdictDocument::of).toList()));
        return JsonResponse.of(bytes.toArray());
    }

    /** The verdict of one application. */
    @Path(NativeApiFeature.BASE + "/applications")
    public record OfApplication(Verdicts verdicts) {
        @GET
        @Path("{app}/verdict")
        @RoutePolicy(role = Role.READ, pool = WorkerPool.READS, needsSync = true)
        public Response verdict(@Context Namespace namespace, @PathParam("app") String app) {
            String name = InstanceKey.appName(app);
            // Reject a name with a slash, because it would be read as an application of another namespace.
            Optional<ApplicationVerdict> found =
                    name.contains("/") ? Optional.empty() : verdicts.of(StoredName.of(namespace, name));
            return Documents.response(found.map(VerdictDocument::of)
                    .orElseThrow(() -> new ProblemException(
                            ProblemCode.NO_SUCH_APPLICATION,
                            "no instance of '" + name + "' is here, and this node knows of no outage")));
        }
    }
}
