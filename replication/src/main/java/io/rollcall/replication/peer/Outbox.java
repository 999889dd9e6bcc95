package io.rollcall.replication.peer;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.replication.record.InstanceRecord;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.record.RegistryRecord;
import io.rollcall.replication.wire.OutboxItem;
import io.rollcall.replication.wire.PeerRequest;
import io.rollcall.replication.wire.RecordName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The queue for one peer: this node's own writes in the order of their sequence numbers, and summaries among them. A
 * summary is never sent before the writes that it counts. A newer write of a key replaces the older one in its
 * position: it may be sent early, but not late, because the peer would count it as merged. One batch is in flight at a
 * time.
 */
public final class Outbox {
    private static final int MOST_WRITES = 1_000;
    private static final int MOST_BYTES = 256 * 1024;
    private static final int WRITE_OVERHEAD = 120;

    /**
     * A batch names this many times {@link #MOST_BYTES} of content by hash. The peer may ask for all of it, and the
     * batch must then still be within the limit of a message.
     */
    private static final int HASHED_FACTOR = 8;

    private final int bound;
    /** The waiting writes by position: the sequence number of the first waiting write of the key. */
    private final TreeMap<Long, Write> waiting = new TreeMap<>();

    private final Map<RecordName, Long> places = new HashMap<>();
    private TreeMap<Long, Write> inFlight = new TreeMap<>();
    private final Set<InstanceKey> inFull = new HashSet<>();
    private OutboxItem.@Nullable Summary summary;
    private long summarySeq;
    private boolean summaryInFlight;
    private @Nullable NodeId writer;
    private long sent;
    private long sending;
    private long offered;
    private boolean busy;
    /** Time of the first failed batch since the peer last took one; empty if it took the last batch. */
    private OptionalLong stuckSince = OptionalLong.empty();
    /** Whether the outbox was dropped since the peer last took a batch. */
    private boolean dropped;
    /** The last write that the peer must pull because the outbox was dropped, 0 if there is none. */
    private long lostUpTo;
    /** When the first of these writes was accepted. */
    private long lostSince;

    /** @param bound the most writes that may wait; one more drops the outbox */
    Outbox(int bound) {
        this.bound = bound;
    }

    /** The effect of a new write on the outbox. */
    enum Offered {
        QUEUED,
        /** It replaced an older write of its key. */
        COALESCED,
        /** It exceeded the bound: the outbox is now empty, and the peer must pull. */
        DROPPED
    }

    Offered offer(Write write) {
        NodeId by = write.record().dot().writer();
        long seq = write.record().dot().seq();
        if (!by.equals(writer) || seq != offered + 1) {
            begin(by, seq - 1);
        }
        offered = seq;
        Offered result = place(offered, write) ? Offered.QUEUED : Offered.COALESCED;
        if (waiting.size() > bound) {
            drop();
            return Offered.DROPPED;
        }
        return result;
    }

    /** Starts a stream for a new incarnation of this node, or after writes that the outbox missed and the peer pulls. */
    private void begin(NodeId by, long after) {
        lostUpTo = by.equals(writer) ? lostUpTo : 0;
        writer = by;
        offered = after;
        drop();
    }

    /** Puts a write where its key already waits, otherwise at {@code seq}. Returns whether its key was new. */
    private boolean place(long seq, Write write) {
        long position = places.computeIfAbsent(RecordName.of(write.record()), first -> seq);
        waiting.merge(position, write, Write::replacedBy);
        return position == seq;
    }

    /** Adds a summary that counts the writes up to {@code ownSeq}. One that still waits is kept: it is sent sooner. */
    void summarize(NodeId by, OutboxItem.Summary newer, long ownSeq) {
        if (!by.equals(writer) || ownSeq > offered) {
            begin(by, ownSeq);
        }
        if (summary == null || summaryInFlight || summarySeq <= sent) {
            summary = newer;
            summaryInFlight = false;
            summarySeq = ownSeq;
        }
    }

    /** Whether there is something to send and no batch is in flight. */
    boolean isDue() {
        return !busy && (!waiting.isEmpty() || summary != null);
    }

    public int queued() {
        return waiting.size() + inFlight.size();
    }

    /** Returns when the first write was accepted that waits or is in flight; there must be one. */
    private long oldest() {
        return (inFlight.isEmpty() ? waiting : inFlight)
                .values()
                .iterator()
                .next()
                .acceptedAt();
    }

    /**
     * Returns what the peer has not acknowledged.
     *
     * @param merged this node's last write that the peer has merged, according to its last summary
     */
    ClusterView.Backlog backlog(long merged, long now) {
        if (merged >= lostUpTo) {
            lostUpTo = 0;
        }
        if (lostUpTo > 0) {
            return new ClusterView.Backlog(offered - merged, Duration.ofNanos(now - lostSince));
        }
        return queued() == 0
                ? ClusterView.Backlog.NONE
                : new ClusterView.Backlog(offered - sent, Duration.ofNanos(now - oldest()));
    }

