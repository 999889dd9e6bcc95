package io.rollcall.server.protocol.v1;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.InputFormat;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.dialect.Dialect;
import com.networknt.schema.dialect.Dialects;
import com.networknt.schema.keyword.DisallowUnknownKeywordFactory;
import com.networknt.schema.keyword.NonValidationKeyword;
import io.rollcall.server.node.LocalNode;
import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.InstanceBody;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Compares the OpenAPI description of the native API with the answers of the server, in both directions. */
class OpenApiTest {
    private static final String DOCUMENT = "urn:rollcall:openapi";

    /** A misspelled keyword in a schema would check nothing, so unknown keywords are errors. */
    private static final Dialect STRICT = Dialect.builder(Dialects.getDraft202012())
            .keywords(Stream.of("openapi", "info", "servers", "security", "tags", "paths", "components")
                    .map(NonValidationKeyword::new)
                    .toList())
            .unknownKeywordFactory(DisallowUnknownKeywordFactory.getInstance())
            .build();

    @AutoClose
    private final LocalNode node = new LocalNode("fallback=borrower=public");

    private final JsonNode document = node.get("/openapi.json").json();
    private final SchemaRegistry schemas;

    /**
     * One call of an operation.
     *
     * @param body the JSON to send; empty for none
     * @param status the expected status
     */
    private record Call(String method, String template, String path, String body, int status) {
        String operation() {
            return method + " " + template;
        }
    }

    private static final String VALUES = "/api/v1/applications/{app}/values";
    private static final String ONE = "/api/v1/instances/{app}/{id}";

    private static final String RULES = "/api/v1/maintenance";
    private static final String PAPER = InstanceBody.up("PAPER", "p-1").json();
    private static final String LEASED = InstanceBody.up("LEASED", "p-1").json();

    private static final String RESTORED = "{\"entries\":[{\"version\":0,"
            + InstanceBody.up("RESTORED", "r-1").json().substring(1) + "]}";

