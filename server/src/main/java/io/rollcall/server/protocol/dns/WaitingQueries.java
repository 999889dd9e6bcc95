package io.rollcall.server.protocol.dns;

import io.rollcall.server.platform.memory.HeapBudget;
import io.rollcall.server.platform.memory.Share;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/** Keeps the queries that wait for look-ups of host names, so that the listeners can go on. Thread-safe. */
final class WaitingQueries {

    /** About 2,000 usual queries. */
    static final int MAX_BYTES = 1 << 20;

    /** The heap of a query apart from its text, and of its wait for one look-up. */
    private static final int QUERY_BYTES = 400;

    private static final int LOOKUP_BYTES = 100;

    private final HeapBudget budget;
    private final DnsMetrics metrics;
    private final AtomicInteger usedBytes = new AtomicInteger();

    /** A copy of a query. Its receiver closes it once. */
    final class Query implements AutoCloseable {
        final ByteBuffer message;
        private final int bytes;

        private Query(ByteBuffer original, int bytes) {
            this.message = ByteBuffer.allocate(original.limit()).put(0, original, 0, original.limit());
            this.bytes = bytes;
        }

        @Override
        public void close() {
            usedBytes.addAndGet(-bytes);
            budget.giveBack(Share.REQUEST_BODIES, bytes);
            metrics.waiting.decrement();
        }
    }

    WaitingQueries(HeapBudget budget, DnsMetrics metrics) {
        this.budget = budget;
        this.metrics = metrics;
    }

    /**
     * Hands a copy of the query to {@code resume} when all look-ups are done.
     *
     * @return false if there is no room for the query
     */
    @SuppressWarnings("FutureReturnValueIgnored") // no look-up ends with an exception
    boolean add(ByteBuffer message, List<CompletableFuture<?>> lookups, Executor thread, Consumer<Query> resume) {
        int bytes = QUERY_BYTES + message.limit() + LOOKUP_BYTES * lookups.size();
        if (usedBytes.addAndGet(bytes) > MAX_BYTES || !budget.tryTake(Share.REQUEST_BODIES, bytes)) {
            usedBytes.addAndGet(-bytes);
            metrics.refusedWaits.increment();
            return false;
        }
        Query query = new Query(message, bytes);
        metrics.waiting.increment();
        CompletableFuture.allOf(lookups.toArray(CompletableFuture<?>[]::new))
                .thenRunAsync(() -> resume.accept(query), thread);
        return true;
    }
}
