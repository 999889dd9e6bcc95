package io.rollcall.benchmarks.micro;

import io.rollcall.benchmarks.Fleet;
import io.rollcall.benchmarks.InProcess;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.replication.replica.request.RequestOutcome;
import io.rollcall.replication.replica.state.RequestOrigin;
import io.rollcall.server.registry.Caller;
import io.rollcall.server.registry.Outcome;
import java.util.OptionalLong;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Threads;

/** Renews one lease after another, with a new key object each time, like a request. */
@Threads(2)
public class RenewalBenchmark extends MicroBenchmark {
    /** The registry that all threads share. */
    @State(Scope.Benchmark)
    public static class Node {
        @Param({"10000", "100000"})
        int instances = 10_000;

        InProcess node = new InProcess();
        InstanceKey[] keys = {};

        @Setup(Level.Trial)
        public void fill() {
            Fleet fleet = new Fleet(instances / 100, 100);
            node = new InProcess();
            node.registerAll(fleet);
            keys = fleet.all().stream()
                    .map(io.rollcall.client.model.Instance::key)
                    .toArray(InstanceKey[]::new);
        }
    }

    /**
     * The position of a thread. It advances in large steps, so that processor caches help no more than in production.
     */
    @State(Scope.Thread)
    public static class Place {
        private int at = (int) Thread.currentThread().getId() * 1_013;

        InstanceKey next(InstanceKey[] keys) {
            at = (at + 7_919) % keys.length;
            InstanceKey key = keys[at];
            return new InstanceKey(key.app(), new String(key.id().toCharArray()));
        }
    }

    @Benchmark
    public RequestOutcome replica(Node node, Place place) {
        return node.node
                .replica()
                .renew(place.next(node.keys), OptionalLong.of(Fleet.DIRTY), null, RequestOrigin.CLIENT);
    }

    @Benchmark
    public Outcome registry(Node node, Place place) {
        return node.node.registry().renew(place.next(node.keys), OptionalLong.of(Fleet.DIRTY), null, Caller.NODE);
    }
}
