package io.rollcall.server.process.traffic;

import io.rollcall.testkit.BackgroundTasks;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.InstanceBody;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** Registers one persistent entry after the other at each node, also while the nodes restart. */
public final class PersistentWriters implements AutoCloseable {
    private static final Duration PAUSE = Duration.ofMillis(20);
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    private final BackgroundTasks tasks;
    private final List<Writer> writers = new ArrayList<>();
    private final Set<String> acknowledged = new ConcurrentSkipListSet<>();

    private final AtomicLong lastNanos = new AtomicLong(System.nanoTime());
    private final AtomicLong longestPauseNanos = new AtomicLong();

    public PersistentWriters(List<ShowsInstances> nodes) {
        tasks = new BackgroundTasks(nodes.size());
        for (int i = 0; i < nodes.size(); i++) {
            Writer writer = new Writer(nodes.get(i), "at-" + i + "-");
            writers.add(writer);
            tasks.pausing(PAUSE, writer::write);
        }
    }

    private final class Writer {
        private final ShowsInstances node;
        private final String prefix;
        private final AtomicInteger written = new AtomicInteger();

        Writer(ShowsInstances node, String prefix) {
            this.node = node;
            this.prefix = prefix;
        }

        void write() {
            String id = prefix + written.get();
            String body = InstanceBody.smallest("DB", id).json();
            if (node.trySend("POST", "/eureka/apps/DB?ephemeral=false", body, PATIENCE)
                            .status()
                    == 204) {
                acknowledged.add(id);
                written.incrementAndGet();
                long now = System.nanoTime();
                longestPauseNanos.accumulateAndGet(now - lastNanos.getAndSet(now), Math::max);
            }
        }
    }

    /** Waits until each node has acknowledged more writes. */
    public void awaitMore() {
        for (Writer writer : writers) {
            int before = writer.written.get();
            Eventually.until(writer.prefix + " writes", () -> writer.written.get() > before + 3);
        }
    }

    /** The ids of all entries that a node has acknowledged so far. */
    public Set<String> acknowledged() {
        return Set.copyOf(acknowledged);
    }

    /** The longest time without an acknowledged write at any node since the last call. */
    public Duration longestPause() {
        return Duration.ofNanos(longestPauseNanos.getAndSet(0));
    }

    @Override
    public void close() {
        tasks.close();
    }
}
