package io.rollcall.server.backup;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Namespace;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Compares the entries of a backup, which are added first, with those that a registry has. Keeps only a hash of each
 * entry, so that large backups fit into memory. Not thread-safe.
 */
public final class RestorePlan {
    private record Saved(long hash, long heapBytes) {}

    private final Predicate<InstanceKey> selected;
    private final Set<Namespace> savedNamespaces = new TreeSet<>();

    /** The saved entries that the registry has not shown. */
    private final Map<InstanceKey, Saved> missing = new LinkedHashMap<>();
    /** Versions that the registry has of the entries that differ. */
    private final Map<InstanceKey, Long> changed = new LinkedHashMap<>();

    /** The heap that the changed entries need beyond their present size. */
    private long growthBytes;

    private int savedCount;
    private int same;
    private int others;

    /** @param selected the plan neither counts nor restores any other entry */
    public RestorePlan(Predicate<InstanceKey> selected) {
        this.selected = selected;
    }

    public void addSaved(BackupEntry entry) {
        savedNamespaces.add(Namespace.of(entry.key()));
        if (selected.test(entry.key())) {
            savedCount++;
            missing.put(entry.key(), new Saved(entry.contentHash(), entry.heapBytes()));
        }
    }

    public void addPresent(BackupEntry entry) {
        if (!selected.test(entry.key())) {
            return;
        }
        Saved saved = missing.remove(entry.key());
        if (saved == null) {
            others++;
        } else if (saved.hash == entry.contentHash()) {
            same++;
        } else {
            changed.put(entry.key(), entry.version());
            growthBytes += Math.max(0, saved.heapBytes - entry.heapBytes());
        }
    }

    /** Number of selected entries in the backup. */
    public int saved() {
        return savedCount;
    }

    /** All namespaces of the backup in alphabetical order, also those that are not selected. */
    public Set<Namespace> savedNamespaces() {
        return savedNamespaces;
    }

    /** Saved entries that the registry lacks. */
    public Set<InstanceKey> missing() {
        return missing.keySet();
    }

    /** Entries that are in another state than when they were saved. */
    public Set<InstanceKey> changed() {
        return changed.keySet();
    }

    /** Leaves the changed entries as they are. */
    public void keepChanged() {
        changed.clear();
        growthBytes = 0;
    }

    /** The estimated heap that the restore adds at each node. */
    public long addedBytes() {
        return growthBytes
                + missing.values().stream().mapToLong(Saved::heapBytes).sum();
    }

    /** Number of entries that are as they were saved. */
    public int same() {
        return same;
    }

    /** Number of entries that only the registry has. */
    public int others() {
        return others;
    }

    /** Returns the version that has to be replaced, or 0 to add the entry; empty if the entry stays as it is. */
    public OptionalLong replaced(InstanceKey key) {
        if (missing.containsKey(key)) {
            return OptionalLong.of(0);
        }
        Long version = changed.get(key);
        return version == null ? OptionalLong.empty() : OptionalLong.of(version);
    }
}
