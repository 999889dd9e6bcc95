package io.rollcall.server.registry.read;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.platform.memory.HeapBudget;
import io.rollcall.server.platform.memory.Share;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Records which keys changed between recent versions of {@linkplain CallerList#isDerived derived} lists, so that
 * watchers can catch up. For other lists, it records the changes that begin or end a skip.
 * Each step stores the {@link WatchedList#hash} of the list before and after the change. Equal
 * lists have equal hashes on all nodes, so the log also serves tokens that another node issued. Not thread-safe.
 */
public final class ChangeLog {
    /** Limits the heap of the log, and thereby the time to search it. */
    private static final long MAX_BYTES = 8 << 20;

    /** The heap of a step, without the characters of its namespace. */
    private static final int STEP_BYTES = 150;

    /** The heap of a key, without the characters of its names. */
    private static final int KEY_BYTES = 110;

    private final HeapBudget budget;
    private final int maxKeys;

    /** Newest first. */
    private final Deque<Step> steps = new ArrayDeque<>();

    private long bytes;

    private record Step(Namespace namespace, long from, long to, List<InstanceKey> keys, long minute, long bytes) {}

    /**
     * @param maxKeys the largest number of changed keys to send to a watcher; if more have changed, it gets a snapshot
     */
    public ChangeLog(HeapBudget budget, int maxKeys) {
        this.budget = budget;
        this.maxKeys = maxKeys;
    }

    public void add(WatchedList before, WatchedList now, long minute) {
        if (before.hash() == now.hash() || now.changed().size() > maxKeys) {
            return;
        }
        Namespace namespace = now.list().namespace();
        long size = STEP_BYTES
                + namespace.name().length()
                + now.changed().stream()
                        .mapToLong(key ->
                                KEY_BYTES + 2L * (key.app().length() + key.id().length()))
                        .sum();
        steps.addFirst(new Step(namespace, before.hash(), now.hash(), List.copyOf(now.changed()), minute, size));
        bytes += size;
        budget.take(Share.DELTAS, size);
        trim(Long.MIN_VALUE);
    }

    /**
     * Drops the steps before {@code oldestMinute}, and the oldest ones beyond the size limit. The log uses at most a
     * quarter of the heap share for deltas.
     */
    public void trim(long oldestMinute) {
        while (!steps.isEmpty()
                && (steps.getLast().minute < oldestMinute
                        || bytes > Math.min(MAX_BYTES, budget.capacity(Share.DELTAS) / 4))) {
            long size = steps.removeLast().bytes;
            bytes -= size;
            budget.giveBack(Share.DELTAS, size);
        }
    }

    /**
     * Returns the keys that may have changed between the earlier list that had this hash and the list {@code now}.
     * Returns empty if they are unknown or too many.
     */
    public Optional<Set<InstanceKey>> since(long hash, WatchedList now) {
        List<Step> path = new ArrayList<>();
        long reached = now.hash();
        for (Iterator<Step> older = steps.iterator(); reached != hash; ) {
            if (!older.hasNext()) {
                return Optional.empty();
            }
            Step step = older.next();
            if (step.to == reached && step.namespace.equals(now.list().namespace())) {
                path.add(step);
                reached = step.from;
            }
        }
        Set<InstanceKey> keys = new LinkedHashSet<>();
        path.forEach(step -> keys.addAll(step.keys));
        return keys.size() > maxKeys ? Optional.empty() : Optional.of(keys);
    }
}
