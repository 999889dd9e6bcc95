package io.rollcall.server.node;

import io.rollcall.client.loop.Loop;
import io.rollcall.raft.PersistentStore;
import io.rollcall.server.platform.Environment;
import io.rollcall.server.platform.SystemEnvironment;
import java.time.InstantSource;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** An environment in virtual time, with the persistent entries in memory. */
public final class TestEnvironment implements Environment {
    private final SystemEnvironment system = new SystemEnvironment();
    private final Queue<VirtualTime.VirtualLoop> loops = new ConcurrentLinkedQueue<>();
    private final VirtualTime time;
    private final long heapBytes;
    private final HttpTuning tuning;
    private final PersistentStore store;

    public TestEnvironment(VirtualTime time, long heapBytes, HttpTuning tuning, PersistentStore store) {
        this.time = time;
        this.heapBytes = heapBytes;
        this.tuning = tuning;
        this.store = store;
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
        if (Set.of("watches", "persistent-entries", "access-file", "passwords").contains(name)) {
            return system.loop(name);
        }
        VirtualTime.VirtualLoop loop = time.loop(name);
        loops.add(loop);
        return loop;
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
    }
}
