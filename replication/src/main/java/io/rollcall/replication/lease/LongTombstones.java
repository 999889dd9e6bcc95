package io.rollcall.replication.lease;

import io.rollcall.client.model.InstanceKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The keys of removed instances whose long lease may still run at a node that has missed the removal. Their tombstones
 * must stay until then. A key has one entry, however often it is removed. Guarded by the
 * {@link io.rollcall.replication.replica.Replica}'s lock; times are nanoseconds of the {@link ActiveClock}.
 */
public final class LongTombstones {
    private static final Logger log = LoggerFactory.getLogger(LongTombstones.class);

    /** The heap of one entry with its places in the map and the set. */
    private static final int ENTRY_BYTES = 112;

    private static final Duration WARNING_INTERVAL = Duration.ofHours(1);

    private final Map<InstanceKey, Entry> byKey = new ConcurrentHashMap<>();
    private final TreeSet<Entry> byEnd =
            new TreeSet<>(Comparator.comparingLong(Entry::until).thenComparing(Entry::key));

    private long tombstoneBytes;
    private long lastWarning;

    private record Entry(InstanceKey key, long until, long tombstoneBytes) {}

    /** Keeps the tombstone of a key, which takes {@code bytes} of heap, at least until that time. */
    public void keep(InstanceKey key, long until, long bytes) {
        Entry before = byKey.get(key);
        if (before != null && before.until >= until) {
            return;
        }
        if (before != null) {
            remove(before);
        }
        Entry entry = new Entry(key, until, bytes);
        byKey.put(key, entry);
        byEnd.add(entry);
        tombstoneBytes += bytes;
    }

    private void remove(Entry entry) {
        byKey.remove(entry.key);
        byEnd.remove(entry);
        tombstoneBytes -= entry.tombstoneBytes;
    }

    public boolean contains(InstanceKey key) {
        return byKey.containsKey(key);
    }

    /** The heap of the entries without their tombstones. Any thread may call it. */
    public long bytes() {
        return (long) byKey.size() * ENTRY_BYTES;
    }

    /** Removes and returns the keys whose time is over, and the next ones while the rest exceeds {@code mostBytes}. */
    public List<InstanceKey> takeDue(long now, long mostBytes) {
        List<InstanceKey> due = new ArrayList<>();
        while (!byEnd.isEmpty() && (byEnd.first().until <= now || tombstoneBytes + bytes() > mostBytes)) {
            Entry first = byEnd.first();
            if (first.until > now && now - lastWarning > WARNING_INTERVAL.toNanos()) {
                lastWarning = now;
                log.warn(
                        "the tombstones of {} instances with long leases fill their {} KiB of the heap budget, so some"
                                + " are deleted early. A node that is cut off for long could then list a deregistered"
                                + " instance again. Raise the heap, or lower lease.longest",
                        byKey.size(),
                        mostBytes >> 10);
            }
            remove(first);
            due.add(first.key);
        }
        return due;
    }
}
