package io.rollcall.benchmarks.micro;

import io.rollcall.benchmarks.Fleet;
import io.rollcall.benchmarks.InProcess;
import io.rollcall.client.model.Instance;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.registry.format.Answer;
import io.rollcall.server.registry.read.Query;
import java.lang.management.ManagementFactory;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/**
 * Reads of 10,000 instances in their own namespace, and in one that borrows them. The setup prints the heap of the registry
 * with 999 further namespaces, which each have one instance.
 */
@State(Scope.Benchmark)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
public class FallbackBenchmark extends MicroBenchmark {
    private static final Fleet FLEET = new Fleet(200, 50);
    private static final Namespace SHARED = new Namespace("dev");

    /** With the shared one, the limit of a node. */
    private static final int NAMESPACES = 999;

    @Param({"false", "true"})
    boolean fallback;

    private InProcess node = new InProcess();
    private Query full = Query.ALL;
    private int turn;

    @Setup(Level.Trial)
    public void fill() {
        node = new InProcess(fallback ? Map.of("fallback", "dev-*=dev") : Map.of());
        full = new Query.All(fallback ? new Namespace("dev-0") : SHARED);
        long empty = liveBytes();
        for (Instance instance : FLEET.all()) {
            node.register(SHARED.stored(instance));
        }
        node.outliveDeltas();
        for (int i = 0; i < NAMESPACES; i++) {
            Namespace laptop = new Namespace("dev-" + i);
            node.register(laptop.stored(FLEET.instance(FLEET.size() - 1)));
        }
        node.outliveDeltas();
        Set<Namespace> all = node.core().reader().own().namespaces().keySet();
        all.forEach(node.core().reader()::list);
        System.out.printf("%nheap: %d KB with %d namespaces%n", (liveBytes() - empty) / 1_000, all.size());
    }

    private static long liveBytes() {
        ManagementFactory.getMemoryMXBean().gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }

    @Benchmark
    public Answer.Whole cached_full() {
        return node.read(full);
    }

    @Benchmark
    public Answer.Whole change_then_full() {
        node.register(SHARED.stored(FLEET.changed(0, ++turn)));
        return node.read(full);
    }
}
