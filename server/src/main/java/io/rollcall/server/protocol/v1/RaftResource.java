package io.rollcall.server.protocol.v1;

import com.fasterxml.jackson.core.JsonGenerator;
import io.rollcall.raft.GroupView.MemberView;
import io.rollcall.raft.Member;
import io.rollcall.raft.MembershipResult;
import io.rollcall.raft.PersistentStore;
import io.rollcall.raft.StoreStatus;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.http.reply.Problem;
import io.rollcall.server.platform.http.reply.ProblemException;
import io.rollcall.server.platform.http.route.RoutePolicy;
import io.rollcall.server.platform.http.workers.WorkerPool;
import io.rollcall.server.protocol.ChangeResponses;
import io.rollcall.server.protocol.JsonResponse;
import io.rollcall.server.registry.persistent.PersistentEntries;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** State and members of the Raft group for persistent entries. Members change only through these routes. */
@Path(NativeApi.BASE + "/raft")
public record RaftResource(PersistentEntries entries) {
    @GET
    @RoutePolicy(role = Role.READ, pool = WorkerPool.READS)
    public Response status() {
        PersistentStore store = entries.store();
        return JsonResponse.of(json -> {
            if (store == null) {
                json.writeStringField("state", "NONE");
                json.writeStringField("why", entries.missingBecause());
            } else {
                write(json, store.status());
            }
        });
    }

    private static void write(JsonGenerator json, StoreStatus status) throws IOException {
        json.writeStringField("state", status.state().name());
        json.writeStringField("why", status.why().isEmpty() ? null : status.why());
        json.writeStringField("self", status.self());
        json.writeStringField("role", status.role().name());
        json.writeStringField("leader", status.leader());
        json.writeNumberField("term", status.term());
        JsonResponse.writeObjects(json, "members", status.members(), member -> {
            json.writeStringField("name", member.id());
            json.writeStringField("address", member.address().isEmpty() ? null : member.address());
            write(json, status.group().member(member.id()));
        });
        json.writeStringField("group", status.group().identity().orElse(null));
        json.writeBooleanField("diverged", status.group().diverged());
        json.writeNumberField("lag", status.group().lag());
        String stale = status.group().staleBecause();
        json.writeStringField("staleBecause", stale.isEmpty() ? null : stale);
        json.writeNumberField("entries", status.entries());
        json.writeNumberField("seq", status.seq());
        json.writeNumberField("appliedIndex", status.appliedIndex());
        json.writeNumberField("snapshotIndex", status.snapshotIndex());
        json.writeObjectFieldStart("disk");
        json.writeNumberField("usableBytes", status.disk().usableBytes());
        json.writeNumberField("leastBytes", status.disk().leastBytes());
        json.writeBooleanField("nearlyFull", status.disk().isNearlyFull());
        json.writeEndObject();
        StoreStatus.Counts counts = status.counts();
        json.writeObjectFieldStart("counts");
        json.writeNumberField("proposed", counts.proposed());
        json.writeNumberField("batches", counts.batches());
        json.writeNumberField("barriers", counts.barriers());
        json.writeNumberField("unanswered", counts.unanswered());
        json.writeNumberField("overflowed", counts.overflowed());
        json.writeNumberField("snapshots", counts.snapshots());
        json.writeNumberField("leaderChanges", counts.leaderChanges());
        json.writeEndObject();
    }

    private static void write(JsonGenerator json, MemberView member) throws IOException {
        json.writeStringField(
                "role",
                member.role() == StoreStatus.Role.NONE ? null : member.role().name());
        json.writeBooleanField("reachable", member.reachable());
        json.writeStringField("comparison", member.entries().name());
        if (member.lag().isPresent()) {
            json.writeNumberField("lag", member.lag().getAsLong());
        } else {
            json.writeNullField("lag");
        }
    }

    /** Adds a member, and answers after it has caught up. */
    @POST
    @Path("members")
    @RoutePolicy(role = Role.ADMIN, pool = WorkerPool.CHANGES)
    public CompletionStage<Response> add(@QueryParam("member") @Nullable String member) {
        return changed(store().add(member(member)));
    }

    @DELETE
    @Path("members/{name}")
    @RoutePolicy(role = Role.ADMIN, pool = WorkerPool.CHANGES)
    public CompletionStage<Response> remove(@PathParam("name") String name) {
        return changed(store().remove(name));
    }

    @POST
    @Path("leader")
    @RoutePolicy(role = Role.ADMIN, pool = WorkerPool.CHANGES)
    public CompletionStage<Response> transfer(@QueryParam("name") @Nullable String name) {
        if (name == null) {
            throw ProblemException.badRequest("say who is to lead: name=...");
        }
        return changed(store().transfer(name));
    }

    @POST
    @Path("snapshot")
    @RoutePolicy(role = Role.ADMIN, pool = WorkerPool.CHANGES)
    public CompletionStage<Response> snapshot() {
        CompletionStage<Response> taken =
                store().snapshot().thenApply(seq -> JsonResponse.of(json -> json.writeNumberField("seq", seq)));
        return taken.exceptionally(failed ->
                ChangeResponses.refused(String.valueOf(failed.getMessage())).response());
    }

    private PersistentStore store() {
        PersistentStore store = entries.store();
        if (store == null) {
            throw new ProblemException(409, "No group", entries.missingBecause());
        }
        return store;
    }

    private static Member member(@Nullable String text) {
        List<Member> members = text == null ? List.of() : Keys.RAFT_MEMBERS.read(text, "the parameter member");
        if (members.size() != 1) {
            throw ProblemException.badRequest("say which member: member=name@host:port");
        }
        return members.get(0);
    }

    private CompletionStage<Response> changed(CompletionStage<MembershipResult> result) {
        return result.thenApply(changed -> {
            if (changed instanceof MembershipResult.Refused refused) {
                return new Problem(409, "The members stay as they are", refused.why()).response();
            }
            List<String> members = ((MembershipResult.Done) changed).members();
            return JsonResponse.of(json -> JsonResponse.writeStrings(json, "members", members));
        });
    }
}
