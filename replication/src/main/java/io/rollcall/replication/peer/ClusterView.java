package io.rollcall.replication.peer;

import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.replica.cluster.KnownNode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The cluster as one node sees it, for display.
 *
 * @param replicatorReady whether the replication permits clients at this node; other parts may keep the node from being ready
 * @param replicatorNotReadyBecause why not; empty if ready
 * @param fenced whether this node takes no writes because another process has the same name
 * @param nodes every known node, this one first, then by name; without former incarnations
 * @param counters events since the start, by name
 */
public record ClusterView(
        NodeId self,
        boolean replicatorReady,
        String replicatorNotReadyBecause,
        boolean fenced,
        List<KnownNode> nodes,
        List<Peer> peers,
        Map<String, Long> counters) {

    public ClusterView {
        nodes = List.copyOf(nodes);
        peers = List.copyOf(peers);
    }

    /**
     * One configured address.
     *
     * @param node the node that answered there; empty if none has answered yet
     * @param release the release of the last answer; empty without one, and if this node refuses the peer's release
     * @param detail the last failure and where to look for its cause; empty if there is none
     * @param cause the cause of the last failure
     * @param life whether the peer still runs, if the link is {@link Link#DOWN}; otherwise {@link Life#UNKNOWN}
     * @param queued number of writes that are not yet sent, or not yet acknowledged
     * @param lastDigest how long ago the last digest round with the peer ended; empty if none has
     * @param digestResult its result: "equal", "differs", "repaired 3"
     * @param traffic requests that this node sent, by kind
     */
    public record Peer(
            PeerAddress address,
            Optional<NodeId> node,
            Optional<Integer> release,
            Link link,
            String detail,
            PeerReply.Cause cause,
            Life life,
            int queued,
            Backlog backlog,
            Optional<Duration> lastDigest,
            String digestResult,
            Map<String, Traffic> traffic) {
        /** The node's name, or the address if no node has answered. */
        public String name() {
            return node.map(NodeId::name).orElseGet(address::toString);
        }
    }

    /** The state of a peer that does not answer. */
    public enum Life {
        /**
         * The peer refuses connections, and no sign of life has arrived for some seconds, not even through another
         * node.
         */
        DEAD,
        /**
         * The peer's requests still arrive, but this node cannot call the peer. {@link Link#ONE_WAY} is the opposite
         * case.
         */
        CALLING,
        UNKNOWN
    }

    public enum Link {
        /** Messages pass in both directions. */
        UP,
        /** The peer does not answer. */
        DOWN,
        /** The peer answers but sends no requests: it cannot reach this node. */
        ONE_WAY,
        /** The address leads to this node itself. */
        SELF,
        /** Another address leads to the same node. */
        DUPLICATE,
        /** No request has been sent yet. */
        NEW
    }

    /**
     * Traffic of one kind of request. Byte counts include only bodies; failures are requests without an answer. The names
     * are fields of the HTTP API.
     */
    public record Traffic(long messages, long bytesSent, long bytesReceived, long failures) {
        Traffic plus(Traffic other) {
            return new Traffic(
                    messages + other.messages,
                    bytesSent + other.bytesSent,
                    bytesReceived + other.bytesReceived,
                    failures + other.failures);
        }
    }

    /**
     * What a peer has not acknowledged of this node's own writes.
     *
     * @param age time since the oldest of them was accepted; zero if there is none
     */
    public record Backlog(long writes, Duration age) {
        static final Backlog NONE = new Backlog(0, Duration.ZERO);
    }
}
