package io.rollcall.server.registry.persistent;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.raft.entry.Command;
import io.rollcall.raft.entry.Expected;
import io.rollcall.raft.entry.PersistentEntry;
import io.rollcall.raft.entry.ProposeResult;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One change that depends on the present entry. Each of its commands names the version that it has read, and the edit starts
 * again if another change was committed in between. Thread-safe.
 *
 * @param expected the caller's own precondition
 * @param create the command for an entry that does not exist yet
 */
public record EntryEdit(
        PersistentEntries entries,
        InstanceKey key,
        Expected expected,
        Function<Instance, Command> create,
        Step step,
        String author) {
    /** One of the concurrent edits of an entry succeeds in each round. */
    private static final int ATTEMPTS = 64;

    private static final ProposeResult CONTENDED = new ProposeResult.NoQuorum(
            "too many requests change this entry at the same time; try again", ProposeResult.Fate.UNKNOWN);

    @FunctionalInterface
    public interface Step {
        /** Returns the changed entry; null if there is none before, and the change needs one. It may run several times. */
        @Nullable
        StoredEntry apply(@Nullable StoredEntry before);
    }

    public CompletableFuture<ProposeResult> run() {
        return attempt(false, ATTEMPTS);
    }

    /** @param isCurrent whether this node has applied all that was committed before the request */
    private CompletableFuture<ProposeResult> attempt(boolean isCurrent, int attempts) {
        PersistentEntry entry = entries.entry(key);
        long version = version(entry);
        StoredEntry before = entry == null ? null : StoredEntry.of(entry);
        StoredEntry after = expected.allows(entry) ? step.apply(before) : null;
        if (after == null) {
            ProposeResult failure =
                    expected.allows(entry) ? new ProposeResult.Missing() : new ProposeResult.Conflict(version);
            return isCurrent ? completedFuture(failure) : afterCatchUp(attempts);
        }
        return commit(before, version, after.stepsFrom(before)).thenCompose(result -> {
            if (!(result instanceof ProposeResult.Conflict) || !expected.equals(Expected.ANYTHING)) {
                return completedFuture(result);
            }
            if (attempts == 1) {
                return completedFuture(CONTENDED);
            }
            return version(entries.entry(key)) == version ? afterCatchUp(attempts - 1) : attempt(false, attempts - 1);
        });
    }

    private static long version(@Nullable PersistentEntry entry) {
        return entry == null ? 0 : entry.version();
    }

    private CompletableFuture<ProposeResult> afterCatchUp(int attempts) {
        return entries.proposals()
                .barrier()
                .thenCompose(read ->
                        read instanceof ProposeResult.Committed ? attempt(true, attempts) : completedFuture(read));
    }

    private CompletableFuture<ProposeResult> commit(
            @Nullable StoredEntry before, long version, List<StoredEntry> steps) {
        StoredEntry next = steps.get(0);
        return entries.proposals()
                .propose(command(before, next, new Expected(version)), author)
                .thenCompose(result -> steps.size() > 1 && result instanceof ProposeResult.Committed committed
                        ? commit(next, committed.version(), steps.subList(1, steps.size()))
                        : completedFuture(result));
    }

    /** A step that changes nothing goes to the log too, because only the log knows that the version is current. */
    private Command command(@Nullable StoredEntry before, StoredEntry next, Expected unchanged) {
        if (before == null) {
            return create.apply(next.instance());
        }
        if (!before.instance().equals(next.instance())) {
            return Command.update(next.instance(), unchanged);
        }
        InstanceStatus override = next.override();
        return override == null
                ? new Command.ClearOverride(key, unchanged)
                : new Command.SetOverride(key, override, unchanged);
    }
}
