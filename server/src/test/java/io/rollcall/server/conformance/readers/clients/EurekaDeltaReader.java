package io.rollcall.server.conformance.readers.clients;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.server.node.VirtualNode;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** A Eureka client that applies deltas, and fetches the whole list only if the numbers of each status then differ. */
final class EurekaDeltaReader extends PollingReader {
    private final Map<String, JsonNode> instances = new HashMap<>();

    EurekaDeltaReader(NodeChoice nodes, String namespace) {
        super(nodes, namespace);
    }

    @Override
    Optional<Map<String, Shown>> poll(VirtualNode node) {
        if (instances.isEmpty()) {
            return fetchAll(node);
        }
        return get(node, node.port, prefix(namespace) + "/eureka/apps/delta").flatMap(delta -> {
            for (JsonNode change : EurekaListReader.instances(delta)) {
                boolean isDeleted = change.path("actionType").asText().equals("DELETED");
                instances.compute(change.path("instanceId").asText(), (id, before) -> isDeleted ? null : change);
            }
            return delta.at("/applications/apps__hashcode").asText().equals(reconcileHash())
                    ? Optional.of(EurekaListReader.orders(instances.values()))
                    : fetchAll(node);
        });
    }

    private Optional<Map<String, Shown>> fetchAll(VirtualNode node) {
        return get(node, node.port, prefix(namespace) + "/eureka/apps").map(list -> {
            instances.clear();
            EurekaListReader.instances(list)
                    .forEach(instance ->
                            instances.put(instance.path("instanceId").asText(), instance));
            return EurekaListReader.orders(instances.values());
        });
    }

    private String reconcileHash() {
        Map<String, Integer> counts = new TreeMap<>();
        instances
                .values()
                .forEach(instance -> counts.merge(instance.path("status").asText(), 1, Integer::sum));
        return counts.entrySet().stream()
                .map(count -> count.getKey() + "_" + count.getValue() + "_")
                .collect(Collectors.joining());
    }
}
