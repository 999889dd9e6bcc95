package io.rollcall.raft.group;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** The last log index applied on this member, for callers that wait for an index. Guarded by itself. */
public final class AppliedIndex {
    private final SortedMap<Long, CompletableFuture<Void>> waiting = new TreeMap<>();
    private long applied = -1;

    /** Completes once {@code index} is applied. A caller that stops waiting need not cancel: only a few wait at a time. */
    public synchronized CompletableFuture<Void> reached(long index) {
        if (index <= applied) {
            return CompletableFuture.completedFuture(null);
        }
        return waiting.computeIfAbsent(index, unknown -> new CompletableFuture<>());
    }

    void advance(long index) {
        List<CompletableFuture<Void>> reached;
        synchronized (this) {
            applied = Math.max(applied, index);
            SortedMap<Long, CompletableFuture<Void>> done = waiting.headMap(applied + 1);
            reached = List.copyOf(done.values());
            done.clear();
        }
        // Outside the lock, because completing a future runs the caller's code.
        reached.forEach(future -> future.complete(null));
    }
}
