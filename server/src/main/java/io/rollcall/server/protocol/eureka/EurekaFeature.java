package io.rollcall.server.protocol.eureka;

import io.rollcall.server.protocol.Feature;
import io.rollcall.server.protocol.NodeContext;
import io.rollcall.server.protocol.eureka.servers.EurekaReplication;

/** The REST API of Eureka, and replication with Eureka servers. */
public final class EurekaFeature implements Feature {
    @Override
    public Part open(NodeContext node) {
        StatusReport status = new StatusReport(node, node.environment().nanos());
        return new EurekaReplication(
                node,
                EurekaApi.endpoints(
                        node.config(),
                        node.registry(),
                        node.reader(),
                        node.core().watches().pollers(),
                        node.environment().wall(),
                        status::status));
    }
}
