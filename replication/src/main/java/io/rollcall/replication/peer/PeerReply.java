package io.rollcall.replication.peer;

import java.time.Duration;

/** The outcome of a request to a peer. */
public sealed interface PeerReply {
    @SuppressWarnings("ArrayRecordComponent") // passed straight to the codec: never changed or compared
    record Answered(byte[] answer) implements PeerReply {}

    /** The peer is running but cannot answer now. It may say how long to wait before the next request. */
    record Busy(Duration retryAfter, String why) implements PeerReply {}

    /** No valid answer: a lost or refused connection, a time-out, or another program. The request may have arrived. */
    record Failed(String why, Cause cause) implements PeerReply {
        public Failed(String why) {
            this(why, Cause.OTHER);
        }
    }

    /**
     * Why a request failed. Failures have separate constants only if this node or an operator must react differently.
     */
    enum Cause {
        /** The peer's host refused the connection. No other failure is evidence that the peer's process has ended. */
        REFUSED,
        /** The look-up of the peer's host name failed or hangs, and no earlier address is known. */
        UNKNOWN_HOST,
        WRONG_SECRET,
        /** The peer was started without a cluster secret. */
        NO_CLUSTER,
        NEEDS_TLS,
        SPEAKS_NO_TLS,
        UNTRUSTED_CERTIFICATE,
        /** The peer's certificate has ended, has not begun, or is for other names. */
        INVALID_CERTIFICATE,
        /** The connection, with its TLS handshake, was not made in time. */
        CONNECT_TIMEOUT,
        ANSWER_TIMEOUT,
        /**
         * Large messages time out while small ones pass. No single reply has this cause. It describes a link, which may
         * still be up.
         */
        LARGE_MESSAGES_LOST,
        /** The peer declines all requests, because a later process has its name. */
        SAME_NAME,
        /** This node does not replicate with the release that the peer runs. */
        OLDER_RELEASE,
        OTHER
    }
}
