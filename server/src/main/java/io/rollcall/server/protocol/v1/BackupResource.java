package io.rollcall.server.protocol.v1;

import io.rollcall.client.wire.Namespace;
import io.rollcall.raft.PersistentStore;
import io.rollcall.raft.entry.PersistentEntry;
import io.rollcall.raft.entry.StoreCopy;
import io.rollcall.raft.model.StoreStatus;
import io.rollcall.raft.model.StoreStatus.State;
import io.rollcall.server.api.Documents;
import io.rollcall.server.api.http.DocumentResponse;
import io.rollcall.server.api.http.HttpCallers;
import io.rollcall.server.api.http.Parameters;
import io.rollcall.server.api.http.Refusals;
import io.rollcall.server.api.http.RequestBodies;
import io.rollcall.server.backup.BackupEntry;
import io.rollcall.server.backup.BackupWriter;
import io.rollcall.server.backup.EntryRestorer;
import io.rollcall.server.platform.access.AuditedChange;
import io.rollcall.server.platform.access.Identity;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.config.checks.CheckMetadata;
import io.rollcall.server.platform.http.NodeState;
import io.rollcall.server.platform.http.guard.Admission;
import io.rollcall.server.platform.http.reply.Problem;
import io.rollcall.server.platform.http.reply.ProblemCode;
import io.rollcall.server.platform.http.reply.ProblemException;
import io.rollcall.server.platform.http.route.BodyLimit;
import io.rollcall.server.platform.http.route.ContextPath;
import io.rollcall.server.platform.http.route.RoutePolicy;
import io.rollcall.server.platform.http.workers.WorkerPool;
import io.rollcall.server.platform.memory.PinnedList;
import io.rollcall.server.platform.memory.Pins;
import io.rollcall.server.registry.Caller;
import io.rollcall.server.registry.Outcome;
import io.rollcall.server.registry.Registry;
import io.rollcall.server.registry.persistent.EntryFootprint;
import io.rollcall.server.registry.persistent.PersistentEntries;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.glassfish.grizzly.http.server.Request;
import org.jspecify.annotations.Nullable;

/** All persistent entries as one file, and their restoration. */
@Path(NativeApiFeature.BASE + "/raft/entries")
public record BackupResource(
        Registry registry, PersistentEntries entries, Pins pins, InstantSource wall, NodeState state) {
    /** Returns the entries at one moment. Blocks its worker while they are compressed. */
    @GET
    @RoutePolicy(role = Role.READ, pool = WorkerPool.READS, needsSync = true, worksWithoutEntries = true)
    public Response save(@QueryParam("consistent") @Nullable String consistent, @Context Request request) {
        if (!ContextPath.namespace(request.getRequest()).isPublic()) {
            throw ProblemException.badRequest("a backup contains all namespaces; repeat the request without one");
        }

        PersistentStore store = RaftResource.store(entries);
        StoreStatus status = store.status();
        // A diverged member refuses lists, but it may have the only copy of some entries.
        if (!state.mayBeRead() && !status.group().diverged()) {
            throw new ProblemException(Problem.notReady(state.whyNotReadable()));
        }
        if (Parameters.flag("consistent", consistent).orElse(false)) {
            if (registry.catchUp().join() instanceof Outcome.Refused refused) {
                return Refusals.ofRead(refused).response();
            }
        } else if (!hasJoined(status) && !status.group().diverged()) {
            throw new ProblemException(Problem.notReady("this member has not got the persistent entries of its group,"
                    + " so its backup would lack them; ask another member"));
        }
        Caller caller = HttpCallers.client(request.getRequest());
        return DocumentResponse.of(out -> {
                    Saved saved = copy(store, caller);
                    saved.entries.whilePinned(() -> BackupWriter.write(saved.seq, saved.entries, wall.instant(), out));
                })
                .header("Content-Type", "application/gzip")
                .header("Cache-Control", "no-store")
                .build();
    }

    /** A sleeping store and a leader know all entries, even if they have applied none. */
    private static boolean hasJoined(StoreStatus status) {
        return status.state() == State.ASLEEP
                || status.role() == StoreStatus.Role.LEADER
                || (status.state() != State.JOINING && status.appliedIndex() >= 0);
    }

    private record Saved(long seq, PinnedList<PersistentEntry> entries) {}

    @SuppressWarnings("ReferenceEquality") // the same object takes no further heap
    private Saved copy(PersistentStore store, Caller caller) {
        StoreCopy copy = store.copy();
        boolean isRefused = copy.entries().stream()
                .map(entry -> Namespace.of(entry.key()))
                .distinct()
                .anyMatch(namespace ->
                        registry.permissions().refusalToRead(caller, namespace).isPresent());
        if (isRefused) {
            // Only the audit log names the namespace, because the caller must not learn of it.
            throw new ProblemException(
                    ProblemCode.NOT_ALLOWED,
                    "a backup contains all namespaces, and this account may not read all of them; use the role operate"
                            + " or read@*");
        }
        Identity identity = caller.identity();
        // Without its headers, a restored entry would fail its check.
        if (identity != null
                && !identity.has(Role.ADMIN, Namespace.PUBLIC)
                && copy.entries().stream()
                        .anyMatch(entry ->
                                CheckMetadata.mayHaveHeaders(entry.encoded().members()))) {
            throw new ProblemException(
                    Refusals.problem(
                            registry.permissions()
                                    .refuse(
                                            caller,
                                            "a backup",
                                            "a backup would contain the headers of health checks, which are often passwords; use the role admin")));
        }
        return new Saved(copy.seq(), pins.list(BackupWriter.sorted(copy), (entry, tally) -> {
            if (store.get(entry.key()) != entry) {
                tally.add(entry, EntryFootprint.of(entry));
            }
        }));
    }

    /** Restores some entries of a backup, and answers with those that stay as they are. */
    @POST
    @RoutePolicy(role = Role.ADMIN, pool = WorkerPool.CHANGES, body = BodyLimit.BATCH)
    public CompletionStage<Response> restore(@Context Request request, byte[] body) {
        RequestBodies.requireJson(request);
        List<BackupEntry> saved = BackupEntry.readAll(RequestBodies.document(request, body));
        if (ContextPath.namesNamespace(request.getRequest())) {
            requireAllIn(ContextPath.namespace(request.getRequest()), saved);
        }
        AuditedChange audited = Admission.audited(request.getRequest());
        return new EntryRestorer(registry, HttpCallers.client(request.getRequest()))
                .restore(saved)
                .thenApply(report -> {
                    if (audited != null) {
                        audited.concerns(report.result().restored() + " of " + saved.size() + " restored");
                        saved.forEach(entry -> audited.concerns(entry.key().toString()));
                    }
                    return report.failure()
                            .map(failure -> Refusals.problem(failure).response())
                            .orElseGet(() -> Documents.response(report.result()));
                });
    }

    private static void requireAllIn(Namespace namespace, List<BackupEntry> saved) {
        for (BackupEntry entry : saved) {
            if (!namespace.contains(entry.key())) {
                throw ProblemException.badRequest("nothing was restored, because " + Namespace.shown(entry.key())
                        + " belongs to the namespace " + Namespace.of(entry.key()) + "; send only entries of "
                        + namespace + ", or remove /ns/" + namespace + " from the path");
            }
        }
    }
}
