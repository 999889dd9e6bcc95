package io.rollcall.replication.distro;

import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.replica.state.ReplicationCounter;
import io.rollcall.replication.wire.PeerAnswer;
import io.rollcall.replication.wire.PeerRequest;

/**
 * One comparison of this node's records with those of a peer. It compares the sum of all records first. If that
 * differs, it compares the sums of the buckets, then the records of the buckets that differ, and then exchanges what
 * either side lacks. Writes that are still being replicated also cause a difference. Therefore a round goes beyond the
 * first step only if the previous round with the same peer found a difference too.
 *
 * <p>A state machine without clock or I/O: it receives each answer and returns the next step. Guarded by the replica's
 * lock.
 *
 * @param drillsDown whether to examine a difference
 */
public record DigestRound(Reconciler mine, boolean drillsDown) {

    public sealed interface Step {
        /** Send this request to the peer. */
        record Ask(PeerRequest request) implements Step {}

        /** The round has ended; {@code detail} describes the result for people. */
        record Ended(ReplicationCounter result, String detail) implements Step {
            static final Ended UNANSWERED = new Ended(ReplicationCounter.DIGEST_FAILED, "no response");

            public boolean equal() {
                return result == ReplicationCounter.DIGEST_EQUAL;
            }
        }
    }

    public PeerRequest open() {
        PeerAnswer.Root root = mine.root();
        return new PeerRequest.Digest(root.key(), root.root());
    }

    /** Returns the step that follows the peer's answer. */
    public Step next(NodeId peer, PeerAnswer answer) {
        if (answer instanceof PeerAnswer.Root theirs) {
            return compared(theirs);
        }
        if (answer instanceof PeerAnswer.Listing theirs) {
            mine.state().agreeOnDigestKey(theirs.key());
            if (theirs.buckets().isEmpty()) {
                return new Step.Ended(ReplicationCounter.DIGEST_EQUAL, "equal at the second look");
            }
            return new Step.Ask(mine.compare(peer, theirs));
        }
        if (answer instanceof PeerAnswer.Repaired theirs) {
            mine.streams().merge(theirs.records());
            return new Step.Ended(ReplicationCounter.DIGEST_REPAIRED, "differed, repaired");
        }
        return Step.Ended.UNANSWERED;
    }

    private Step compared(PeerAnswer.Root theirs) {
        mine.state().agreeOnDigestKey(theirs.key());
        PeerAnswer.Root now = mine.root();
        if (!now.key().equals(theirs.key())) {
            return new Step.Ended(
                    ReplicationCounter.DIGEST_DIFFERED, "another digest key; the next round has the same");
        }
        if (now.root() == theirs.root()) {
            return new Step.Ended(ReplicationCounter.DIGEST_EQUAL, "equal");
        }
        return drillsDown
                ? new Step.Ask(mine.buckets())
                : new Step.Ended(ReplicationCounter.DIGEST_DIFFERED, "differs; looked into if it stays");
    }
}
