package io.rollcall.server.protocol.eureka;

import io.rollcall.client.model.ActionType;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InvalidInstanceException;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.wire.Excerpt;
import io.rollcall.client.wire.InstanceDraft;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.api.http.HttpCallers;
import io.rollcall.server.api.http.RequestBodies;
import io.rollcall.server.platform.access.AuditLog;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.http.reply.Problem;
import io.rollcall.server.platform.http.reply.ProblemCode;
import io.rollcall.server.platform.http.reply.ProblemException;
import io.rollcall.server.platform.http.route.BodyLimit;
import io.rollcall.server.platform.http.route.RawPath;
import io.rollcall.server.platform.http.route.RoutePolicy;
import io.rollcall.server.platform.http.workers.WorkerPool;
import io.rollcall.server.registry.Caller;
import io.rollcall.server.registry.Change;
import io.rollcall.server.registry.Outcome;
import io.rollcall.server.registry.Registry;
import io.rollcall.server.registry.format.JsonBytes;
import io.rollcall.server.registry.format.Rendering;
import io.rollcall.server.registry.read.RegistryReader;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.glassfish.grizzly.http.HttpRequestPacket;
import org.glassfish.grizzly.http.server.Request;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Receives batches from Eureka servers. A malformed batch changes nothing. */
@Path(EurekaFeature.BASE + "/peerreplication/batch")
public record PeerReplicationResource(Registry registry, RegistryReader reader, InstantSource wall, AuditLog audit) {
    private static final Logger log = LoggerFactory.getLogger(PeerReplicationResource.class);

    private record Result(int status, @Nullable InstanceKey newer) {
        static final Result OK = new Result(200, null);
        static final Result NOT_FOUND = new Result(404, null);
        static final Result NOT_READY = new Result(503, null);
        static final Result FAILED = new Result(500, null);
    }

    @POST
    @RoutePolicy(role = Role.EUREKA, pool = WorkerPool.BATCHES, body = BodyLimit.BATCH)
    public Response batch(@Context Request request, byte[] body) {
        Caller peer = trustedSender(request.getRequest());
        if (RequestBodies.format(request) != Rendering.Format.JSON) {
            throw new ProblemException(ProblemCode.UNSUPPORTED_MEDIA_TYPE, "a batch is application/json");
        }
        List<BatchItem> items = BatchItem.readAll(RequestBodies.document(request, body));
        registry.eurekaPeers().countBatch(items.size(), body.length);
        List<Result> results = new ArrayList<>(items.size());
        Set<InstanceKey> registeredLast = new HashSet<>();
        for (BatchItem item : items) {
            results.add(carryOut(item, peer, registeredLast));
        }
        return Negotiation.response(200, json(results), Rendering.Format.JSON);
    }

    private Caller trustedSender(HttpRequestPacket request) {
        try {
            return HttpCallers.eurekaServer(registry, request);
        } catch (ProblemException refused) {
            Problem problem = refused.problem();
            audit.refusedBatch(
                    HttpCallers.unverified(request), RawPath.line(request), problem.status(), problem.detail());
            throw refused;
        }
    }

    /** Renders the results after the last item: the sender adopts the instance that a conflict contains. */
    private byte[] json(List<Result> results) {
        JsonBytes json = new JsonBytes(64 + results.size() * 20).add("{\"responseList\":[");
        String comma = "";
        for (Result result : results) {
            json.add(comma).add("{\"statusCode\":").add(result.status);
            LiveInstance newer = result.newer == null ? null : registry.registered(result.newer);
            if (newer != null) {
                json.add(",\"responseEntity\":").add(reader.eureka().entity(newer));
            }
            json.add('}');
            comma = ",";
        }
        return json.add("]}").toArray();
    }

    /** @param registeredLast instances whose registration in this batch is newer than any cancel of them */
    private Result carryOut(BatchItem item, Caller peer, Set<InstanceKey> registeredLast) {
        try {
            return switch (item.action()) {
                case REGISTER -> register(item, peer, registeredLast);
                case HEARTBEAT -> result(registry.renew(item.key(), item.checkedDirty(), item.claimedOverride(), peer));
                // The sender orders a batch by waiting time, and can place a cancel behind a newer registration of the
                // same instance. The action type of the instance shows the true order: a cancel changes it.
                case CANCEL ->
                    registeredLast.contains(item.key())
                            ? Result.OK
                            : result(registry.apply(new Change.Cancel(item.key()), peer));
                case STATUS_UPDATE ->
                    registry.registered(item.key()) == null
                            ? Result.NOT_FOUND
                            : result(registry.apply(
                                    new Change.SetStatus(item.key(), item.requiredStatus(), item.checkedDirty()),
                                    peer));
                case DELETE_STATUS_OVERRIDE ->
                    result(registry.apply(
                            new Change.ClearStatus(item.key(), item.fallbackStatus(), item.requiredDirty()), peer));
            };
        } catch (InvalidInstanceException refused) {
            log.debug("rejected an item of a peer's batch: {}", words(refused));
            return Result.FAILED;
        } catch (RuntimeException fault) {
            // Continue with the other items: the sender never repeats a batch that is answered with 500.
            log.error("an item of a peer's batch failed on a fault of this server; please report it", fault);
            return Result.FAILED;
        }
    }

    private Result register(BatchItem item, Caller peer, Set<InstanceKey> registeredLast) {
        InstanceDraft draft = item.instance();
        if (draft == null) {
            throw new InvalidInstanceException("Register of " + item.key() + " has no instanceInfo");
        }
        RegisteredInstance incoming;
        try {
            incoming = draft.registration(wall.millis());
            incoming.key().requireAddressable();
            String expected = Namespace.shown(item.key().app());
            if (!incoming.key().app().equals(expected)) {
                throw new InvalidInstanceException("Mismatched appName, expecting " + expected + " but was "
                        + incoming.key().app());
            }
        } catch (InvalidInstanceException refused) {
            // Netflix Eureka answers 200 here, and a peer only logs any other status.
            log.warn("rejected an instance in a peer's batch: {}", words(refused));
            return Result.OK;
        }
        Result result = result(registry.apply(new Change.Register(incoming, null), peer));
        if (!result.equals(Result.FAILED)
                && (draft.isMarked(ActionType.ADDED) || draft.isMarked(ActionType.MODIFIED))) {
            registeredLast.add(incoming.key());
        }
        return result;
    }

    /** The message of an exception on one line: it contains text from the sender. */
    private static String words(RuntimeException refused) {
        return Excerpt.of(String.valueOf(refused.getMessage()), 300);
    }

    private static Result result(Outcome outcome) {
        if (outcome instanceof Outcome.Refused refused) {
            return refused.reason() == Outcome.Reason.NOT_READY ? Result.NOT_READY : Result.FAILED;
        }
        if (outcome instanceof Outcome.Conflict newer) {
            return new Result(409, newer.stored().key());
        }
        return outcome.isSuccess() ? Result.OK : Result.NOT_FOUND;
    }
}
