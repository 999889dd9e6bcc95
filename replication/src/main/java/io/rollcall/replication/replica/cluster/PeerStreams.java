package io.rollcall.replication.replica.cluster;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.replication.record.Bucket;
import io.rollcall.replication.record.Dot;
import io.rollcall.replication.record.InstanceRecord;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.record.RegistryRecord;
import io.rollcall.replication.record.Vector;
import io.rollcall.replication.replica.state.InstancePublisher;
import io.rollcall.replication.replica.state.ReplicaState;
import io.rollcall.replication.replica.state.ReplicationCounter;
import io.rollcall.replication.wire.Cursor;
import io.rollcall.replication.wire.HomeReport;
import io.rollcall.replication.wire.OutboxItem;
import io.rollcall.replication.wire.PeerAnswer;
import io.rollcall.replication.wire.PeerAnswer.Part.HomeAge;
import io.rollcall.replication.wire.PeerRequest;
import io.rollcall.replication.wire.RecordName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Merges the write streams of other nodes, which arrive as pushes and as parts of pulls. */
public record PeerStreams(
        ReplicaState state,
        InstancePublisher publisher,
        Coverage coverage,
        ClusterStatus cluster,
        NodeIdentity identity,
        RecordMerger merger,
        Shortfall shortfall) {
    // Batches: pushes and summaries

    public Received receive(NodeId sender, PeerRequest.Batch batch) {
        if (sender.equals(state.table().self())) {
            return receiveOwn(batch);
        }
        List<InstanceKey> unknown = unknownContents(batch);
        if (!unknown.isEmpty()) {
            state.counters().count(ReplicationCounter.CONTENT_ASKED, unknown.size());
            return new Received(unknown, false, Vector.EMPTY);
        }
        boolean gap = false;
        Vector progress = Vector.EMPTY;
        for (OutboxItem item : batch.items()) {
            if (item instanceof OutboxItem.Push push) {
                gap |= !merge(sender, push);
            } else if (item instanceof OutboxItem.Summary summary) {
                progress = cluster.receive(sender, summary);
                publisher.relabel(state.stays().endHeard());
                publisher.listRevived();
                // An outbox keeps its order, so writes that the sender counts and this node lacks were lost.
                gap |= lacking(progress).of(sender) > 0;
            }
        }
        return new Received(List.of(), gap, lacking(progress));
    }

    /** This node is in its own list of peers, or a copy of its process is running and continues the same numbers. */
    private Received receiveOwn(PeerRequest.Batch batch) {
        for (OutboxItem item : batch.items()) {
            if (item instanceof OutboxItem.Push push) {
                identity.reported(state.table().self(), push.toSeq(), 0);
            }
        }
        return new Received(List.of(), false, Vector.EMPTY);
    }

    public Vector lacking(Vector progress) {
        TreeMap<NodeId, Long> lacking = new TreeMap<>();
        progress.reached().forEach((writer, seq) -> {
            if (seq > state.table().reached(writer)
                    && !coverage.isRetired(writer)
                    && !writer.equals(state.table().self())) {
                lacking.put(writer, seq);
            }
        });
        return lacking.isEmpty() ? Vector.EMPTY : new Vector(lacking);
    }

    private List<InstanceKey> unknownContents(PeerRequest.Batch batch) {
        List<InstanceKey> unknown = new ArrayList<>();
        for (OutboxItem item : batch.items()) {
            if (item instanceof OutboxItem.Push push) {
                for (OutboxItem.Write write : push.writes()) {
                    if (write instanceof OutboxItem.Write.ByHash named && contentOf(named) == null) {
                        unknown.add(write.key());
                    }
                }
            }
        }

        return unknown;
    }

    private @Nullable EncodedInstance contentOf(OutboxItem.Write.ByHash named) {
        InstanceRecord stored = state.table().live(named.key());
        EncodedInstance content = stored == null ? null : stored.encoded();
        return content != null && content.contentHash() == named.version().contentHash() ? content : null;
    }

    /** Merges a push that continues the merged writes; returns false if writes are missing, which a pull must fetch. */
    private boolean merge(NodeId writer, OutboxItem.Push push) {
        if (coverage.isRetired(writer)) {
            return true;
        }
        if (state.table().reached(writer) < push.fromSeq()) {
            state.count(ReplicationCounter.GAP);
            return false;
        }
        for (OutboxItem.Write write : push.writes()) {
            RegistryRecord record = recordOf(write);
            if (record == null || (write instanceof OutboxItem.Write.Whole && !shortfall.fits(record))) {
                return false;
            }
            // If a covered write looks new, its writer was set back, and will write it again.
            if (state.table().reached(record.dot().writer()) < record.dot().seq()) {
                if (hasUnknownHome(record)) {
                    state.count(ReplicationCounter.GAP);
                    return false;
                }
                merger.merge(record);
            }
        }
        cluster.merged(writer, push.toSeq());
        return true;
    }

    /** Returns null if an earlier write of the same batch has removed the content that the write names. */
    private @Nullable RegistryRecord recordOf(OutboxItem.Write write) {
        return switch (write) {
            case OutboxItem.Write.Whole whole -> whole.record();
            case OutboxItem.Write.ByHash named -> {
                EncodedInstance content = contentOf(named);
                yield content == null
                        ? null
                        : new InstanceRecord(
                                named.key(),
                                named.version(),
                                content,
                                null,
                                named.dot(),
                                named.process(),
                                named.hold());
            }
        };
    }

    /**
     * Whether a hold or an operator's change names a home that this node knows nothing about. That home would get a new
     * lease here, although it may have stopped long ago. Only a pull brings its age and its stay.
     */
    private boolean hasUnknownHome(RegistryRecord record) {
        if (!(record instanceof InstanceRecord instance) || !instance.isLive()) {
            return false;
        }
        NodeId home = instance.version().home();
        return !home.equals(record.dot().writer())
                && !home.equals(state.table().self())
                && state.homes().of(home) == 0
                && state.vouches().heardAt(home).isEmpty()
                && !state.stays().has(home);
    }

    // Pulls

    /**
     * Merges the part of a pull after {@code from}.
     *
     * @param start the least vector of all parts so far
     * @param last whether all other parts were merged before
     */
    public void merge(PeerAnswer.Part part, Cursor from, Vector start, boolean last) {
        state.agreeOnDigestKey(part.key());
        NodeId self = state.table().self();
        List<HomeReport.Stay> stays = part.report().stays();
        cluster.receive(
                part.homes(), stays.stream().map(stay -> stay.of().home()).collect(Collectors.toSet()));
        identity.retire(part.retired());
        identity.reported(self, part.upTo().of(self), beatOf(self, part));
        if (state.table().self().equals(self)) {
            publisher.mergeStays(stays.stream()
                    .filter(stay -> !stay.of().home().equals(self)
                            && !coverage.isRetired(stay.of().home()))
                    .toList());
            mergeRecords(part, from, start, last);
            if (last) {
                publisher.relabel(cluster.heardByPeer(part));
            }
        }
        // Otherwise the request contained this node's former incarnation, and the puller starts again.
        publisher.reviewAll();
    }

    private static long beatOf(NodeId home, PeerAnswer.Part part) {
        return part.homes().stream()
                .filter(each -> each.home().equals(home))
                .mapToLong(HomeAge::beat)
                .findFirst()
                .orElse(0);
    }

    private void mergeRecords(PeerAnswer.Part part, Cursor from, Vector start, boolean last) {
        if (part.whole()) {
            dropAbsent(part, from);
            if (from.bucket() == 0 && from.after() == null) {
                state.count(ReplicationCounter.FULL_SYNC);
            }
        }
        for (RegistryRecord record : part.records()) {
            if (shortfall.fitsIntoPull(record)) {
                merger.merge(record);
            }
        }
        if (shortfall.isPullIncomplete()) {
            coverage.endSync();
        } else {
            countAsMerged(part, from, start, last);
        }
        if (last) {
            shortfall.pullEnded(!identity.isSynced());
        }
    }

    private void countAsMerged(PeerAnswer.Part part, Cursor from, Vector start, boolean last) {
        int end = part.next() == null ? Bucket.COUNT : part.next().bucket();
        for (int bucket = from.bucket(); bucket < end; bucket++) {
            coverage.copied(bucket, start);
        }
        if (part.whole()) {
            state.table().raiseFloors(part.floors());
        }
        if (last) {
            start.reached().forEach((writer, seq) -> {
                if (!coverage.isRetired(writer)) {
                    cluster.merged(writer, seq);
                }
            });
            coverage.endSync();
        }
    }

    /** Drops live records that the peer covers but does not have, because they were deleted there. */
    private void dropAbsent(PeerAnswer.Part part, Cursor from) {
        Map<RecordName, RegistryRecord> theirs = new HashMap<>();
        part.records().forEach(record -> theirs.put(RecordName.of(record), record));
        Cursor next = part.next();
        int last = next == null ? Bucket.COUNT - 1 : next.bucket();
        for (int bucket = from.bucket(); bucket <= last; bucket++) {
            for (RegistryRecord ours : state.table().bucket(bucket)) {
                boolean inRange = from.precedes(ours) && (next == null || !next.precedes(ours));
                if (inRange
                        && Coverage.isDeleted(ours, theirs.get(RecordName.of(ours)))
                        && coverage.isCovered(ours, dot -> covers(part, dot))) {
                    merger.drop(ours);
                }
            }
        }
    }

    private static boolean covers(PeerAnswer.Part part, Dot dot) {
        NodeId writer = dot.writer();
        Long retired = part.retired().get(writer.name());
        return part.upTo().covers(dot) || (retired != null && writer.incarnation() <= retired);
    }

    public void abandonPull() {
        shortfall.pullAbandoned();
        coverage.endSync();
    }

    /** Merges the records for which the heap has room. */
    public void merge(Collection<RegistryRecord> records) {
        for (RegistryRecord record : records) {
            if (shortfall.fits(record)) {
                merger.merge(record);
            }
        }
    }

    /**
     * The result of a received batch.
     *
     * @param unknownContents instances whose content the sender must send in full; if there are any, nothing was merged
     * @param gap whether writes of the sender's own were lost
     * @param lacking writes of other nodes that the sender has and this node lacks; they may still arrive
     */
    public record Received(List<InstanceKey> unknownContents, boolean gap, Vector lacking) {
        public Received {
            unknownContents = List.copyOf(unknownContents);
        }
    }
}
