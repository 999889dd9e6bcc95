package io.rollcall.server.protocol.v1;

import static io.rollcall.server.api.Documents.textOrNull;

import io.rollcall.raft.PersistentStore;
import io.rollcall.raft.model.GroupView.MemberView;
import io.rollcall.raft.model.Member;
import io.rollcall.raft.model.MembershipResult;
import io.rollcall.raft.model.StoreStatus;
import io.rollcall.server.api.Documents;
import io.rollcall.server.api.RaftDocument;
import io.rollcall.server.api.http.Refusals;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.http.reply.Problem;
import io.rollcall.server.platform.http.reply.ProblemCode;
import io.rollcall.server.platform.http.reply.ProblemException;
import io.rollcall.server.platform.http.route.RoutePolicy;
import io.rollcall.server.platform.http.workers.WorkerPool;
import io.rollcall.server.registry.Outcome;
import io.rollcall.server.registry.persistent.PersistentEntries;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** State and members of the Raft group for persistent entries. Members change only through these routes. */
@Path(NativeApiFeature.BASE + "/raft")
public record RaftResource(PersistentEntries entries) {

    record SnapshotTaken(long seq) {}

    record MemberNames(List<String> members) {}

    @GET
    @RoutePolicy(role = Role.READ, pool = WorkerPool.READS)
    public Response status() {
        PersistentStore store = entries.store();
        return Documents.response(
                store == null ? new RaftDocument.NoGroup("NONE", entries.missingBecause()) : document(store.status()));
    }

    public static RaftDocument document(StoreStatus status) {
        StoreStatus.Disk disk = status.disk();
        return new RaftDocument(
                status.state().name(),
                textOrNull(status.why()),
                status.self(),
                status.role().name(),
                status.leader(),
                status.term(),
                status.members().stream()
                        .map(member -> document(member, status.group().member(member.id())))
                        .toList(),
                status.group().identity().orElse(null),
                status.group().diverged(),
                status.group().lag(),
                textOrNull(status.group().staleBecause()),
                status.entries(),
                status.seq(),
                status.appliedIndex(),
                status.snapshotIndex(),
                new RaftDocument.Disk(disk.usableBytes(), disk.leastBytes(), disk.isNearlyFull(), disk.isStalled()),
                status.counts());
    }

    private static RaftDocument.Member document(StoreStatus.MemberAt member, MemberView view) {
        return new RaftDocument.Member(
                member.id(),
                textOrNull(member.address()),
                view.role() == StoreStatus.Role.NONE ? null : view.role().name(),
                view.reachable(),
                view.link().name(),
                view.entries().name(),
                view.lag().isPresent() ? view.lag().getAsLong() : null);
    }

    /** Adds a member, and answers after it has caught up. */
    @POST
    @Path("members")
    @RoutePolicy(role = Role.ADMIN, pool = WorkerPool.CHANGES)
    public CompletionStage<Response> add(@QueryParam("member") @Nullable String member) {
        return changed(store(entries).add(member(member)));
    }

    @DELETE
    @Path("members/{name}")
    @RoutePolicy(role = Role.ADMIN, pool = WorkerPool.CHANGES)
    public CompletionStage<Response> remove(@PathParam("name") String name) {
        return changed(store(entries).remove(name));
    }

    @POST
    @Path("leader")
    @RoutePolicy(role = Role.ADMIN, pool = WorkerPool.CHANGES)
    public CompletionStage<Response> transfer(@QueryParam("name") @Nullable String name) {
        if (name == null) {
            throw ProblemException.badRequest("say who is to lead: name=...");
        }
        return changed(store(entries).transfer(name));
    }

    @POST
    @Path("snapshot")
    @RoutePolicy(role = Role.ADMIN, pool = WorkerPool.CHANGES)
    public CompletionStage<Response> snapshot() {
        CompletionStage<Response> taken =
                store(entries).snapshot().thenApply(seq -> Documents.response(new SnapshotTaken(seq)));
        return taken.exceptionally(failed -> Refusals.problem(
                        new Outcome.Refused(Outcome.Reason.NO_STORE, String.valueOf(failed.getMessage())))
                .response());
    }

    /** Refuses the request at a node without a group. */
    static PersistentStore store(PersistentEntries entries) {
        PersistentStore store = entries.store();
        if (store == null) {
            throw new ProblemException(ProblemCode.NO_RAFT_GROUP, entries.missingBecause());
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
                return new Problem(ProblemCode.MEMBERSHIP_REFUSED, refused.why()).response();
            }
            if (changed instanceof MembershipResult.CatchingUp) {
                String why = "the new member is still catching up, and is added when it has; repeat the request to"
                        + " wait for it";
                return new Problem(ProblemCode.MEMBER_CATCHING_UP, why).response();
            }
            List<String> members = ((MembershipResult.Done) changed).members();
            return Documents.response(new MemberNames(members));
        });
    }
}
