package io.rollcall.server.node;

import io.rollcall.client.loop.Loop;
import io.rollcall.raft.PersistentStore;
import io.rollcall.replication.eureka.EurekaItem;
import io.rollcall.replication.eureka.EurekaTransport;
import io.rollcall.replication.peer.PeerAddress;
import io.rollcall.replication.peer.PeerReply;
import io.rollcall.replication.peer.PeerTransport;
import io.rollcall.server.protocol.peers.PeerHeaders;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** An environment in virtual time. */
final class TestEnvironment extends PatientEnvironment {
    private static final Duration PEER_TIMEOUT = Duration.ofSeconds(2);
    private static final PeerReply TIMED_OUT =
            new PeerReply.Failed("it is paused", PeerReply.Cause.ANSWER_TIMEOUT, PeerReply.Loss.SILENT);

    private final Queue<Runnable> endings = new ConcurrentLinkedQueue<>();
    /** Releases the clock for each request that has no answer yet. */
    private final Set<Runnable> requests = ConcurrentHashMap.newKeySet();

    private final VirtualTime time;
    private final long heapBytes;
    /** Null for the Raft store on disk. */
    private final @Nullable PersistentStore store;

    private final boolean onlyVirtualTime;
    private final @Nullable Simulation simulation;
    private final List<VirtualTime.VirtualLoop> loops = new CopyOnWriteArrayList<>();
    private volatile boolean closed;

    /** Replaces the way to the peers and the secure random numbers. The generator must be thread-safe. */
    record Simulation(PeerTransport network, RandomGenerator random) {}

    TestEnvironment(
            VirtualTime time,
            long heapBytes,
            HttpTuning tuning,
            @Nullable PersistentStore store,
            boolean onlyVirtualTime,
            @Nullable Simulation simulation) {
        super(tuning);
        this.time = time;
        this.heapBytes = heapBytes;
        this.store = store;
        this.onlyVirtualTime = onlyVirtualTime;
        this.simulation = simulation;
    }

    void pause() {
        loops.forEach(VirtualTime.VirtualLoop::pause);
    }

    void resume() {
        loops.forEach(VirtualTime.VirtualLoop::resume);
    }

    @Override
    public RandomGenerator random() {
        return simulation == null ? super.random() : simulation.random;
    }

    @Override
    public InstantSource wall() {
        return time;
    }

    @Override
    public long nanos() {
        return time.nanos();
    }

    @Override
    public long heapBytes() {
        return heapBytes;
    }

    @Override
    public Loop loop(String name) {
        VirtualTime.VirtualLoop loop = time.loop(name);
        loops.add(loop);
        endings.add(loop::close);
        return name.equals("watches") && !onlyVirtualTime
                ? new PacedLoop(loop, super.loop("watch-timers"), new AtomicLong())
                : loop;
    }

    /**
     * The loop of the watches. Its short timers also run in real time, so changes arrive without a move of the clock. Its
     * clock skips only the pauses between rounds, so nothing times out unless a test lets it.
     */
    private record PacedLoop(Loop virtual, Loop real, AtomicLong skippedNanos) implements Loop {
        private static final Duration BETWEEN_ROUNDS = Duration.ofMillis(2);
        private static final Duration LONGEST_RETRY = Duration.ofMillis(250);

        @Override
        public long nanos() {
            return virtual.nanos() + skippedNanos.get();
        }

        @Override
        public void execute(Runnable task) {
            virtual.execute(task);
        }

        @Override
        public Timer after(Duration delay, Runnable task) {
            if (delay.compareTo(LONGEST_RETRY) > 0) {
                return virtual.after(delay, task);
            }
            if (delay.compareTo(BETWEEN_ROUNDS) <= 0) {
                skippedNanos.addAndGet(delay.toNanos());
            }
            AtomicBoolean done = new AtomicBoolean();
            Runnable once = () -> {
                if (!done.getAndSet(true)) {
                    task.run();
                }
            };
            List<Timer> timers = List.of(virtual.after(delay, once), real.after(delay, () -> virtual.execute(once)));
            return () -> {
                done.set(true);
                timers.forEach(Timer::cancel);
            };
        }
    }

    @Override
    public PeerTransport peerTransport(PeerTransport http) {
        if (simulation != null) {
            return simulation.network;
        }
        Loop timeouts = loop("peer-timeouts");
        return (to, kind, request, whenDone) -> {
            if (time.pausedNodes.contains(to.address())) {
                timeouts.after(PEER_TIMEOUT, () -> whenDone.accept(TIMED_OUT));
            } else {
                http.send(to, kind, request, holding(to.address() + PeerHeaders.BASE + kind.path(), whenDone));
            }
        };
    }

    @Override
    public EurekaTransport eurekaTransport(EurekaTransport http) {
        return new EurekaTransport() {
            @Override
            public void send(PeerAddress to, List<EurekaItem> batch, Consumer<Sent> whenDone) {
                http.send(to, batch, holding(to.address() + "peerreplication/batch/", whenDone));
            }

            @Override
            public void read(PeerAddress from, Consumer<RegistryCopy> whenDone) {
                http.read(from, holding(from.address() + "apps/", whenDone));
            }
        };
    }

    /** Stops the clock until the node has the answer. */
    private <T> Consumer<T> holding(String url, Consumer<T> whenDone) {
        Runnable release = time.hold(url);
        requests.add(release);
        if (closed) {
            release.run();
        }
        return answer -> {
            try {
                whenDone.accept(answer);
            } finally {
                requests.remove(release);
                release.run();
            }
        };
    }

    /** The clock waits for the pools that send requests, because they also start the time-outs. */
    @Override
    public ExecutorService threads(String name, int count) {
        if (!name.endsWith("-io")) {
            return super.threads(name, count);
        }
        ExecutorService pool = new ThreadPoolExecutor(count, count, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>()) {
            @Override
            public void execute(Runnable task) {
                Consumer<Runnable> held = holding(name, Runnable::run);
                super.execute(() -> held.accept(task));
            }
        };
        endings.add(pool::shutdown);
        return pool;
    }

    @Override
    public PersistentStore store(Supplier<PersistentStore> raft) {
        return store == null ? raft.get() : store;
    }

    @Override
    public void close() {
        endings.forEach(Runnable::run);
        super.close();
        closed = true;
        requests.forEach(Runnable::run);
    }
}
