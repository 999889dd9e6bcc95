package io.rollcall.server.protocol.consul;

import static io.rollcall.server.registry.routing.Backends.at;
import static io.rollcall.server.registry.routing.Backends.in;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.feature.Finding;
import io.rollcall.server.node.Features;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.http.AccessList;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpAnswer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Access, and the states of a node. */
class ConsulFeatureTest {

    private static final String TOKEN = "X-Consul-Token";
    private static final String SHOP = "/v1/health/service/shop";
    private static final List<String> READS = List.of(
            "/v1/catalog/services",
            "/v1/catalog/nodes",
            "/v1/health/state/any",
            "/v1/health/state/passing",
            SHOP,
            "/v1/catalog/service/shop",
            "/v1/health/checks/shop");

    @TempDir
    Path folder = Path.of(".");

    private static List<Integer> statuses(LocalNode node, String query, String... headers) {
        return READS.stream()
                .map(path -> node.get(path + query, headers).status())
                .toList();
    }

    @Test
    void the_routes_exist_only_if_the_catalog_is_on() {
        try (LocalNode node = new LocalNode()) {
            assertThat(statuses(node, "")).containsOnly(404);
        }
    }

    @Test
    void a_node_that_is_not_synchronized_answers_503() {
        try (LocalNode node = CatalogTest.start()) {
            node.state.mayBeRead(false);

            assertThat(statuses(node, "")).containsOnly(503);
            node.get("/v1/status/leader").expect(503);
        }
    }

    @Test
    void after_a_restart_lists_and_unknown_names_get_503_until_the_grace_is_over() {
        String[] settings = {"data-dir=" + folder, "proxies.restart-grace=90s"};
        try (LocalNode first = CatalogTest.start(settings)) {
            assertThat(statuses(first, "")).containsOnly(200);
        }
        try (LocalNode node = CatalogTest.start(settings)) {
            node.get(SHOP).expectProblem(503, "restarted", "proxies.restart-grace");
            assertThat(statuses(node, "")).containsOnly(503);
            node.register(at("SHOP", "a", "10.0.0.1", 80));
            node.pass(Duration.ofSeconds(89));
            assertThat(statuses(node, "")).containsExactly(503, 503, 503, 503, 200, 200, 200);

            node.pass(Duration.ofSeconds(1));
            assertThat(statuses(node, "")).containsOnly(200);
            assertThat(node.get("/v1/health/service/nobody").text()).isEqualTo("[]");
        }
    }

    @Test
    void a_secured_node_takes_the_token_from_a_header_or_a_parameter_and_only_on_these_routes() {
        AccessList access = new AccessList(folder).add("proxy", "read");
        String secret = AccessList.secret("proxy");
        try (LocalNode node = CatalogTest.start("access.file=" + access.path())) {
            assertThat(statuses(node, "", TOKEN, secret)).containsOnly(200);
            assertThat(statuses(node, "", "Authorization", AccessList.basic("proxy")))
                    .containsOnly(200);
            assertThat(statuses(node, "")).containsOnly(401);
            assertThat(statuses(node, "", TOKEN, "wrong")).containsOnly(401);
            assertThat(statuses(node, "?stale&token=" + secret.replace("-", "%2D")))
                    .containsOnly(200);
            for (String wrong : List.of("?token=wrong", "?token=", "?mytoken=" + secret)) {
                assertThat(statuses(node, wrong)).containsOnly(401);
            }
            for (String path : List.of("/v1/agent/self", "/v1/status/peers", "/v1/catalog/datacenters")) {
                node.get(path).expectProblem(401, TOKEN);
                node.get(path, TOKEN, secret).expect(200);
            }
            node.get("/v1/kv/key").expect(401);
            node.get("/v1/status/leader").expect(200);
            node.get("/eureka/apps", TOKEN, secret).expect(401);
            node.get("/eureka/apps?token=" + secret).expect(401);
            node.get("/api/v1/applications?token=" + secret).expect(401);
        }
    }

    @Test
    void an_identity_reads_only_its_namespaces() {
        AccessList access = new AccessList(folder).add("team", "read@dev").add("proxy", "read");
        try (LocalNode node = CatalogTest.start("access.file=" + access.path())) {
            node.register(in("dev", at("SHOP", "a", "10.0.0.1", 80)));
            String team = AccessList.secret("team");

            assertThat(statuses(node, "?ns=dev", TOKEN, team)).containsOnly(200);
            assertThat(statuses(node, "", TOKEN, team)).containsOnly(403);
            assertThat(statuses(node, "?ns=test", TOKEN, team)).containsOnly(403);
            assertThat(statuses(node, "?ns=dev", TOKEN, AccessList.secret("proxy")))
                    .containsOnly(403);
            assertThat(statuses(node, "?token=" + team, "X-Consul-Namespace", "dev"))
                    .containsOnly(200);
            assertThat(statuses(node, "?token=" + team, "X-Consul-Namespace", "test"))
                    .containsOnly(403);
            node.get("/v1/agent/self?ns=dev", TOKEN, team).expect(200);
        }
    }

    @Test
    void a_waiting_request_gets_no_instances_after_its_secret_was_removed() {
        AccessList access = new AccessList(folder).add("proxy", "read").add("ops", "admin");
        String secret = AccessList.secret("proxy");
        try (LocalNode node = CatalogTest.start("access.file=" + access.path())) {
            String blocking = SHOP + "?index=" + node.get(SHOP, TOKEN, secret).header("X-Consul-Index");
            CompletableFuture<HttpAnswer> answer = CompletableFuture.supplyAsync(
                    () -> node.get(blocking, TOKEN, secret), task -> new Thread(task).start());
            Eventually.until(() -> node.get("/metrics", "Authorization", AccessList.basic("ops"))
                    .text()
                    .contains("registry_consul_blocking_queries 1"));

            access.remove("proxy");
            node.time.passUntil(() -> node.get(SHOP, TOKEN, secret).status() == 401);
            node.register(at("SHOP", "a", "10.0.0.1", 80));
            node.pass(Duration.ofSeconds(1));

            answer.join().expect(401);
        }
    }

    @Test
    void doctor_warns_of_traefik_routes_and_of_a_node_without_room_for_blocking_queries() {
        List<Finding> found =
                new ConsulFeature().examine(Features.config(Map.of("consul.enabled", "true", "limits.watchers", "0")));

        assertThat(found).extracting(Finding::result).containsExactly(Finding.Result.NOTE, Finding.Result.PROBLEM);
        assertThat(found.get(0).what()).contains("whoever may register");
        assertThat(found.get(1).change()).isEqualTo("limits.watchers: 20000");
    }
}
