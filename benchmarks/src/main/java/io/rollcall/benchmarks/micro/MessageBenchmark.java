package io.rollcall.benchmarks.micro;

import io.rollcall.benchmarks.Fleet;
import io.rollcall.client.model.Instance;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.replication.record.InstanceRecord;
import io.rollcall.replication.wire.FromPeer;
import io.rollcall.replication.wire.MalformedMessageException;
import io.rollcall.replication.wire.OutboxItem;
import io.rollcall.replication.wire.PeerCodec;
import io.rollcall.replication.wire.PeerRequest;
import java.util.ArrayList;
import java.util.List;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/** Batches of writes between nodes, with full content and by hash. The figures are for one write. */
@State(Scope.Thread)
public class MessageBenchmark extends MicroBenchmark {
    private static final int WRITES = 200;
    private PeerRequest inFull = new PeerRequest.Batch(List.of());
    private PeerRequest byHash = inFull;
    private byte[] inFullBytes = {};
    private byte[] byHashBytes = {};

    @Setup
    public void fill() {
        List<OutboxItem.Write> wholes = new ArrayList<>();
        List<OutboxItem.Write> hashes = new ArrayList<>();
        for (Instance instance : new Fleet(1, WRITES).all()) {
            InstanceRecord record = record(instance.key(), EncodedInstance.of(instance), Fleet.DIRTY + wholes.size());
            wholes.add(new OutboxItem.Write.Whole(record));
            hashes.add(new OutboxItem.Write.ByHash(record.key(), record.version(), record.dot()));
        }
        inFull = batch(wholes);
        byHash = batch(hashes);
        inFullBytes = PeerCodec.encode(HOME, inFull);
        byHashBytes = PeerCodec.encode(HOME, byHash);
    }

    private static PeerRequest batch(List<OutboxItem.Write> writes) {
        return new PeerRequest.Batch(List.of(new OutboxItem.Push(0, writes.size(), writes)));
    }

    @Benchmark
    @OperationsPerInvocation(WRITES)
    public byte[] encodeInFull() {
        return PeerCodec.encode(HOME, inFull);
    }

    @Benchmark
    @OperationsPerInvocation(WRITES)
    public FromPeer<PeerRequest> decodeInFull() throws MalformedMessageException {
        return PeerCodec.decodeRequest(PeerRequest.Kind.BATCH, inFullBytes);
    }

    @Benchmark
    @OperationsPerInvocation(WRITES)
    public byte[] encodeByHash() {
        return PeerCodec.encode(HOME, byHash);
    }

    @Benchmark
    @OperationsPerInvocation(WRITES)
    public FromPeer<PeerRequest> decodeByHash() throws MalformedMessageException {
        return PeerCodec.decodeRequest(PeerRequest.Kind.BATCH, byHashBytes);
    }
}
