package io.rollcall.server.platform.measurement;

import io.rollcall.server.platform.config.Key;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.LongAdder;

/** Counts what a part of the node refused, by the setting {@code limits.*} that was the reason. Thread-safe. */
public final class LimitHits {
    private final ConcurrentMap<Key<?>, LongAdder> counts = new ConcurrentHashMap<>();

    public void count(Key<?> limit) {
        counts.computeIfAbsent(limit, _ -> new LongAdder()).increment();
    }

    public long of(Key<?> limit) {
        LongAdder count = counts.get(limit);
        return count == null ? 0 : count.sum();
    }
}
