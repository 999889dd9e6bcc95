package io.rollcall.replication.peer;

import io.rollcall.client.loop.Loop;
import io.rollcall.replication.record.Bucket;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.replica.Replica;
import io.rollcall.replication.wire.Cursor;
import io.rollcall.replication.wire.FromPeer;
import io.rollcall.replication.wire.PeerAnswer;
import io.rollcall.replication.wire.PeerRequest;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds out when the other process with this node's name has ended. A fenced node takes no messages, so it sends pulls:
 * each answer says how long ago the peer last had a sign of life from every home. If no answer shows the other process
 * alive, it has ended or cannot be reached from here. In both cases this node may return, as after a restart.
 */
public final class NamesakeProbe {
    private static final Duration INTERVAL = Duration.ofSeconds(2);

    /** The summaries of a live home reach every peer within a few seconds, even in a large cluster. */
    private static final Duration GONE_AFTER = Duration.ofSeconds(15);

    private final Replica replica;
    private final PeerLinks links;
    private final Loop loop;
    /** The last sign of life of the other process. */
    private long aliveAt;

    private long sentAt;
    private boolean inFlight;

    public NamesakeProbe(Replica replica, PeerLinks links, Loop loop) {
        this.replica = replica;
        this.links = links;
        this.loop = loop;
        this.aliveAt = loop.nanos();
        this.sentAt = aliveAt - INTERVAL.toNanos();
    }

    public boolean isGone() {
        return loop.nanos() - aliveAt > GONE_AFTER.toNanos();
    }

    /** Asks a random peer if it is time. To be called regularly. */
    public void round() {
        long now = loop.nanos();
        List<PeerLink> peers = links.matching(link -> link.isPeer() && link.isDue(now));
        if (!peers.isEmpty() && !inFlight && now - sentAt >= INTERVAL.toNanos()) {
            inFlight = true;
            sentAt = now;
            // Only the last bucket, because the records in the answer are not used.
            Cursor last = new Cursor(Bucket.COUNT - 1, null);
            links.send(
                    links.random(peers), new PeerRequest.Pull(replica.peering().vector(), false, last), this::answered);
        }
    }

    /** @param answer null if there was none, which proves nothing about the other process */
    private void answered(@Nullable FromPeer<PeerAnswer> answer) {
        inFlight = false;
        if (answer == null) {
            return;
        }
        long now = loop.nanos();
        if (isOther(answer.sender())) {
            aliveAt = now;
        }
        for (PeerAnswer.Part.HomeAge home : ((PeerAnswer.Part) answer.message()).homes()) {
            if (isOther(home.home())) {
                aliveAt = Math.max(aliveAt, now - home.sinceVouched().toNanos());
            }
        }
    }

    private boolean isOther(NodeId node) {
        NodeId self = replica.self();
        return node.name().equals(self.name()) && node.incarnation() > self.incarnation();
    }
}
