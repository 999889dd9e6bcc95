package io.rollcall.replication.eureka;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.replication.replica.state.LiveInstance;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The queue of changes for one Eureka server, oldest first, with one entry for each instance. A newer change is merged
 * into the queued entry and keeps its place, so an older state is never sent after a newer one. Confined to a sender's
 * loop.
 */
final class TargetQueue {
    /** As in Eureka. */
    private static final int MAX_BATCH_ITEMS = 250;

    /** Receivers limit the size of a request. The last item may exceed this. */
    private static final int MAX_BATCH_BYTES = 1 << 20;

    private final int bound;
    private final Function<InstanceKey, @Nullable LiveInstance> shown;
    private final LostChanges lost;
    private LinkedHashMap<InstanceKey, Entry> waiting = new LinkedHashMap<>();
    private final ArrayDeque<Entry> backlog = new ArrayDeque<>();

    /** A queued change. It expires at {@code until}; {@code since} is the time of the first change that was merged into it. */
    record Entry(InstanceKey key, TargetState target, long since, long until) {
        Entry then(Entry newer) {
            return new Entry(key, target.then(newer.target), since, Math.max(until, newer.until));
        }
    }

    /** Changes taken from the queue, and the items that express them. */
    record Batch(List<Entry> entries, List<EurekaItem> items) {
        private boolean hasRoom() {
            // An instance needs at most two items.
            return items.size() + 2 <= MAX_BATCH_ITEMS
                    && items.stream().mapToLong(Batch::size).sum() < MAX_BATCH_BYTES;
        }

        private static long size(EurekaItem item) {
            return item instanceof EurekaItem.Register register
                    ? register.instance().encoded().members().length
                    : 0;
        }
    }

    /** @param shown looks up an instance as this node shows it */
    TargetQueue(int bound, Function<InstanceKey, @Nullable LiveInstance> shown, LostChanges lost) {
        this.bound = bound;
        this.shown = shown;
        this.lost = lost;
    }

    void offer(Entry newer) {
        waiting.merge(newer.key(), newer, Entry::then);
        dropOldest();
    }

    private void dropOldest() {
        for (Iterator<Entry> oldest = waiting.values().iterator(); waiting.size() > bound; ) {
            Entry gone = oldest.next();
            oldest.remove();
            lost.addDropped(gone);
        }
    }

    /** Replaces the backlog: differences found by a full comparison, which are not urgent. */
    void backlog(List<Entry> entries) {
        backlog.clear();
        backlog.addAll(entries);
    }

    /** Puts the changes of a failed batch back. */
    void putBack(List<Entry> entries) {
        LinkedHashMap<InstanceKey, Entry> all = new LinkedHashMap<>();
        entries.forEach(old -> all.put(old.key(), old));
        waiting.forEach((key, newer) -> all.merge(key, newer, Entry::then));
        waiting = all;
        dropOldest();
    }

    /** Removes and returns the next batch. It may be empty, because some queued changes may no longer need an item. */
    Batch take(long now) {
        Batch batch = new Batch(new ArrayList<>(), new ArrayList<>());
        for (Iterator<Entry> next = waiting.values().iterator(); next.hasNext() && batch.hasRoom(); ) {
            Entry each = next.next();
            next.remove();
            if (now > each.until()) {
                lost.addExpired(each);
            } else {
                add(each, batch);
            }
        }
        while (!backlog.isEmpty() && batch.hasRoom()) {
            add(backlog.remove(), batch);
        }
        return batch;
    }

    private void add(Entry each, Batch batch) {
        List<EurekaItem> needed = each.target().items(each.key(), shown.apply(each.key()));
        if (!needed.isEmpty()) {
            batch.entries.add(each);
            batch.items.addAll(needed);
        }
    }

    /** Returns the time at which the next batch should be sent, or {@code Long.MAX_VALUE} if the queue is empty. */
    long due(long now, long delayNanos) {
        if (!backlog.isEmpty() || waiting.size() >= MAX_BATCH_ITEMS) {
            return now;
        }
        return waiting.isEmpty()
                ? Long.MAX_VALUE
                : waiting.values().iterator().next().since() + delayNanos;
    }

    int size() {
        return waiting.size() + backlog.size();
    }
}
