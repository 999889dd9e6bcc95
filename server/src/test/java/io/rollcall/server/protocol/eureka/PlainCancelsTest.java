package io.rollcall.server.protocol.eureka;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.registry.history.InstanceEvent;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Compares requests to cancel an instance in the fast lane with the resource, and the registries afterwards. */
class PlainCancelsTest extends FastPathContract {
    private static final String ONE = "/eureka/apps/ORDERS/o-1";
    private static final String ENTRY = "/eureka/apps/DB/db-1";
    private static final String PLAIN = request("DELETE", ONE);

    PlainCancelsTest() {
        super(PLAIN, "HTTP/1.1 200 OK\r\n", ALL_INSTANCES);
    }

    @Override
    long fastAnswers(LocalNode node) {
        return node.plainCancels();
    }

    @BeforeEach
    @Override
    void fill() {
        for (LocalNode node : nodes) {
            node.register("ORDERS", "o-1");
            node.register("ORDERS", "o-2");
            node.cancel(node.register("ORDERS", "cancelled"));
            node.override(node.register("ORDERS", "out"), InstanceStatus.OUT_OF_SERVICE);
            node.persist(LocalNode.instance("DB", "db-1"));
            node.pass(Duration.ofSeconds(20));
        }
    }

    @Override
    List<String> plainRequests() {
        return List.of(
                PLAIN,
                request("DELETE", ENTRY),
                request("DELETE", "/eureka/apps/ORDERS/out"),
                request("DELETE", "/eureka/v2/apps/orders/o-1"),
                request("DELETE", "/v2/apps/DB/db-1", "Accept: application/json"),
                request("DELETE", ONE, "Content-Length: 0", "Content-Type: application/json"),
                request("DELETE", ENTRY, "Connection: close"),
                head("DELETE " + ENTRY + " HTTP/1.0"));
    }

    @Override
    List<String> otherRequests() {
        List<String> requests = new ArrayList<>();
        for (String target : List.of(
                "/eureka/apps/ORDERS/unknown",
                "/eureka/apps/ORDERS/cancelled",
                "/eureka/apps/DB/unknown",
                "/eureka/apps/ORDERS",
                ONE + "?",
                ONE + "?a=b",
                ONE + "?a=%zz",
                ONE + "/",
                ONE + "/status",
                "/eureka/apps/ORDERS/o%2D1",
                "/eureka/apps/ORDERS/..")) {
            requests.add(request("DELETE", target));
        }
        for (String header : List.of(
                "X-Replication: true",
                "x-netflix-discovery-replication: true",
                "Accept: nonsense",
                "Content-Type: nonsense",
                "Expect: the unexpected",
                "Content-Length: 1\r\n\r\nx")) {
            requests.add(request("DELETE", ONE, header));
            requests.add(request("DELETE", ENTRY, header));
        }
        return requests;
    }

    @Test
    void pipelined_requests_are_answered_in_order_with_and_without_the_fast_lane() throws IOException {
        String many = request("DELETE", ENTRY)
                + PLAIN
                + request("DELETE", ENTRY)
                + request("PUT", ONE)
                + PLAIN
                + request("DELETE", "/eureka/apps/ORDERS/o-2");
        assertThat(bothWays(3, 6, many)).contains("HTTP/1.1 200 ", "HTTP/1.1 404 ");
    }

    @Test
    void a_store_that_does_not_accept_the_cancellation_of_an_entry_gets_the_same_answer() throws IOException {
        compareWithEachFault(request("DELETE", ENTRY), 200);
    }

    @Test
    void the_history_names_the_sender() throws IOException {
        bothWays(2, 2, request("DELETE", ENTRY) + PLAIN);
        for (LocalNode node : nodes) {
            for (InstanceKey key : List.of(new InstanceKey("DB", "db-1"), new InstanceKey("ORDERS", "o-1"))) {
                List<InstanceEvent> events = node.registry.history().of(key);
                assertThat(events.get(events.size() - 1).by()).isEqualTo("127.0.0.1");
            }
        }
    }
}
