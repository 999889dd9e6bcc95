package io.rollcall.replication.lease;

import io.rollcall.client.model.InstanceKey;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The keys of removed instances whose long lease may still run at a node that has missed the removal. Their tombstones
 * must stay until then. A key has one entry, however often it is removed. Guarded by the
 * {@link io.rollcall.replication.Replica}'s lock; times are nanoseconds of the {@link ActiveClock}.
 */
public final class LongTombstones {
    private final Map<InstanceKey, Entry> byKey = new HashMap<>();
    private final TreeSet<Entry> byEnd =
            new TreeSet<>(Comparator.comparingLong(Entry::until).thenComparing(Entry::key));

    private record Entry(InstanceKey key, long until) {}

    /** Keeps the tombstone of a key at least until that time. */
    public void keep(InstanceKey key, long until) {
        Entry before = byKey.get(key);
        if (before != null && before.until >= until) {
            return;
        }
        if (before != null) {
            byEnd.remove(before);
        }
        Entry entry = new Entry(key, until);
        byKey.put(key, entry);
        byEnd.add(entry);
    }

    public boolean contains(InstanceKey key) {
        return byKey.containsKey(key);
    }

    public int size() {
        return byKey.size();
    }

    /** Removes and returns the key whose time ends first, if it ends by {@code time}; otherwise returns null. */
    public @Nullable InstanceKey takeEndingBy(long time) {
        if (byEnd.isEmpty() || byEnd.first().until > time) {
            return null;
        }
        Entry first = byEnd.first();
        byEnd.remove(first);
        byKey.remove(first.key);
        return first.key;
    }
}
