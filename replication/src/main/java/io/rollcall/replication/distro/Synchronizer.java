package io.rollcall.replication.distro;

import io.rollcall.client.loop.Loop;
import io.rollcall.replication.peer.PeerAddress;
import io.rollcall.replication.peer.PeerLink;
import io.rollcall.replication.peer.PeerLinks;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.replica.Replica;
import io.rollcall.replication.wire.PeerAnswer;
import java.time.Duration;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when this node pulls, and from which peer: in its first sync, once from each process that it meets,
 * whenever a push or a summary shows that writes are missing, and from a peer that cannot push. {@link Puller} merges the parts.
 */
public final class Synchronizer {
    private static final Logger log = LoggerFactory.getLogger(Synchronizer.class);

    /** A first sync is abandoned when it has received nothing for this long beyond the time-out. */
    private static final Duration GRACE = Duration.ofSeconds(20);

    private static final Duration RETRY = Duration.ofMillis(200);
    private static final Duration WAITING_PAUSE = Duration.ofSeconds(1);

    /** Pause between the pulls of a node whose heap is too small: each of them repeats all that it lacks. */
    private static final Duration SHORTFALL_PAUSE = Duration.ofSeconds(10);

    private final Replica replica;
    private final PeerLinks links;
    private final Loop loop;
    private final Duration timeout;
    private final Puller puller;
    /** Peers whose records were copied before their own first sync had ended. */
    private final Set<PeerAddress> copiedUnready = new HashSet<>();

    /** Until when the first sync looks for a peer to copy from; each received part extends it. */
    private long deadline;

    private volatile long endedAt;
    private long lastPullEndedAt;
    private volatile boolean hasTimedOut;
    private volatile Optional<String> copiedFrom = Optional.empty();

    public Synchronizer(Replica replica, PeerLinks links, Loop loop, Duration timeout) {
        this.replica = replica;
        this.links = links;
        this.loop = loop;
        this.timeout = timeout;
        this.puller = new Puller(replica);
        this.endedAt = loop.nanos();
    }

    /** Returns when the last first sync ended. Any thread may call it. */
    public long endedAt() {
        return endedAt;
    }

    /** Returns the name of the synchronized node from which a first sync has copied all records. Any thread may call it. */
    public Optional<String> copiedFrom() {
        return copiedFrom;
    }

    /** Whether a first sync has ended by its time-out. Any thread may call it. */
    public boolean hasTimedOut() {
        return hasTimedOut;
    }

    /** Whether any peer has sent its records since this node started. Any thread may call it. */
    public boolean hasPulled() {
        return puller.hasPulled();
    }

    public void begin() {
        copiedUnready.clear();
        extendDeadline();
        sync();
        endInTime();
    }

    private void extendDeadline() {
        deadline = loop.nanos() + timeout.toNanos();
    }

    /** Ends the first sync if nothing arrives any more. Its total time is unlimited: a large registry takes minutes. */
    private void endInTime() {
        long left = deadline + GRACE.toNanos() - loop.nanos();
        if (left <= 0) {
            endWithoutPeers();
        } else if (!replica.isSynced()) {
            loop.after(Duration.ofNanos(left), this::endInTime);
        }
    }

    /** Copies from a ready peer; if none is ready yet, from all peers in turn; and otherwise from none. */
    private void sync() {
        if (links.isStopped() || replica.isSynced()) {
            return;
        }
        List<PeerLink> candidates = links.matching(link -> link.isPeer() && !copiedUnready.contains(link.address));
        if (candidates.isEmpty()) {
            end("no node is ready yet, and every peer was asked");
            return;
        }
        if (loop.nanos() >= deadline) {
            endWithoutPeers();
            return;
        }
        List<PeerLink> answering =
                candidates.stream().filter(PeerLink::isAnswering).toList();
        // Peers that are down cost a time-out each, and they may be the majority.
        PeerLink link = links.random(answering.isEmpty() ? candidates : answering);
        pull(link, puller.begin(result -> {
            switch (result) {
                case COMPLETE -> {
                    copiedFrom = Optional.of(link.name());
                    pullFromOthers(
                            links.matching(other -> other != link && !copiedUnready.contains(other.address))
                                    .iterator(),
                            "copied from " + link.address);
                }
                case FROM_UNREADY -> {
                    copiedUnready.add(link.address);
                    sync();
                }
                case FAILED -> retry(link, candidates.size() > 1 ? RETRY.dividedBy(2) : RETRY);
            }
        }));
    }

