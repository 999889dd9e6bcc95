package io.rollcall.server.protocol.nacos.http;

import static java.util.concurrent.CompletableFuture.completedFuture;

import com.fasterxml.jackson.core.JsonGenerator;
import io.rollcall.client.model.LeaseTerms;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.http.AbandonedWrites;
import io.rollcall.server.platform.http.route.RoutePolicy;
import io.rollcall.server.platform.http.workers.WorkerPool;
import io.rollcall.server.protocol.nacos.mapping.Fields;
import io.rollcall.server.protocol.nacos.mapping.NacosInstance;
import io.rollcall.server.protocol.nacos.mapping.NacosJson;
import io.rollcall.server.protocol.nacos.mapping.NacosUpdate;
import io.rollcall.server.protocol.nacos.naming.InstanceUpdates;
import io.rollcall.server.protocol.nacos.naming.NacosException;
import io.rollcall.server.protocol.nacos.naming.Naming;
import io.rollcall.server.protocol.nacos.naming.Service;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.PATCH;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.glassfish.grizzly.http.server.Request;

/**
 * Registers, renews, changes and removes instances. Routes of version 1 have methods of their own, because the label of
 * a route in the metrics is its path template.
 */
@Path("nacos")
public record InstanceResource(NamingCalls calls, Naming naming, InstanceUpdates updates, AbandonedWrites abandoned) {
    /** Jersey looks for a method only among those of one template, so all methods of a path must share it. */
    static final String V1 = "v1/ns/instance";

    static final String LATER = "{api:v2/ns|v3/admin/ns}/instance";

    private static final String CLIENT = "v3/client/ns/instance";
    private static final String BATCH = "{api:v1/ns|v2/ns|v3/admin/ns}/instance/metadata/batch";

    private static final int BEAT_KNOWN = 10_200;

    /** The client registers again. */
    private static final int BEAT_UNKNOWN = 20_404;

    /** The same in version 3. */
    private static final int INSTANCE_NOT_FOUND = 21_003;

    private static final LeaseTerms USUAL_LEASE = new LeaseTerms(5, 15);

    @POST
    @Path(V1)
    @RoutePolicy(role = Role.ANYONE, pool = WorkerPool.CHANGES)
    public CompletionStage<Response> register(@Context Request request, byte[] body) {
        return calls.keepAlive(request, body, this::registered);
    }

    @POST
    @Path(LATER)
    @RoutePolicy(role = Role.ANYONE, pool = WorkerPool.CHANGES)
    public CompletionStage<Response> registerLater(@Context Request request, byte[] body) {
        return register(request, body);
    }

    private CompletableFuture<Response> registered(NamingCalls.Call call) {
        return call.okAfter(naming.register(call.service(), call.instance(), call.caller()));
    }

    /** In version 3, a beat is a registration with {@code heartBeat=true}. */
    @POST
    @Path(CLIENT)
    @RoutePolicy(role = Role.ANYONE, pool = WorkerPool.RENEWALS, renewal = true)
    public CompletionStage<Response> registerOrBeat(@Context Request request, byte[] body) {
        return calls.keepAlive(
                request,
                body,
                call -> call.fields().flag("heartBeat", false)
                        ? renew(call, call.instance())
                                .thenApply(lease -> lease.isPresent()
                                        ? call.version().ok()
                                        : ApiVersion.result(
                                                INSTANCE_NOT_FOUND, "instance not found", JsonGenerator::writeNull))
                        : registeredUnlessAbandoned(call, request));
    }

    private CompletableFuture<Response> registeredUnlessAbandoned(NamingCalls.Call call, Request request) {
        if (abandoned.drops(request.getRequest())) {
            throw new NacosException(NacosException.Code.UNAVAILABLE, AbandonedWrites.WHY);
        }
        return registered(call);
    }

    @DELETE
    @Path(V1)
    @RoutePolicy(role = Role.ANYONE, pool = WorkerPool.CHANGES, needsSync = true, worksWithoutEntries = true)
    public CompletionStage<Response> deregister(@Context Request request, byte[] body) {
        return calls.answer(
                request, body, call -> call.okAfter(naming.deregister(call.service(), call.instance(), call.caller())));
    }

    @DELETE
    @Path(LATER)
    @RoutePolicy(role = Role.ANYONE, pool = WorkerPool.CHANGES, needsSync = true, worksWithoutEntries = true)
    public CompletionStage<Response> deregisterLater(@Context Request request, byte[] body) {
        return deregister(request, body);
    }

    @DELETE
    @Path(CLIENT)
    @RoutePolicy(role = Role.ANYONE, pool = WorkerPool.CHANGES, needsSync = true, worksWithoutEntries = true)
    public CompletionStage<Response> deregisterClient(@Context Request request, byte[] body) {
        return deregister(request, body);
    }

    @PUT
    @Path(V1)
    @RoutePolicy(role = Role.ANYONE, pool = WorkerPool.CHANGES, needsSync = true, worksWithoutEntries = true)
    public CompletionStage<Response> update(@Context Request request, byte[] body) {
        return calls.answer(request, body, call -> call.okAfter(updated(call)));
    }

    @PUT
    @Path(LATER)
    @RoutePolicy(role = Role.ANYONE, pool = WorkerPool.CHANGES, needsSync = true, worksWithoutEntries = true)
    public CompletionStage<Response> updateLater(@Context Request request, byte[] body) {
        return update(request, body);
    }

