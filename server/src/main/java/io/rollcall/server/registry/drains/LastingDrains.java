package io.rollcall.server.registry.drains;

import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.replication.replica.status.DrainedHosts;
import io.rollcall.server.registry.drains.LastingDrain.Target;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One node's table of lasting drains. Each change is in the node's lists when its method returns. Times are milliseconds
 * since the epoch.
 *
 * <p>Thread-safe. Changes take the replica's lock inside this object's monitor.
 */
public final class LastingDrains {
    private static final Logger log = LoggerFactory.getLogger(LastingDrains.class);

    /** The whole table must fit into one message between peers. */
    private static final long MAX_BYTES = 4 << 20;

    private static final int HEAP_PART = 100;

    private final Map<Target, LastingDrain> rows =
            new TreeMap<>(Comparator.comparing(Target::host).thenComparing(Target::namespace));
    private final Consumer<DrainedHosts> lists;
    private final long maxBytes;

    private volatile List<LastingDrain> active = List.of();
    private volatile ActiveDrains index = new ActiveDrains(Map.of());
    private final AtomicLong bytes = new AtomicLong();
    private long checksum;

    /** The checksum without the undrains of unknown drains. Watchers that resume with another value get a snapshot. */
    private long listDigest;

    private long publishedDigest;

    public LastingDrains(long heapBytes, Consumer<DrainedHosts> lists) {
        this.lists = lists;
        maxBytes = Math.min(MAX_BYTES, heapBytes / HEAP_PART);
    }

    /** The drains that apply now, sorted by host. */
    public List<LastingDrain> active() {
        return active;
    }

    public List<LastingDrain> covering(LiveInstance instance) {
        return instance.isHostDrained() ? index.covering(instance.key(), instance.encoded()) : List.of();
    }

    /**
     * Begins or replaces drains, and returns their rows. Returns none, and changes nothing, if the table is full.
     *
     * @param length null for no limit
     */
    public synchronized List<LastingDrain> begin(
            List<Target> targets, @Nullable Duration length, String author, String reason, long now) {
        List<LastingDrain> written = new ArrayList<>();
        long growth = 0;
        for (Target target : targets) {
            long stamp = nextStamp(target, now);
            var drain = new LastingDrain(
                    target, stamp, length == null ? LastingDrain.FOREVER : stamp + length.toMillis(), author, reason);
            LastingDrain stored = rows.get(target);
            growth += drain.bytes() - (stored == null ? 0 : stored.bytes());
            written.add(drain);
        }
        if (growth > 0 && bytes() + growth > maxBytes) {
            return List.of();
        }
        merge(written, now);
        return written;
    }

    /**
     * Ends drains, and returns the rows that say so. An unknown target gets a row too, because a node beyond a partition
     * may have the drain. Such rows leave half of the table to real drains.
     */
    public synchronized List<LastingDrain> end(List<Target> targets, long now) {
        List<LastingDrain> written = new ArrayList<>();
        for (Target target : targets) {
            LastingDrain stored = rows.get(target);
            if (stored != null || bytes() < maxBytes / 2) {
                long stamp = nextStamp(target, now);
                var end = new LastingDrain(target, stamp, stored == null || stored.until() == 0 ? 0 : stamp, "", "");
                put(end);
                written.add(end);
            }
        }
        refresh(now);
        return written;
    }

    private long nextStamp(Target target, long now) {
        LastingDrain stored = rows.get(target);
        return stored == null ? now : Math.max(now, stored.stamp() + 1);
    }

    /** Takes the newer rows, also beyond the limit, because their writer has checked its own. */
    public synchronized void merge(List<LastingDrain> others, long now) {
        for (LastingDrain other : others) {
            LastingDrain stored = rows.get(other.target());
            if (stored == null || LastingDrain.NEWEST_LAST.compare(other, stored) > 0) {
                put(other);
            }
        }
        refresh(now);
    }

    private void put(LastingDrain row) {
        LastingDrain replaced = rows.put(row.target(), row);
        count(row, 1);
        if (replaced != null) {
            count(replaced, -1);
        }
    }

    private void count(LastingDrain row, int sign) {
        long hash = sign * row.hash();
        bytes.addAndGet(sign * row.bytes());
        checksum += hash;
        listDigest += row.until() == 0 ? 0 : hash;
    }

    /** Ends the drains whose time is over, and updates the lists. Must be called once a second while there are rows. */
    public synchronized void refresh(long now) {
        for (LastingDrain old :
                rows.values().stream().filter(row -> row.isObsolete(now)).toList()) {
            rows.remove(old.target());
            count(old, -1);
        }
        List<LastingDrain> next =
                rows.values().stream().filter(row -> row.isActive(now)).toList();
        // A drain whose time is over keeps its row, so the number of active drains counts too.
        long digest = listDigest + next.size();
        if (digest != publishedDigest) {
            logMissing("begins", next, active);
            logMissing("ends", active, next);
            var byHost = new ActiveDrains(next.stream()
                    .collect(Collectors.groupingBy(row -> row.target().host())));
            publishedDigest = digest;
            active = next;
            index = byHost;
            lists.accept(new DrainedHosts(
                    (key, statement) -> !byHost.covering(key, statement).isEmpty(), digest));
        }
    }

    private static void logMissing(String verb, List<LastingDrain> some, List<LastingDrain> others) {
        Set<Target> known = others.stream().map(LastingDrain::target).collect(Collectors.toSet());
        some.stream()
                .map(LastingDrain::target)
                .filter(target -> !known.contains(target))
                .forEach(target -> log.info(
                        "the lasting drain of host {} in namespace {} {} at this node",
                        target.host(),
                        target.namespace(),
                        verb));
    }

    public synchronized DrainRows all() {
        return new DrainRows(checksum, List.copyOf(rows.values()));
    }

    public synchronized long checksum() {
        return checksum;
    }

    /** The estimated heap; 0 without rows. Takes no lock. */
    public long bytes() {
        return bytes.get();
    }
}
