package io.rollcall.benchmarks.micro;

import io.rollcall.benchmarks.Fleet;
import io.rollcall.client.model.Instance;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.replication.record.DigestKey;
import io.rollcall.replication.record.DigestTable;
import io.rollcall.replication.record.InstanceRecord;
import java.util.ArrayList;
import java.util.List;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/** Updates of the digest of 10,000 instances. Each change removes one hash and adds one. */
@State(Scope.Thread)
public class DigestBenchmark extends MicroBenchmark {
    private final Fleet fleet = new Fleet(100, 100);
    private final List<InstanceRecord> before = new ArrayList<>();
    private final List<InstanceRecord> after = new ArrayList<>();
    private final DigestTable digest = new DigestTable(new DigestKey(1, 2));
    private int turn;
    private boolean back;

    @Setup(Level.Trial)
    public void fill() {
        for (Instance instance : fleet.all()) {
            EncodedInstance encoded = EncodedInstance.of(instance);
            before.add(record(instance.key(), encoded, 1));
            after.add(record(instance.key(), encoded, 2));
        }
        before.forEach(record -> digest.replaced(null, record));
    }

    @Benchmark
    public long change() {
        if (++turn == before.size()) {
            turn = 0;
            back = !back;
        }
        digest.replaced((back ? after : before).get(turn), (back ? before : after).get(turn));
        return digest.root();
    }
}
