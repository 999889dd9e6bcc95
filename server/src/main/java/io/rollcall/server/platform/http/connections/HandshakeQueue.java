package io.rollcall.server.platform.http.connections;

import io.rollcall.server.platform.Environment;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Comparator;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Orders the TLS handshakes of all ports, and runs them on threads of their own. Otherwise, the threads that read all
 * connections would answer no request while many clients connect at once. A connection has at most one step here, so
 * the limits on connections bound the queue. Thread-safe.
 */
public final class HandshakeQueue {
    private static final Logger log = LoggerFactory.getLogger(HandshakeQueue.class);

    private static final int THREADS = Runtime.getRuntime().availableProcessors();

    /** The mean time between two new clients while tokens wait. It is short, because strangers send tokens too. */
    private static final long SLOW_PACE_MILLIS = 5;

    private enum Rank {
        /** The node has paid for this handshake already. */
        BEGUN,
        PEER,
        CLIENT
    }

    private record Step(Rank rank, long number, Runnable task) {}

    private final Executor executor;
    private final Predicate<InetAddress> isPeer;
    private final BooleanSupplier isBehind;
    private final long pauseMillis;

    /**
     * Within a rank, the newest step runs first. Under overload, the oldest belong to clients that are about to give up.
     * This field and the next two are guarded by this.
     */
    private final NavigableSet<Step> waiting =
            new TreeSet<>(Comparator.comparing(Step::rank).thenComparingLong(step -> -step.number));

    private long steps;
    private int freeThreads;

    /**
     * Creates a queue with a thread for each CPU. Any server that the node calls counts as a peer.
     *
     * @param isBehind whether many tokens wait for their check. More handshakes would then only end in a refusal
     */
    public HandshakeQueue(Environment environment, BooleanSupplier isBehind) {
        this(environment.threads("handshake-worker", THREADS), THREADS, environment.hosts()::isKnown, isBehind);
    }

    HandshakeQueue(Executor executor, int threads, Predicate<InetAddress> isPeer, BooleanSupplier isBehind) {
        this.isBehind = isBehind;
        this.pauseMillis = threads * SLOW_PACE_MILLIS;
        this.executor = executor;
        this.freeThreads = threads;
        this.isPeer = isPeer;
    }

    /** Adds the first step of a handshake. Run the returned task when the connection closes, to remove the step. */
    public Runnable begin(@Nullable Object client, Runnable task) {
        return add(
                client instanceof InetSocketAddress from && isPeer.test(from.getAddress()) ? Rank.PEER : Rank.CLIENT,
                task);
    }

    /** Same as {@link #begin} for a later step. */
    Runnable proceed(Runnable task) {
        return add(Rank.BEGUN, task);
    }

    private synchronized Runnable add(Rank rank, Runnable task) {
        Step step = new Step(rank, steps++, task);
        waiting.add(step);
        if (rank != Rank.CLIENT) {
            notify();
        }
        if (freeThreads > 0) {
            freeThreads--;
            executor.execute(this::work);
        }
        return () -> remove(step);
    }

    private synchronized void remove(Step step) {
        waiting.remove(step);
    }

    private void work() {
        for (Step step = next(); step != null; step = next()) {
            try {
                step.task.run();
            } catch (RuntimeException | Error fault) {
                log.error("a TLS handshake failed on a fault of this server; please report it", fault);
            }
        }
    }

    @SuppressWarnings("WaitNotInLoop") // a shorter pause does no harm
    private synchronized @Nullable Step next() {
        if (!waiting.isEmpty() && waiting.first().rank == Rank.CLIENT && isBehind.getAsBoolean()) {
            try {
                wait(pauseMillis);
            } catch (InterruptedException stopping) {
                Thread.currentThread().interrupt();
            }
        }
        if (waiting.isEmpty()) {
            freeThreads++;
        }
        return waiting.pollFirst();
    }

    synchronized int size() {
        return waiting.size();
    }
}
