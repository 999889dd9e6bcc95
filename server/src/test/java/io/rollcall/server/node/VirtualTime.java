package io.rollcall.server.node;

import io.rollcall.client.loop.Loop;
import io.rollcall.client.loop.ThreadLoop;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A clock that only a test moves, for one node or several. Their loops run tasks at once, as real loops do, and run
 * timers when {@link #pass} reaches them. One thread at a time moves the clock; all other methods are thread-safe.
 */
public final class VirtualTime implements InstantSource {
    public static final Instant START = Instant.parse("2026-03-01T12:00:00Z");

    private static final Logger log = LoggerFactory.getLogger(VirtualTime.class);

    private record Due(long atNanos, long number, VirtualLoop loop, Runnable task) {}

    private final ConcurrentSkipListSet<Due> timers =
            new ConcurrentSkipListSet<>(Comparator.comparingLong(Due::atNanos).thenComparingLong(Due::number));
    private final List<VirtualLoop> loops = new CopyOnWriteArrayList<>();
    private final AtomicLong numbers = new AtomicLong();
    /** Tasks that wait or run, and requests to other servers that have no answer yet. */
    private final AtomicInteger busy = new AtomicInteger();

    private final Instant start;
    private volatile long nanos;
    /** The thread that moves the clock now. It runs the tasks that it causes, which saves two switches of threads each. */
    private volatile @Nullable Thread mover;

    public VirtualTime() {
        this(START);
    }

    public VirtualTime(Instant start) {
        this.start = start;
    }

    /** The time that has passed since the start. */
    public long nanos() {
        return nanos;
    }

    @Override
    public Instant instant() {
        return start.plusNanos(nanos);
    }

    /** Moves the clock. It stands still at each timer until all that follows from the timer is done. */
    public synchronized void pass(Duration duration) {
        long end = nanos + duration.toNanos();
        mover = Thread.currentThread();
        try {
            settle();
            for (Due due = nextUntil(end); due != null; due = nextUntil(end)) {
                nanos = Math.max(nanos, due.atNanos);
                due.loop.execute(due.task);
                settle();
            }
            nanos = end;
        } finally {
            mover = null;
        }
    }

    private @Nullable Due nextUntil(long end) {
        for (Due due : timers) {
            if (due.atNanos > end) {
                return null;
            }
            if (timers.remove(due)) {
                return due;
            }
        }
        return null;
    }

    private void settle() {
        long begin = System.nanoTime();
        while (busy.get() > 0) {
            boolean ran = false;
            for (VirtualLoop loop : loops) {
                ran |= loop.runTasks();
            }
            if (!ran) {
                LockSupport.parkNanos(100_000);
            }
            if (System.nanoTime() - begin > TimeUnit.MINUTES.toNanos(2)) {
                throw new AssertionError("the nodes do not become idle");
            }
        }
    }

    /** Stops the clock until the returned task runs. */
    Runnable hold() {
        busy.incrementAndGet();
        AtomicBoolean released = new AtomicBoolean();
        return () -> {
            if (!released.getAndSet(true)) {
                busy.decrementAndGet();
            }
        };
    }

    VirtualLoop loop(String name) {
        VirtualLoop loop = new VirtualLoop(name);
        loops.add(loop);
        return loop;
    }

    /** A loop on this clock. */
    final class VirtualLoop implements Loop {
        private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
        private final ThreadLoop thread;
        private volatile boolean closed;

        private VirtualLoop(String name) {
            thread = new ThreadLoop(name);
        }

        @Override
        public long nanos() {
            return nanos;
        }

        @Override
        public void execute(Runnable task) {
            busy.incrementAndGet();
            tasks.add(task);
            if (closed) {
                dropTasks();
            } else if (Thread.currentThread() != mover) {
                thread.execute(this::runTasks);
            }
        }

        @Override
        public Timer after(Duration delay, Runnable task) {
            Due due = new Due(nanos + delay.toNanos(), numbers.incrementAndGet(), this, task);
            timers.add(due);
            if (delay.toNanos() <= 0) {
                execute(() -> {
                    if (timers.remove(due)) {
                        task.run();
                    }
                });
            }
            return () -> timers.remove(due);
        }

        private boolean runTasks() {
            if (tasks.isEmpty()) {
                return false;
            }
            synchronized (this) {
                for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
                    try {
                        task.run();
                    } catch (RuntimeException | Error failure) {
                        log.error("a task failed", failure);
                    } finally {
                        busy.decrementAndGet();
                    }
                }
            }
            return true;
        }

        private void dropTasks() {
            while (tasks.poll() != null) {
                busy.decrementAndGet();
            }
        }

        void close() {
            closed = true;
            loops.remove(this);
            thread.close();
            dropTasks();
        }
    }
}
