package io.rollcall.server.registry;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Namespace;
import io.rollcall.raft.entry.Command;
import io.rollcall.raft.entry.Expected;
import io.rollcall.raft.entry.PersistentEntry;
import io.rollcall.raft.entry.ProposeResult;
import io.rollcall.replication.replica.Replica;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.replication.replica.status.InstanceState;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.registry.persistent.EntryEdit;
import io.rollcall.server.registry.persistent.PersistentEntries;
import io.rollcall.server.registry.persistent.StoredEntry;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;

/** Proposes changes of persistent entries, and of the mode of an instance, to the log. Thread-safe. */
final class PersistentOperations {

    private static final String IS_EPHEMERAL =
            "an ephemeral instance has this id, so a persistent registration of it is rejected; deregister it, or change"
                    + " its mode with POST /api/v1/instances/{app}/{id}/mode?ephemeral=false";

    private final Replica replica;
    private final PersistentEntries entries;
    private final EntryChanges changes;
    private final LateWriteGuard lateWrites;
    private final Permissions permissions;

    /** The open changes of mode at this node. Each belongs to a request that waits for it. */
    private final Map<InstanceKey, CompletableFuture<Outcome>> modeChanges = new ConcurrentHashMap<>();

    PersistentOperations(
            Replica replica,
            PersistentEntries entries,
            EntryChanges changes,
            LateWriteGuard lateWrites,
            Permissions permissions) {
        this.permissions = permissions;
        this.replica = replica;
        this.entries = entries;
        this.changes = changes;
        this.lateWrites = lateWrites;
    }

    Outcome apply(Change change, Caller caller) {
        InstanceKey key = change.key();
        Namespace.requireStorable(key);
        if (change.precondition() instanceof Precondition.Registered) {
            return new Outcome.Refused(
                    Outcome.Reason.WRONG_MODE, "a persistent entry has no lastDirtyTimestamp to compare");
        }
        LiveInstance ephemeral = replica.get(key);
        if (!entries.isPersistent(key) && ephemeral != null && !ephemeral.isRemembered()) {
            boolean creates = change instanceof Change.Register || change instanceof Change.Restore;
            return new Outcome.Refused(
                    Outcome.Reason.WRONG_MODE,
                    creates ? IS_EPHEMERAL : Namespace.shown(key) + " is ephemeral; say ephemeral=true, or nothing");
        }
        Outcome outdated = lateWrites.refusalIfOutdated(caller, entries.get(key));
        if (outdated != null) {
            return outdated;
        }
        Expected expected =
                change.precondition() instanceof Precondition.Entry entry ? entry.expected() : Expected.ANYTHING;
        if (change instanceof Change.Cancel) {
            Supplier<Outcome> cancel = () -> reserved(key, caller)
                    .orElseGet(() ->
                            pending(entries.proposals().propose(new Command.Cancel(key, expected), caller.author())));
            // An entry that this node has not applied yet may be an operator's.
            return caller.identity() == null ? cancel.get() : afterCatchUp(key, cancel);
        }
        EntryEdit.Step step = before -> changes.apply(change, before, caller);
        Function<Instance, Command> create = first -> Command.register(first, Expected.ABSENT);
        Supplier<Outcome> edit = () -> edit(key, expected, create, step, caller);
        return change instanceof Change.Register || change instanceof Change.SetValues || change instanceof Change.Edit
                ? ifCheckCanRun(key, step, edit)
                : edit.get();
    }

    /** Checks the rights again at each attempt, because this node may learn of an operator's entry only by a conflict. */
    private Outcome edit(
            InstanceKey key,
            Expected expected,
            Function<Instance, Command> create,
            EntryEdit.Step step,
            Caller caller) {
        EntryEdit.Step permitted = before -> reserved(key, caller).isPresent() ? null : step.apply(before);
        return new Outcome.Pending(new EntryEdit(entries, key, expected, create, permitted, caller.author())
                .run()
                .thenApply(result -> result instanceof ProposeResult.Missing
                        ? reserved(key, caller).orElseGet(Outcome.NotFound::new)
                        : Outcome.of(result)));
    }

