package io.rollcall.replication.replica.state;

import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.LongAdder;

/** Counts the events of the protocol since the start. Any thread may count and read. */
public final class ReplicationCounters {
    private final Map<ReplicationCounter, LongAdder> counts = new EnumMap<>(ReplicationCounter.class);

    public ReplicationCounters() {
        for (ReplicationCounter each : ReplicationCounter.values()) {
            counts.put(each, new LongAdder());
        }
    }

    public void count(ReplicationCounter fired) {
        count(fired, 1);
    }

    public void count(ReplicationCounter fired, long times) {
        adder(fired).add(times);
    }

    public long of(ReplicationCounter fired) {
        return adder(fired).sum();
    }

    private LongAdder adder(ReplicationCounter counter) {
        return Objects.requireNonNull(counts.get(counter));
    }

    /** Returns all counters by {@link ReplicationCounter#label()}, including those that are zero. */
    public SortedMap<String, Long> byLabel() {
        TreeMap<String, Long> all = new TreeMap<>();
        counts.forEach((counter, count) -> all.put(counter.label(), count.sum()));
        return Collections.unmodifiableSortedMap(all);
    }
}
