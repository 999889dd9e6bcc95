package io.rollcall.server.platform.memory;

import static io.rollcall.server.node.LocalNode.instance;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.replication.replica.state.RequestOrigin;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.registry.Caller;
import io.rollcall.server.registry.Change;
import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.HttpConnection;
import io.rollcall.testkit.InstanceBody;
import io.rollcall.testkit.Instances;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RegistryLimitsTest {
    private static final String[] NAMES_THE_HEAP = {"heap budget", "instances", "-Xmx"};

    private static Instance sized(String id, int metadataBytes) {
        return instance("APP", id).withMetadata(Map.of("a", "x".repeat(metadataBytes)));
    }

    private static HttpAnswer register(LocalNode node, Instance instance, String query) {
        return node.post("/eureka/apps/APP" + query, InstanceBody.of(instance));
    }

    private static long used(LocalNode node) {
        return node.registry.budget().used(Share.REGISTRY);
    }

    /** Takes what instances could use, but for {@code left} bytes. */
    private static void fill(LocalNode node, long left) {
        HeapBudget budget = node.registry.budget();
        budget.take(Share.REGISTRY, budget.room(Share.REGISTRY) - left);
    }

    @ParameterizedTest
    @CsvSource({"true,''", "false,''", "true,?ephemeral=false", "false,?ephemeral=false"})
    void a_full_heap_refuses_what_adds_and_serves_the_rest(boolean withLane, String query) throws IOException {
        try (LocalNode node = LocalNode.of(Map.of(), withLane);
                HttpConnection connection = new HttpConnection(node.port())) {
            register(node, sized("known", 2_000), query).expect(204);
            register(node, sized("leaving", 20_000), query).expect(204);
            fill(node, 0);

            String added = InstanceBody.of(sized("new", 10)).json();
            connection
                    .ask(HttpConnection.post("/eureka/apps/APP" + query, "", added))
                    .expectProblem(503, NAMES_THE_HEAP);
            // The refusal leaves the connection open for renewals.
            connection.ask(HttpConnection.put("/eureka/apps/APP/known")).expect(200);
            register(node, sized("known", 9_000), query).expectProblem(503, NAMES_THE_HEAP);
            node.put("/eureka/apps/APP/known/metadata?b=" + "y".repeat(1_000)).expectProblem(503, NAMES_THE_HEAP);
            assertThat(node.registry.budget().refusals(Share.REGISTRY)).isEqualTo(3);
            assertThat(node.stored(sized("known", 0).key()).encoded().members()).hasSizeLessThan(3_000);

            register(node, sized("known", 2_010), query).expect(204);
            node.put("/eureka/apps/APP/known").expect(200);
            node.put("/eureka/apps/APP/known/status?value=OUT_OF_SERVICE").expect(200);
            node.get("/eureka/apps").expect(200);
            node.delete("/eureka/apps/APP/leaving").expect(200);
            register(node, sized("new", 10), query).expect(204);
        }
    }

    @Test
    void metrics_and_the_cluster_report_show_the_share_of_the_registry() {
        try (LocalNode node = new LocalNode()) {
            fill(node, 0);
            register(node, sized("new", 10), "").expect(503);

            assertThat(node.get("/metrics").text()).contains("registry_heap_refusals_total{share=\"registry\"} 1.0");
            assertThat(node.json("/api/v1/cluster")
                            .at("/heap/shares/registry/usedBytes")
                            .asLong())
                    .isEqualTo(used(node));
        }
    }

    @Test
    void a_eureka_server_may_use_the_reserve() {
        try (LocalNode node = new LocalNode()) {
            fill(node, 0);

            node.registry.apply(
                    new Change.Register(Instances.registered(sized("theirs", 10)), null),
                    new Caller(RequestOrigin.EUREKA_PEER, null, null, Caller.HTTP, () -> ""));

            assertThat(node.registry.size()).isEqualTo(1);
        }
    }

    @Test
    void tombstones_count_until_they_are_collected() {
        try (LocalNode node = new LocalNode()) {
            InstanceKey key = node.register(sized("job", 5_000));
            node.override(key, InstanceStatus.OUT_OF_SERVICE);
            assertThat(node.replica.bytes()).isBetween(6_000L, 7_000L);

            node.cancel(key);
            assertThat(node.replica.bytes()).isBetween(500L, 1_000L);

            node.pass(Duration.ofMinutes(16));
            assertThat(node.replica.bytes()).isZero();
        }
    }

    @Test
    void a_removed_entry_gives_back_what_it_took() {
        try (LocalNode node = new LocalNode()) {
            node.persist(sized("db", 100));
            node.persist(sized("db", 50_000));
            assertThat(used(node)).isGreaterThan(50_000);

            node.delete("/eureka/apps/APP/db").expect(200);

            assertThat(node.entries.bytes()).isZero();
        }
    }

    @Test
    void the_number_of_instances_is_limited_across_modes() {
        try (LocalNode node = new LocalNode("limits.instances=2")) {
            node.persist(sized("one", 1));
            node.register(sized("two", 1));

            register(node, sized("three", 1), "").expectProblem(503, "limits.instances");
            register(node, sized("three", 1), "?ephemeral=false").expectProblem(503, "limits.instances");

            node.post("/api/v1/instances/APP/one/mode?ephemeral=true", "").expect(200);
            node.post("/api/v1/instances/APP/two/mode?ephemeral=false", "").expect(200);
            assertThat(node.replica.has(sized("one", 1).key())).isTrue();
        }
    }

    @Test
    void an_entry_becomes_ephemeral_although_the_heap_is_full() {
        try (LocalNode node = new LocalNode()) {
            InstanceKey key = node.persist(sized("db", 100));
            fill(node, -1_000_000);

            node.post("/api/v1/instances/APP/db/mode?ephemeral=true", "").expect(200);

            assertThat(node.replica.has(key)).isTrue();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "?ephemeral=false"})
    void metadata_grows_an_instance_only_to_the_limit_of_a_document(String query) {
        try (LocalNode node = new LocalNode("limits.document-kib=4")) {
            register(node, sized("big", 2_000), query).expect(204);

            node.put("/eureka/apps/APP/big/metadata?b=" + "y".repeat(2_000)).expectProblem(400, "limits.document-kib");
            node.put("/eureka/apps/APP/big/metadata?a=" + "y".repeat(2_500)).expect(200);
        }
    }

    @Test
    void the_fast_lane_keeps_the_limit_of_a_document() throws IOException {
        try (LocalNode node = new LocalNode("limits.document-kib=1");
                HttpConnection connection = new HttpConnection(node.port())) {
            // The fast lane takes only a request that arrives in one piece.
            String body = InstanceBody.up("APP", "big").json() + " ".repeat(1_024);
            String head = "POST /eureka/apps/APP HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\n";

            connection
                    .ask(head + "Content-Length: " + body.length() + "\r\n\r\n" + body)
                    .expectProblem(413, "more than 1024 bytes");
        }
    }

    @Test
    void no_setting_admits_an_instance_that_peers_cannot_read() {
        try (LocalNode node = new LocalNode("limits.document-kib=8192")) {
            String part = "x".repeat(900_000);
            Instance huge =
                    instance("APP", "huge").withMetadata(Map.of("a", part, "b", part, "c", part, "d", part, "e", part));

            register(node, huge, "").expectProblem(400, "nodes replicate at most");

            assertThat(node.registry.size()).isZero();
        }
    }
}
