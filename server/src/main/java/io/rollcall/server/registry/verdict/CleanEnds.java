package io.rollcall.server.registry.verdict;

import io.rollcall.client.model.InstanceKey;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongPredicate;

/**
 * The instances that this node has recently removed because their Nacos connection closed, or a Eureka server cancelled
 * them. Their tombstones look like those of expired leases, so the peers must be notified that these instances did not
 * crash. Thread-safe.
 */
final class CleanEnds {
    /** Entries stay long enough to be sent several times, because a message may get lost or overtake its tombstone. */
    private static final Duration KEPT = Verdicts.REVIEW_INTERVAL.multipliedBy(3);

    private static final int KEY_BYTES = 180;

    /** The time at which each instance was removed, oldest first. */
    private final Map<InstanceKey, Long> endedAt = new LinkedHashMap<>();

    private final long maxBytes;
    private long bytes;

    CleanEnds(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    synchronized void add(InstanceKey key, long now) {
        remove(key);
        endedAt.put(key, now);
        bytes += bytes(key);
        while (bytes > maxBytes) {
            remove(endedAt.keySet().iterator().next());
        }
    }

    /** Returns the instances that were removed within {@code age}, and drops expired entries. */
    synchronized List<InstanceKey> within(Duration age, long now) {
        select(at -> now - at > KEPT.toNanos()).forEach(this::remove);
        return select(at -> now - at <= age.toNanos());
    }

    List<InstanceKey> all(long now) {
        return within(KEPT, now);
    }

    private List<InstanceKey> select(LongPredicate time) {
        return endedAt.entrySet().stream()
                .filter(each -> time.test(each.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    private void remove(InstanceKey key) {
        bytes -= endedAt.remove(key) == null ? 0 : bytes(key);
    }

    private static long bytes(InstanceKey key) {
        return KEY_BYTES + 2L * (key.app().length() + key.id().length());
    }
}