    PeerRequest.Batch take() {
        int bytes = 0;
        for (Iterator<Map.Entry<Long, Write>> next = waiting.entrySet().iterator();
                next.hasNext() && inFlight.size() < MOST_WRITES && bytes < MOST_BYTES; ) {
            Map.Entry<Long, Write> each = next.next();
            bytes += size(each.getValue());
            inFlight.put(each.getKey(), each.getValue());
            places.remove(RecordName.of(each.getValue().record()));
            next.remove();
        }
        sending = waiting.isEmpty() ? offered : waiting.firstKey() - 1;
        busy = true;
        return batch();
    }

    private static int size(Write write) {
        EncodedInstance stated = write.record() instanceof InstanceRecord instance ? instance.encoded() : null;
        int bytes = stated == null ? 0 : stated.members().length;
        return WRITE_OVERHEAD + (write.sameContent() ? bytes / HASHED_FACTOR : bytes);
    }

    private PeerRequest.Batch batch() {
        List<OutboxItem> items = new ArrayList<>(2);
        if (!inFlight.isEmpty() || sending > sent) {
            items.add(new OutboxItem.Push(
                    sent,
                    Math.max(sending, sent),
                    inFlight.values().stream().map(this::onTheWire).toList()));
        }
        if (summary != null && summarySeq <= Math.max(sending, sent)) {
            items.add(summary);
            summaryInFlight = true;
        }
        return new PeerRequest.Batch(items);
    }

    private OutboxItem.Write onTheWire(Write write) {
        return write.sameContent() && write.record() instanceof InstanceRecord record && !inFull.contains(record.key())
                ? new OutboxItem.Write.ByHash(
                        record.key(), record.version(), record.dot(), record.process(), record.hold())
                : new OutboxItem.Write.Whole(write.record());
    }

    /** Returns the batch in flight with these contents in full; null if that adds none. */
    PeerRequest.@Nullable Batch again(Collection<InstanceKey> unknownContents) {
        Set<InstanceKey> asked = new HashSet<>(unknownContents);
        boolean more = false;
        for (Write write : inFlight.values()) {
            more |= asked.contains(write.record().key())
                    && inFull.add(write.record().key());
        }
        return more ? batch() : null;
    }

    /** Records that the peer has taken the batch in flight, and reports when each of its writes was accepted. */
    void arrived(LongConsumer acceptedAt) {
        inFlight.values().forEach(write -> acceptedAt.accept(write.acceptedAt()));
        stuckSince = OptionalLong.empty();
        dropped = false;
        if (busy) {
            sent = Math.max(sent, sending);
            if (summaryInFlight) {
                summary = null;
            }
            land();
        }
    }

    /** Puts the batch back: it may not have arrived. Returns for how many nanoseconds the peer has taken nothing. */
    long failed(long now) {
        stuckSince = OptionalLong.of(stuckSince.orElse(now));
        TreeMap<Long, Write> back = inFlight;
        land();
        summary = null;
        back.forEach((seq, write) -> {
            Long later = places.put(RecordName.of(write.record()), seq);
            Write newer = later == null ? null : waiting.remove(later);
            waiting.put(seq, newer == null ? write : write.replacedBy(newer));
        });
        return now - stuckSince.getAsLong();
    }

    /** Returns true once after a drop, until the peer takes a batch again: only the first drop is logged. */
    boolean reportDrop() {
        boolean first = !dropped;
        dropped = true;
        return first;
    }

    private void land() {
        busy = false;
        summaryInFlight = false;
        inFlight = new TreeMap<>();
        inFull.clear();
    }

    /** Discards all writes; the peer detects the gap and pulls. Returns whether there were any. */
    boolean drop() {
        boolean hadWrites = queued() > 0;
        if (hadWrites) {
            lostSince = lostUpTo == 0 ? oldest() : lostSince;
            lostUpTo = offered;
        }
        waiting.clear();
        places.clear();
        summary = null;
        inFlight = new TreeMap<>();
        inFull.clear();
        sent = offered;
        sending = offered;
        return hadWrites;
    }

    /**
     * An own write in the outbox of a peer.
     *
     * @param sameContent see {@code OwnWrite}
     * @param acceptedAt when this node accepted it, or an older write of its key that it replaced, in the loop's nanoseconds
     */
    record Write(RegistryRecord record, boolean sameContent, long acceptedAt) {
        private Write replacedBy(Write newer) {
            return new Write(newer.record, sameContent && newer.sameContent, acceptedAt);
        }
    }
}
