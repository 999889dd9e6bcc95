package io.rollcall.server.protocol.v1;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.wire.EurekaJson;
import io.rollcall.raft.entry.Command;
import io.rollcall.raft.entry.ProposeResult;
import io.rollcall.replication.replica.request.RequestOutcome;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.replication.replica.state.RequestOrigin;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.http.guard.BodyAccess;
import io.rollcall.server.platform.http.reply.Problem;
import io.rollcall.server.platform.http.reply.ProblemException;
import io.rollcall.server.platform.http.route.RoutePolicy;
import io.rollcall.server.platform.http.workers.WorkerPool;
import io.rollcall.server.protocol.ChangeResponses;
import io.rollcall.server.protocol.JsonResponse;
import io.rollcall.server.protocol.Parameters;
import io.rollcall.server.protocol.RequestBodies;
import io.rollcall.server.registry.ChangeResult;
import io.rollcall.server.registry.Mode;
import io.rollcall.server.registry.PersistentOperations;
import io.rollcall.server.registry.RegistrationOptions;
import io.rollcall.server.registry.Registry;
import io.rollcall.server.registry.view.RegistryReader;
import io.rollcall.server.registry.watch.DeliveryTracker;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.glassfish.grizzly.http.server.Request;
import org.jspecify.annotations.Nullable;

/** The native API for one instance. The ETag of a persistent entry is its version. */
@Path(NativeApi.BASE + "/instances/{app}/{id}")
public final class NativeInstanceResource {
    private static final Duration DEFAULT_DRAIN = Duration.ofSeconds(10);
    private static final Duration LONGEST_DRAIN = Duration.ofSeconds(60);

    private final Registry registry;
    private final InstanceChanges changes;
    private final InstanceResponses document;
    private final InstantSource wall;
    private final DeliveryTracker drains;

    NativeInstanceResource(Registry registry, RegistryReader reader, InstantSource wall, DeliveryTracker drains) {
        this.drains = drains;
        this.registry = registry;
        this.changes = new InstanceChanges(registry);
        this.document = new InstanceResponses(registry, reader);
        this.wall = wall;
    }

    @GET
    @RoutePolicy(role = Role.READ, pool = WorkerPool.READS, needsSync = true)
    public CompletionStage<Response> get(
            @PathParam("app") String app,
            @PathParam("id") String id,
            @QueryParam(Parameters.EPHEMERAL) @Nullable String ephemeral,
            @QueryParam("consistent") @Nullable String consistent,
            @HeaderParam("If-None-Match") @Nullable String ifNoneMatch) {
        InstanceKey key = new InstanceKey(app, id);
        Optional<Mode> mode = Parameters.mode(ephemeral);
        if (!Parameters.flag("consistent", consistent).orElse(false)) {
            return CompletableFuture.completedFuture(document.response(key, mode, ifNoneMatch));
        }
        if (mode.equals(Optional.of(Mode.EPHEMERAL))) {
            throw ProblemException.badRequest(
                    "consistent=true is for persistent entries: of an ephemeral instance every node tells what"
                            + " it knows");
        }
        return registry.entries().barrier().thenApply(read -> {
            if (read instanceof ProposeResult.NoQuorum none) {
                return ChangeResponses.noQuorum(none.why(), false).response();
            }
            if (read instanceof ProposeResult.Refused refused) {
                return ChangeResponses.refused(refused.why()).response();
            }
            return document.response(key, Optional.of(Mode.PERSISTENT), ifNoneMatch);
        });
    }

    /** The body is a Eureka registration in JSON, which may omit the application and the ID. */
    @PUT
    @RoutePolicy(role = Role.REGISTER, pool = WorkerPool.CHANGES)
    public CompletionStage<Response> put(
            @PathParam("app") String app,
            @PathParam("id") String id,
            @QueryParam(Parameters.EPHEMERAL) @Nullable String ephemeral,
            @HeaderParam("If-Match") @Nullable String ifMatch,
            @HeaderParam("If-None-Match") @Nullable String ifNoneMatch,
            @Context Request request,
            byte[] body) {
        InstanceKey key = new InstanceKey(app, id);
        Precondition.Required required = Precondition.read(ifMatch, ifNoneMatch);
        RequestBodies.requireJson(request);
        RegisteredInstance incoming =
                EurekaJson.readRegistration(RequestBodies.document(request, body), key, wall.millis());
        if (!incoming.key().equals(key)) {
            throw ProblemException.badRequest("the body registers " + incoming.key() + ", and the path names " + key);
        }
        BodyAccess.require(request.getRequest(), incoming.instance());
        RegistrationOptions asked = new RegistrationOptions(
                Parameters.mode(ephemeral), Parameters.caller(request).address());
        Mode mode = registry.mode(incoming.instance(), asked);
        if (mode == Mode.EPHEMERAL) {
            required.refuseForEphemeral();
            return answer(registry.register(incoming, asked, RequestOrigin.CLIENT));
        }
        var stated = PersistentOperations.committed(incoming.instance(), asked.registrar());
        Command command = required.present()
                ? Command.update(stated, required.expected())
                : Command.register(stated, required.expected());
        return answer(registry.persistent().propose(command));
    }

