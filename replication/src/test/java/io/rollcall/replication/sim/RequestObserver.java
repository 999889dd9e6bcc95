package io.rollcall.replication.sim;

import io.rollcall.replication.peer.PeerReply;
import io.rollcall.replication.wire.PeerRequest;

/** Observes the requests between nodes. */
public interface RequestObserver {
    /** Called when a node sends a request. */
    default void sent(NodeLife sender, Machine to, PeerRequest.Kind kind, byte[] request) {}

    /** Called when a node receives the outcome of its request. */
    default void done(NodeLife sender, Machine to, PeerRequest.Kind kind, byte[] request, PeerReply reply) {}
}
