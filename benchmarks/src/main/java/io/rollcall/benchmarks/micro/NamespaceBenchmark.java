package io.rollcall.benchmarks.micro;

import io.rollcall.benchmarks.Fleet;
import io.rollcall.benchmarks.InProcess;
import io.rollcall.client.model.Instance;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.registry.format.Answer;
import io.rollcall.server.registry.read.Query;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/** Reads of a namespace with 500 instances, alone and beside 100 other namespaces of that size. */
@State(Scope.Benchmark)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
public class NamespaceBenchmark extends MicroBenchmark {

    private static final Fleet FLEET = new Fleet(10, 50);
    private static final Namespace READ = new Namespace("read");
    private static final Query FULL = new Query.All(READ);

    @Param({"0", "100"})
    int others;

    private InProcess node = new InProcess();
    private int turn;

    @Setup(Level.Trial)
    public void fill() {
        node = new InProcess();
        for (Instance instance : FLEET.all()) {
            node.register(READ.stored(instance));
            for (int i = 0; i < others; i++) {
                node.register(new Namespace("other-" + i).stored(instance));
            }
        }
        node.outliveDeltas();
    }

    @Benchmark
    public Answer.Whole cached_full() {
        return node.read(FULL);
    }

    @Benchmark
    public Answer.Whole change_then_full() {
        node.register(READ.stored(FLEET.changed(0, ++turn)));
        return node.read(FULL);
    }
}
