package io.rollcall.server.platform.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.node.LocalNode;
import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.InstanceBody;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a node before its first synchronization, and one that has stepped back. */
@Tag("system")
class NotReadyTest {
    private static final String RENEWAL = "{\"renewals\":[{\"app\":\"SHOP\",\"id\":\"shop-1\"}]}";

    @AutoClose
    private final LocalNode node = new LocalNode().trustingEurekaServers();

    private static void assertRetry(HttpAnswer answer, String words) {
        answer.expectProblem(503, words);
        assertThat(answer.header("Retry-After")).isEqualTo("2");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/eureka/apps",
                "/eureka/apps/",
                "/eureka/v2/apps/delta",
                "/v2/apps/SHOP",
                "/eureka/apps/SHOP/shop-1",
                "/eureka/vips/shop",
                "/eureka/v2/svips/shop",
                "/eureka/instances/shop-1",
                "/api/v1/applications",
                "/api/v1/applications/SHOP",
                "/api/v1/instances/SHOP/shop-1"
            })
    void reads_of_instances_are_answered_503_until_the_node_is_synchronized(String path) {
        node.register("SHOP", "shop-1");
        node.state.mayBeRead(false);

        assertRetry(node.get(path), "ask another");
        node.send("HEAD", path, "").expect(503);

        node.state.mayBeRead(true);
        assertThat(node.get(path).status()).isIn(200, 404);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/eureka/apps", "/eureka/v2/apps/delta", "/ns/dev/eureka/apps/SHOP", "/eureka/vips/shop"})
    void the_refusal_of_a_eureka_list_is_a_problem_document_that_does_not_decode_as_a_list(String path) {
        node.state.mayBeRead(false);

        HttpAnswer answer = node.getJson(path).expect(503);

        assertRetry(answer, "ask another");
        assertThat(answer.json().path("applications").asText()).isEqualTo("unavailable");
        assertThat(answer.json().path("application").asText()).isEqualTo("unavailable");
        assertThat(node.getJson("/api/v1/applications").expect(503).json().has("applications"))
                .isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"/", "/page.js", "/health/live", "/eureka/status", "/api/v1/version", "/openapi.json"})
    void routes_without_instances_are_answered_before_the_synchronization(String path) {
        node.state.mayBeRead(false);

        node.get(path).expect(200);
    }

    @Test
    void before_the_first_synchronization_writes_succeed_and_renewals_of_unknown_leases_must_be_retried() {
        node.register("SHOP", "shop-1");
        node.replica.peering().synced(false);
        node.state.mayBeRead(false);

        node.put("/eureka/apps/SHOP/shop-1").expect(200);
        node.delete("/eureka/apps/SHOP/shop-1").expect(200);
        assertRetry(node.put("/eureka/apps/SHOP/unknown"), "still learning");
        assertThat(node.post("/api/v1/renewals", RENEWAL.replace("shop-1", "unknown"))
                        .text())
                .isEqualTo("{\"results\":[{\"status\":503}]}");

        node.replica.peering().synced(true);
        node.put("/eureka/apps/SHOP/unknown").expect(404);
    }

    @Test
    void before_the_first_synchronization_an_unknown_instance_in_a_eureka_batch_is_answered_503() {
        node.replica.peering().synced(false);

        HttpAnswer answer = node.post(
                "/eureka/peerreplication/batch",
                "{\"replicationList\":[{\"appName\":\"SHOP\",\"id\":\"unknown\",\"lastDirtyTimestamp\":1,"
                        + "\"action\":\"Heartbeat\"}]}");

        assertThat(answer.text()).isEqualTo("{\"responseList\":[{\"statusCode\":503}]}");
    }

    @Test
    void a_node_whose_name_is_in_use_by_a_newer_process_refuses_all_writes_with_the_reason() {
        node.register("SHOP", "shop-1");
        node.fence();

        String words = "another process is named 'steered'";
        String one = "/eureka/apps/SHOP/shop-1";
        assertRetry(node.post("/eureka/apps/SHOP", InstanceBody.up("SHOP", "shop-2")), words);
        assertRetry(node.put(one), words);
        assertRetry(node.delete(one), words);
        assertRetry(node.put(one + "/status?value=DOWN"), words);
        assertRetry(node.delete(one + "/status"), words);
        assertRetry(node.put(one + "/metadata?a=b"), words);
    }
}
