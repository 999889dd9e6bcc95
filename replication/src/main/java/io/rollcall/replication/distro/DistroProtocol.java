package io.rollcall.replication.distro;

import io.rollcall.replication.record.DigestKey;
import io.rollcall.replication.record.DigestTable;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.record.RegistryRecord;
import io.rollcall.replication.replica.Replica;
import io.rollcall.replication.replica.ReplicaLock;
import io.rollcall.replication.replica.ReplicaParts;
import io.rollcall.replication.wire.PeerAnswer;
import io.rollcall.replication.wire.PeerRequest;
import java.util.Collection;

/** This node's side of pulls and digest rounds. Any thread may call any method; each takes the replica's lock. */
public final class DistroProtocol {
    private final ReplicaLock lock;
    private final ReplicaParts parts;
    private final DigestTable digest;
    private final PullSource pulls;
    private final Reconciler reconciler;

    public DistroProtocol(Replica replica) {
        parts = replica.parts();
        lock = parts.lock;
        digest = parts.state.digest();
        pulls = new PullSource(parts.state, parts.silentHomes, parts.coverage, parts.identity, replica.shortfall());
        reconciler = new Reconciler(parts.state, parts.coverage, parts.merger, parts.streams);
    }

    /** Returns one part, of about {@code bytes} bytes, of the records that a peer lacks. */
    public PeerAnswer.Part part(PeerRequest.Pull pull, int bytes) {
        return lock.call(() -> pulls.part(pull, bytes));
    }

    /** Returns the sum over all live records, to start or answer a digest round. */
    public PeerAnswer.Root root() {
        return lock.call(() -> new PeerAnswer.Root(digest.key(), digest.root()));
    }

    /** Adopts the peer's digest key if it is the smaller one, so that all nodes end up with the same key. */
    public void agreeOn(DigestKey theirs) {
        lock.run(() -> parts.state.agreeOnDigestKey(theirs));
    }

    public PeerRequest.Buckets buckets() {
        return lock.call(() -> new PeerRequest.Buckets(digest.key(), digest.sums()));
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
        lock.run(() -> parts.streams.merge(records));
    }
}
