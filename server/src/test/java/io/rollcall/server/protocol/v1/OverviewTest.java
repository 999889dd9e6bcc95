package io.rollcall.server.protocol.v1;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.Port;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.release.Commit;
import io.rollcall.server.registry.Caller;
import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.JsonText;
import java.time.Duration;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the native API for applications, self-preservation and the version of the node. */
class OverviewTest {
    @AutoClose
    private final LocalNode node = new LocalNode();

    private JsonNode read(String path) {
        HttpAnswer answer = node.get(path).expect(200);
        assertThat(answer.header("Content-Type")).isEqualTo("application/json");
        return answer.json();
    }

    @Test
    void an_application_lists_the_status_the_lease_and_the_metadata_of_its_instances() {
        node.register(LocalNode.instance("ORDERS", "o-1")
                .withMetadata(Map.of("zone", "a"))
                .withSecurePort(new Port(8_443, true)));
        node.pass(Duration.ofSeconds(25));

        JsonNode told = read("/api/v1/applications/orders");

        assertThat(told).isEqualTo(JsonText.read("""
                {"name":"ORDERS","instances":[{"id":"o-1","status":"UP","overriddenStatus":null,
                "hostName":"o-1.example","ipAddr":"10.0.0.1","port":8080,"securePort":8443,
                "mode":"ephemeral","registeredAt":"2026-03-01T12:00:00Z",
                "renewedSecondsAgo":25,"leaseSecondsLeft":65,"vouchedBy":null,"health":null, "checkProblem": null,"held":false,"skipped":false, "remembered": false,"onlyThroughEureka":false,"metadata":{"zone":"a"}}]}"""));
    }

    @Test
    void an_override_is_listed_beside_the_effective_status() {
        node.override(node.register("ORDERS", "o-1"), InstanceStatus.OUT_OF_SERVICE);

        JsonNode instance = read("/api/v1/applications/ORDERS").at("/instances/0");

        assertThat(instance.path("status").asText()).isEqualTo("OUT_OF_SERVICE");
        assertThat(instance.path("overriddenStatus").asText()).isEqualTo("OUT_OF_SERVICE");
    }

    @Test
    void a_disabled_port_is_null() {
        node.register(LocalNode.instance("ORDERS", "o-1"));

        assertThat(read("/api/v1/applications/ORDERS")
                        .at("/instances/0/securePort")
                        .isNull())
                .isTrue();
    }

    @Test
    void an_application_without_instances_is_answered_404_with_a_problem() {
        node.get("/api/v1/applications/none").expectProblem(404, "NONE");
    }

    @Test
    void names_with_special_characters_of_json_are_returned_unchanged() {
        String id = "a\"b\\c<script>&\u2028";
        node.register(LocalNode.instance("ORDERS", id).withMetadata(Map.of("k\"", "v\\")));

        JsonNode instance = read("/api/v1/applications/ORDERS").at("/instances/0");

        assertThat(instance.path("id").asText()).isEqualTo(id);
        assertThat(instance.path("metadata").path("k\"").asText()).isEqualTo("v\\");
    }

    @Test
    void the_protection_report_has_the_held_instances_the_start_and_the_reason() {
        node.register("ORDERS", "o-1");
        node.holdTen();

        JsonNode told = read("/api/v1/protection");

        assertThat(told.path("active").asBoolean()).isTrue();
        assertThat(told.path("since").asText()).startsWith("2026-03-01T12:01:");
        assertThat(told.path("reason").asText()).contains("11 of 11 leases");
        assertThat(told.path("held")).hasSize(11);
        JsonNode held = read("/api/v1/applications/HELD").at("/instances/0");
        assertThat(held.path("held").asBoolean()).isTrue();
        assertThat(held.path("leaseSecondsLeft").asInt(-1)).isZero();
    }

    @Test
    void an_instance_that_is_listed_only_because_its_node_is_silent_is_held() {
        SilentPeer.fallSilent(node, Duration.ofSeconds(80), "a-1");
        assertThat(read("/api/v1/applications/AWAY").at("/instances/0/held").asBoolean())
                .isFalse();

        node.pass(Duration.ofSeconds(20));

        assertThat(read("/api/v1/applications/AWAY").at("/instances/0/held").asBoolean())
                .isTrue();
    }

    @Test
    void an_operator_can_release_the_held_instances_and_renewed_ones_stay() {
        node.holdTen();
        node.registry.renew(LocalNode.instance("HELD", "held-3").key(), OptionalLong.empty(), null, Caller.NODE);

        HttpAnswer answer = node.post("/api/v1/eviction", "");
        node.pass(Duration.ofSeconds(1));

        assertThat(answer.status()).isEqualTo(200);
        assertThat(read("/api/v1/applications/HELD").path("instances")).hasSize(1);
        assertThat(read("/api/v1/protection")).isEqualTo(JsonText.read("""
                {"active":false,"since":null,"reason":null,"held":[]}"""));
    }

    @Test
    void a_node_that_is_not_ready_answers_503_and_is_still_alive() {
        node.state.synced(false);

        HttpAnswer answer = node.get("/health/ready").expectProblem(503, "the first sync has not ended");
        assertThat(answer.header("Retry-After")).isEqualTo("2");
        node.get("/health/live").expect(200);
        node.state.synced(true);
        assertThat(node.get("/health/ready").text()).isEqualTo("{\"status\":\"UP\"}");
    }

    @Test
    void the_version_route_also_returns_the_commit_and_the_version_of_java() {
        JsonNode told = read("/api/v1/version");

        assertThat(told.path("version").asText()).isNotBlank();
        assertThat(told.get("commit").textValue())
                .isEqualTo(Commit.OF_THIS_BUILD.map(Commit::id).orElse(null));
        assertThat(told.get("commitDate").textValue())
                .isEqualTo(Commit.OF_THIS_BUILD.map(Commit::date).orElse(null));
        assertThat(told.path("java").asText()).isEqualTo(Runtime.version().toString());
        assertThat(told.path("node").asText()).isEqualTo("steered");
    }

    /** These requests change nothing, so they share a node. */
    @Nested
    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    class Refused {
        @ParameterizedTest
        @ValueSource(
                strings = {"/api", "/api/", "/api/v1", "/api/v1/nothing", "/api/v2/applications", "/api/v1/version/x"})
        void an_unknown_path_is_answered_404_with_a_problem(String path) {
            node.get(path).expectProblem(404);
        }

        @ParameterizedTest
        @CsvSource({
            "POST,/api/v1/applications,GET",
            "PUT,/api/v1/version,GET",
            "GET,/api/v1/renewals,POST",
            "DELETE,/api/v1/protection,GET",
            "DELETE,/health/live,GET",
            "POST,/,GET",
            "PUT,/openapi.json,GET"
        })
        void a_wrong_method_is_answered_405_with_the_allowed_ones(String method, String path, String right) {
            HttpAnswer answer = node.send(method, path, "").expectProblem(405);

            assertThat(answer.header("Allow")).contains(right);
        }
    }
}
