package io.rollcall.server.conformance.hostile;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.server.node.LocalNode;
import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.HttpConnection;
import io.rollcall.testkit.RawRequest;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class BadInputTest {
    @AutoClose
    private final LocalNode node = new LocalNode().trustingEurekaServers();

    @AutoClose
    private final HttpConnection reader;

    BadInputTest() throws IOException {
        for (String id : List.of("kept-1", "kept-2")) {
            BadRequest.register(id).sendTo(node).expect(204);
        }
        reader = new HttpConnection(node.port());
        reader.ask(HttpConnection.get("/health/live")).expect(200);
    }

    static Stream<BadRequest> bad() {
        return Stream.of(BadTargets.all(), BadHeads.all(), BadBodies.all(), BadBatches.all())
                .flatMap(rows -> rows);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("bad")
    void a_bad_request_is_rejected_with_a_problem_document_and_changes_nothing(BadRequest bad) throws IOException {
        String before = registry();

        try (HttpConnection connection = new HttpConnection(node.port())) {
            connection.trySending(bad.request().bytes());
            HttpAnswer answer = connection.read();

            assertThat(answer.status()).as("%s answered %s", bad, answer).isEqualTo(bad.status());
            assertProblem(bad, answer);
            if (answer.status() == 405) {
                assertThat(answer.header("allow")).isNotEmpty();
            }
            if (bad.ends()) {
                assertThat(answer.header("connection")).isEqualTo("close");
                assertThat(connection.rest()).as("a second answer to %s", bad).isEmpty();
            }
        }

        assertThat(registry()).isEqualTo(before);
    }

    private static void assertProblem(BadRequest bad, HttpAnswer answer) throws IOException {
        JsonNode problem = answer.json();
        // Only a refused Eureka registration or renewal has this member, and the plain type.
        boolean hasError = problem.has("error");
        assertThat(answer.header("content-type"))
                .as("%s answered %s", bad, answer)
                .isEqualTo(hasError ? "application/json" : "application/problem+json");
        List<String> members = List.of("type", "title", "status", "code", "detail", "error");
        assertThat(problem.fieldNames()).toIterable().containsExactlyElementsOf(members.subList(0, hasError ? 6 : 5));
        assertThat(problem.get("status").asInt()).isEqualTo(answer.status());
        assertThat(problem.get("title").asText()).isNotBlank();
        assertThat(problem.get("detail").asText())
                .isNotBlank()
                .hasSizeLessThan(400)
                .doesNotContainPattern("\\p{Cntrl}|\\p{Cs}")
                .doesNotContain(
                        "Exception", "io.rollcall", "com.fasterxml", "com.ctc", "org.glass", "StreamRead", "Source:");
    }

    /** Returns the full list without renewal times. */
    private String registry() throws IOException {
        return reader.ask(HttpConnection.get("/eureka/apps"))
                .expect(200)
                .text()
                .replaceAll("\"lastRenewalTimestamp\":\\d+", "");
    }

    @Test
    void an_invalid_batch_item_fails_alone_and_changes_nothing() throws IOException {
        String before = registry();
        Map<String, Integer> items = BadBatches.items();
        String batch = BadRequest.batchOf(String.join(",", items.keySet()));
        String results = items.values().stream()
                .map(status -> "{\"statusCode\":" + status + "}")
                .collect(Collectors.joining(","));

        HttpAnswer answer = RawRequest.json("POST", BadRequest.BATCH, batch).sendTo(node);

        assertThat(answer.text()).isEqualTo("{\"responseList\":[" + results + "]}");
        assertThat(registry()).isEqualTo(before);
    }

    @Test
    void unknown_instances_and_applications_are_answered_404_without_a_body() throws IOException {
        for (String[] operation : BadRequest.operationsOn("nobody%3A8080")) {
            boolean isList = operation[1].contains("vips/");
            if (!operation[0].equals("POST") && !isList) {
                HttpAnswer answer = RawRequest.of(operation[0], operation[1]).sendTo(node);
                assertThat(answer.status()).as(operation[1]).isEqualTo(404);
                assertThat(answer.text()).isEmpty();
                assertThat(answer.header("content-length")).isEqualTo("0");
            }
        }
    }

    @Test
    void unusual_but_valid_requests_are_answered() throws IOException {
        List<RawRequest> unusual = List.of(
                RawRequest.of("GET", "http://elsewhere:1/eureka/apps/KEPT"),
                RawRequest.of("GET", "HTTP://[::1]:80/eureka/apps/KEPT"),
                RawRequest.line("GET /eureka/apps/KEPT HTTP/1.0"),
                RawRequest.line("GET /eureka/apps/KEPT HTTP/1.1").header("Host", "eureka_server:8761"),
                RawRequest.line("GET /eureka/apps/KEPT HTTP/1.1").header("host", "[fe80::1%25eth0]:8761"),
                RawRequest.line("GET /eureka/apps/KEPT HTTP/1.1").header("Host", "a.b."),
                RawRequest.of("GET", "/eureka/apps/KEPT").header("Accept", "*/*;q=0.1"),
                RawRequest.of("GET", "/eureka/apps/%4bEPT").body(RawRequest.utf8("{}")),
                RawRequest.json("PUT", BadRequest.KEPT, "{}"),
                RawRequest.of("PUT", BadRequest.KEPT).chunked(RawRequest.utf8("{}")),
                RawRequest.of("PUT", BadRequest.KEPT).body(new byte[0]),
                RawRequest.of("GET", "/eureka/apps/").raw("X: a\r\n b\r\n"));

        for (RawRequest request : unusual) {
            assertThat(request.sendTo(node).status()).as(request.toString()).isEqualTo(200);
        }
    }
}
