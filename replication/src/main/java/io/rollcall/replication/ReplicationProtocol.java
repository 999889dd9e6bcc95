package io.rollcall.replication;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.replication.record.InstanceRecord;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.record.RecordTable;
import io.rollcall.replication.record.RegistryRecord;
import io.rollcall.replication.record.Vector;
import io.rollcall.replication.wire.Cursor;
import io.rollcall.replication.wire.DigestKey;
import io.rollcall.replication.wire.LaneItem;
import io.rollcall.replication.wire.PeerAnswer;
import io.rollcall.replication.wire.PeerRequest;
import java.util.Collection;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Connects the {@link Replica} with the other nodes: supplies the writes, renewals and summaries to send, and processes
 * the messages that arrive. Any thread may call any method; each takes the replica's lock.
 */
public final class ReplicationProtocol {
    private final ReplicaLock lock;
    private final RecordTable table;
    private final RecordWriter writer;
    private final NodeIdentity identity;
    private final ClusterStatus cluster;
    private final SilentHomes silentHomes;
    private final SelfPreservation preservation;
    private final ReplacementClaims claims;
    private final RenewalForwarding forwarding;
    private final PeerStreams streams;
    private final PullSource pulls;
    private final Reconciler reconciler;

    ReplicationProtocol(
            ReplicaLock lock,
            RecordTable table,
            RecordWriter writer,
            NodeIdentity identity,
            ClusterStatus cluster,
            SilentHomes silentHomes,
            SelfPreservation preservation,
            ReplacementClaims claims,
            RenewalForwarding forwarding,
            PeerStreams streams,
            PullSource pulls,
            Reconciler reconciler) {
        this.lock = lock;
        this.table = table;
        this.writer = writer;
        this.identity = identity;
        this.cluster = cluster;
        this.silentHomes = silentHomes;
        this.preservation = preservation;
        this.claims = claims;
        this.forwarding = forwarding;
        this.streams = streams;
        this.pulls = pulls;
        this.reconciler = reconciler;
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
    public void onWrite(Consumer<OwnWrite> listener) {
        lock.run(() -> writer.onWrite(listener));
    }

    /** Sets the receiver of records that were renewed here but have another home. It must return quickly. */
    public void onForward(Consumer<InstanceRecord> forwarder) {
        lock.run(() -> forwarding.onForward(forwarder));
    }

    /** Ends a forwarded renewal. Unless the home renewed, this node takes the instance over. Null for no answer. */
    public void forwardEnded(InstanceKey key, PeerAnswer.Forwarded.@Nullable Result result) {
        lock.run(() -> forwarding.ended(key, result));
    }

    /** Renews the instances that a peer forwards because this node is their home. */
    public PeerAnswer.Forwarded forwarded(NodeId sender, PeerRequest.Forward forward) {
        return lock.call(() -> forwarding.renew(sender, forward));
    }

    /** Sets the receiver of claims for another home. It must return quickly, and end each with {@link #claimsEnded}. */
    public void onClaims(BiConsumer<NodeId, PeerRequest.Claims> sender) {
        lock.run(() -> claims.onClaims(sender));
    }

    /** Processes the answer of a home to claims of this node. Null for no answer. */
    public void claimsEnded(NodeId home, PeerRequest.Claims asked, PeerAnswer.@Nullable Verdicts answer) {
        lock.run(() -> claims.ended(home, asked, answer));
    }

    /** Decides which instances of this node count as replacements of those that a peer holds. */
    public PeerAnswer.Verdicts claimed(NodeId sender, PeerRequest.Claims asked) {
        return lock.call(() -> claims.judge(sender, asked));
    }

    /** Counts another round of summaries, in which each peer receives {@link #summary()}. */
    public void countBeat() {
        lock.run(() -> identity.countBeat());
    }

    /** Returns this node's progress with every writer. */
    public LaneItem.Summary summary() {
        return lock.call(() -> cluster.summary(preservation.homes()));
    }

    /** Merges a batch from a peer's lane. */
    public BatchResult receive(NodeId sender, PeerRequest.Batch batch) {
        return lock.call(() -> streams.receive(sender, batch));
    }

    /** Returns the writes of {@code progress} that this node has not merged. */
    public Vector lacking(Vector progress) {
        return lock.call(() -> streams.lacking(progress));
    }

    /** Returns one part, of about {@code bytes} bytes, of the records that a peer lacks. */
    public PeerAnswer.Part part(PeerRequest.Pull pull, int bytes) {
        return lock.call(() -> pulls.part(pull, bytes));
    }

    /**
     * Merges the part of a pull after {@code from}.
     *
     * @param start the least vector of all parts so far
     * @param last whether all other parts were merged before
     */
    public void adopt(PeerAnswer.Part part, Cursor from, Vector start, boolean last) {
        lock.run(() -> {
            reconciler.agreeOn(part.key());
            streams.merge(part, from, start, last);
        });
    }

    public void abandonPull() {
        lock.run(() -> streams.abandonPull());
    }

    /** Records that a node that had answered neither answers nor refuses connections. Its clients wait as well. */
    public void silenced(NodeId home) {
        lock.run(() -> silentHomes.unresponsive(home));
    }

    /** Records that a node that had answered refuses connections. Its clients notice at once that it has ended. */
    public void refused(NodeId home) {
        lock.run(() -> silentHomes.refused(home));
    }

    /** Returns the latest known incarnation of a node's name, 0 if none. */
    public long newestLife(String name) {
        return lock.call(() -> cluster.newestIncarnation(name));
    }

    /** Processes a peer's report of a later incarnation of this node's name. */
    public void namesake(long incarnation) {
        lock.run(() -> identity.namesakeReported(new NodeId(table.self().name(), incarnation), 0));
    }

    /** Returns the sum over all live records, to start or answer a digest round. */
    public PeerAnswer.Root root() {
        return lock.call(() -> reconciler.root());
    }

    /** Adopts the peer's digest key if it is the smaller one, so that all nodes end up with the same key. */
    public void agreeOn(DigestKey theirs) {
        lock.run(() -> reconciler.agreeOn(theirs));
    }

    public PeerRequest.Buckets buckets() {
        return lock.call(() -> reconciler.buckets());
    }

    /** Lists the records of the buckets whose sums differ from the peer's. */
    public PeerAnswer.Listing list(PeerRequest.Buckets theirs) {
        return lock.call(() -> reconciler.list(theirs));
    }

    /** Decides which side is right for each record that differs, and drops records that were deleted at the peer. */
    public PeerRequest.Repair compare(NodeId peer, PeerAnswer.Listing theirs) {
        return lock.call(() -> reconciler.compare(peer, theirs));
    }

    /** Merges what the peer sent and drops what it has deleted, and returns the records that it requests. */
    public PeerAnswer.Repaired repair(PeerRequest.Repair theirs) {
        return lock.call(() -> reconciler.repair(theirs));
    }

    public void merge(Collection<RegistryRecord> records) {
        lock.run(() -> reconciler.merge(records));
    }
}
