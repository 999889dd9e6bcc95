package io.rollcall.server.protocol.v1.backup;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.InvalidInstanceException;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.raft.entry.Command;
import io.rollcall.raft.entry.Expected;
import io.rollcall.raft.entry.PersistentEntry;
import io.rollcall.raft.entry.ProposeResult;
import io.rollcall.server.protocol.v1.backup.RestoreReport.Left;
import io.rollcall.server.registry.ChangeResult;
import io.rollcall.server.registry.PersistentOperations;
import io.rollcall.server.registry.Registry;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongFunction;

/**
 * Writes entries of a backup to the log. Restoring an entry again changes nothing. An entry that has changed since the
 * caller looked at it stays as it is.
 */
public record EntryRestorer(Registry registry) {
    /** Restores entries. The version of each is that of the entry which it replaces, or 0 if there must be none. */
    public CompletableFuture<RestoreReport> restore(List<BackupEntry> entries) {
        List<Left> left = new ArrayList<>();
        Map<InstanceKey, CompletableFuture<ProposeResult>> results = new LinkedHashMap<>();
        for (BackupEntry entry : entries) {
            try {
                results.put(entry.key(), restore(entry));
            } catch (InvalidInstanceException invalid) {
                left.add(new Left(entry.key(), String.valueOf(invalid.getMessage())));
            }
        }
        return CompletableFuture.allOf(results.values().toArray(CompletableFuture<?>[]::new))
                .thenApply(done -> report(results, left));
    }

    private static RestoreReport report(
            Map<InstanceKey, CompletableFuture<ProposeResult>> results, List<Left> refused) {
        List<Left> left = new ArrayList<>(refused);
        Optional<ProposeResult> failure = Optional.empty();
        int restored = 0;
        for (Map.Entry<InstanceKey, CompletableFuture<ProposeResult>> one : results.entrySet()) {
            ProposeResult result = one.getValue().join();
            if (result instanceof ProposeResult.Committed) {
                restored++;
            } else if (result instanceof ProposeResult.Conflict || result instanceof ProposeResult.Missing) {
                left.add(new Left(one.getKey(), "somebody else has changed it meanwhile"));
            } else {
                failure = Optional.of(result);
            }
        }
        return new RestoreReport(restored, List.copyOf(left), failure);
    }

    private CompletableFuture<ProposeResult> restore(BackupEntry entry) {
        Instance instance = PersistentOperations.restored(entry.instance());
        InstanceStatus override = entry.override();
        PersistentEntry now = registry.entries().entry(entry.key());
        if (now != null && now.override() == override && isStored(instance, now)) {
            // A request that is repeated after a time-out sends only the rest to the log.
            return CompletableFuture.completedFuture(new ProposeResult.Committed(now.version(), 0));
        }
        // The override needs a command of its own. Until it is committed, no caller may take the instance for UP.
        Instance first = override == null ? instance : instance.withStatus(override);
        long replaced = override != null && now != null && isStored(first, now) ? now.version() : entry.version();
        Expected expected = replaced == 0 ? Expected.ABSENT : Expected.version(replaced);
        ChangeResult registered = registry.persistent().propose(Command.register(first, expected));
        if (!(registered instanceof ChangeResult.Persistent proposed)) {
            throw new InvalidInstanceException("an ephemeral instance has this id: cancel it first");
        }
        CompletableFuture<ProposeResult> result = proposed.result();
        if (override != null) {
            result = result.thenCompose(then(override(entry.key(), override)));
        } else if (entry.version() > 0) {
            result = result.thenCompose(
                    then(version -> new Command.ClearOverride(entry.key(), Expected.version(version))));
        }
        if (!first.equals(instance)) {
            result = result.thenCompose(then(version -> Command.register(instance, Expected.version(version))));
        }
        return result;
    }

    private static LongFunction<Command> override(InstanceKey key, InstanceStatus status) {
        return version -> new Command.SetOverride(key, status, Expected.version(version));
    }

    private Function<ProposeResult, CompletableFuture<ProposeResult>> then(LongFunction<Command> next) {
        return result -> result instanceof ProposeResult.Committed committed
                ? registry.entries().propose(next.apply(committed.version()))
                : CompletableFuture.completedFuture(result);
    }

    private static boolean isStored(Instance instance, PersistentEntry entry) {
        return entry.encoded().equals(EncodedInstance.of(instance));
    }
}
