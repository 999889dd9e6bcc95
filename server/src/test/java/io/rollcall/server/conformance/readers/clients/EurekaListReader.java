package io.rollcall.server.conformance.readers.clients;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.server.node.VirtualNode;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** A Eureka client that always fetches the whole list. */
final class EurekaListReader extends PollingReader {
    EurekaListReader(NodeChoice nodes) {
        super(nodes);
    }

    @Override
    Optional<Set<String>> poll(VirtualNode node) {
        return get(node, node.port, "/eureka/apps").map(list -> up(instances(list)));
    }

    static List<JsonNode> instances(JsonNode list) {
        return elements(list.at("/applications/application"))
                .flatMap(application -> elements(application.path("instance")))
                .toList();
    }

    static Set<String> up(Collection<JsonNode> instances) {
        return instances.stream()
                .filter(instance -> instance.path("status").asText().equals("UP"))
                .map(instance -> instance.path("ipAddr").asText())
                .collect(Collectors.toSet());
    }
}
