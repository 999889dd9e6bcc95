package io.rollcall.server.protocol.eureka;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.raft.entry.ProposeResult;
import io.rollcall.replication.replica.request.RequestOutcome;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.replication.replica.state.RequestOrigin;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.http.reply.Problem;
import io.rollcall.server.platform.http.route.RoutePolicy;
import io.rollcall.server.platform.http.workers.WorkerPool;
import io.rollcall.server.protocol.ChangeResponses;
import io.rollcall.server.protocol.Parameters;
import io.rollcall.server.registry.ChangeResult;
import io.rollcall.server.registry.Registry;
import io.rollcall.server.registry.view.RegistryReader;
import io.rollcall.server.registry.view.Rendering;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import org.glassfish.grizzly.http.server.Request;
import org.jspecify.annotations.Nullable;

/** Eureka's routes for the lease, the status and the metadata of one instance. */
@Path(EurekaApi.BASE + "/apps/{app}/{id}")
public record EurekaInstanceResource(Registry registry, RegistryReader reader) {
    @GET
    @RoutePolicy(role = Role.READ, pool = WorkerPool.READS, needsSync = true)
    public Response get(
            @PathParam("app") String app, @PathParam("id") String id, @HeaderParam("Accept") @Nullable String accept) {
        LiveInstance held = registry.get(new InstanceKey(app, id));
        if (held == null) {
            return Response.status(404).build();
        }
        Rendering.Format format = Negotiation.instanceFormat(accept);
        return Negotiation.response(200, reader.instance(held, format), format);
    }

    @PUT
    @RoutePolicy(
            role = Role.REGISTER,
            replicated = true,
            pool = WorkerPool.RENEWALS,
            immediate = true,
            fastPath = FastRenewals.class)
    public Response renew(
            @PathParam("app") String app,
            @PathParam("id") String id,
            @QueryParam("lastDirtyTimestamp") @Nullable String dirty,
            @QueryParam("overriddenstatus") @Nullable String overridden,
            @HeaderParam("Accept") @Nullable String accept,
            @Context Request request) {
        RequestOrigin origin = Parameters.origin(registry, request);
        // Clients send any text here, also none. The registry uses the value only if a Eureka server sends it.
        InstanceStatus claimed =
                overridden == null ? null : InstanceStatus.exact(overridden).orElse(null);
        return answer(registry.renew(new InstanceKey(app, id), Parameters.dirty(dirty), claimed, origin), accept);
    }

    @DELETE
    @RoutePolicy(
            role = Role.REGISTER,
            replicated = true,
            pool = WorkerPool.RENEWALS,
            immediate = true,
            fastPath = FastCancels.class)
    public CompletionStage<Response> cancel(
            @PathParam("app") String app, @PathParam("id") String id, @Context Request request) {
        RequestOrigin origin = Parameters.origin(registry, request);
        return answer(registry.cancel(new InstanceKey(app, id), origin));
    }

    @PUT
    @Path("status")
    @RoutePolicy(role = Role.REGISTER, replicated = true, pool = WorkerPool.RENEWALS, immediate = true)
    public CompletionStage<Response> setStatus(
            @PathParam("app") String app,
            @PathParam("id") String id,
            @QueryParam("value") @Nullable String value,
            @QueryParam("lastDirtyTimestamp") @Nullable String dirty,
            @Context Request request) {
        RequestOrigin origin = Parameters.origin(registry, request);
        InstanceStatus status = Parameters.status("value", value);
        OptionalLong stamp = Parameters.dirty(dirty);
        return answer(registry.setStatus(new InstanceKey(app, id), status, stamp, origin));
    }

    @DELETE
    @Path("status")
    @RoutePolicy(role = Role.REGISTER, replicated = true, pool = WorkerPool.RENEWALS, immediate = true)
    public CompletionStage<Response> clearStatus(
            @PathParam("app") String app,
            @PathParam("id") String id,
            @QueryParam("value") @Nullable String value,
            @QueryParam("lastDirtyTimestamp") @Nullable String dirty,
            @Context Request request) {
        RequestOrigin origin = Parameters.origin(registry, request);
        InstanceStatus status = value == null ? InstanceStatus.UNKNOWN : Parameters.status("value", value);
        OptionalLong stamp = Parameters.dirty(dirty);
        return answer(registry.clearStatus(new InstanceKey(app, id), status, stamp, origin));
    }

    @PUT
    @Path("metadata")
    @RoutePolicy(role = Role.REGISTER, replicated = true, pool = WorkerPool.RENEWALS, immediate = true)
    public CompletionStage<Response> putMetadata(
            @PathParam("app") String app, @PathParam("id") String id, @Context UriInfo uri, @Context Request request) {
        RequestOrigin origin = Parameters.origin(registry, request);
        Map<String, String> pairs = new LinkedHashMap<>();
        uri.getQueryParameters().forEach((name, values) -> pairs.put(name, values.get(0)));
        return answer(registry.putMetadata(new InstanceKey(app, id), pairs, origin));
    }

    private CompletionStage<Response> answer(ChangeResult decided) {
        return ChangeResponses.answer(decided, new ChangeResponses.Conversion() {
            @Override
            public Response ephemeral(RequestOutcome outcome) {
                return EurekaInstanceResource.this.answer(outcome, null);
            }

            @Override
            public Response committed(ProposeResult.Committed committed) {
                return Response.ok().build();
            }
        });
    }

    /** Answers 200 and 404 without a body, because clients would try to parse one. */
    private Response answer(RequestOutcome outcome, @Nullable String accept) {
        if (outcome instanceof RequestOutcome.Done) {
            return Response.ok().build();
        }
        if (outcome instanceof RequestOutcome.Conflict newer) {
            Rendering.Format format = Negotiation.instanceFormat(accept);
            return Negotiation.response(409, reader.instance(newer.held(), format), format);
        }
        if (outcome instanceof RequestOutcome.NotReady not) {
            return Problem.notReady(not.why()).response();
        }
        return Response.status(404).build();
    }
}
