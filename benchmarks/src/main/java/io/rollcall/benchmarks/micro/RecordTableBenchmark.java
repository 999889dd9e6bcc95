package io.rollcall.benchmarks.micro;

import io.rollcall.benchmarks.Fleet;
import io.rollcall.client.model.Instance;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.replication.record.InstanceRecord;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.record.RecordTable;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/** Merges records of another node into a table of 10,000 instances. */
@State(Scope.Thread)
public class RecordTableBenchmark extends MicroBenchmark {
    private final Fleet fleet = new Fleet(100, 100);
    private final Instance[] instances = fleet.all().toArray(new Instance[0]);
    private final EncodedInstance[] statements = new EncodedInstance[instances.length];
    private final RecordTable table = new RecordTable(new NodeId("self", 1), (before, now) -> {});
    private final InstanceRecord[] stored = new InstanceRecord[instances.length];
    private long seq;
    private int turn;

    @Setup(Level.Trial)
    public void fill() {
        for (int i = 0; i < instances.length; i++) {
            statements[i] = EncodedInstance.of(instances[i]);
            stored[i] = record(instances[i].key(), statements[i], ++seq);
            table.merge(stored[i]);
        }
    }

    private int next() {
        turn = turn + 1 == instances.length ? 0 : turn + 1;
        return turn;
    }

    @Benchmark
    public boolean mergeNewer() {
        int i = next();
        stored[i] = record(instances[i].key(), statements[i], ++seq);
        return table.merge(stored[i]);
    }

    /** A record that is already known. */
    @Benchmark
    public boolean mergeKnown() {
        return table.merge(stored[next()]);
    }
}
