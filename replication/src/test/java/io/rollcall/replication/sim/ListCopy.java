package io.rollcall.replication.sim;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.replication.record.RegistryRecord;
import io.rollcall.replication.replica.LastList;
import io.rollcall.replication.replica.Replica;
import io.rollcall.replication.replica.restart.Checkpoint;
import io.rollcall.replication.replica.restart.KeyRecords;
import io.rollcall.replication.replica.restart.SavedKey;
import io.rollcall.replication.replica.state.SavedInstance;
import io.rollcall.replication.sim.rules.Rule;
import io.rollcall.replication.sim.rules.RuleBroken;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The content of a last list's file. Immutable.
 *
 * @param readableKeys after how many keys reading fails
 */
public record ListCopy(
        SortedMap<InstanceKey, Written> keys, Checkpoint checkpoint, long savedAtMillis, int readableKeys) {
    record Written(SavedKey saved, long atMillis) {
        /** A long lease runs on until the last write of the file. */
        SavedKey asOf(long millis) {
            SavedInstance old = saved.instance();
            Duration left = old == null ? null : old.longLeaseLeft();
            if (old == null || left == null) {
                return saved;
            }
            SavedInstance later = new SavedInstance(
                    old.key(),
                    old.encoded(),
                    old.override(),
                    old.overrideStamp(),
                    old.registeredAtMillis(),
                    old.serviceUpAtMillis(),
                    left.minusMillis(millis - atMillis),
                    old.values(),
                    old.removedPieces());
            return new SavedKey(saved.records(), later, saved.isListed());
        }
    }

    public static ListCopy of(Replica replica, long nowMillis) {
        SortedMap<InstanceKey, Written> all = new TreeMap<>();
        replica.lastList().takeAll().forEach(records -> put(all, replica, records, nowMillis));
        return completed(all, replica, nowMillis);
    }

    static void put(Map<InstanceKey, Written> keys, Replica replica, KeyRecords records, long nowMillis) {
        keys.compute(
                records.key(),
                (key, old) -> records.isEmpty()
                        ? null
                        : new Written(replica.lastList().saved(records), nowMillis));
    }

    /** Adds the replica's unsaved changes, and requires that the result equals its table. */
    static ListCopy completed(SortedMap<InstanceKey, Written> before, Replica replica, long nowMillis) {
        SortedMap<InstanceKey, Written> keys = new TreeMap<>(before);
        LastList.Changes changes = replica.lastList().takeChanges().orElseThrow();
        changes.keys().forEach(records -> put(keys, replica, records, nowMillis));
        Set<RegistryRecord> saved = new HashSet<>();
        for (Written written : keys.values()) {
            Optional.ofNullable(written.saved.records().instance()).ifPresent(saved::add);
            Optional.ofNullable(written.saved.records().override()).ifPresent(saved::add);
        }
        if (!saved.equals(new HashSet<>(replica.records()))
                || !changes.checkpoint().vector().equals(replica.peering().vector())) {
            throw new RuleBroken(
                    Rule.SAVED_AT_ONE_MOMENT, replica.self() + " saved " + saved + " of " + replica.records());
        }
        return new ListCopy(keys, changes.checkpoint(), nowMillis, Integer.MAX_VALUE);
    }

    ListCopy tornAfter(int count) {
        return new ListCopy(keys, checkpoint, savedAtMillis, count);
    }

    /** Returns false if the list is torn, or too large for the heap. */
    public boolean loadInto(LastList list, long nowMillis, Duration leastStay) {
        try {
            return list.load(checkpoint, this::read, downtime(nowMillis), leastStay);
        } catch (IOException torn) {
            return false;
        }
    }

    /** Returns false if the list is torn, or too large for the heap. */
    boolean importInto(LastList list, long nowMillis, Duration leastStay) {
        LastList.Source<SavedInstance> listed = action -> read(saved -> Optional.ofNullable(saved.instance())
                .filter(instance -> saved.isListed())
                .ifPresent(action));
        try {
            return list.importAll(listed, downtime(nowMillis), leastStay) == 0;
        } catch (IOException torn) {
            return false;
        }
    }

    Duration downtime(long nowMillis) {
        return Duration.ofMillis(Math.max(0, nowMillis - savedAtMillis));
    }

    private void read(Consumer<SavedKey> action) throws IOException {
        keys.values().stream().limit(readableKeys).forEach(written -> action.accept(written.asOf(savedAtMillis)));
        if (readableKeys <= keys.size()) {
            throw new IOException("the list is torn");
        }
    }
}
