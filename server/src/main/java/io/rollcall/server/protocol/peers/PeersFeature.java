package io.rollcall.server.protocol.peers;

import io.rollcall.server.feature.Feature;
import io.rollcall.server.feature.NodeContext;

/** Replication of ephemeral instances between the nodes of a cluster. */
public final class PeersFeature implements Feature {
    @Override
    public Part open(NodeContext node) {
        return new Membership(node);
    }
}
