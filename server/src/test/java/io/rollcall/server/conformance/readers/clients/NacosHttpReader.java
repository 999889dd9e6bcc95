package io.rollcall.server.conformance.readers.clients;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.server.node.VirtualNode;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** A Nacos client 1.x that polls. */
final class NacosHttpReader extends PollingReader {
    NacosHttpReader(NodeChoice nodes) {
        super(nodes);
    }

    @Override
    Optional<Set<String>> poll(VirtualNode node) {
        return get(node, node.nacosPort, "/nacos/v1/ns/instance/list?serviceName=orders")
                .map(NacosHttpReader::usable);
    }

    static Set<String> usable(JsonNode service) {
        return elements(service.path("hosts"))
                .filter(host ->
                        host.path("healthy").asBoolean() && host.path("enabled").asBoolean())
                .map(host -> host.path("ip").asText())
                .collect(Collectors.toSet());
    }

    @Override
    public boolean usesHeldInstances() {
        return false;
    }
}
