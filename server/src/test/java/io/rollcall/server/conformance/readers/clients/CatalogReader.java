package io.rollcall.server.conformance.readers.clients;

import io.rollcall.server.node.VirtualNode;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** A proxy that reads the Consul catalog. */
final class CatalogReader extends PollingReader {
    CatalogReader(NodeChoice nodes) {
        super(nodes);
    }

    @Override
    Optional<Set<String>> poll(VirtualNode node) {
        return get(node, node.port, "/v1/health/service/orders?passing").map(entries -> elements(entries)
                .map(entry -> entry.at("/Service/Address").asText())
                .collect(Collectors.toSet()));
    }
}
