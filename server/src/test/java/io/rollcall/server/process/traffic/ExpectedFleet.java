package io.rollcall.server.process.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.testkit.Eventually;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Changes instances that never renew, and knows the status and weight that each must have. Thread-safe. */
public final class ExpectedFleet {
    public static final Duration LONG_LEASE = Duration.ofHours(10);

    private final Map<String, State> expected = new ConcurrentHashMap<>();

    private record State(String status, int weight) {}

    private static FleetInstance instance(String id) {
        return FleetInstance.of(id, LONG_LEASE);
    }

    public void register(ShowsInstances at, String id, Duration lease) {
        assertThat(FleetInstance.of(id, lease).register(at)).isEqualTo(204);
        expected.put(id, new State("UP", 1));
    }

    public void cancel(ShowsInstances at, String id) {
        assertThat(instance(id).cancel(at)).isEqualTo(200);
        expected.remove(id);
    }

    public void drain(ShowsInstances at, String id) {
        assertThat(instance(id).setStatus(at, "OUT_OF_SERVICE")).isEqualTo(200);
        expected.computeIfPresent(id, (key, old) -> new State("OUT_OF_SERVICE", old.weight));
    }

    public void undrain(ShowsInstances at, String id) {
        assertThat(instance(id).removeStatus(at, "UP")).isEqualTo(200);
        expected.computeIfPresent(id, (key, old) -> new State("UP", old.weight));
    }

    public void setWeight(ShowsInstances at, String id, int weight) {
        assertThat(instance(id).putMetadata(at, "rollcall.weight", "" + weight)).isEqualTo(200);
        expected.computeIfPresent(id, (key, old) -> new State(old.status, weight));
    }

    /** Waits until each node lists exactly the expected instances. A failure names the step and ten differences. */
    public void awaitListed(String step, List<? extends ShowsInstances> nodes) {
        nodes.forEach(
                node -> Eventually.asserted(() -> assertThat(differences(node).limit(10))
                        .as("%s, at %s", step, node)
                        .isEmpty()));
    }

    private Stream<String> differences(ShowsInstances node) {
        Map<String, State> listed = new HashMap<>();
        for (JsonNode each : node.read("/eureka/apps").findParents("instanceId")) {
            listed.put(
                    each.path("instanceId").asText(),
                    new State(
                            each.path("status").asText(),
                            each.at("/metadata/rollcall.weight").asInt(1)));
        }
        return Stream.concat(expected.keySet().stream(), listed.keySet().stream())
                .distinct()
                .filter(id -> !Objects.equals(expected.get(id), listed.get(id)))
                .map(id -> id + " is " + listed.get(id) + " instead of " + expected.get(id));
    }
}
