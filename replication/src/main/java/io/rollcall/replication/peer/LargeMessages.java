package io.rollcall.replication.peer;

import io.rollcall.replication.wire.PeerRequest;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Set;

/**
 * Notices that large messages to or from one peer time out while small ones pass, as with a wrong MTU. The result is
 * only a hint for operators. Confined to the replicator's loop.
 */
final class LargeMessages {
    static final String DETAIL = "small messages pass, but large ones time out";

    /** A message of this size may need a full packet. */
    private static final int PACKET_BYTES = 1_400;

    /** The kinds of request that count as large whatever their size, because their answers may be large. */
    private static final Set<PeerRequest.Kind> COPYING =
            EnumSet.of(PeerRequest.Kind.PULL, PeerRequest.Kind.BUCKETS, PeerRequest.Kind.REPAIR);

    private static final Duration REMEMBERED = Duration.ofMinutes(1);

    /** Counts large messages that timed out while small ones passed. A single timeout can have any cause. */
    private int losses;

    private long lostAt;
    private int lostBytes;
    private boolean isAnswering;

    void ended(PeerRequest.Kind kind, int requestBytes, PeerReply reply, long now) {
        if (reply instanceof PeerReply.Answered answered) {
            if (Math.max(requestBytes, answered.answer().length) >= lostBytes) {
                losses = 0;
            }
        } else if (isAnswering
                && reply instanceof PeerReply.Failed failed
                && failed.cause() == PeerReply.Cause.ANSWER_TIMEOUT
                && (requestBytes >= PACKET_BYTES || COPYING.contains(kind))) {
            losses = isRecent(now) ? losses + 1 : 1;
            lostAt = now;
            lostBytes = Math.max(requestBytes, PACKET_BYTES);
        }
        isAnswering = reply instanceof PeerReply.Answered;
    }

    boolean areLost(long now) {
        return losses > 1 && isRecent(now);
    }

    private boolean isRecent(long now) {
        return now - lostAt <= REMEMBERED.toNanos();
    }
}
