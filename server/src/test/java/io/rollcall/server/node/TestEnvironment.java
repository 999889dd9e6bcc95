package io.rollcall.server.node;

import io.rollcall.client.loop.Loop;
import io.rollcall.raft.PersistentStore;
import io.rollcall.replication.eureka.EurekaItem;
import io.rollcall.replication.eureka.EurekaTransport;
import io.rollcall.replication.peer.PeerAddress;
import io.rollcall.replication.peer.PeerTransport;
import io.rollcall.server.platform.Environment;
import io.rollcall.server.platform.SystemEnvironment;
import io.rollcall.server.protocol.peers.PeerHeaders;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** An environment in virtual time, with the persistent entries in memory. */
final class TestEnvironment implements Environment {
    /** Loops that keep a pace of milliseconds, or look at files. Real time runs for them too, so they need no test to move the clock. */
    private static final Set<String> ALSO_REAL_TIME = Set.of("watches", "access-file");

    private final SystemEnvironment system = new SystemEnvironment();
    private final Queue<VirtualTime.VirtualLoop> loops = new ConcurrentLinkedQueue<>();
    /** Releases the clock for each request that has no answer yet. */
    private final Set<Runnable> requests = ConcurrentHashMap.newKeySet();

    private final VirtualTime time;
    private final long heapBytes;
    private final HttpTuning tuning;
    private final PersistentStore store;
    private final boolean onlyVirtualTime;
    private volatile boolean closed;

    TestEnvironment(
            VirtualTime time, long heapBytes, HttpTuning tuning, PersistentStore store, boolean onlyVirtualTime) {
        this.time = time;
        this.heapBytes = heapBytes;
        this.tuning = tuning;
        this.store = store;
        this.onlyVirtualTime = onlyVirtualTime;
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
    public RandomGenerator random() {
        return system.random();
    }

    @Override
    public long heapBytes() {
        return heapBytes;
    }

    @Override
    public Loop loop(String name) {
        VirtualTime.VirtualLoop loop = time.loop(name);
        loops.add(loop);
        return !onlyVirtualTime && ALSO_REAL_TIME.contains(name)
                ? new BothTimes(loop, system.loop(name + "-timers"))
                : loop;
    }

    /** A loop whose clock is the sum of virtual and real time. A timer runs when either has passed. */
    private record BothTimes(Loop virtual, Loop real) implements Loop {
        @Override
        public long nanos() {
            return virtual.nanos() + real.nanos();
        }

        @Override
        public void execute(Runnable task) {
            virtual.execute(task);
        }

        @Override
        public Timer after(Duration delay, Runnable task) {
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
        return system.threads(name, count);
    }

    @Override
    public HttpTuning httpTuning() {
        return tuning;
    }

    @Override
    public PersistentStore store(Supplier<PersistentStore> raft) {
        return store;
    }

    @Override
    public void close() {
        loops.forEach(VirtualTime.VirtualLoop::close);
        system.close();
        closed = true;
        requests.forEach(Runnable::run);
    }
}
