package io.rollcall.server.protocol.v1;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.http.AccessList;
import io.rollcall.testkit.InstanceBody;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HistoryTest {
    private static final String PATH = "/api/v1/instances/shop/s-1/history";

    @TempDir
    Path folder = Path.of(".");

    private static List<String> events(LocalNode node, String... headers) {
        JsonNode events = node.get(PATH, headers).expect(200).json().path("events");
        return events.valueStream()
                .map(event -> event.path("event").asText() + ": "
                        + event.path("says").asText() + "; " + event.path("by").asText())
                .toList();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void the_history_of_a_removed_instance_shows_authors_only_to_operators(boolean withLane) {
        AccessList access = new AccessList(folder)
                .add("shop", "register=SHOP")
                .add("ops", "operate")
                .add("reader", "read");
        String[] ops = {"Authorization", AccessList.basic("ops")};
        try (LocalNode node = LocalNode.of(access.settings(), withLane)) {
            node.send(
                            "POST",
                            "/eureka/apps/SHOP",
                            InstanceBody.up("SHOP", "s-1").toString(),
                            "Content-Type",
                            "application/json",
                            "Authorization",
                            AccessList.basic("shop"))
                    .expect(204);
            node.put("/eureka/apps/SHOP/s-1", ops).expect(200);
            node.put("/api/v1/instances/SHOP/s-1/override?status=OUT_OF_SERVICE", ops)
                    .expect(204);
            node.delete("/eureka/apps/SHOP/s-1", ops).expect(200);

            assertThat(events(node, ops))
                    .containsExactly(
                            "REGISTERED: registered; shop at 127.0.0.1",
                            "STATUS_SET: was set to OUT_OF_SERVICE; ops at 127.0.0.1",
                            "CANCELLED: was deregistered; ops at 127.0.0.1");
            assertThat(events(node, "Authorization", AccessList.basic("reader")))
                    .containsExactly(
                            "REGISTERED: registered; null",
                            "STATUS_SET: was set to OUT_OF_SERVICE; null",
                            "CANCELLED: was deregistered; null");
            String application = "/api/v1/applications/shop/history";
            assertThat(node.get(application, ops).json().findValuesAsText("by"))
                    .containsExactly("shop at 127.0.0.1", "ops at 127.0.0.1", "ops at 127.0.0.1");
            assertThat(node.get(application, "Authorization", AccessList.basic("reader"))
                            .json()
                            .findValuesAsText("by"))
                    .containsExactly("null", "null", "null");
        }
    }

    @Test
    void an_expired_instance_tells_its_last_renewal_and_whether_it_was_held_back() {
        try (LocalNode node = new LocalNode()) {
            node.register("SHOP", "s-1");
            node.pass(Duration.ofSeconds(91));
            List<String> alone = events(node);
            node.register("SHOP", "s-1");
            node.holdTen();
            node.post("/api/v1/eviction", "").expect(200);
            node.pass(Duration.ofSeconds(1));

            assertThat(alone)
                    .containsExactly(
                            "REGISTERED: registered; null",
                            "EXPIRED: expired, because it had sent no heartbeat for 90 s; null");
            assertThat(events(node))
                    .last()
                    .isEqualTo("EXPIRED: expired, because it had sent no heartbeat for 100 s."
                            + " Self-preservation had held it until then; null");
        }
    }

    @Test
    void a_repeated_conflict_is_counted_with_the_rule_that_decided() {
        try (LocalNode node = new LocalNode()) {
            Instance instance = LocalNode.instance("SHOP", "s-1");
            node.register(instance);
            for (int i = 0; i < 3; i++) {
                node.register(instance.withLastDirtyTimestamp(5));
            }

            node.register(instance.withLastDirtyTimestamp(LocalNode.START.toEpochMilli() + 1));

            assertThat(events(node)).last().isEqualTo("CHANGED: registered again; null");
            JsonNode conflict = node.json(PATH).at("/events/1");

            assertThat(conflict.path("event").asText()).isEqualTo("CONFLICT");
            assertThat(conflict.path("says").asText()).contains("older lastDirtyTimestamp");
            assertThat(conflict.path("times").asInt()).isEqualTo(3);
        }
    }

    @Test
    void the_history_of_a_persistent_entry_has_its_authors_and_health_results() {
        try (LocalNode node = new LocalNode()) {
            var key = node.persist(LocalNode.instance("SHOP", "s-1"));
            node.healthStatus(key, InstanceStatus.DOWN);
            node.put("/api/v1/instances/SHOP/s-1/override?status=OUT_OF_SERVICE")
                    .expect(200);
            node.delete("/api/v1/instances/SHOP/s-1").expect(200);

            assertThat(events(node))
                    .containsExactly(
                            "REGISTERED: was registered as a persistent entry; 127.0.0.1",
                            "CHECKED: was found DOWN by the health check; null",
                            "STATUS_SET: was set to OUT_OF_SERVICE; 127.0.0.1",
                            "CANCELLED: was removed from the persistent entries; 127.0.0.1");
        }
    }
}
