package io.rollcall.replication.peer;

import java.time.Duration;

/** The outcome of a request to a peer. */
public sealed interface PeerReply {
    @SuppressWarnings("ArrayRecordComponent") // passed straight to the codec: never changed or compared
    record Answered(byte[] answer) implements PeerReply {}

    /** The peer is running but cannot answer now. It may say how long to wait before the next request. */
    record Busy(Duration retryAfter, String why) implements PeerReply {}

    /** No valid answer: a lost or refused connection, a time-out, or another program. The request may have arrived. */
    record Failed(String why, Cause cause, Loss loss) implements PeerReply {
        public Failed(String why, Loss loss) {
            this(why, Cause.OTHER, loss);
        }

        /** A failure that does not show whether the peer is running. */
        public Failed(String why) {
            this(why, Loss.UNCLEAR);
        }
    }

    /** Why a request failed, as far as that decides what an operator must change. */
    enum Cause {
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
        /** The peer declines all requests, because a later process has its name. */
        SAME_NAME,
        /** This node does not replicate with the release that the peer runs. */
        OLDER_RELEASE,
        OTHER
    }

    /** What a failure shows about the peer, and so how long its clients wait before they use another node. */
    enum Loss {
        /** Neither an answer nor a refusal in time: the host hangs or is off, and the peer's clients wait as well. */
        SILENT,
        /** The connection was refused or reset: the process has ended, and the peer's clients notice at once. */
        REFUSED,
        /** Nothing: the request did not leave this node, or another program answered. */
        UNCLEAR
    }
}