    private static final List<Call> CALLS = List.of(
            new Call(
                    "POST",
                    "/api/v1/renewals",
                    "/api/v1/renewals",
                    "{\"renewals\":[{\"app\":\"HELD\",\"id\":\"held-1\",\"lastDirtyTimestamp\":0},"
                            + "{\"app\":\"HELD\",\"id\":\"none\"}]}",
                    200),
            new Call("POST", "/api/v1/renewals", "/api/v1/renewals", "{\"renewals\":[{}]}", 400),
            new Call("GET", "/api/v1/applications", "/api/v1/applications", "", 200),
            new Call("GET", "/api/v1/applications/{app}", "/api/v1/applications/HELD", "", 200),
            new Call("GET", "/api/v1/applications/{app}", "/api/v1/applications/%20", "", 400),
            new Call("GET", "/api/v1/applications/{app}", "/api/v1/applications/none", "", 404),
            new Call("GET", "/api/v1/protection", "/api/v1/protection", "", 200),
            new Call("GET", "/api/v1/applications/{app}/outage", "/api/v1/applications/HELD/outage", "", 200),
            new Call("GET", "/api/v1/applications/{app}/outage", "/api/v1/applications/%20/outage", "", 400),
            new Call("GET", "/api/v1/eviction", "/api/v1/eviction", "", 200),
            new Call("GET", "/api/v1/eviction", "/api/v1/eviction?all-namespaces=x", "", 400),
            new Call("POST", "/api/v1/eviction", "/api/v1/eviction", "", 200),
            new Call("GET", "/api/v1/addresses", "/api/v1/addresses", "", 200),
            new Call(
                    "GET",
                    "/api/v1/applications/{app}/peer-history",
                    "/api/v1/applications/HELD/peer-history?id=1",
                    "",
                    200),
            new Call(
                    "GET", "/api/v1/applications/{app}/peer-history", "/api/v1/applications/%20/peer-history", "", 400),
            new Call("GET", "/api/v1/cluster", "/api/v1/cluster", "", 200),
            new Call("GET", "/api/v1/namespaces", "/api/v1/namespaces", "", 200),
            new Call("GET", "/api/v1/identity", "/api/v1/identity", "", 200),
            new Call("GET", "/api/v1/login", "/api/v1/login", "", 404),
            new Call("POST", "/api/v1/login", "/api/v1/login", "{}", 404),
            new Call("GET", "/api/v1/version", "/api/v1/version", "", 200),
            new Call("GET", ONE, "/api/v1/instances/HELD/held-1", "", 200),
            new Call("GET", ONE, "/api/v1/instances/HELD/none?consistent=true", "", 404),
            new Call("PUT", ONE, "/api/v1/instances/PAPER/p-1?ephemeral=false", PAPER, 200),
            new Call("PUT", ONE, "/api/v1/instances/LEASED/p-1", LEASED, 204),
            new Call("PUT", ONE, "/api/v1/instances/PAPER/p-1?ephemeral=true", PAPER, 409),
            new Call("GET", ONE, "/api/v1/instances/PAPER/p-1?consistent=true", "", 200),
            new Call("GET", "/api/v1/applications/{app}", "/api/v1/applications/PAPER", "", 200),
            new Call("PATCH", ONE, "/api/v1/instances/PAPER/p-1", "{\"port\":81}", 200),
            new Call("PATCH", ONE, "/api/v1/instances/LEASED/p-1", "{\"port\":81}", 409),
            new Call("PUT", ONE + "/override", "/api/v1/instances/PAPER/p-1/override?status=DOWN", "", 200),
            new Call("DELETE", ONE + "/override", "/api/v1/instances/PAPER/p-1/override", "", 200),
            new Call("DELETE", ONE + "/override", "/api/v1/instances/LEASED/p-1/override", "", 204),
            new Call("POST", ONE + "/mode", "/api/v1/instances/LEASED/p-1/mode?ephemeral=true", "", 204),
            new Call("POST", ONE + "/mode", "/api/v1/instances/LEASED/none/mode?ephemeral=true", "", 404),
            new Call("POST", ONE + "/drain", "/api/v1/instances/LEASED/p-1/drain", "", 200),
            new Call("POST", ONE + "/drain", "/api/v1/instances/LEASED/none/drain", "", 404),
            new Call("POST", ONE + "/drain", "/api/v1/instances/PAPER/p-1/drain?wait=1h", "", 400),
            new Call("PATCH", VALUES, "/api/v1/applications/LEASED/values", "{\"weight\":2}", 200),
            new Call("PATCH", VALUES, "/api/v1/applications/LEASED/values?id=none", "{\"weight\":2}", 404),
            new Call("PATCH", VALUES, "/api/v1/applications/LEASED/values?where=zone", "{\"weight\":2}", 400),
            new Call("GET", "/api/v1/applications/{app}/history", "/api/v1/applications/PAPER/history", "", 200),
            new Call("GET", "/api/v1/applications/{app}/history", "/api/v1/applications/%20/history", "", 400),
            new Call("GET", "/api/v1/applications/{app}/ranking", "/api/v1/applications/PAPER/ranking", "", 404),
            new Call(
                    "GET",
                    "/api/v1/applications/{app}/ranking",
                    "/ns/borrower/api/v1/applications/PAPER/ranking",
                    "",
                    200),
            new Call("GET", "/api/v1/applications/{app}/callers", "/api/v1/applications/PAPER/callers", "", 200),
            new Call("GET", "/api/v1/applications/{app}/callers", "/api/v1/applications/%20/callers", "", 400),
            new Call("GET", ONE + "/history", "/api/v1/instances/PAPER/p-1/history", "", 200),
            new Call("GET", ONE + "/history", "/api/v1/instances/%20/p-1/history", "", 400),
            new Call("GET", "/api/v1/verdicts", "/api/v1/verdicts", "", 200),
            new Call("GET", "/api/v1/verdicts/trouble", "/api/v1/verdicts/trouble", "", 200),
            new Call("GET", "/api/v1/applications/{app}/verdict", "/api/v1/applications/PAPER/verdict", "", 200),
            new Call("GET", "/api/v1/applications/{app}/verdict", "/api/v1/applications/NONE/verdict", "", 404),
            new Call("GET", "/api/v1/watch", "/api/v1/watch?wait=60s", "", 200),
            new Call("GET", "/api/v1/watch", "/api/v1/watch?since=none", "", 400),
            new Call("POST", "/api/v1/watch/confirm", "/api/v1/watch/confirm?receipt=" + new UUID(1, 2), "", 204),
            new Call("POST", "/api/v1/watch/confirm", "/api/v1/watch/confirm?receipt=none", "", 400),
            new Call("GET", "/api/v1/watch/applications", "/api/v1/watch/applications?names=a&all-names=true", "", 200),
            new Call("GET", "/api/v1/watch/applications", "/api/v1/watch/applications?apps=a", "", 400),
            new Call("DELETE", ONE, "/api/v1/instances/PAPER/p-1?ephemeral=true", "", 409),
            new Call("DELETE", ONE, "/api/v1/instances/PAPER/p-1", "", 200),
            new Call("DELETE", ONE, "/api/v1/instances/LEASED/p-1", "", 204),
            new Call("GET", "/api/v1/instances", "/api/v1/instances", "", 200),
            new Call("GET", "/api/v1/instances", "/api/v1/instances?after=x", "", 400),
            new Call("GET", "/api/v1/hosts", "/api/v1/hosts", "", 200),
            new Call("GET", "/api/v1/instances", "/api/v1/instances?where=host=none", "", 200),
            new Call("GET", RULES + "/on", RULES + "/on?app=held", "", 412),
            new Call("POST", RULES + "/on", RULES + "/on?app=held&take-last=true&wait=0s", "", 429),
            new Call("GET", RULES, RULES, "", 200),
            new Call("GET", "/api/v1/applications/{app}", "/api/v1/applications/HELD", "", 200),
            new Call("POST", RULES + "/off", RULES + "/off?app=held&force=true", "", 200),
            new Call("POST", "/api/v1/applications/{app}/retire", "/api/v1/applications/LEASED/retire", "", 200),
            new Call("POST", "/api/v1/applications/{app}/retire", "/api/v1/applications/NONE/retire", "", 404),
            new Call("GET", "/api/v1/raft", "/api/v1/raft", "", 200),
            new Call("POST", "/api/v1/raft/members", "/api/v1/raft/members?member=b@127.0.0.1:1", "", 409),
            new Call("POST", "/api/v1/raft/members", "/api/v1/raft/members?member=b", "", 400),
            new Call("DELETE", "/api/v1/raft/members/{name}", "/api/v1/raft/members/b", "", 409),
            new Call("POST", "/api/v1/raft/leader", "/api/v1/raft/leader?name=b", "", 409),
            new Call("POST", "/api/v1/raft/snapshot", "/api/v1/raft/snapshot", "", 200),
            new Call("GET", "/api/v1/raft/entries", "/api/v1/raft/entries?consistent=true", "", 200),
            new Call("POST", "/api/v1/raft/entries", "/api/v1/raft/entries", RESTORED, 200),
            new Call("POST", "/api/v1/raft/entries", "/api/v1/raft/entries", "{\"entries\":[{}]}", 400),
            new Call("GET", "/health/live", "/health/live", "", 200),
            new Call("GET", "/health/ready", "/health/ready", "", 200),
            new Call("GET", "/health", "/health", "", 200),
            new Call("GET", "/actuator/health", "/actuator/health", "", 200),
            new Call("GET", "/actuator/health/readiness", "/actuator/health/readiness", "", 200),
            new Call("GET", "/actuator/health/liveness", "/actuator/health/liveness", "", 200),
            new Call("GET", "/metrics", "/metrics", "", 200),
            new Call("GET", "/openapi.json", "/openapi.json", "", 200));