    @DELETE
    @RoutePolicy(role = Role.REGISTER, pool = WorkerPool.CHANGES, immediate = true)
    public CompletionStage<Response> delete(
            @PathParam("app") String app,
            @PathParam("id") String id,
            @QueryParam(Parameters.EPHEMERAL) @Nullable String ephemeral,
            @HeaderParam("If-Match") @Nullable String ifMatch) {
        InstanceKey key = new InstanceKey(app, id);
        return answer(changes.cancel(key, ephemeral, Precondition.read(ifMatch, null)));
    }

    @PUT
    @Path("override")
    @RoutePolicy(role = Role.REGISTER, pool = WorkerPool.CHANGES, immediate = true)
    public CompletionStage<Response> setOverride(
            @PathParam("app") String app,
            @PathParam("id") String id,
            @QueryParam("status") @Nullable String status,
            @QueryParam(Parameters.EPHEMERAL) @Nullable String ephemeral,
            @HeaderParam("If-Match") @Nullable String ifMatch) {
        InstanceKey key = new InstanceKey(app, id);
        InstanceStatus value = Parameters.status("status", status);
        Precondition.Required required = Precondition.read(ifMatch, null);
        return answer(changes.setOverride(key, value, ephemeral, required));
    }

    @DELETE
    @Path("override")
    @RoutePolicy(role = Role.REGISTER, pool = WorkerPool.CHANGES, immediate = true)
    public CompletionStage<Response> clearOverride(
            @PathParam("app") String app,
            @PathParam("id") String id,
            @QueryParam(Parameters.EPHEMERAL) @Nullable String ephemeral,
            @HeaderParam("If-Match") @Nullable String ifMatch) {
        InstanceKey key = new InstanceKey(app, id);
        return answer(changes.clearOverride(key, ephemeral, Precondition.read(ifMatch, null)));
    }

    /** Takes the instance out of service, and answers when all watchers know it or the wait is over. */
    @POST
    @Path("drain")
    @RoutePolicy(role = Role.REGISTER, pool = WorkerPool.CHANGES)
    public CompletionStage<Response> drain(
            @PathParam("app") String app,
            @PathParam("id") String id,
            @QueryParam("wait") @Nullable String wait,
            @QueryParam(Parameters.EPHEMERAL) @Nullable String ephemeral) {
        InstanceKey key = new InstanceKey(app, id);
        Duration atMost = Parameters.wait(wait, DEFAULT_DRAIN, LONGEST_DRAIN);
        ChangeResult decided =
                changes.setOverride(key, InstanceStatus.OUT_OF_SERVICE, ephemeral, Precondition.read(null, null));
        return committedAt(decided)
                .thenCompose(raft -> answer(decided).thenCompose(done -> drained(done, raft, atMost)));
    }

    /** The log sequence number of the committed change; 0 if the log did not commit it. */
    private static CompletionStage<Long> committedAt(ChangeResult decided) {
        if (decided instanceof ChangeResult.Later later) {
            return later.decided().thenCompose(NativeInstanceResource::committedAt);
        }
        return decided instanceof ChangeResult.Persistent persistent
                ? persistent
                        .result()
                        .thenApply(result -> result instanceof ProposeResult.Committed committed ? committed.seq() : 0L)
                : CompletableFuture.completedFuture(0L);
    }

    private CompletionStage<Response> drained(Response done, long raft, Duration atMost) {
        return done.getStatus() >= 300
                ? CompletableFuture.completedFuture(done)
                : drains.begin(raft, atMost).thenApply(DrainReport::response);
    }

    @POST
    @Path("mode")
    @RoutePolicy(role = Role.REGISTER, pool = WorkerPool.CHANGES)
    public CompletionStage<Response> mode(
            @PathParam("app") String app,
            @PathParam("id") String id,
            @QueryParam(Parameters.EPHEMERAL) @Nullable String ephemeral,
            @Context Request request) {
        Mode mode = Parameters.mode(ephemeral)
                .orElseThrow(() ->
                        ProblemException.badRequest("say which mode it is to have: ephemeral=true or ephemeral=false"));
        InstanceKey key = new InstanceKey(app, id);
        LiveInstance held = registry.get(key);
        if (held != null && mode == Mode.PERSISTENT) {
            // A persistent entry would keep a foreign virtual address for ever.
            BodyAccess.require(request.getRequest(), held.encoded().instance());
        }
        return answer(registry.persistent().changeMode(key, mode));
    }

    private CompletionStage<Response> answer(ChangeResult decided) {
        return ChangeResponses.answer(decided, RESPONSES);
    }

    private static final ChangeResponses.Conversion RESPONSES = new ChangeResponses.Conversion() {
        @Override
        public Response ephemeral(RequestOutcome outcome) {
            if (outcome instanceof RequestOutcome.NotReady not) {
                return Problem.notReady(not.why()).response();
            }
            return outcome instanceof RequestOutcome.NotFound
                    ? missing()
                    : Response.noContent().build();
        }

        @Override
        public Response missing() {
            return new Problem(404, "No such instance", "there is no such instance here").response();
        }

        @Override
        public Response committed(ProposeResult.Committed committed) {
            Response answer = JsonResponse.of(json -> {
                json.writeNumberField("version", committed.version());
                json.writeNumberField("seq", committed.seq());
            });
            return Response.fromResponse(answer)
                    .header("ETag", Precondition.tag(committed.version()))
                    .build();
        }

        @Override
        public Response wrongMode(String why) {
            return InstanceChanges.wrongMode(why).response();
        }
    };
}
