package io.rollcall.server.conformance.readers.clients;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.server.node.VirtualNode;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** A Nacos client 1.x that polls. */
final class NacosHttpReader extends PollingReader {
    NacosHttpReader(NodeChoice nodes, String namespace) {
        super(nodes, namespace);
    }

    @Override
    Optional<Map<String, Shown>> poll(VirtualNode node) {
        return get(node, node.nacosPort, "/nacos/v1/ns/instance/list?serviceName=orders&namespaceId=" + namespace)
                .map(NacosHttpReader::hosts);
    }

    static Map<String, Shown> hosts(JsonNode service) {
        return elements(service.path("hosts"))
                .collect(Collectors.toMap(host -> host.path("ip").asText(), Shown::ofNacos));
    }

    static Optional<Shown> inList(Shown instance) {
        return Optional.of(instance.inNacosTerms())
                .filter(host -> !host.status().equals("OUT_OF_SERVICE"));
    }

    @Override
    public Optional<Shown> translate(Shown instance) {
        return inList(instance);
    }

    @Override
    public boolean isNacos() {
        return true;
    }
}
