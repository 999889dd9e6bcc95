package io.rollcall.replication.peer;

import io.rollcall.client.loop.Loop;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.replica.Replica;
import io.rollcall.replication.replica.state.RecordWriter;
import io.rollcall.replication.replica.state.ReplicationCounter;
import io.rollcall.replication.wire.FromPeer;
import io.rollcall.replication.wire.OutboxItem;
import io.rollcall.replication.wire.PeerAnswer;
import io.rollcall.replication.wire.PeerRequest;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Fills and empties the outbox of each peer. Confined to the replicator's loop, except {@link #offer}. */
public final class WriteSender {
    private static final Logger log = LoggerFactory.getLogger(WriteSender.class);

    private final Replica replica;
    private final PeerLinks links;
    private final Loop loop;
    private final Duration outboxAwayAfter;
    private final LongConsumer acknowledged;
    private final ConcurrentLinkedQueue<Outbox.Write> written = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean scheduled = new AtomicBoolean();

    /** @param outboxAwayAfter how long a peer may take no writes before its outbox is dropped */
    public WriteSender(
            Replica replica, PeerLinks links, Loop loop, Duration outboxAwayAfter, LongConsumer acknowledged) {
        this.replica = replica;
        this.links = links;
        this.loop = loop;
        this.outboxAwayAfter = outboxAwayAfter;
        this.acknowledged = acknowledged;
    }

    /** Queues a write. Called in the order of the writes, by any thread. */
    public void offer(RecordWriter.OwnWrite write) {
        written.add(new Outbox.Write(write.record(), write.sameContent(), loop.nanos()));
        if (scheduled.compareAndSet(false, true)) {
            loop.execute(() -> {
                scheduled.set(false);
                flush();
            });
        }
    }

    public void flush() {
        fillLanes();
        links.all().forEach(this::flush);
    }

    private void fillLanes() {
        List<PeerLink> peers = links.matching(PeerLink::isPeer);
        for (Outbox.Write write = written.poll(); write != null; write = written.poll()) {
            for (PeerLink link : peers) {
                switch (link.outbox.offer(write)) {
                    case QUEUED -> {}
                    case COALESCED -> replica.counters().count(ReplicationCounter.COALESCED);
                    case DROPPED -> dropped(link, "too many wait for it");
                }
            }
        }
    }

    private void dropped(PeerLink link, String why) {
        replica.counters().count(ReplicationCounter.LANE_DROPPED);
        if (link.outbox.reportDrop()) {
            log.warn("{} lacks the newest writes of this node, because {}. It will copy them later", link.address, why);
        }
    }

    /** Sends a new summary, which also renews the leases of this node's instances at the peers. */
    public void summarize() {
        replica.peering().countBeat();
        OutboxItem.Summary summary = replica.peering().summary();
        // Filled after the summary was made, so that the outboxes contain all writes that it counts.
        fillLanes();
        NodeId self = replica.self();
        long ownSeq = summary.seqOf(self);
        for (PeerLink link : links.forSummary()) {
            link.outbox.summarize(self, summary, ownSeq);
            flush(link);
        }
    }

    private void flush(PeerLink link) {
        if (!links.isStopped()
                && links.isConfigured(link)
                && link.outbox.isDue()
                && link.isDue(loop.nanos())
                && replica.fenced().isEmpty()) {
            send(link, link.outbox.take());
        }
    }

    private void send(PeerLink link, PeerRequest.Batch batch) {
        links.send(link, batch, answer -> answered(link, answer));
    }

    private void answered(PeerLink link, @Nullable FromPeer<PeerAnswer> answer) {
        if (!links.isConfigured(link)) {
            return;
        }
        if (answer != null) {
            List<InstanceKey> unknown = ((PeerAnswer.Taken) answer.message()).unknownContents();
            if (unknown.isEmpty() || !link.isPeer()) {
                long arrivedAt = loop.nanos();
                link.outbox.arrived(acceptedAt -> acknowledged.accept(arrivedAt - acceptedAt));
                flush(link);
                return;
            }
            PeerRequest.Batch again = link.outbox.again(unknown);
            if (again != null) {
                send(link, again);
                return;
            }
            links.failed(link, PeerRequest.Kind.BATCH, "it asks for contents that it was sent");
        }
        long now = loop.nanos();
        if (link.outbox.failed(now) > outboxAwayAfter.toNanos() && link.outbox.drop()) {
            dropped(link, "it has accepted no writes for " + outboxAwayAfter.toSeconds() + " s");
        }
        loop.after(link.pause(now), () -> flush(link));
    }
}
