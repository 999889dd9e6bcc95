package io.rollcall.server.registry;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.memory.Share;
import io.rollcall.testkit.Gzip;
import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.InstanceBody;
import io.rollcall.testkit.JsonText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NamespacesTest {

    private static final Namespace DEV = new Namespace("dev");

    @AutoClose
    private final LocalNode node = new LocalNode(
                    "http.context-path=/registry", "limits.instances-per-namespace=12", "limits.instances=2000")
            .trustingEurekaServers();

    private HttpAnswer register(String prefix, String app, String id, String query) {
        return node.post(prefix + "/eureka/apps/" + app + query, InstanceBody.of(LocalNode.instance(app, id)));
    }

    private List<String> ids(String path) {
        return node.json(path).findValuesAsText("instanceId");
    }

    @Test
    void every_read_shows_only_its_namespace_and_never_the_stored_prefix() {
        register("", "ORDERS", "same", "").expect(204);
        register("", "ORDERS", "only-public", "").expect(204);
        register("/ns/dev", "ORDERS", "same", "").expect(204);
        register("/registry/ns/DEV", "ORDERS", "only-dev", "?ephemeral=false").expect(204);
        node.put("/ns/dev/eureka/apps/ORDERS/only-dev/status?value=OUT_OF_SERVICE")
                .expect(200);

        for (String path : List.of(
                "/eureka/apps",
                "/eureka/apps/delta",
                "/eureka/apps/ORDERS",
                "/eureka/vips/ORDERS",
                "/eureka/instances/only-dev",
                "/eureka/apps/ORDERS/only-dev",
                "/serverinfo/statusoverrides",
                "/api/v1/applications/ORDERS",
                "/api/v1/applications/ORDERS/history",
                "/api/v1/instances/ORDERS/only-dev",
                "/api/v1/watch")) {
            for (String accept : List.of("application/json", "application/json, application/xml;q=0.1")) {
                assertThat(node.get("/ns/dev" + path, "Accept", accept, "Accept-Encoding", "gzip")
                                .expect(200)
                                .text())
                        .as(path)
                        .contains("only-dev")
                        .doesNotContain("only-public", "DEV/");
            }
            assertThat(node.get(path, "Accept", "application/json").text())
                    .as(path)
                    .doesNotContain("\"only-dev\"");
        }
        assertThat(node.get("/ns/dev/eureka/apps", "Accept", "application/xml").text())
                .contains("<name>ORDERS</name>", "<app>ORDERS</app>")
                .doesNotContain("DEV/");
        assertThat(node.json("/ns/dev/eureka/apps/delta")
                        .at("/applications/apps__hashcode")
                        .asText())
                .isEqualTo("OUT_OF_SERVICE_1_UP_1_");
        assertThat(node.json("/eureka/apps/delta")
                        .at("/applications/apps__hashcode")
                        .asText())
                .isEqualTo("UP_2_");
        assertThat(node.json("/ns/dev/api/v1/applications").findValuesAsText("name"))
                .containsExactly("ORDERS");
        assertThat(ids("/ns/public/eureka/apps")).containsExactly("only-public", "same");
        assertThat(ids("/ns/empty/eureka/apps")).isEmpty();
        assertThat(node.json("/api/v1/namespaces").findValuesAsText("name")).containsExactly("dev", "public");
        assertThat(node.get("/metrics").text()).contains("registry_namespace_instances{namespace=\"dev\"} 2");
    }

    @Test
    void the_fast_lane_serves_a_namespace_and_its_changes_leave_the_same_id_elsewhere_alone() {
        InstanceKey inPublic = node.register("ORDERS", "o-1");
        register("/ns/dev", "ORDERS", "o-1", "").expect(204);
        node.put("/registry/ns/dev/eureka/apps/ORDERS/o-1").expect(200);
        node.put("/ns/test/eureka/apps/ORDERS/o-1").expect(404);
        assertThat(node.post("/ns/dev/api/v1/renewals", "{\"renewals\":[{\"app\":\"orders\",\"id\":\"o-1\"}]}")
                        .json()
                        .findValuesAsText("status"))
                .containsExactly("200");
        node.delete("/ns/dev/eureka/apps/ORDERS/o-1").expect(200);

        assertThat(node.plainRenewals()).isEqualTo(2);
        assertThat(node.plainCancels()).isOne();
        assertThat(node.registry.registered(inPublic)).isNotNull();
        assertThat(node.registry.registered(DEV.key("ORDERS", "o-1"))).isNull();
    }

    @Test
    void a_change_in_another_namespace_leaves_cached_answers_valid() {
        node.register("ORDERS", "o-1");
        ids("/eureka/apps");
        ids("/eureka/apps/delta");
        long renderings = node.node.reader().eureka().renderings();

        node.register(DEV.stored("ORDERS"), "o-2");

        assertThat(ids("/eureka/apps")).containsExactly("o-1");
        assertThat(ids("/eureka/apps/delta")).containsExactly("o-1");
        assertThat(node.node.reader().eureka().renderings()).isEqualTo(renderings);
    }

    @Test
    void a_watch_resumes_with_the_changes_of_its_namespace() {
        InstanceKey gone = node.register(DEV.stored(LocalNode.instance("ORDERS", "gone")));
        String token = node.json("/ns/dev/api/v1/watch").path("token").asText();

        node.register("ORDERS", "in-public");
        node.cancel(gone);
        node.pass(Duration.ofSeconds(1));

        assertThat(node.json("/ns/dev/api/v1/watch?since=" + token).path("changes"))
                .hasToString("[{\"action\":\"DELETED\",\"app\":\"ORDERS\",\"id\":\"gone\"}]");
    }

    @Test
    void wrong_requests_name_the_cause_and_reach_no_other_namespace() {
        node.register(DEV.stored("ORDERS"), "o-1");

        node.get("/ns/a.b/eureka/apps").expectProblem(400, "'a.b' is not a namespace");
        assertThat(node.post("/api/v1/renewals", "{\"renewals\":[{\"app\":\"DEV/ORDERS\",\"id\":\"o-1\"}]}")
                        .json()
                        .findValuesAsText("status"))
                .containsExactly("404");
        String cancel = "{\"replicationList\":[{\"action\":\"Cancel\",\"appName\":\"DEV/ORDERS\",\"id\":\"o-1\"}]}";
        assertThat(node.post("/eureka/peerreplication/batch", cancel).json().findValuesAsText("statusCode"))
                .containsExactly("404");
        node.delete("/ns/dev/eureka/apps/ORDERS/o-1", "X-Replication", "true")
                .expectProblem(403, "only the namespace public");
        node.get("/ns/dev/api/v1/raft/entries").expectProblem(400, "all namespaces");
        assertThat(node.get("/registry/ns/dev").expect(302).header("Location")).isEqualTo("/registry/ns/dev/");
        assertThat(node.registry.size()).isOne();
    }

    @Test
    void self_preservation_in_one_namespace_keeps_no_dead_instance_of_another() {
        for (int i = 0; i < 10; i++) {
            node.register(DEV.stored("TEST"), "t-" + i);
        }
        InstanceKey dead = node.register("ORDERS", "o-1");

        node.pass(Duration.ofSeconds(100));

        assertThat(node.registry.registered(dead)).isNull();
        assertThat(node.json("/api/v1/protection").path("active").asBoolean()).isFalse();
        assertThat(node.json("/ns/dev/api/v1/protection").findValuesAsText("app"))
                .hasSize(10)
                .containsOnly("TEST");

        node.post("/api/v1/eviction", "").expect(200);
        node.pass(Duration.ofSeconds(1));
        assertThat(node.registry.size()).isEqualTo(10);

        node.post("/ns/dev/api/v1/eviction", "").expect(200);
        node.pass(Duration.ofSeconds(1));
        assertThat(node.registry.size()).isZero();
    }

    @Test
    void a_full_namespace_refuses_new_instances_of_both_modes_and_others_do_not() {
        for (int i = 0; i < 13; i++) {
            register("/ns/dev", "ORDERS", "o-" + i, i % 2 == 0 ? "" : "?ephemeral=false")
                    .expect(i < 12 ? 204 : 503);
            register("", "ORDERS", "o-" + i, "").expect(204);
        }

        register("/ns/dev", "DB", "db-1", "?ephemeral=false").expectProblem(503, "limits.instances-per-namespace");
        register("/ns/dev", "ORDERS", "o-0", "").expect(204);
        register("/ns/test", "ORDERS", "o-0", "").expect(204);
    }

    private static HttpAnswer registerLarge(LocalNode at, String namespace, String id, int bytes, String query) {
        return at.post(
                "/ns/" + namespace + "/eureka/apps/X" + query,
                InstanceBody.of(LocalNode.instance("X", id).withMetadata(Map.of("a", "x".repeat(bytes)))));
    }

    @Tag("system")
    @ParameterizedTest
    @CsvSource({"'', 0", "?ephemeral=false, 0", "'', 200"})
    void with_several_namespaces_or_a_limit_for_them_none_takes_the_last_tenth_of_the_heap(String query, int limit) {
        try (LocalNode small = LocalNode.withHeap(32 << 20, "limits.instances-per-namespace=" + limit)) {
            if (limit == 0) {
                registerLarge(small, "prod", "first", 1_000, query).expect(204);
            }
            int count = 0;
            for (int bytes : new int[] {100_000, 5_000, 10}) {
                while (registerLarge(small, "team", "i" + count, bytes, query).status() == 204) {
                    count++;
                }
            }

            long tenth = small.budget.capacity(Share.REGISTRY) / 10;
            assertThat(small.budget.room(Share.REGISTRY)).isBetween(tenth, tenth + 10_000);
            registerLarge(small, "team", "more", 10_000, query).expectProblem(503, "largest namespace, team", "-Xmx");
            registerLarge(small, "other", "large", 100_000, query).expectProblem(503, "last tenth", "above 16 KiB");
            registerLarge(small, "team", "i0", 100_010, query).expect(204);
            for (int i = 0; i < 20; i++) {
                registerLarge(small, "prod", "p" + i, 1_000, query).expect(204);
            }
        }
    }

    @Test
    void tombstones_count_for_their_namespace() {
        register("/ns/prod", "PAY", "p-1", "").expect(204);
        for (int i = 0; i < 20; i++) {
            node.cancel(node.register("DEV/JOB", "j-" + i));
        }
        node.budget.take(Share.REGISTRY, node.budget.room(Share.REGISTRY) - 1_000_000);

        register("/ns/dev", "JOB", "j-20", "").expectProblem(503, "largest namespace, dev");
        register("/ns/prod", "PAY", "p-2", "").expect(204);
    }

    @Test
    void registrations_in_one_namespace_leave_the_recent_changes_of_another() {
        register("/ns/prod", "PAY", "p-1", "").expect(204);
        for (int i = 0; i < 1_100; i++) {
            node.cancel(node.register("DEV/JOB", "j-" + i));
        }

        assertThat(node.get("/ns/prod/page/changes").text()).contains("p-1").doesNotContain("j-1");
    }

    @Test
    void there_are_at_most_1000_namespaces_and_metrics_name_at_most_100() {
        for (int i = 0; i < RegistryLimits.MAX_NAMESPACES; i++) {
            node.register("N" + i + "/ORDERS", "o-1");
        }

        register("/ns/more", "ORDERS", "o-1", "").expectProblem(503, "1000 namespaces");
        register("/ns/n7", "ORDERS", "o-2", "").expect(204);
        assertThat(node.get("/metrics").text().lines().filter(line -> line.contains("registry_namespace_instances{")))
                .hasSize(101);

        node.delete("/ns/n8/eureka/apps/ORDERS/o-1").expect(200);
        register("/ns/more", "ORDERS", "o-1", "").expect(204);
    }

    @Test
    void a_backup_restores_each_entry_to_its_namespace() throws IOException {
        register("/ns/dev", "DB", "db-1", "?ephemeral=false").expect(204);
        String saved = new String(Gzip.unpack(node.get("/api/v1/raft/entries").body()), StandardCharsets.UTF_8);
        JsonNode entry = JsonText.read(saved.lines().toList().get(1)).findValue("instance");
        node.delete("/ns/dev/api/v1/instances/DB/db-1").expect(200);

        node.post("/api/v1/raft/entries", "{\"entries\":[{\"version\":0,\"instance\":" + entry + "}]}")
                .expect(200);

        assertThat(node.registry.entry(DEV.key("DB", "db-1"))).isNotNull();
        assertThat(ids("/eureka/apps")).isEmpty();
    }

    @Test
    void a_restore_with_a_prefix_changes_no_other_namespace() throws IOException {
        register("/ns/dev", "DB", "db-1", "?ephemeral=false").expect(204);
        String saved = new String(Gzip.unpack(node.get("/api/v1/raft/entries").body()), StandardCharsets.UTF_8);
        JsonNode entry = JsonText.read(saved.lines().toList().get(1)).findValue("instance");
        String body = "{\"entries\":[{\"version\":0,\"instance\":" + entry + "}]}";
        node.delete("/ns/dev/api/v1/instances/DB/db-1").expect(200);

        node.post("/ns/public/api/v1/raft/entries", body).expectProblem(400, "DB/db-1 belongs to the namespace dev");
        node.post("/ns/test/api/v1/raft/entries", body).expectProblem(400, "send only entries of test");
        assertThat(node.registry.size()).isZero();

        node.post("/ns/dev/api/v1/raft/entries", body).expect(200);
        assertThat(node.registry.entry(DEV.key("DB", "db-1"))).isNotNull();
    }
}