    OpenApiTest() {
        document.findParents("properties").forEach(OpenApiTest::allowNoMore);
        String text = document.toString();
        schemas = SchemaRegistry.withDialect(STRICT, builder -> builder.schemas(Map.of(DOCUMENT, text)));
    }

    /** The published description leaves room for later fields. A test must notice a field that it lacks. */
    private static void allowNoMore(JsonNode schema) {
        if (schema.path("properties").isObject() && !schema.has("additionalProperties")) {
            ((ObjectNode) schema).put("additionalProperties", false);
        }
    }

    @Test
    void each_operation_of_the_description_is_called() {
        assertThat(CALLS.stream().map(Call::operation).toList()).containsAll(describedOperations());
    }

    @Test
    void each_answer_matches_the_description() {
        for (boolean holding : new boolean[] {false, true}) {
            if (holding) {
                node.cluster = ClusterReports.broken();
                node.holdTen();
            } else {
                node.register("HELD", "held-1");
            }
            for (Call call : CALLS) {
                HttpAnswer answer = node.send(
                        call.method,
                        call.path,
                        call.body,
                        "Content-Type",
                        "application/json",
                        "Accept",
                        call.path.startsWith("/api/v1/watch") ? "application/json" : "*/*");

                assertThat(answer.status()).as("%s %s", call.method, call.path).isEqualTo(call.status);
                requireDescribed(call, answer);
            }
        }
    }

