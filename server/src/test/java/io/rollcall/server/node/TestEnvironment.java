package io.rollcall.server.node;

import io.rollcall.client.internal.transport.RegistryReply;
import io.rollcall.client.internal.transport.RegistryTransport;
import io.rollcall.client.loop.Loop;
import io.rollcall.raft.PersistentStore;
import io.rollcall.replication.eureka.EurekaItem;
import io.rollcall.replication.eureka.EurekaTransport;
import io.rollcall.replication.peer.PeerAddress;
import io.rollcall.replication.peer.PeerTransport;
import io.rollcall.server.protocol.peers.PeerHeaders;
import io.rollcall.testkit.Eventually;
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
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** An environment in virtual time. */
final class TestEnvironment extends PatientEnvironment {
    /** The pools that send requests. The clock waits for them, so that no request times out on a slow machine. */
    private static final Pattern SENDING_POOLS = Pattern.compile(".*-(io|dials|reader)");

    private final Queue<Runnable> endings = new ConcurrentLinkedQueue<>();
    /** Releases the clock for each request that has no answer yet. */
    private final Set<Runnable> requests = ConcurrentHashMap.newKeySet();

    private final VirtualTime time;
    private final long heapBytes;
    /** Null for the Raft store on disk. */
    private final @Nullable PersistentStore store;

    private final @Nullable Simulation simulation;
    private final List<VirtualTime.VirtualLoop> loops = new CopyOnWriteArrayList<>();
    private volatile boolean closed;

    /**
     * Replaces the way to the peers and the secure random numbers. The generator must be thread-safe.
     *
     * @param remoteLink null for watches of remotes, which the clock does not wait for
     */
    record Simulation(
            PeerTransport network,
            RandomGenerator random,
            @Nullable Supplier<VirtualNode.Link> remoteLink) {}

    TestEnvironment(
            VirtualTime time,
            long heapBytes,
            HttpTuning tuning,
            @Nullable PersistentStore store,
            @Nullable Simulation simulation) {
        super(tuning);
        this.time = time;
        this.heapBytes = heapBytes;
        this.store = store;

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
        return loop;
    }

    /** Watchers get each change while the clock stands still. */
    @Override
    public Duration watchInterval(Duration usual) {
        return Duration.ZERO;
    }

    @Override
    public PeerTransport peerTransport(PeerTransport http) {
        if (simulation != null) {
            return simulation.network;
        }
        return (to, kind, request, whenDone) ->
                http.send(to, kind, request, holding(to.address() + PeerHeaders.BASE + kind.path(), whenDone));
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

    @Override
    public RegistryTransport remoteTransport(RegistryTransport http) {
        Supplier<VirtualNode.Link> link = simulation == null ? null : simulation.remoteLink;
        if (link == null) {
            return http;
        }
        return (server, request, whenAnswered) -> {
            if (link.get() == VirtualNode.Link.OPEN) {
                http.send(server, request, holding(server.toString(), whenAnswered));
            } else if (link.get() == VirtualNode.Link.CUT) {
                whenAnswered.accept(new RegistryReply.Unreachable("the link is cut"));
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

    @Override
    public ExecutorService threads(String name, int count) {
        ExecutorService pool = new Pool(this, name, count);
        endings.add(name.startsWith("issuer-") ? () -> stopAndWait(pool) : pool::shutdown);
        return pool;
    }

    /**
     * Stops a pool and waits for its threads. An issuer's pool saves keys in the background, and JUnit fails a test if
     * files appear while it deletes their folder.
     */
    private static void stopAndWait(ExecutorService pool) {
        pool.shutdownNow();
        try {
            if (!pool.awaitTermination(Eventually.PATIENCE.toSeconds(), TimeUnit.SECONDS)) {
                throw new AssertionError("the threads of an issuer do not end");
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    /** A pool that reports failed tasks to the test. It drops its reference to the environment when it terminates. */
    private static final class Pool extends ThreadPoolExecutor {
        private final String name;
        private final boolean stopsClock;
        private volatile @Nullable TestEnvironment environment;

        Pool(TestEnvironment environment, String name, int count) {
            super(count, count, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), daemons(name));
            this.environment = environment;
            this.name = name;
            this.stopsClock = SENDING_POOLS.matcher(name).matches();
        }

        private static ThreadFactory daemons(String name) {
            return task -> {
                Thread thread = new Thread(task, name);
                thread.setDaemon(true);
                return thread;
            };
        }

        @Override
        public void execute(Runnable task) {
            TestEnvironment owner = environment;
            if (owner == null) {
                throw new RejectedExecutionException(name + " has ended");
            }
            Consumer<Runnable> reporting = each -> run(each, owner.time);
            Consumer<Runnable> runner = stopsClock ? owner.holding(name, reporting) : reporting;
            super.execute(() -> runner.accept(task));
        }

        private void run(Runnable task, VirtualTime time) {
            try {
                task.run();
            } catch (RuntimeException | Error failure) {
                // After the node's stop, a task may still try to submit further tasks.
                if (!(isShutdown() && failure instanceof RejectedExecutionException)) {
                    time.taskFailed(name, failure);
                }
            }
        }

        @Override
        protected void terminated() {
            environment = null;
        }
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
