package io.rollcall.replication.eureka;

import io.rollcall.replication.peer.PeerAddress;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * The state of one Eureka server as observed by this node, for the cluster report.
 *
 * @param detail the last failure and what to check; empty if there is none
 * @param lastAcknowledged time since the server last accepted a batch; empty if it never did
 * @param items number of items sent, by action
 * @param itemFailures number of refused items, by action and status
 * @param refusals number of refused batches, by status
 * @param counters other events, by name
 */
public record EurekaPeerView(
        PeerAddress address,
        Link link,
        String detail,
        Optional<Duration> lastAcknowledged,
        int queued,
        Comparison comparison,
        long batches,
        long bytesSent,
        long bytesReceived,
        Map<String, Long> items,
        Map<String, Long> itemFailures,
        Map<Integer, Long> refusals,
        Map<String, Long> counters) {

    public enum Link {
        /** No request was sent yet. */
        NEW,
        /** The server accepts batches. */
        UP,
        /** The server answers 503 or too late. */
        CONGESTED,
        /** The server cannot be reached. */
        DOWN,
        /** The server refuses batches, or its answers cannot be parsed. */
        REFUSING,
        /** The address belongs to this node. */
        SELF
    }

    /**
     * The last full comparison with the server's registry.
     *
     * @param ago time since the last successful one; empty if there was none
     * @param learned number of them that were new to this node
     * @param copied number of them that renew there, while no renewal has reached this node since an earlier read
     * @param offered number of instances sent to the server because it lacked them or had them in another state
     * @param failure why the last attempt failed; empty if it succeeded
     */
    public record Comparison(Optional<Duration> ago, int read, int learned, int copied, int offered, String failure) {
        static final Comparison NONE = new Comparison(Optional.empty(), 0, 0, 0, 0, "");
    }

    public static EurekaPeerView self(PeerAddress address) {
        return new ServerStatus(address, Link.SELF).view(0, 0, Comparison.NONE);
    }
}
