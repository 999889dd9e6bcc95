package io.rollcall.benchmarks.micro;

import io.rollcall.benchmarks.Fleet;
import io.rollcall.benchmarks.InProcess;
import io.rollcall.client.model.Instance;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.registry.format.Answer;
import io.rollcall.server.registry.read.Query;
import io.rollcall.server.registry.read.WatchedList;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/** The cost of one change in a fleet of which every other instance has moved from a joined namespace. */
@State(Scope.Benchmark)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@Warmup(iterations = 10, time = 1)
public class JoinBenchmark extends MicroBenchmark {
    private static final Namespace OLD = new Namespace("old");

    /** The number of applications, and of the instances of each. */
    @Param({"100x100", "1000x100", "100x1000"})
    String shape = "";

    private final InProcess node = new InProcess(Map.of("fallback", "public=+old"));
    private Fleet fleet = new Fleet(1, 1);
    private WatchedList watched = WatchedList.first(node.core().reader().list(Namespace.PUBLIC), name -> false);
    private int turn;

    @Setup(Level.Trial)
    public void fill() {
        String[] numbers = shape.split("x", 2);
        fleet = new Fleet(Integer.parseInt(numbers[0]), Integer.parseInt(numbers[1]));
        for (int i = 0; i < fleet.size(); i++) {
            register(i, fleet.instance(i));
        }
        follow();
        node.outliveDeltas();
    }

    private void register(int number, Instance instance) {
        node.register(number % 2 == 0 ? instance : OLD.stored(instance));
    }

    private void follow() {
        watched = watched.next(node.core().reader().list(Namespace.PUBLIC), name -> false);
    }

    /** Changes an own and a joined instance in turn. */
    @Benchmark
    public Answer.Whole change_then_watch_and_delta() {
        int number = ++turn % 2;
        register(number, fleet.changed(number, turn));
        follow();
        return node.read(Query.DELTA);
    }
}
