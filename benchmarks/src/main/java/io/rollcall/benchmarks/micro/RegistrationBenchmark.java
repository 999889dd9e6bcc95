package io.rollcall.benchmarks.micro;

import io.rollcall.benchmarks.Fleet;
import io.rollcall.benchmarks.InProcess;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.model.Registration;
import io.rollcall.replication.record.RegistryRecord;
import io.rollcall.replication.replica.state.InstanceEventListener;
import io.rollcall.replication.replica.state.ReplicationCounter;
import io.rollcall.server.registry.Caller;
import io.rollcall.server.registry.Change;
import io.rollcall.server.registry.Outcome;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/** Registers one instance after another again, as if its process had restarted. */
public class RegistrationBenchmark extends MicroBenchmark {
    private static final InstanceEventListener NOTHING = new InstanceEventListener() {
        @Override
        public void counted(ReplicationCounter event, InstanceKey key) {}

        @Override
        public void replaced(@Nullable RegistryRecord before, @Nullable RegistryRecord now) {}
    };

    @State(Scope.Benchmark)
    public static class Node {
        /** Whether the node remembers the events of instances. */
        @Param({"true", "false"})
        boolean history = true;

        InProcess node = new InProcess();
        Instance[] instances = {};
        private int at;
        private long dirty = Fleet.DIRTY;

        @Setup(Level.Trial)
        public void fill() {
            Fleet fleet = new Fleet(300, 100);
            node = new InProcess();
            if (!history) {
                node.replica().onInstanceEvent(NOTHING);
            }
            node.registerAll(fleet);
            instances = fleet.all().toArray(new Instance[0]);
        }

        RegisteredInstance next() {
            at = (at + 7_919) % instances.length;
            return new RegisteredInstance(instances[at].withLastDirtyTimestamp(++dirty), Registration.NONE);
        }
    }

    @Benchmark
    public Outcome register(Node node) {
        return node.node.registry().apply(new Change.Register(node.next(), null), Caller.NODE);
    }
}
