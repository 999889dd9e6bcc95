package io.rollcall.replication.sim;

import io.rollcall.replication.peer.PeerReply;
import java.time.Duration;

/**
 * The reasons why one node cannot call another running node. Calls in the other direction, and their answers, still
 * pass.
 */
public enum CallFault {
    FAILED_LOOKUP(PeerReply.Cause.UNKNOWN_HOST, 0),
    HANGING_LOOKUP(PeerReply.Cause.UNKNOWN_HOST, 2),
    EXPIRED_CERTIFICATE(PeerReply.Cause.INVALID_CERTIFICATE, 0),
    CLOSED_BY_PROXY(PeerReply.Cause.OTHER, 0),
    DROPPED_BY_FIREWALL(PeerReply.Cause.CONNECT_TIMEOUT, 1),
    /**
     * A firewall refuses the connection, just as the host of a stopped node does. If calls are refused in both
     * directions, each node therefore looks stopped to the other.
     */
    REJECTED_BY_FIREWALL(PeerReply.Cause.REFUSED, 0);

    private final PeerReply.Cause cause;
    public final Duration delay;

    CallFault(PeerReply.Cause cause, int seconds) {
        this.cause = cause;
        this.delay = Duration.ofSeconds(seconds);
    }

    public PeerReply reply() {
        return new PeerReply.Failed(name(), cause);
    }
}
