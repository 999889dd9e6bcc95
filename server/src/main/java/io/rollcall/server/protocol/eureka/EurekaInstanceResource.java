package io.rollcall.server.protocol.eureka;

import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.api.http.HttpCallers;
import io.rollcall.server.api.http.Parameters;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.http.route.InstanceRequest;
import io.rollcall.server.platform.http.route.RoutePolicy;
import io.rollcall.server.platform.http.workers.WorkerPool;
import io.rollcall.server.registry.Caller;
import io.rollcall.server.registry.Change;
import io.rollcall.server.registry.Outcome;
import io.rollcall.server.registry.Registry;
import io.rollcall.server.registry.read.RegistryReader;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Eureka's routes for the lease, the status and the metadata of one instance. */
@Path(EurekaFeature.BASE + "/apps/{app}/{id}")
public record EurekaInstanceResource(Registry registry, RegistryReader reader) {
    @GET
    @RoutePolicy(role = Role.READ, pool = WorkerPool.READS, needsSync = true)
    public Response get(@Context InstanceRequest asked, @HeaderParam("Accept") @Nullable String accept) {
        LiveInstance listed = reader.list(Namespace.of(asked.key())).find(asked.key());
        // A drained client reads its own status here, also while a fallback hides it.
        return Negotiation.instance(200, reader, listed == null ? registry.own(asked.key()) : listed, accept);
    }

    @PUT
    @RoutePolicy(
            role = Role.REGISTER,
            replicated = true,
            pool = WorkerPool.RENEWALS,
            immediate = true,
            renewal = true,
            fastPath = FastRenewals.class)
    public Response renew(
            @Context InstanceRequest asked,
            @QueryParam("lastDirtyTimestamp") @Nullable String dirty,
            @QueryParam("overriddenstatus") @Nullable String overridden,
            @HeaderParam("Accept") @Nullable String accept) {
        Caller caller = HttpCallers.of(registry, asked.head());
        // Clients send any text here, also none. The registry uses the value only if a Eureka server sends it.
        InstanceStatus claimed =
                overridden == null ? null : InstanceStatus.exact(overridden).orElse(null);
        Outcome outcome = registry.renew(asked.key(), Parameters.dirty(dirty), claimed, caller);
        if (outcome instanceof Outcome.Conflict newer) {
            return Negotiation.instance(409, reader, newer.stored(), accept);
        }
        return EurekaAnswers.response(outcome, 200);
    }

    @DELETE
    @RoutePolicy(
            role = Role.REGISTER,
            replicated = true,
            pool = WorkerPool.RENEWALS,
            immediate = true,
            fastPath = FastCancels.class)
    public CompletionStage<Response> cancel(@Context InstanceRequest asked) {
        Caller caller = writer(asked);
        return apply(new Change.Cancel(asked.key()), caller);
    }

    @PUT
    @Path("status")
    @RoutePolicy(role = Role.REGISTER, replicated = true, pool = WorkerPool.RENEWALS, immediate = true)
    public CompletionStage<Response> setStatus(
            @Context InstanceRequest asked,
            @QueryParam("value") @Nullable String value,
            @QueryParam("lastDirtyTimestamp") @Nullable String dirty) {
        Caller caller = writer(asked);
        InstanceStatus status = Parameters.status("value", value);
        OptionalLong stamp = Parameters.dirty(dirty);
        return apply(new Change.SetStatus(asked.key(), status, stamp), caller);
    }

    @DELETE
    @Path("status")
    @RoutePolicy(role = Role.REGISTER, replicated = true, pool = WorkerPool.RENEWALS, immediate = true)
    public CompletionStage<Response> clearStatus(
            @Context InstanceRequest asked,
            @QueryParam("value") @Nullable String value,
            @QueryParam("lastDirtyTimestamp") @Nullable String dirty) {
        Caller caller = writer(asked);
        InstanceStatus status = value == null ? InstanceStatus.UNKNOWN : Parameters.status("value", value);
        OptionalLong stamp = Parameters.dirty(dirty);
        return apply(new Change.ClearStatus(asked.key(), status, stamp), caller);
    }

    @PUT
    @Path("metadata")
    @RoutePolicy(role = Role.REGISTER, replicated = true, pool = WorkerPool.RENEWALS, immediate = true)
    public CompletionStage<Response> putMetadata(@Context InstanceRequest asked, @Context UriInfo uri) {
        Caller caller = writer(asked);
        Map<String, String> pairs = new LinkedHashMap<>();
        uri.getQueryParameters().forEach((name, values) -> pairs.put(name, values.get(0)));
        return apply(new Change.PutMetadata(asked.key(), pairs), caller);
    }

    private Caller writer(InstanceRequest asked) {
        return HttpCallers.withRegistration(HttpCallers.of(registry, asked.head()), asked.head());
    }

    private CompletionStage<Response> apply(Change change, Caller caller) {
        return EurekaAnswers.onceSettled(registry.apply(change, caller), 200);
    }
}
