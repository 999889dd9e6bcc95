package io.rollcall.server.conformance.hostile;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.node.LocalNode;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpConnection;
import io.rollcall.testkit.InstanceBody;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node sees the same requests and headers in a stream of bytes as a proxy in front of it does. */
@ParameterizedClass(name = "fast lane: {0}")
@ValueSource(booleans = {true, false})
class OneReadingTest {
    private static final String CANCEL = "DELETE /eureka/apps/A/stays HTTP/1.1\r\nHost: x\r\n\r\n";
    private static final String POST = "POST /eureka/apps/A HTTP/1.1\r\nHost: x\r\nContent-Type: application/json\r\n";
    private static final String DOCUMENT = InstanceBody.up("A", "other").json();

    /** A chunked body up to its trailers. */
    private static final String CHUNKS = Integer.toHexString(DOCUMENT.length()) + "\r\n" + DOCUMENT + "\r\n0\r\n";

    /** The nodes with and without the fast lane, which all tests share. */
    private static final Map<Boolean, LocalNode> NODES = new HashMap<>();

    private final LocalNode node;

    @AutoClose
    private final HttpConnection connection;

    OneReadingTest(boolean lane) throws IOException {
        node = NODES.computeIfAbsent(lane, OneReadingTest::start);
        connection = new HttpConnection(node.port());
    }

    private static LocalNode start(boolean lane) {
        LocalNode started = LocalNode.of(Map.of("shutdown.grace", "5m"), lane);
        started.register("A", "stays");
        return started;
    }

    /** A node ends all requests that it has begun before it stops. */
    @AfterAll
    static void no_hidden_cancel_has_run() {
        NODES.values().forEach(LocalNode::close);
        assertThat(NODES.values()).allMatch(stopped -> stopped.find("A", "stays") != null);
        NODES.clear();
    }

    @Test
    void a_length_followed_by_a_transfer_encoding_is_refused() throws IOException {
        String body = CHUNKS + "\r\n" + CANCEL;

        connection
                .ask(POST + "Content-Length: " + body.length() + "\r\nTransfer-Encoding: chunked\r\n\r\n" + body)
                .expectProblem(400, "not both");
        assertThat(connection.rest()).isEmpty();
    }

    @Test
    void the_body_of_a_method_that_has_none_is_refused() throws IOException {
        connection
                .ask("TRACE / HTTP/1.1\r\nHost: x\r\nContent-Length: " + CANCEL.length() + "\r\n\r\n" + CANCEL)
                .expectProblem(400, "has no body");
        assertThat(connection.rest()).isEmpty();
    }

    @Test
    void trailers_do_not_become_headers_however_the_request_is_split() throws IOException {
        String request = POST + "Transfer-Encoding: Chunked\r\n\r\n" + CHUNKS
                + "X-Replication: true\r\nContent-Length: 5\r\nConnection: close\r\n\r\n";

        connection.send(request + request);
        connection.read().expect(204);
        connection.read().expect(204);
        for (int i = 0; i < request.length(); i++) {
            connection.send(request.substring(i, i + 1));
        }
        connection.read().expect(204);

        assertThat(node.json("/api/v1/instances/A/other/history").findValuesAsText("by"))
                .isNotEmpty()
                .noneMatch(author -> author.contains("Eureka"));
    }

    /** The connection stays open until the client has read the answer. */
    @Test
    void nothing_runs_behind_a_closing_request_whose_answer_is_still_unread() throws IOException {
        node.register(LocalNode.instance("LARGE", "l-1").withMoreMetadata(Map.of("text", "x".repeat(200_000))));
        try (HttpConnection slow = new HttpConnection(node.port(), 4_096)) {
            slow.send("GET /eureka/apps/LARGE HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n" + CANCEL);
            Eventually.until(slow::hasInput);
            node.get("/eureka/apps/LARGE").expect(200);

            slow.read().expect(200);
            assertThat(slow.rest()).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "PUT /eureka/apps/A/stays HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n",
                "PUT /eureka/apps/A/stays HTTP/1.1\r\nHost: x\r\nConnection: TE, Close\r\n\r\n",
                "PUT /eureka/apps/A/stays HTTP/1.1\r\nHost: x\r\nConnection: keep-alive\r\nConnection: close\r\n\r\n",
                "PUT /eureka/apps/A/stays HTTP/1.0\r\n\r\n",
                "PUT /eureka/apps/A/stays HTTP/1.1\r\nHost: x\r\nOrigin: http://foreign.test\r\n\r\n",
                "GET /eureka/apps/A HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n",
                "GET /eureka/../apps HTTP/1.1\r\nHost: x\r\n\r\n",
                POST + "Content-Length: 2\r\n\r\n{]"
            })
    void nothing_runs_behind_a_request_that_closes_the_connection(String closing) throws IOException {
        assertThat(connection.ask(closing + CANCEL).header("Connection")).isEqualTo("close");
        assertThat(connection.rest()).isEmpty();
    }
}
