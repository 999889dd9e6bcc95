package io.rollcall.server.conformance.readers.crashes;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.server.node.VirtualNode;
import io.rollcall.testkit.HttpAnswer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What one node tells an operator about the service {@code orders} in {@code public}.
 *
 * @param states the own instances by IP address
 * @param fallback the origin to which the service has failed over; empty if there is none
 */
public record OperatorView(Map<String, State> states, String fallback) {
    private static final String APPLICATION = "/api/v1/applications/ORDERS";

    public enum State {
        LIVING,
        /** UP and held, and still gets calls. */
        HELD,
        SKIPPED,
        NOT_UP,
        HELD_AND_NOT_UP;

        public boolean isHeld() {
            return this != LIVING && this != NOT_UP;
        }
    }

    /** Reads each route for operators, and fails if two of them contradict each other. */
    public static OperatorView at(VirtualNode node) {
        JsonNode verdict = get(node, APPLICATION + "/verdict");
        OperatorView view = new OperatorView(
                states(get(node, "/api/v1/instances?app=ORDERS")),
                verdict.path("fallback").asText(""));
        assertThat(states(get(node, APPLICATION + "?own=true")))
                .as("the application beside the selected instances at %s", node)
                .isEqualTo(view.states);
        // The verdict of a service that is only borrowed counts the lender's instances.
        if (!view.states.isEmpty() || !view.fallback.isEmpty()) {
            assertThat(Stream.of("instances", "up", "held", "skipped")
                            .map(count -> verdict.path(count).asInt()))
                    .as("the verdict %s at %s beside %s", verdict, node, view)
                    .containsExactly(
                            view.states.size(),
                            view.with(State.LIVING).size(),
                            view.with(State.HELD, State.SKIPPED).size(),
                            view.with(State.SKIPPED).size());
        }
        view.checkOutage(node);
        view.checkHosts(node);
        view.checkFailovers(node);
        return view;
    }

    public Set<String> with(State... wanted) {
        return states.keySet().stream()
                .filter(address -> List.of(wanted).contains(states.get(address)))
                .collect(Collectors.toSet());
    }

    private void checkOutage(VirtualNode node) {
        JsonNode outage = get(node, APPLICATION + "/outage");
        assertThat(outage.path("up").asInt())
                .as("the living instances of the outage at %s", node)
                .isEqualTo(with(State.LIVING).size());
        // The loss of a drained instance is planned, so the outage may leave it out.
        assertThat(outage.path("lost")
                        .valueStream()
                        .filter(lost -> lost.path("cause").asText().equals("HELD"))
                        .map(OperatorView::address)
                        .filter(address -> states.get(address) != State.HELD_AND_NOT_UP))
                .as("the held instances of the outage at %s", node)
                .containsExactlyInAnyOrderElementsOf(with(State.HELD, State.SKIPPED));
    }

    /** Each instance has its own host. */
    private void checkHosts(VirtualNode node) {
        assertThat(get(node, "/api/v1/hosts")
                        .path("hosts")
                        .valueStream()
                        .filter(host -> host.path("up").asInt() > 0)
                        .map(host -> host.path("name").asText())
                        .filter(states::containsKey))
                .as("the hosts with a living instance at %s", node)
                .containsExactlyInAnyOrderElementsOf(with(State.LIVING));
    }

    /** No other service fails over. */
    private void checkFailovers(VirtualNode node) {
        int failovers = fallback.isEmpty() ? 0 : 1;
        assertThat(get(node, "/api/v1/cluster").path("failovers").valueStream())
                .as("the failovers of the cluster report at %s", node)
                .hasSize(failovers)
                .allMatch(each -> each.path("origin").asText().equals(fallback));
        String metrics = node.send("GET /metrics").expect(200).text();
        for (String name : List.of("registry_failover_applications", "registry_application_failover")) {
            assertThat(metrics.lines().filter(line -> line.startsWith(name + "{")))
                    .as("%s at %s", name, node)
                    .hasSize(failovers)
                    .allMatch(line -> line.matches(".*origin=\"" + fallback + "\".* 1(\\.0)?"));
        }
    }

    private static Map<String, State> states(JsonNode document) {
        Map<String, State> states = new TreeMap<>();
        document.path("instances").forEach(instance -> states.put(address(instance), state(instance)));
        return states;
    }

    private static State state(JsonNode instance) {
        boolean isUp = instance.path("status").asText().equals("UP");
        boolean isHeld = instance.path("held").asBoolean();
        if (instance.path("skipped").asBoolean()) {
            assertThat(isUp && isHeld).as("%s is UP and held", instance).isTrue();
            return State.SKIPPED;
        }
        if (isUp) {
            return isHeld ? State.HELD : State.LIVING;
        }
        return isHeld ? State.HELD_AND_NOT_UP : State.NOT_UP;
    }

    private static String address(JsonNode instance) {
        return instance.path("id").asText().replace(":8080", "");
    }

    /** The document of a 404 has none of the fields that this class reads. */
    private static JsonNode get(VirtualNode node, String path) {
        HttpAnswer answer = node.send("GET " + path);
        return (answer.status() == 404 ? answer : answer.expect(200)).json();
    }
}
