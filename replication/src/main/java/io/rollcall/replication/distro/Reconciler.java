package io.rollcall.replication.distro;

import io.rollcall.replication.record.Bucket;
import io.rollcall.replication.record.InstanceRecord;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.record.OverrideRecord;
import io.rollcall.replication.record.RegistryRecord;
import io.rollcall.replication.record.Vector;
import io.rollcall.replication.replica.ReplicaParts;
import io.rollcall.replication.replica.cluster.Coverage;
import io.rollcall.replication.replica.cluster.PeerStreams;
import io.rollcall.replication.replica.cluster.RecordMerger;
import io.rollcall.replication.replica.state.ReplicaState;
import io.rollcall.replication.replica.state.ReplicationCounter;
import io.rollcall.replication.wire.Listed;
import io.rollcall.replication.wire.PeerAnswer;
import io.rollcall.replication.wire.PeerRequest;
import io.rollcall.replication.wire.RecordName;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This node's side of a digest round. It finds the records that differ from a peer's, and decides each by Eureka's
 * rule. A record that is unknown to the peer (404) is sent. A record that is newer there (409) is pulled. A record
 * whose write the peer covers, but that it no longer has, was deleted. Guarded by the replica's lock.
 */
public record Reconciler(ReplicaState state, Coverage coverage, RecordMerger merger, PeerStreams streams) {
    private static final Logger log = LoggerFactory.getLogger(Reconciler.class);

    /** When a round has listed this number of records, the remaining buckets wait for the next round. */
    private static final int LISTED_AT_ONCE = 4_000;

    /** Approximate size in bytes of the records in one message; a node that has just started may lack everything. */
    private static final int SENT_AT_ONCE = 2 << 20;

    public Reconciler(ReplicaParts parts) {
        this(parts.state, parts.coverage, parts.merger, parts.streams);
    }

    /** Returns the sum over all live records. */
    public PeerAnswer.Root root() {
        return new PeerAnswer.Root(state.digest().key(), state.digest().root());
    }

    public PeerRequest.Buckets buckets() {
        return new PeerRequest.Buckets(state.digest().key(), state.digest().sums());
    }

    /** Lists the buckets whose sums differ from the peer's; none if the sums were computed with another key. */
    public PeerAnswer.Listing list(PeerRequest.Buckets theirs) {
        state.agreeOnDigestKey(theirs.key());
        List<Integer> buckets = new ArrayList<>();
        List<Listed> records = new ArrayList<>();
        List<Long> mine = state.digest().sums();
        boolean comparable =
                theirs.key().equals(state.digest().key()) && theirs.sums().size() == mine.size();
        for (int bucket = 0; comparable && bucket < Bucket.COUNT && records.size() < LISTED_AT_ONCE; bucket++) {
            if (!mine.get(bucket).equals(theirs.sums().get(bucket))) {
                buckets.add(bucket);
                state.table().bucket(bucket).forEach(record -> records.add(listed(record)));
            }
        }
        return new PeerAnswer.Listing(state.digest().key(), state.table().vector(), buckets, records);
    }

    private static Listed listed(RegistryRecord record) {
        if (record instanceof InstanceRecord instance) {
            return new Listed.OfInstance(instance.key(), instance.version(), instance.dot(), instance.hold());
        }
        OverrideRecord override = (OverrideRecord) record;
        return new Listed.OfOverride(override.key(), override.status(), override.stamp(), override.dot());
    }

    private @Nullable RegistryRecord stored(RecordName name) {
        return name.of() == RecordName.Of.INSTANCE
                ? state.table().instance(name.key())
                : state.table().override(name.key());
    }