    /** Ends the first sync with one attempt at each further peer that answers. Its last list may be the latest one. */
    private void pullFromOthers(Iterator<PeerLink> others, String how) {
        while (others.hasNext() && !links.isStopped()) {
            PeerLink link = others.next();
            if (link.isAnswering()) {
                pullOnce(link, () -> pullFromOthers(others, how));
                return;
            }
        }
        end(how);
    }

    /**
     * Retries the sync. A starting node keeps waiting while its peer runs an older release. If it became ready with an
     * empty registry, a rolling upgrade would go on and replace the nodes that have the data.
     */
    private void retry(PeerLink failed, Duration pause) {
        if (failed.runsOlderRelease() && !replica.isSynced()) {
            // Refuse writes, because peers with an older release would never list an instance that registers here.
            replica.peering().refuseWritesUntilSynced("the peers of this node run an older release; ask one of them");
            waitOn();
        } else if (leaveClientsToCallers()) {
            waitOn();
        } else {
            loop.after(pause, this::sync);
        }
    }

    private void waitOn() {
        loop.after(WAITING_PAUSE, () -> {
            extendDeadline();
            sync();
        });
    }

    /**
     * Refuses writes if at least two peers call this starting node while it reaches none, as when DNS is down. The
     * clients then move to those peers. One calling peer is not enough: if it is the only other running node, no node
     * can call it, so it is not ready either.
     *
     * @return whether the first sync must go on beyond its time-out
     */
    public boolean leaveClientsToCallers() {
        if (replica.isSynced()
                || !links.matching(PeerLink::isAnswering).isEmpty()
                || replica.peering().livingPeers().size() < 2) {
            return false;
        }
        replica.peering().refuseWritesUntilSynced("this node cannot call its peers, which run; ask one of them");
        return true;
    }

    private void endWithoutPeers() {
        if (!replica.isSynced()) {
            puller.abandon();
            log.warn(
                    "no peer sent its registry within {} s, so this node starts with only what it has saved; check that these run and can be"
                            + " reached: {}",
                    timeout.toSeconds(),
                    links.matching(PeerLink::isPeer).stream()
                            .map(link -> link.address)
                            .toList());
            hasTimedOut = true;
            end("without a peer");
        }
    }

    private void end(String how) {
        replica.peering().synced(true);
        endedAt = loop.nanos();
        lastPullEndedAt = endedAt;
        // The instances of a last list are still hidden.
        int instances = replica.peering()
                .callLocked(
                        parts -> replica.size() + parts.state.live().allHidden().size());
        log.info("the registry can be read here: {} instances, {}", instances, how);
    }

    /**
     * Pulls once from each process, even if no write is missing, because only a pull tells which homes the peer has heard or
     * remembers. Any thread may call it.
     */
    public void meet(NodeId node) {
        if (!puller.hasPulledFrom(node)) {
            loop.execute(() -> {
                if (links.answering(node) != null) {
                    pullFrom(node);
                }
            });
        }
    }

    /** Pulls missing writes from a node, unless another pull is running. */
    public void pullFrom(NodeId node) {
        PeerLink link = links.to(node.name());
        if (replica.shortfall().bytes() > 0 && loop.nanos() - lastPullEndedAt < SHORTFALL_PAUSE.toNanos()) {
            return;
        }
        if (link != null && !puller.isRunning() && replica.isSynced() && !links.isStopped()) {
            pullOnce(link, () -> {});
        }
    }

    private void pullOnce(PeerLink link, Runnable then) {
        pull(link, puller.begin(end -> {
            lastPullEndedAt = loop.nanos();
            if (end == Puller.End.FAILED) {
                // The next summary from any peer requests the missing writes again.
                puller.abandon();
            }
            then.run();
        }));
    }

    private void pull(PeerLink link, Puller.Pull pull) {
        for (PullRange range : pull.toRequest()) {
            links.send(link, pull.request(range), answer -> {
                if (answer != null && link.isPeer()) {
                    pull.take(range, answer.sender(), (PeerAnswer.Part) answer.message(), () -> {
                        extendDeadline();
                        pull(link, pull);
                    });
                } else {
                    pull.failed(range);
                }
            });
        }
    }
}