    @PUT
    @Path("v3/admin/ns/instance/partial")
    @RoutePolicy(role = Role.ANYONE, pool = WorkerPool.CHANGES, needsSync = true, worksWithoutEntries = true)
    public CompletionStage<Response> updatePartly(@Context Request request, byte[] body) {
        return update(request, body);
    }

    @PATCH
    @Path(V1)
    @RoutePolicy(role = Role.ANYONE, pool = WorkerPool.CHANGES, needsSync = true, worksWithoutEntries = true)
    public CompletionStage<Response> patch(@Context Request request, byte[] body) {
        return update(request, body);
    }

    /** Nacos does not wrap this answer in a result. */
    @PATCH
    @Path(LATER)
    @RoutePolicy(role = Role.ANYONE, pool = WorkerPool.CHANGES, needsSync = true, worksWithoutEntries = true)
    public CompletionStage<Response> patchLater(@Context Request request, byte[] body) {
        return calls.answer(request, body, call -> updated(call).thenApply(done -> ApiVersion.V1.ok()));
    }

    private CompletableFuture<Void> updated(NamingCalls.Call call) {
        return updates.update(call.service(), call.instance(), NacosUpdate.read(call.fields()), call.caller());
    }

    @PUT
    @Path("{api:v1/ns|v2/ns|v3/admin/ns}/health/instance")
    @RoutePolicy(role = Role.ANYONE, pool = WorkerPool.CHANGES, needsSync = true, worksWithoutEntries = true)
    public CompletionStage<Response> setHealth(@Context Request request, byte[] body) {
        return calls.answer(request, body, call -> {
            call.fields().require("healthy");
            NacosInstance named = call.instance();
            return call.okAfter(
                    updates.update(call.service(), named, NacosUpdate.ofHealth(named.healthy()), call.caller()));
        });
    }

    @PUT
    @Path(BATCH)
    @RoutePolicy(role = Role.ANYONE, pool = WorkerPool.CHANGES, needsSync = true)
    public CompletionStage<Response> addMetadata(@Context Request request, byte[] body) {
        return batch(request, body, pairs -> NacosUpdate.ofMetadata(pairs, Set.of()));
    }

    @DELETE
    @Path(BATCH)
    @RoutePolicy(role = Role.ANYONE, pool = WorkerPool.CHANGES, needsSync = true)
    public CompletionStage<Response> removeMetadata(@Context Request request, byte[] body) {
        return batch(request, body, pairs -> NacosUpdate.ofMetadata(Map.of(), pairs.keySet()));
    }

    private CompletionStage<Response> batch(
            Request request, byte[] body, Function<Map<String, String>, NacosUpdate> update) {
        return calls.answer(request, body, call -> {
            Fields fields = call.fields();
            fields.require("metadata");
            naming.requireRightToChange(call.caller(), call.service());
            List<NacosInstance> named = BatchSelection.read(fields);
            return updates.updateAll(
                    call.service(),
                    named,
                    update.apply(fields.pairs("metadata")),
                    call.caller(),
                    updated -> call.version().object(json -> {
                        json.writeArrayFieldStart("updated");
                        for (InstanceUpdates.Updated each : updated) {
                            json.writeString(each.ip() + ":" + each.port() + ":unknown:" + each.cluster()
                                    + (each.ephemeral() ? ":ephemeral" : ":persist"));
                        }
                        json.writeEndArray();
                    }));
        });
    }

    /** A full beat contains the instance, and registers an unknown one: Node.js clients ignore the answer's code. */
    @PUT
    @Path("v1/ns/instance/beat")
    @RoutePolicy(role = Role.ANYONE, pool = WorkerPool.RENEWALS, renewal = true)
    public CompletionStage<Response> beat(@Context Request request, byte[] body) {
        return calls.keepAlive(request, body, call -> {
            boolean isFull = call.fields().has("beat");
            NacosInstance instance = isFull ? NacosJson.readBeat(call.fields()) : call.instance();
            return renew(call, instance).thenCompose(lease -> {
                if (lease.isPresent() || !isFull) {
                    return completedFuture(
                            beatAnswer(lease.isPresent() ? BEAT_KNOWN : BEAT_UNKNOWN, lease.orElse(USUAL_LEASE)));
                }
                return naming.register(call.service(), instance, call.caller())
                        .thenApply(done -> beatAnswer(
                                BEAT_KNOWN,
                                Naming.stored(call.service(), instance).lease()));
            });
        });
    }

    @PUT
    @Path("v2/ns/instance/beat")
    @RoutePolicy(role = Role.ANYONE, pool = WorkerPool.RENEWALS, renewal = true)
    public CompletionStage<Response> beatLater(@Context Request request, byte[] body) {
        return beat(request, body);
    }

    /** The lease of the instance; empty if it has to register again. */
    private CompletableFuture<Optional<LeaseTerms>> renew(NamingCalls.Call call, NacosInstance instance) {
        Service service = call.service();
        return naming.beat(service, instance, call.caller())
                .map(stored -> updates.heal(service, stored, call.caller())
                        .thenApply(done -> Optional.of(stored.encoded().lease())))
                .orElseGet(() -> completedFuture(Optional.empty()));
    }

    private static Response beatAnswer(int code, LeaseTerms lease) {
        return HttpRequests.json(json -> {
            // Leases have whole seconds, so the rounded interval alone could be as long as the lease.
            json.writeNumberField(
                    "clientBeatInterval", Math.min(lease.renewalSeconds() * 1_000L, lease.durationSeconds() * 500L));
            json.writeNumberField("code", code);
            json.writeBooleanField("lightBeatEnabled", true);
        });
    }
}