    /** Decides which side is right for each record that differs, and drops records that were deleted at the peer. */
    public PeerRequest.Repair compare(NodeId peer, PeerAnswer.Listing theirs) {
        Map<RecordName, Listed> listed = new TreeMap<>();
        theirs.records().forEach(record -> listed.put(record.name(), record));
        List<RegistryRecord> toSend = new ArrayList<>();
        List<RecordName> wanted = new ArrayList<>();
        List<RecordName> absent = new ArrayList<>();
        for (int bucket : theirs.buckets()) {
            for (RegistryRecord mine : state.table().bucket(bucket)) {
                Listed other = listed.get(RecordName.of(mine));
                if (other != null && isGoneHere(other, mine)) {
                    continue;
                }
                listed.remove(RecordName.of(mine));
                if (other != null && !isGoneThere(mine, other, theirs.vector())) {
                    decide(peer, mine, other, theirs.vector(), toSend, wanted);
                } else if (mine.isLive() && isCovered(theirs.vector(), mine)) {
                    state.count(ReplicationCounter.REPAIR_DROPPED);
                    repaired(peer, "dropped, deleted there", mine, other);
                    merger.drop(mine);
                } else if (mine.isLive()) {
                    state.count(ReplicationCounter.REPAIR_MISSING);
                    toSend.add(mine);
                }
            }
        }
        for (Listed other : listed.values()) {
            if (other.isLive()) {
                boolean deletedHere = coverage.covers(other.name().key(), other.dot());
                state.count(deletedHere ? ReplicationCounter.REPAIR_DROPPED : ReplicationCounter.REPAIR_MISSING);
                (deletedHere ? absent : wanted).add(other.name());
            }
        }
        return new PeerRequest.Repair(state.table().vector(), firstOf(toSend), wanted, absent);
    }

    /** Returns as many records as one message sends. */
    private static List<RegistryRecord> firstOf(List<RegistryRecord> records) {
        int size = 0;
        int bytes = 0;
        while (size < records.size() && bytes < SENT_AT_ONCE) {
            bytes += PullSource.size(records.get(size++));
        }
        return records.subList(0, size);
    }

    /** Whether a peer covers a write. A writer that is retired here is retired everywhere, or soon will be. */
    private boolean isCovered(Vector theirs, RegistryRecord mine) {
        return coverage.isCovered(mine, dot -> theirs.covers(dot) || coverage.isRetired(dot.writer()));
    }

    /** Whether the peer had this live record, and holds an older tombstone in its place. */
    private boolean isGoneThere(RegistryRecord mine, Listed other, Vector theirs) {
        return mine.isLive() && !other.isLive() && order(mine, other) > 0 && isCovered(theirs, mine);
    }

    /** Whether this node had the peer's live record, and holds an older tombstone in its place. */
    private boolean isGoneHere(Listed other, RegistryRecord mine) {
        return other.isLive()
                && !mine.isLive()
                && order(mine, other) < 0
                && coverage.covers(other.name().key(), other.dot());
    }

    private void decide(
            NodeId peer,
            RegistryRecord mine,
            Listed other,
            Vector theirs,
            List<RegistryRecord> toSend,
            List<RecordName> wanted) {
        int order = order(mine, other);
        if (order == 0) {
            return;
        }
        if (order > 0) {
            state.count(ReplicationCounter.REPAIR_NEWER);
            toSend.add(mine);
        } else {
            state.count(ReplicationCounter.REPAIR_OLDER);
            wanted.add(other.name());
        }
        if (theirs.covers(mine.dot()) && state.table().vector().covers(other.dot())) {
            repaired(peer, order > 0 ? "sent, newer here" : "pulled back, newer there", mine, other);
        }
    }

    /** Returns a negative number if the peer's record is newer. */
    private static int order(RegistryRecord mine, Listed other) {
        if (mine instanceof InstanceRecord instance && other instanceof Listed.OfInstance theirs) {
            return instance.compareTo(theirs.version(), theirs.hold(), theirs.dot());
        }
        Listed.OfOverride theirs = (Listed.OfOverride) other;
        return OverrideRecord.ORDER.compare(
                (OverrideRecord) mine, new OverrideRecord(theirs.key(), theirs.status(), theirs.stamp(), theirs.dot()));
    }

    private void repaired(NodeId peer, String how, RegistryRecord mine, @Nullable Listed other) {
        state.count(ReplicationCounter.DIGEST_REPAIR);
        log.warn(
                "{} differed at {} and was repaired ({}): here {}, there {}. Please report this if it happens often",
                mine.key(),
                peer,
                how,
                listed(mine),
                other == null ? "nothing" : other);
    }

    /** Merges what the peer sent and drops what it has deleted, and returns the records that it requests. */
    public PeerAnswer.Repaired repair(PeerRequest.Repair theirs) {
        streams.merge(theirs.records());
        for (RecordName name : theirs.absent()) {
            RegistryRecord mine = stored(name);
            if (mine != null && mine.isLive() && isCovered(theirs.vector(), mine)) {
                merger.drop(mine);
            }
        }
        List<RegistryRecord> wanted = theirs.wanted().stream()
                .flatMap(name -> Stream.ofNullable(stored(name)))
                .toList();
        return new PeerAnswer.Repaired(firstOf(wanted));
    }
}
