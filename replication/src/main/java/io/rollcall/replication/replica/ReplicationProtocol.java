package io.rollcall.replication.replica;

import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.record.RecordTable;
import io.rollcall.replication.record.RegistryRecord;
import io.rollcall.replication.record.Vector;
import io.rollcall.replication.replica.cluster.PeerStreams;
import io.rollcall.replication.replica.state.RecordWriter;
import io.rollcall.replication.wire.Cursor;
import io.rollcall.replication.wire.OutboxItem;
import io.rollcall.replication.wire.PeerAnswer;
import io.rollcall.replication.wire.PeerRequest;
import java.util.Collection;
import java.util.function.Consumer;

/**
 * Connects the {@link Replica} with the other nodes: supplies the writes and summaries to send, and processes
 * the messages that arrive. Any thread may call any method; each takes the replica's lock.
 */
public final class ReplicationProtocol {
    private final ReplicaLock lock;
    private final RecordTable table;
    private final ReplicaParts parts;

    ReplicationProtocol(ReplicaParts parts) {
        this.lock = parts.lock;
        this.table = parts.state.table();
        this.parts = parts;
    }

    /** The sequence number of this node's last write, 0 if there is none yet. */
    public long lastSeq() {
        return lock.call(() -> table.lastSeq());
    }

    public Vector vector() {
        return lock.call(() -> table.vector());
    }

    /** All records, live ones and tombstones, in no particular order. */
    public Collection<RegistryRecord> records() {
        return lock.call(() -> table.all());
    }

    /** Sets the listener for own writes, called in order before the operation returns. It must return quickly. */
    public void onWrite(Consumer<RecordWriter.OwnWrite> listener) {
        lock.run(() -> parts.writer.onWrite(listener));
    }

    /** Counts another round of summaries, in which each peer receives {@link #summary()}. */
    public void countBeat() {
        lock.run(() -> parts.identity.countBeat());
    }

    /** Returns this node's progress with every writer. */
    public OutboxItem.Summary summary() {
        return lock.call(() -> parts.cluster.summary(parts.preservation.homes()));
    }

    /** Merges a batch from a peer's outbox. */
    public PeerStreams.Received receive(NodeId sender, PeerRequest.Batch batch) {
        return lock.call(() -> parts.streams.receive(sender, batch));
    }

    /** Returns the writes of {@code progress} that this node has not merged. */
    public Vector lacking(Vector progress) {
        return lock.call(() -> parts.streams.lacking(progress));
    }

    /**
     * Merges the part of a pull after {@code from}.
     *
     * @param start the least vector of all parts so far
     * @param last whether all other parts were merged before
     */
    public void adopt(PeerAnswer.Part part, Cursor from, Vector start, boolean last) {
        lock.run(() -> parts.streams.merge(part, from, start, last));
    }

    public void abandonPull() {
        lock.run(() -> parts.streams.abandonPull());
    }

    /** Records that a node that had answered neither answers nor refuses connections. Its clients wait as well. */
    public void silenced(NodeId home) {
        lock.run(() -> parts.silentHomes.unresponsive(home));
    }

    /** Records that a node that had answered refuses connections. Its clients notice at once that it has ended. */
    public void refused(NodeId home) {
        lock.run(() -> parts.silentHomes.refused(home));
    }

    /** Returns the latest known incarnation of a node's name, 0 if none. */
    public long newestLife(String name) {
        return lock.call(() -> parts.cluster.newestIncarnation(name));
    }

    /** Processes a peer's report of a later incarnation of this node's name. */
    public void namesake(long incarnation) {
        lock.run(() -> parts.identity.namesakeReported(new NodeId(table.self().name(), incarnation), 0));
    }

    public void merge(Collection<RegistryRecord> records) {
        lock.run(() -> parts.streams.merge(records));
    }
}
