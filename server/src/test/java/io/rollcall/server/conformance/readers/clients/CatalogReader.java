package io.rollcall.server.conformance.readers.clients;

import io.rollcall.server.node.VirtualNode;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** A proxy that reads the Consul catalog. */
final class CatalogReader extends PollingReader {
    CatalogReader(NodeChoice nodes, String namespace) {
        super(nodes, namespace);
    }

    @Override
    Optional<Map<String, Shown>> poll(VirtualNode node) {
        return get(node, node.port, prefix(namespace) + "/v1/health/service/orders?passing")
                .map(entries -> elements(entries)
                        .map(entry -> entry.path("Service"))
                        .collect(Collectors.toMap(
                                service -> service.path("Address").asText(),
                                service -> Shown.of(
                                                "UP",
                                                service.at("/Weights/Passing").asDouble(),
                                                service.path("Meta"))
                                        .withoutRegistrar())));
    }

    @Override
    public Optional<Shown> translate(Shown instance) {
        return Optional.of(instance.withoutRegistrar()).filter(Shown::isUp);
    }
}
