package io.rollcall.server.protocol.v1;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.Port;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.model.internal.HostAndPort;
import io.rollcall.client.wire.EurekaJson;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.request.RegistrationKind;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.api.Documents;
import io.rollcall.server.api.DrainDocument;
import io.rollcall.server.api.EntryDocument;
import io.rollcall.server.api.http.HttpCallers;
import io.rollcall.server.api.http.JsonResponse;
import io.rollcall.server.api.http.Parameters;
import io.rollcall.server.api.http.Refusals;
import io.rollcall.server.api.http.RequestBodies;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.platform.access.Identity;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.http.NodeState;
import io.rollcall.server.platform.http.guard.Admission;
import io.rollcall.server.platform.http.reply.Problem;
import io.rollcall.server.platform.http.reply.ProblemCode;
import io.rollcall.server.platform.http.reply.ProblemException;
import io.rollcall.server.platform.http.route.InstanceRequest;
import io.rollcall.server.platform.http.route.RoutePolicy;
import io.rollcall.server.platform.http.workers.WorkerPool;
import io.rollcall.server.registry.Caller;
import io.rollcall.server.registry.Change;
import io.rollcall.server.registry.Mode;
import io.rollcall.server.registry.Outcome;
import io.rollcall.server.registry.Precondition;
import io.rollcall.server.registry.Registry;
import io.rollcall.server.registry.watch.DeliveryTracker;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.PATCH;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** The native API for one instance. The ETag of a persistent entry is its version. */
@Path(NativeApiFeature.BASE + "/instances/{app}/{id}")
public record NativeInstanceResource(
        Registry registry, InstanceResponses responses, InstantSource wall, DeliveryTracker drains, NodeState state) {

    @GET
    @RoutePolicy(role = Role.READ, pool = WorkerPool.READS, needsSync = true, worksWithoutEntries = true)
    public CompletionStage<Response> get(
            @Context InstanceRequest asked,
            @QueryParam(Parameters.EPHEMERAL) @Nullable String ephemeral,
            @QueryParam("consistent") @Nullable String consistent,
            @HeaderParam("If-None-Match") @Nullable String ifNoneMatch) {
        InstanceKey key = asked.key();
        Mode mode = Parameters.mode(ephemeral);
        if (!state.mayBeRead() && registry.registered(key) == null) {
            throw new ProblemException(Problem.notReady(state.whyNotReadable()));
        }
        if (!Parameters.flag("consistent", consistent).orElse(false)) {
            return CompletableFuture.completedFuture(responses.response(key, mode, ifNoneMatch));
        }
        if (mode == Mode.EPHEMERAL) {
            throw ProblemException.badRequest(
                    "consistent=true is for persistent entries: of an ephemeral instance every node tells what"
                            + " it knows");
        }
        return registry.catchUp()
                .thenApply(read -> read instanceof Outcome.Refused refused
                        ? Refusals.ofRead(refused).response()
                        : responses.response(key, Mode.PERSISTENT, ifNoneMatch));
    }

    /** The body is a Eureka registration in JSON, which may omit the application and the ID. */
    @PUT
    @RoutePolicy(role = Role.REGISTER, pool = WorkerPool.CHANGES, registration = true)
    public CompletionStage<Response> put(
            @Context InstanceRequest asked,
            @QueryParam(Parameters.EPHEMERAL) @Nullable String ephemeral,
            @HeaderParam("If-Match") @Nullable String ifMatch,
            @HeaderParam("If-None-Match") @Nullable String ifNoneMatch,
            byte[] body) {
        InstanceKey named = new InstanceKey(asked.app(), asked.id());
        Precondition precondition = EntityTags.precondition(ifMatch, ifNoneMatch);
        RequestBodies.requireJson(asked.request());
        RegisteredInstance incoming =
                EurekaJson.readRegistration(RequestBodies.document(asked.request(), body), named, wall.millis());
        if (!incoming.key().equals(named)) {
            throw ProblemException.badRequest("the body registers " + incoming.key() + ", and the path names " + named);
        }
        HostAndPort.requireNoPort("hostName", incoming.instance().hostName());
        HostAndPort.requireNoPort("ipAddr", incoming.instance().ipAddr());
        Admission.audit(asked.head(), named::toString);
        RegisteredInstance stored =
                new RegisteredInstance(asked.namespace().stored(incoming.instance()), incoming.registration());
        Change.Register register = new Change.Register(stored, Parameters.mode(ephemeral), precondition);
        return answer(register.as(RegistrationKind.FULL), asked);
    }

    /** Edits a persistent entry. The body is an {@link EntryDocument}. */
    @PATCH
    @RoutePolicy(role = Role.REGISTER, pool = WorkerPool.CHANGES)
    public CompletionStage<Response> patch(
            @Context InstanceRequest asked, @HeaderParam("If-Match") @Nullable String ifMatch, byte[] body) {
        RequestBodies.requireJson(asked.request());
        EntryDocument edit = EntryDocument.parse(RequestBodies.document(asked.request(), body));
        Port port = edit.port() == null ? null : new Port(edit.port(), true);
        Precondition precondition = EntityTags.precondition(ifMatch, null);
        return answer(
                new Change.Edit(asked.key(), edit.hostName(), edit.ipAddr(), port, edit.metadata(), precondition),
                asked);
    }

    @DELETE
    @RoutePolicy(role = Role.REGISTER, pool = WorkerPool.CHANGES, immediate = true)
    public CompletionStage<Response> delete(
            @Context InstanceRequest asked,
            @QueryParam(Parameters.EPHEMERAL) @Nullable String ephemeral,
            @HeaderParam("If-Match") @Nullable String ifMatch) {
        InstanceKey key = asked.key();
        return answer(
                new Change.Cancel(key, Parameters.mode(ephemeral), EntityTags.precondition(ifMatch, null)), asked);
    }

    @PUT
    @Path("override")
    @RoutePolicy(role = Role.REGISTER, pool = WorkerPool.CHANGES, immediate = true)
    public CompletionStage<Response> setOverride(
            @Context InstanceRequest asked,
            @QueryParam("status") @Nullable String status,
            @QueryParam(Parameters.EPHEMERAL) @Nullable String ephemeral,
            @HeaderParam("If-Match") @Nullable String ifMatch) {
        InstanceKey key = asked.key();
        InstanceStatus value = Parameters.status("status", status);
        Precondition precondition = EntityTags.precondition(ifMatch, null);
        return answer(new Change.SetOverride(key, value, Parameters.mode(ephemeral), precondition), asked);
    }

    @DELETE
    @Path("override")
    @RoutePolicy(role = Role.REGISTER, pool = WorkerPool.CHANGES, immediate = true)
    public CompletionStage<Response> clearOverride(
            @Context InstanceRequest asked,
            @QueryParam(Parameters.EPHEMERAL) @Nullable String ephemeral,
            @HeaderParam("If-Match") @Nullable String ifMatch) {
        InstanceKey key = asked.key();
        Precondition precondition = EntityTags.precondition(ifMatch, null);
        Mode mode = Parameters.mode(ephemeral);
        return answer(new Change.ClearOverride(key, mode, precondition), asked);
    }

    /** Takes the instance out of service, and answers when all watchers know it or the wait is over. */
    @POST
    @Path("drain")
    @RoutePolicy(role = Role.REGISTER, pool = WorkerPool.CHANGES)
    public CompletionStage<Response> drain(
            @Context InstanceRequest asked,
            @QueryParam("wait") @Nullable String wait,
            @QueryParam("only-if-up") @Nullable String onlyIfUp,
            @QueryParam(Parameters.EPHEMERAL) @Nullable String ephemeral) {
        InstanceKey key = asked.key();
        Duration atMost = Parameters.drainWait(wait);
        Change change = new Change.SetOverride(
                key, InstanceStatus.OUT_OF_SERVICE, Parameters.mode(ephemeral), Precondition.NONE);
        LongFunction<CompletionStage<Response>> awaitWatchers =
                seq -> drains.begin(asked.namespace(), Set.of(key.app()), seq, atMost)
                        .thenApply(DrainDocument::of)
                        .thenApply(Documents::response);
        if (Parameters.flag("only-if-up", onlyIfUp).orElse(false) && hasLeft(key, asked)) {
            return awaitWatchers.apply(0);
        }
        return apply(change, asked)
                .thenCompose(outcome -> outcome.isSuccess()
                        ? awaitWatchers.apply(outcome instanceof Outcome.Committed committed ? committed.seq() : 0)
                        : CompletableFuture.completedFuture(response(outcome)));
    }

    /** Whether the sender's ephemeral instance already gets no calls. Any other case needs the checks of a write. */
    private boolean hasLeft(InstanceKey key, InstanceRequest asked) {
        LiveInstance own = registry.own(key);
        Identity sender = Admission.identity(asked.head());
        return own != null
                && own.kind().expires()
                && own.status() != InstanceStatus.UP
                && (sender == null || sender.mayChange(StoredName.of(key)));
    }

    @POST
    @Path("mode")
    @RoutePolicy(role = Role.REGISTER, pool = WorkerPool.CHANGES)
    public CompletionStage<Response> mode(
            @Context InstanceRequest asked, @QueryParam(Parameters.EPHEMERAL) @Nullable String ephemeral) {
        Mode mode = Parameters.mode(ephemeral);
        if (mode == null) {
            throw ProblemException.badRequest("say which mode it is to have: ephemeral=true or ephemeral=false");
        }
        InstanceKey key = asked.key();
        if (mode == Mode.PERSISTENT) {
            Admission.audit(asked.head(), Namespace.shown(key)::toString);
        }
        return answer(new Change.SetMode(key, mode), asked);
    }

    private CompletionStage<Outcome> apply(Change change, InstanceRequest asked) {
        Caller sender = HttpCallers.asRegistrant(HttpCallers.client(asked.head()), asked.head());
        Caller caller = HttpCallers.withRegistration(sender, asked.head());
        return registry.apply(change, caller).settled();
    }

    private CompletionStage<Response> answer(Change change, InstanceRequest asked) {
        return apply(change, asked).thenApply(NativeInstanceResource::response);
    }

    private static Response response(Outcome outcome) {
        if (outcome instanceof Outcome.Refused refused) {
            return Refusals.problem(refused).response();
        }
        if (outcome instanceof Outcome.Committed committed) {
            Response answer = JsonResponse.of(json -> {
                json.writeNumberField("version", committed.version());
                json.writeNumberField("seq", committed.seq());
            });
            return Response.fromResponse(answer)
                    .header("ETag", EntityTags.tag(committed.version()))
                    .build();
        }
        return outcome.isSuccess()
                ? Response.noContent().build()
                : new Problem(ProblemCode.NO_SUCH_INSTANCE, "there is no such instance here").response();
    }
}
