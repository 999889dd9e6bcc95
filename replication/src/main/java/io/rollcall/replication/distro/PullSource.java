package io.rollcall.replication.distro;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.replication.lease.Vouches;
import io.rollcall.replication.record.Bucket;
import io.rollcall.replication.record.InstanceRecord;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.record.RegistryRecord;
import io.rollcall.replication.record.Vector;
import io.rollcall.replication.replica.ReplicaParts;
import io.rollcall.replication.replica.cluster.Coverage;
import io.rollcall.replication.replica.cluster.NodeIdentity;
import io.rollcall.replication.replica.cluster.Shortfall;
import io.rollcall.replication.replica.state.ReplicaState;
import io.rollcall.replication.replica.state.ReplicationCounter;
import io.rollcall.replication.replica.state.SilentHomes;
import io.rollcall.replication.wire.Cursor;
import io.rollcall.replication.wire.PeerAnswer;
import io.rollcall.replication.wire.PeerAnswer.Part.HomeAge;
import io.rollcall.replication.wire.PeerRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Answers the pulls of peers that lack writes, in parts. Guarded by the replica's lock. */
public record PullSource(
        ReplicaState state, SilentHomes silentHomes, Coverage coverage, NodeIdentity identity, Shortfall shortfall) {
    /** Up to this number of missing records, a pull is answered from the streams; above it, bucket by bucket. */
    private static final int FEW = 2_000;

    /** A part ends after this number of examined records, even if it contains only a few of them. */
    private static final int MAX_EXAMINED = 10_000;

    private static final int RECORD_OVERHEAD = 120;

    public PullSource(ReplicaParts parts) {
        this(parts.state, parts.silentHomes, parts.coverage, parts.identity, parts.shortfall);
    }

    /** Returns one part, of about {@code bytes} bytes, of the records that a peer lacks. */
    public PeerAnswer.Part part(PeerRequest.Pull pull, int bytes) {
        boolean whole = pull.whole() || state.table().isBelowFloor(pull.seen());
        boolean first = pull.after() == null;
        if (whole && first) {
            state.count(ReplicationCounter.FLOOR);
        }
        // A request for a further part means that many records are missing, so they are not counted again.
        List<RegistryRecord> records = first && !whole ? state.table().since(pull.seen(), FEW + 1) : new ArrayList<>();
        Cursor next = null;
        if (!first || whole || records.size() > FEW || size(records) > bytes) {
            records = new ArrayList<>();
            next = fill(records, pull, whole, bytes);
        }
        return new PeerAnswer.Part(
                identity.isSynced() && identity.fenced() == null && shortfall.bytes() == 0,
                whole,
                state.table().vector(),
                whole ? state.table().floors() : Vector.EMPTY,
                coverage.retired(),
                homes(),
                state.digest().key(),
                records,
                next,
                state.stays().report(state.table().self(), identity.beat()));
    }

    /** Adds the missing records from the pull's position on, and returns where the next part begins; null if nowhere. */
    private @Nullable Cursor fill(List<RegistryRecord> records, PeerRequest.Pull pull, boolean whole, int bytes) {
        Cursor from = pull.after() == null ? new Cursor(0, null) : pull.after();
        int size = 0;
        int examined = 0;
        for (int bucket = from.bucket(); bucket < Bucket.COUNT; bucket++) {
            InstanceKey last = bucket == from.bucket() ? from.after() : null;
            for (RegistryRecord record : state.table().bucket(bucket)) {
                if (bucket == from.bucket() && !from.precedes(record)) {
                    continue;
                }
                // An instance and its override are sent in the same part.
                if ((size >= bytes || examined >= MAX_EXAMINED) && !record.key().equals(last)) {
                    return new Cursor(bucket, last);
                }
                last = record.key();
                examined++;
                if (whole || !pull.seen().covers(record.dot())) {
                    records.add(record);
                    size += size(record);
                }
            }
        }
        return null;
    }

    private static int size(List<RegistryRecord> records) {
        return records.stream().mapToInt(PullSource::size).sum();
    }

    /** Returns the approximate size of a record in a message, in bytes. */
    static int size(RegistryRecord record) {
        EncodedInstance encoded = record instanceof InstanceRecord instance ? instance.encoded() : null;
        return RECORD_OVERHEAD + (encoded == null ? 0 : encoded.members().length);
    }

    private List<HomeAge> homes() {
        long now = state.now();
        Vouches vouches = state.vouches();
        List<HomeAge> homes = new ArrayList<>();
        for (NodeId home : vouches.known()) {
            Duration age = Duration.ofNanos(Math.max(now - state.stays().vouchedAt(home), 0));
            homes.add(new HomeAge(home, vouches.beat(home), age, silentHomes.of(home)));
        }
        homes.add(new HomeAge(state.table().self(), identity.beat(), Duration.ZERO));
        return homes;
    }
}
