package io.rollcall.server.node;

import io.rollcall.client.loop.Loop;
import io.rollcall.client.loop.ThreadLoop;
import io.rollcall.replication.peer.PeerTransport;
import io.rollcall.server.protocol.peers.PeerHeaders;
import io.rollcall.testkit.Eventually;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A clock that only a test moves, for one node or several. Their loops run tasks at once, as real loops do, and run
 * timers when {@link #pass} reaches them. One thread at a time moves the clock; all other methods are thread-safe.
 *
 * <p>A task that throws fails the test: the next {@link #pass} or {@link LocalNode#close} throws its failure.
 */
public final class VirtualTime implements InstantSource {
    public static final Instant START = Instant.parse("2026-03-01T12:00:00Z");

    private static final long LONGEST_WAIT_MILLIS = 80_000;

    private record Due(long atNanos, long number, Duration delay, VirtualLoop loop, Runnable task) {}

    private final ConcurrentSkipListSet<Due> timers = new ConcurrentSkipListSet<>(Comparator.comparingLong(Due::atNanos)
            .thenComparingLong(due -> due.loop.rank)
            .thenComparingLong(Due::number));
    private final List<VirtualLoop> loops = new CopyOnWriteArrayList<>();
    private final AtomicLong numbers = new AtomicLong();
    /** Tasks that wait or run, and requests to other servers that have no answer yet. */
    private final AtomicInteger busy = new AtomicInteger();

    /** What tasks have thrown since the last {@link #throwFailures}. */
    private final Queue<AssertionError> failures = new ConcurrentLinkedQueue<>();

    private final Instant start;
    private volatile long nanos;
    private volatile boolean keepsTasks;
    private volatile Predicate<String> unanswered = url -> false;

    public VirtualTime() {
        this(START);
    }

    public VirtualTime(Instant start) {
        this.start = start;
    }

    /**
     * Lets the thread that moves the clock also run all tasks that follow from a timer. That is faster, and their order is
     * the same in each run. No task may then wait for another loop.
     */
    public VirtualTime withoutThreadSwitches() {
        keepsTasks = true;
        return this;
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
        settle();
        for (Due due = nextUntil(end); due != null; due = nextUntil(end)) {
            nanos = Math.max(nanos, due.atNanos);
            // This thread runs the task, which saves two switches of threads for each tick.
            due.loop.add(due.task);
            settle();
        }
        nanos = end;
    }

    /**
     * Moves the clock in small steps until the condition holds, and gives up before an ordinary lease ends. The condition
     * must depend only on work that the clock waits for. For a client's socket, use {@link #pass} and then
     * {@link Eventually}.
     */
    public void passUntil(String what, BooleanSupplier condition) {
        if (!reaches(condition)) {
            throw new AssertionError("not within " + LONGEST_WAIT_MILLIS + " ms of virtual time: " + what);
        }
    }

    public void passUntil(BooleanSupplier condition) {
        passUntil("the condition", condition);
    }

    /** Moves the clock until the assertion holds. */
    public void passUntilAsserted(Runnable assertion) {
        if (!reaches(() -> holds(assertion))) {
            assertion.run();
        }
    }

    private boolean reaches(BooleanSupplier condition) {
        pass(Duration.ZERO);
        for (long waited = 0; !condition.getAsBoolean(); ) {
            if (waited > LONGEST_WAIT_MILLIS) {
                return false;
            }
            long step = Math.min(500, 10 + waited / 4);
            pass(Duration.ofMillis(step));
            waited += step;
        }
        return true;
    }

    private static boolean holds(Runnable assertion) {
        try {
            assertion.run();
            return true;
        } catch (AssertionError notYet) {
            return false;
        }
    }

    /** Counts the waiting timers with this delay, on the loops with this prefix. A new timer shows that a request has arrived. */
    public long timers(String loopPrefix, Duration delay) {
        return timers.stream()
                .filter(due -> !due.loop.closed && due.loop.name.startsWith(loopPrefix) && due.delay.equals(delay))
                .count();
    }

    /**
     * Names the requests that get no answer, by their URL or by the pool that sends them. The clock waits for the
     * answers to all others, so that no request times out because the machine is slow.
     */
    public void expectNoAnswer(Predicate<String> urls) {
        unanswered = urls;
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
                throwFailures();
                throw new AssertionError("the nodes do not become idle");
            }
        }
        throwFailures();
    }

    void taskFailed(String thread, Throwable failure) {
        failures.add(new AssertionError("a task of " + thread + " failed at " + instant() + ": " + failure, failure));
    }

    /** Throws each failure only once, so that a test can expect one that it has planted. */
    void throwFailures() {
        AssertionError first = failures.poll();
        if (first != null) {
            for (AssertionError next = failures.poll(); next != null; next = failures.poll()) {
                first.addSuppressed(next);
            }
            throw first;
        }
    }

    /** Returns a transport whose requests stop the clock until the sender has the answer. */
    public PeerTransport waitingFor(PeerTransport transport) {
        return (to, kind, request, whenDone) -> {
            Runnable release = hold(to.address() + PeerHeaders.BASE + kind.path());
            transport.send(to, kind, request, whenDone.andThen(answer -> release.run()));
        };
    }

    /** Stops the clock for a request, until the returned task runs. */
    Runnable hold(String url) {
        if (unanswered.test(url)) {
            return () -> {};
        }
        busy.incrementAndGet();
        AtomicBoolean released = new AtomicBoolean();
        return () -> {
            if (!released.getAndSet(true)) {
                busy.decrementAndGet();
            }
        };
    }

    /** Stops the loops of this name for good, as an endless task would. The clock does not wait for them. */
    public void stall(String name) {
        loops.stream().filter(loop -> loop.name.equals(name)).forEach(VirtualLoop::pause);
    }

    /** Returns the first open loop of this name. */
    public VirtualLoop find(String name) {
        return loops.stream().filter(loop -> loop.name.equals(name)).findFirst().orElseThrow();
    }

    /** Creates a loop, which the caller closes. */
    public VirtualLoop loop(String name) {
        VirtualLoop loop = new VirtualLoop(name);
        loops.add(loop);
        return loop;
    }

    /** A loop on this clock. */
    public final class VirtualLoop implements Loop, AutoCloseable {
        private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
        private final String name;

        /** Orders the timers of one moment. Their own numbers depend on the threads that set them. */
        private final long rank = keepsTasks ? numbers.incrementAndGet() : 0;

        private final ThreadLoop thread;
        private final AtomicBoolean runsTask = new AtomicBoolean();
        private volatile boolean closed;
        /** The tasks that came during a pause; null while the loop runs. Guarded by {@link #tasks}. */
        private @Nullable List<Runnable> postponed;

        private VirtualLoop(String name) {
            this.name = name;
            thread = new ThreadLoop(name);
        }

        @Override
        public long nanos() {
            return nanos;
        }

        @Override
        public void execute(Runnable task) {
            add(task);
            if (!(keepsTasks && Thread.holdsLock(VirtualTime.this))) {
                thread.execute(this::runTasks);
            }
        }

        private void add(Runnable task) {
            synchronized (tasks) {
                if (postponed != null) {
                    postponed.add(task);
                    return;
                }
                busy.incrementAndGet();
                tasks.add(task);
            }
            if (closed) {
                dropTasks();
            }
        }

        /** Keeps all further tasks and due timers until {@link #resume}. The clock does not wait for them. */
        public void pause() {
            synchronized (tasks) {
                postponed = new ArrayList<>();
            }
        }

        public boolean hasPostponedTasks() {
            synchronized (tasks) {
                return postponed != null && !postponed.isEmpty();
            }
        }

        public void resume() {
            synchronized (tasks) {
                List<Runnable> waiting = Objects.requireNonNull(postponed, "the loop is not paused");
                postponed = null;
                waiting.forEach(this::execute);
            }
        }

        @Override
        public Timer after(Duration delay, Runnable task) {
            Due due = new Due(nanos + delay.toNanos(), numbers.incrementAndGet(), delay, this, task);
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
                    runsTask.set(true);
                    try {
                        task.run();
                    } catch (RuntimeException | Error failure) {
                        taskFailed(name, failure);
                    } finally {
                        endTask();
                    }
                }
            }
            return true;
        }

        private void endTask() {
            if (runsTask.getAndSet(false)) {
                busy.decrementAndGet();
            }
        }

        private void dropTasks() {
            while (tasks.poll() != null) {
                busy.decrementAndGet();
            }
        }

        @Override
        public void close() {
            closed = true;
            loops.remove(this);
            thread.close();
            dropTasks();
            // The running task may wait for a loop that is closed. It must not stop the clock of other nodes.
            endTask();
        }
    }
}
