package io.rollcall.server.hostile;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.node.LocalNode;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.HttpConnection;
import io.rollcall.testkit.HttpTarget;
import io.rollcall.testkit.InstanceBody;
import io.rollcall.testkit.RawRequest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class OverloadTest {
    /** Closed after the test. */
    private final List<HttpConnection> many = new ArrayList<>();

    @AfterEach
    void disconnect() throws IOException {
        for (HttpConnection connection : many) {
            connection.close();
        }
    }

    /** Opens connections that send all but the last byte of a request. */
    private void sendIncomplete(int port, RawRequest request, int times) throws IOException {
        byte[] bytes = request.bytes();
        for (int i = 0; i < times; i++) {
            HttpConnection connection = new HttpConnection(port);
            many.add(connection);
            // Connections without an answered request have a small budget, and are closed without an answer beyond it.
            connection.ask(HttpConnection.get("/api/v1/version")).expect(200);
            connection.trySending(Arrays.copyOf(bytes, bytes.length - 1));
        }
    }

    private static HttpAnswer register(HttpTarget node, String id) throws IOException {
        return node.post(BadRequest.APP, InstanceBody.up("KEPT", id));
    }

    private static void assertOverloaded(HttpAnswer answer) {
        answer.expectProblem(503);
        assertThat(answer.header("Retry-After")).isEqualTo("1");
    }

    @Test
    void requests_are_answered_503_if_the_queue_is_full_and_renewals_continue() throws IOException {
        String items = (BadRequest.item("Heartbeat", "") + ",").repeat(9_999) + BadRequest.item("Heartbeat", "");
        RawRequest batch = RawRequest.json("POST", BadRequest.BATCH, "{\"replicationList\":[" + items + "]}");
        try (LocalNode node = new LocalNode("workers=1", "limits.queue=2", "limits.body-time=5m")) {
            register(node, "kept-1").expect(204);
            sendIncomplete(node.port(), batch, 30);

            for (HttpConnection connection : many) {
                connection.send(new byte[] {(byte) '}'});
            }
            for (int i = 0; i < 20; i++) {
                node.put(BadRequest.KEPT).expect(200);
            }

            int refused = 0;
            for (HttpConnection connection : many) {
                HttpAnswer answer = connection.read();
                assertThat(answer.status()).isIn(200, 503);
                if (answer.status() == 503) {
                    refused++;
                    assertOverloaded(answer);
                }
            }
            assertThat(refused).isBetween(1, 29);

            // The overload has ended, and the node works normally again.
            node.get(BadRequest.KEPT).expect(200);
        }
    }

    @Test
    void incomplete_large_bodies_leave_room_for_small_ones_and_release_theirs_at_the_end() throws IOException {
        InstanceBody body = InstanceBody.up("KEPT", "large").with("metadata", Map.of("text", "x".repeat(120_000)));
        RawRequest large = RawRequest.json("POST", BadRequest.APP, body);
        try (LocalNode node = LocalNode.withHeap(64 << 20, "limits.document-kib=256", "limits.body-time=60s")) {
            // Bodies may use 4.8 MiB of this heap. That is enough for 44 of these, which each need 112 KiB more than a
            // small one.
            sendIncomplete(node.port(), large, 56);
            List<HttpConnection> refused = new ArrayList<>();
            Eventually.until(() -> {
                for (HttpConnection connection : many) {
                    if (connection.hasInput() && !refused.contains(connection)) {
                        refused.add(connection);
                    }
                }
                return refused.size() >= 12;
            });
            for (HttpConnection connection : refused) {
                assertOverloaded(connection.read());
            }
            register(node, "kept-1").expect(204);

            disconnect();
            for (int i = 0; i < 100; i++) {
                Eventually.until(() -> large.sendTo(node).status() == 204);
            }
        }
    }

    @Test
    void a_full_registry_rejects_new_instances_and_keeps_existing_ones() throws IOException {
        try (LocalNode node = new LocalNode("limits.instances=2")) {
            register(node, "kept-1").expect(204);
            register(node, "kept-2").expect(204);

            HttpAnswer refused = register(node, "kept-3").expectProblem(503, "limits.instances");
            assertThat(refused.header("Retry-After")).isEqualTo("30");
            node.put("/eureka/apps/KEPT/kept-3").expect(404);
            assertThat(node.get("/api/v1/cluster").json().at("/counters/refused.full"))
                    .hasToString("1");

            register(node, "kept-1").expect(204);
            node.put(BadRequest.KEPT).expect(200);
            node.put(BadRequest.KEPT + "/status?value=OUT_OF_SERVICE").expect(200);

            node.delete("/eureka/apps/KEPT/kept-2").expect(200);
            register(node, "kept-3").expect(204);
        }
    }
}
