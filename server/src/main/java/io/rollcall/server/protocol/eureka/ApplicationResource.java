package io.rollcall.server.protocol.eureka;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.wire.EurekaJson;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.api.http.HttpCallers;
import io.rollcall.server.api.http.Parameters;
import io.rollcall.server.api.http.RequestBodies;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.http.guard.Admission;
import io.rollcall.server.platform.http.reply.ProblemException;
import io.rollcall.server.platform.http.route.ContextPath;
import io.rollcall.server.platform.http.route.RoutePolicy;
import io.rollcall.server.platform.http.workers.WorkerPool;
import io.rollcall.server.registry.Caller;
import io.rollcall.server.registry.Change;
import io.rollcall.server.registry.Mode;
import io.rollcall.server.registry.Registry;
import io.rollcall.server.registry.format.EurekaXml;
import io.rollcall.server.registry.format.Rendering;
import io.rollcall.server.registry.read.Query;
import io.rollcall.server.registry.read.RegistryReader;
import io.rollcall.server.registry.watch.CallerTable;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import java.time.InstantSource;
import java.util.concurrent.CompletionStage;
import org.glassfish.grizzly.http.HttpRequestPacket;
import org.glassfish.grizzly.http.server.Request;
import org.jspecify.annotations.Nullable;

/** Eureka's routes for a single application and for registrations. */
@Path(EurekaFeature.BASE + "/apps")
public record ApplicationResource(Registry registry, RegistryReader reader, CallerTable callers, InstantSource wall) {
    @GET
    @Path("{app}")
    @RoutePolicy(
            role = Role.READ,
            pool = WorkerPool.READS,
            needsSync = true,
            eurekaList = true,
            fastPath = CachedApplication.class)
    public Response application(@Context Namespace namespace, @PathParam("app") String app, @Context Request request) {
        callers.read(EurekaFeature.interest(request.getRequest(), app));
        return Negotiation.read(reader, new Query.OneApplication(namespace.stored(app)), request.getRequest());
    }

    @POST
    @Path("{app}")
    @RoutePolicy(
            role = Role.REGISTER,
            replicated = true,
            pool = WorkerPool.CHANGES,
            registration = true,
            fastPath = FastRegistrations.class)
    public CompletionStage<Response> register(
            @PathParam("app") String app,
            @QueryParam(Parameters.EPHEMERAL) @Nullable String ephemeral,
            @Context Request request,
            byte[] body) {
        Caller caller = HttpCallers.asRegistrant(HttpCallers.of(registry, request.getRequest()), request.getRequest());
        Rendering.Format format = RequestBodies.format(request);
        byte[] document = RequestBodies.document(request, body);
        RegisteredInstance incoming = format == Rendering.Format.XML
                ? EurekaXml.readRegistration(document, wall.millis())
                : EurekaJson.readRegistration(document, wall.millis());
        Change change = registration(request.getRequest(), app, incoming, Parameters.mode(ephemeral));
        return EurekaAnswers.onceSettled(registry.apply(change, caller), 204);
    }

    /** The change that a parsed registration asks for, also in the fast lane. */
    static Change.Register registration(
            HttpRequestPacket request, String app, RegisteredInstance incoming, @Nullable Mode mode) {
        String expected = InstanceKey.appName(app);
        if (!incoming.key().app().equals(expected)) {
            throw ProblemException.badRequest("Mismatched appName, expecting " + expected + " but was "
                    + incoming.key().app());
        }
        Admission.audit(request, incoming.key()::toString);
        Instance stored = ContextPath.namespace(request).stored(incoming.instance());
        return new Change.Register(new RegisteredInstance(stored, incoming.registration()), mode);
    }
}
