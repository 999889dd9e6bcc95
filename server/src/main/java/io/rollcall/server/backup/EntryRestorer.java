package io.rollcall.server.backup;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InvalidInstanceException;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.raft.entry.PersistentEntry;
import io.rollcall.server.api.RestoreDocument;
import io.rollcall.server.api.RestoreDocument.Left;
import io.rollcall.server.registry.Caller;
import io.rollcall.server.registry.Change;
import io.rollcall.server.registry.ConsistencyRules;
import io.rollcall.server.registry.Outcome;
import io.rollcall.server.registry.Precondition;
import io.rollcall.server.registry.RegistrarMarks;
import io.rollcall.server.registry.Registry;
import io.rollcall.server.registry.persistent.StoredEntry;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Writes entries of a backup to the log. Restoring an entry again changes nothing. An entry that has changed since the
 * caller looked at it stays as it is.
 */
public record EntryRestorer(Registry registry, Caller caller) {
    /**
     * The result of restoring some entries.
     *
     * @param failure why the store does not accept more now; empty if it has answered for all entries
     */
    public record Report(RestoreDocument result, Optional<Outcome.Refused> failure) {}

    /** Restores entries. The version of each is that of the entry which it replaces, or 0 if there must be none. */
    public CompletableFuture<Report> restore(List<BackupEntry> entries) {
        List<Left> left = new ArrayList<>();
        Map<InstanceKey, CompletableFuture<Outcome>> results = new LinkedHashMap<>();
        for (BackupEntry entry : entries) {
            try {
                results.put(entry.key(), restore(entry));
            } catch (InvalidInstanceException invalid) {
                left.add(left(entry.key(), String.valueOf(invalid.getMessage())));
            }
        }
        return CompletableFuture.allOf(results.values().toArray(CompletableFuture<?>[]::new))
                .thenApply(done -> report(results, left));
    }

    private static Report report(Map<InstanceKey, CompletableFuture<Outcome>> results, List<Left> refused) {
        List<Left> left = new ArrayList<>(refused);
        Optional<Outcome.Refused> failure = Optional.empty();
        int restored = 0;
        for (Map.Entry<InstanceKey, CompletableFuture<Outcome>> one : results.entrySet()) {
            Outcome result = one.getValue().join();
            switch (result) {
                case Outcome.Committed _ -> restored++;
                case Outcome.Refused no
                when no.reason() == Outcome.Reason.WRONG_MODE ->
                    left.add(left(one.getKey(), "an ephemeral instance has this id: deregister it first"));
                case Outcome.Refused no
                when no.reason() != Outcome.Reason.PRECONDITION_FAILED -> failure = Optional.of(no);
                default -> left.add(left(one.getKey(), "it changed during the restore"));
            }
        }
        return new Report(new RestoreDocument(restored, List.copyOf(left)), failure);
    }

    private static Left left(InstanceKey key, String why) {
        return new Left(key.app(), key.id(), why);
    }

    private CompletableFuture<Outcome> restore(BackupEntry entry) {
        PersistentEntry now = registry.entry(entry.key());
        Instance instance = ConsistencyRules.restored(entry.instance());
        StoredEntry saved = new StoredEntry(
                now == null ? instance : RegistrarMarks.restoredOver(now.instance(), instance), entry.override());
        long replaced = entry.version();
        // A request that is repeated after a time-out sends only the rest to the log.
        if (now != null && isStored(saved, now)) {
            return CompletableFuture.completedFuture(new Outcome.Committed(now.version(), 0));
        } else if (now != null && saved.stepsFrom(null).stream().anyMatch(step -> isStored(step, now))) {
            replaced = now.version();
        }
        return registry.apply(
                        new Change.Restore(saved.instance(), saved.override(), Precondition.version(replaced)), caller)
                .settled();
    }

    private static boolean isStored(StoredEntry form, PersistentEntry entry) {
        return entry.override() == form.override() && entry.encoded().equals(EncodedInstance.of(form.instance()));
    }
}
