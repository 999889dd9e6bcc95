package io.rollcall.server.conformance.readers.clients;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.server.node.VirtualNode;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** A Eureka client that always fetches the whole list. */
final class EurekaListReader extends PollingReader {
    EurekaListReader(NodeChoice nodes, String namespace) {
        super(nodes, namespace);
    }

    @Override
    Optional<Map<String, Shown>> poll(VirtualNode node) {
        return get(node, node.port, prefix(namespace) + "/eureka/apps").map(list -> orders(instances(list)));
    }

    static List<JsonNode> instances(JsonNode list) {
        return elements(list.at("/applications/application"))
                .flatMap(application -> elements(application.path("instance")))
                .toList();
    }

    static Map<String, Shown> orders(Collection<JsonNode> instances) {
        return instances.stream()
                .filter(instance -> instance.path("app").asText().equals("ORDERS"))
                .collect(Collectors.toMap(instance -> instance.path("ipAddr").asText(), Shown::ofEureka));
    }
}