    private Optional<Outcome> reserved(InstanceKey key, Caller caller) {
        return permissions.whyReserved(caller, StoredName.of(key)).map(PersistentOperations::forbidden);
    }

    private static Outcome forbidden(String why) {
        return new Outcome.Refused(Outcome.Reason.FORBIDDEN, why);
    }

    private Outcome ifCheckCanRun(InstanceKey key, EntryEdit.Step step, Supplier<Outcome> write) {
        PersistentEntry entry = entries.entry(key);
        StoredEntry before = entry == null ? null : StoredEntry.of(entry);
        StoredEntry after = step.apply(before);
        if (after == null) {
            return write.get();
        }
        Function<Optional<String>, Outcome> decision =
                why -> why.map(PersistentOperations::forbidden).orElseGet(write);
        CompletableFuture<Optional<String>> refusal =
                entries.checkRefusal(before == null ? null : before.instance(), after.instance());
        return refusal.isDone() ? decision.apply(refusal.join()) : new Outcome.Pending(refusal.thenApply(decision));
    }

    Outcome setMode(InstanceKey key, Mode mode, Caller caller) {
        CompletableFuture<Mode> start = new CompletableFuture<>();
        CompletableFuture<Outcome> result =
                start.thenCompose(wanted -> proposeMode(key, wanted, caller).settled());
        // Announced before the instance is read, so that a concurrent request is either carried over or waits.
        modeChanges.put(key, result);
        start.complete(mode);
        return new Outcome.Pending(result.whenComplete((outcome, failure) -> modeChanges.remove(key, result)));
    }

    private Outcome proposeMode(InstanceKey key, Mode mode, Caller caller) {
        PersistentEntry entry = entries.entry(key);
        if (entry != null) {
            return mode == Mode.PERSISTENT
                    ? new Outcome.Done()
                    : reserved(key, caller)
                            .orElseGet(() -> pending(
                                    entries.proposals().release(entry, ConsistencyRules::ephemeral, caller.author())));
        }
        LiveInstance live = replica.get(key);
        if (live == null || mode == Mode.EPHEMERAL) {
            return live == null ? new Outcome.NotFound() : new Outcome.Done();
        }
        // After a conflict, the entry exists, and may still lack the command for its override.
        EntryEdit.Step step = before -> {
            if (before != null) {
                return StoredEntry.of(before.state());
            }
            InstanceState now = replica.entryKeys().stateOf(key);
            return now == null ? null : StoredEntry.of(now.with(RegistrarMarks.of(caller, now.registered())));
        };
        return ifCheckCanRun(key, step, () -> edit(key, Expected.ANYTHING, Command::adopt, step, caller));
    }

    /** Applies a request that names no mode. It follows an open change of mode, which would otherwise drop its effect. */
    Outcome inPresentMode(InstanceKey key, Supplier<Outcome> request) {
        CompletableFuture<Outcome> open = modeChanges.get(key);
        if (open == null) {
            Outcome outcome = afterCatchUp(key, request);
            open = modeChanges.get(key);
            if (open == null || outcome instanceof Outcome.Pending) {
                return outcome;
            }
        }
        return new Outcome.Pending(open.handle(
                (changed, failure) -> failure == null && changed.isSuccess() ? afterBarrier(request) : request.get()));
    }

    /** Waits for the log first if the id is unknown here: a committed entry may not have been applied yet. */
    Outcome afterCatchUp(InstanceKey key, Supplier<Outcome> decision) {
        if (entries.store() == null || entries.isPersistent(key) || replica.has(key)) {
            return decision.get();
        }
        return afterBarrier(decision);
    }

    private Outcome afterBarrier(Supplier<Outcome> decision) {
        return new Outcome.Pending(entries.proposals()
                .barrier()
                .thenApply(read -> read instanceof ProposeResult.Committed ? decision.get() : Outcome.of(read)));
    }

    private static Outcome pending(CompletableFuture<ProposeResult> proposal) {
        return new Outcome.Pending(proposal.thenApply(Outcome::of));
    }
}
