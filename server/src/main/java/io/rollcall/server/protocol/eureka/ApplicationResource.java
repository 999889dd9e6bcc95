package io.rollcall.server.protocol.eureka;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.wire.EurekaJson;
import io.rollcall.raft.entry.ProposeResult;
import io.rollcall.replication.replica.request.RequestOutcome;
import io.rollcall.replication.replica.state.RequestOrigin;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.http.guard.BodyAccess;
import io.rollcall.server.platform.http.reply.Problem;
import io.rollcall.server.platform.http.reply.ProblemException;
import io.rollcall.server.platform.http.route.RoutePolicy;
import io.rollcall.server.platform.http.workers.WorkerPool;
import io.rollcall.server.protocol.ChangeResponses;
import io.rollcall.server.protocol.Parameters;
import io.rollcall.server.protocol.RequestBodies;
import io.rollcall.server.registry.RegistrationOptions;
import io.rollcall.server.registry.Registry;
import io.rollcall.server.registry.format.EurekaXml;
import io.rollcall.server.registry.view.Answer;
import io.rollcall.server.registry.view.Query;
import io.rollcall.server.registry.view.RegistryReader;
import io.rollcall.server.registry.view.Rendering;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import java.time.InstantSource;
import java.util.concurrent.CompletionStage;
import org.glassfish.grizzly.http.server.Request;
import org.jspecify.annotations.Nullable;

/** Eureka's routes for a single application and for registrations. */
@Path(EurekaApi.BASE + "/apps")
public record ApplicationResource(Registry registry, RegistryReader reader, InstantSource wall) {
    @GET
    @Path("{app}")
    @RoutePolicy(role = Role.READ, pool = WorkerPool.READS, needsSync = true)
    public Response application(@PathParam("app") String app, @Context Request request) {
        Rendering rendering = Negotiation.list(request.getRequest());
        Answer answer = reader.read(new Query.OneApplication(InstanceKey.appName(app)), rendering);
        return answer == null ? Response.status(404).build() : Negotiation.response(answer, rendering);
    }

    @POST
    @Path("{app}")
    @RoutePolicy(role = Role.REGISTER, replicated = true, pool = WorkerPool.CHANGES, fastPath = FastRegistrations.class)
    public CompletionStage<Response> register(
            @PathParam("app") String app,
            @QueryParam(Parameters.EPHEMERAL) @Nullable String ephemeral,
            @Context Request request,
            byte[] body) {
        RequestOrigin origin = Parameters.origin(registry, request);
        Rendering.Format format = RequestBodies.format(request);
        byte[] document = RequestBodies.document(request, body);
        RegisteredInstance incoming = format == Rendering.Format.XML
                ? EurekaXml.readRegistration(document, wall.millis())
                : EurekaJson.readRegistration(document, wall.millis());
        String expected = InstanceKey.appName(app);
        if (!incoming.key().app().equals(expected)) {
            throw ProblemException.badRequest("Mismatched appName, expecting " + expected + " but was "
                    + incoming.key().app());
        }
        BodyAccess.require(request.getRequest(), incoming.instance());
        RegistrationOptions asked = new RegistrationOptions(
                Parameters.mode(ephemeral), Parameters.caller(request).address());
        return ChangeResponses.answer(registry.register(incoming, asked, origin), REGISTERED);
    }

    private static final ChangeResponses.Conversion REGISTERED = new ChangeResponses.Conversion() {
        @Override
        public Response ephemeral(RequestOutcome outcome) {
            return outcome instanceof RequestOutcome.NotReady not
                    ? Problem.notReady(not.why()).response()
                    : Response.noContent().build();
        }

        @Override
        public Response committed(ProposeResult.Committed committed) {
            return Response.noContent().build();
        }
    };
}
