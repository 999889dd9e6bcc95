package io.rollcall.replication.distro;

import io.rollcall.replication.record.Bucket;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.record.Vector;
import io.rollcall.replication.replica.Replica;
import io.rollcall.replication.replica.state.ReplicationCounter;
import io.rollcall.replication.wire.Cursor;
import io.rollcall.replication.wire.PeerAnswer;
import io.rollcall.replication.wire.PeerRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Merges the writes that this node lacks, part by part, with one pull at a time. If a peer fails, the pull continues
 * with another peer. In that case only the writes that both peers had reached count as merged.
 */
final class Puller {
    private static final Logger log = LoggerFactory.getLogger(Puller.class);
    private static final int PARTS_PER_LOG_LINE = 50;

    /** Parts requested at a time. While one is on its way, others are encoded, decoded and merged. */
    private static final int AT_ONCE = 4;

    private final Replica replica;
    private @Nullable Pull running;

    /** By name, the last process at which a pull has ended. */
    private final Map<String, NodeId> pulledFrom = new ConcurrentHashMap<>();

    enum End {
        /** All parts were merged, and the peers had completed their own first sync. */
        COMPLETE,
        /** All parts were merged, but a peer had not completed its own first sync. */
        FROM_UNREADY,
        /** The peer failed, or the pull was abandoned. */
        FAILED
    }

    Puller(Replica replica) {
        this.replica = replica;
    }

    /** Any thread may call it. */
    boolean hasPulledFrom(NodeId peer) {
        return peer.equals(pulledFrom.get(peer.name()));
    }

    /** Whether a pull from any peer has ended. Any thread may call it. */
    boolean hasPulled() {
        return !pulledFrom.isEmpty();
    }

    boolean isRunning() {
        return running != null;
    }

    /** Starts a pull, or continues one whose peer failed. */
    Pull begin(Consumer<End> whenEnded) {
        Pull pull = running;
        if (pull == null) {
            pull = new Pull();
            running = pull;
            replica.counters().count(ReplicationCounter.PULL);
        }
        pull.whenEnded = whenEnded;
        return pull;
    }

    /** Abandons the pull. The next one starts from the beginning. */
    void abandon() {
        running = null;
        replica.peering().abandonPull();
    }

    /** One pull. It ignores answers that arrive after it was abandoned. */
    final class Pull {
        private final NodeId self = replica.self();
        private final Vector seen = replica.peering().vector();
        /** The incomplete ranges: one until the first part has arrived. */
        private final List<PullRange> ranges = new ArrayList<>(List.of(PullRange.all()));

        private boolean whole;
        /** The least vector of the peers so far. */
        private @Nullable Vector start;

        private boolean ready = true;
        /** Whether a request failed. The pull then waits for the others, and ends. */
        private boolean failing;

        private int partsTaken;
        private Consumer<End> whenEnded = end -> {};

        /** Returns the ranges whose next part is to be requested now. */
        List<PullRange> toRequest() {
            return ranges.stream().filter(PullRange::request).toList();
        }

        PeerRequest.Pull request(PullRange range) {
            return new PeerRequest.Pull(seen, whole, range.after());
        }

        /** Merges a part, after {@code requestNext} so that the peer prepares the next one in the meantime. */
        void take(PullRange range, NodeId peer, PeerAnswer.Part part, Runnable requestNext) {
            if (running != this || isOutdated()) {
                return;
            }
            if (start == null && !whole && !part.whole() && mayLackRemovals(peer, part)) {
                whole = true;
                range.failed();
                requestNext.run();
                return;
            }
            Cursor from = range.position();
            if (!range.advance(part.next())) {
                log.warn(
                        "{} responded to a pull with a part that does not advance: {} after {}",
                        peer,
                        part.next(),
                        from);
                failed(range);
                return;
            }
            if (start == null) {
                ranges.clear();
                ranges.addAll(range.divided(AT_ONCE));
            }
            Vector least = start == null ? part.upTo() : start.least(part.upTo());
            start = least;
            ready &= part.ready();
            whole |= part.whole();
            partsTaken++;
            ranges.removeIf(each -> each.left() == 0);
            boolean last = ranges.isEmpty();
            if (!last && !failing) {
                requestNext.run();
            }
            replica.peering().mergePulled(part, from, least, last);
            // If another part was requested, its answer ends an outdated pull. Ending it here could start a second pull
            // beside it.
            if (last && isOutdated()) {
                return;
            }
            if (part.records().stream()
                    .anyMatch(record -> !record.dot().writer().equals(peer))) {
                replica.counters().count(ReplicationCounter.PULL_RELAYED);
            }
            if (last) {
                running = null;
                pulledFrom.put(peer.name(), peer);
                whenEnded.accept(ready ? End.COMPLETE : End.FROM_UNREADY);
            } else if (failing) {
                endIfQuiet();
            } else if (partsTaken % PARTS_PER_LOG_LINE == 0) {
                int left = ranges.stream().mapToInt(PullRange::left).sum();
                log.info(
                        "copying from {}: {} instances, {} of {} buckets left",
                        peer,
                        replica.size(),
                        left,
                        Bucket.COUNT);
            }
        }

        /** Whether the first pull from a peer must compare all records with those of the last list. */
        private boolean mayLackRemovals(NodeId peer, PeerAnswer.Part part) {
            return !pulledFrom.containsKey(peer.name())
                    && replica.peering().callLocked(parts -> parts.coverage.hasRetiredSinceSaving(part.retired()));
        }

        /** Abandons the pull if this node has a new incarnation: the pull's vector is no longer valid. */
        private boolean isOutdated() {
            if (self.equals(replica.self())) {
                return false;
            }
            abandon();
            whenEnded.accept(End.FAILED);
            return true;
        }

        /** Records that the peer failed. The next {@link #begin} continues from here. */
        void failed(PullRange range) {
            if (running == this) {
                range.failed();
                failing = true;
                endIfQuiet();
            }
        }

        private void endIfQuiet() {
            if (ranges.stream().noneMatch(PullRange::isRequested)) {
                failing = false;
                if (start == null) {
                    running = null;
                }
                whenEnded.accept(End.FAILED);
            }
        }
    }
}
