package io.rollcall.server.protocol.nacos.push;

import io.rollcall.client.loop.Loop;
import io.rollcall.client.wire.Namespace;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The short jobs of the push loop. The namespaces take turns, one job each, so that none waits for the backlog of another.
 * A job that waits already is not added again. Thread-safe; no job runs under its lock.
 */
final class PushQueue {
    /** The timers of the loop wait for at most this number of jobs. */
    private static final int JOBS_PER_TASK = 16;

    private final Loop loop;

    /** In the order of their turns. No set is empty. */
    private final SequencedMap<Namespace, Set<Runnable>> waiting = new LinkedHashMap<>();

    private boolean isScheduled;

    PushQueue(Loop loop) {
        this.loop = loop;
    }

    synchronized void add(Namespace namespace, Runnable job) {
        waiting.computeIfAbsent(namespace, _ -> new LinkedHashSet<>()).add(job);
        schedule();
    }

    /** The jobs of a namespace that have not begun. */
    synchronized List<Runnable> waiting(Namespace namespace) {
        return List.copyOf(waiting.getOrDefault(namespace, Set.of()));
    }

    private synchronized void schedule() {
        if (!isScheduled && !waiting.isEmpty()) {
            isScheduled = true;
            loop.execute(this::runSome);
        }
    }

    private void runSome() {
        try {
            for (int done = 0; done < JOBS_PER_TASK; done++) {
                Runnable job = next();
                if (job == null) {
                    return;
                }
                job.run();
            }
        } finally {
            synchronized (this) {
                isScheduled = false;
                schedule();
            }
        }
    }

    private synchronized @Nullable Runnable next() {
        Map.Entry<Namespace, Set<Runnable>> first = waiting.pollFirstEntry();
        if (first == null) {
            return null;
        }
        Set<Runnable> jobs = first.getValue();
        Iterator<Runnable> oldest = jobs.iterator();
        Runnable job = oldest.next();
        oldest.remove();
        if (!jobs.isEmpty()) {
            waiting.put(first.getKey(), jobs);
        }
        return job;
    }
}