    @Test
    void the_instances_held_for_a_silent_node_are_described() {
        SilentPeer.fallSilent(node, Duration.ofSeconds(100), "a-1");
        HttpAnswer answer = node.get("/api/v1/protection");

        assertThat(answer.text()).contains("silentNodes");
        requireDescribed(new Call("GET", "/api/v1/protection", "/api/v1/protection", "", 200), answer);
    }

    @Test
    void the_answer_of_a_node_that_is_not_ready_is_described() {
        node.state.synced(false);

        for (String path : List.of("/health/ready", "/health", "/actuator/health", "/actuator/health/readiness")) {
            requireDescribed(new Call("GET", path, path, "", 503), node.get(path));
        }
    }

    @Test
    void the_server_accepts_exactly_the_requests_that_the_description_allows() {
        String pointer = "/paths/~1api~1v1~1renewals/post/requestBody/content/application~1json/schema";
        for (Call call : CALLS) {
            if (call.path.equals("/api/v1/renewals")) {
                assertThat(wrong(pointer, call.body).isEmpty()).isEqualTo(call.status == 200);
            }
        }
        assertThat(wrong(pointer, "{\"renewals\":[],\"more\":1}")).isNotEmpty();
    }

    @Test
    void the_comparison_detects_a_wrong_answer() {
        assertThat(wrong("/components/schemas/Protection", "{\"active\":\"yes\"}"))
                .isNotEmpty();
    }

    @Test
    void the_description_has_exactly_the_native_methods_of_the_resources() {
        Set<String> served = node.routeLabels().stream()
                .filter(label -> label.matches("(GET|PUT|POST|PATCH|DELETE) /(api|health|actuator|metrics|openapi).*"))
                .collect(Collectors.toCollection(TreeSet::new));

        assertThat(served).isNotEmpty().containsExactlyInAnyOrderElementsOf(describedOperations());
    }

    private Set<String> describedOperations() {
        Set<String> described = new TreeSet<>();
        document.path("paths")
                .properties()
                .forEach(path -> path.getValue().fieldNames().forEachRemaining(verb -> {
                    // The parameters that all operations of a path share are a sibling of the operations.
                    if (!verb.equals("parameters")) {
                        described.add(verb.toUpperCase(Locale.ROOT) + " " + path.getKey());
                    }
                }));
        return described;
    }

    private void requireDescribed(Call call, HttpAnswer answer) {
        String pointer = "/paths/" + escaped(call.template) + "/" + call.method.toLowerCase(Locale.ROOT) + "/responses/"
                + answer.status();
        assertThat(document.at(pointer).isMissingNode()).as(pointer).isFalse();
        @Nullable JsonNode shared = document.at(pointer).get("$ref");
        if (shared != null) {
            pointer = shared.asText().substring(1);
        }
        JsonNode content = document.at(pointer + "/content");
        if (content.isMissingNode()) {
            assertThat(answer.text()).as(call.operation()).isEmpty();
            return;
        }
        String type = answer.header("Content-Type");
        assertThat(content.has(type))
                .as("%s answers %s", call.operation(), type)
                .isTrue();
        if (!type.contains("json")) {
            return;
        }
        assertThat(wrong(pointer + "/content/" + escaped(type) + "/schema", answer.text()))
                .as("%s answers %s", call.operation(), answer.text())
                .isEmpty();
    }

    private List<com.networknt.schema.Error> wrong(String pointer, String json) {
        assertThat(document.at(pointer).isMissingNode()).as(pointer).isFalse();
        return schemas.getSchema(SchemaLocation.of(DOCUMENT + "#" + pointer)).validate(json, InputFormat.JSON);
    }

    private static String escaped(String step) {
        return step.replace("~", "~0").replace("/", "~1");
    }
}
