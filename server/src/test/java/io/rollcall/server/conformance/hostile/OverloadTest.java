package io.rollcall.server.conformance.hostile;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.http.workers.WorkerPool;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.HttpConnection;
import io.rollcall.testkit.HttpTarget;
import io.rollcall.testkit.InstanceBody;
import io.rollcall.testkit.RawRequest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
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

    /** Waits until {@code count} connections have an answer, which must be a refusal, and returns them. */
    private Set<HttpConnection> awaitRefusals(int count) throws IOException {
        Set<HttpConnection> refused = new HashSet<>();
        Eventually.until(() -> {
            for (HttpConnection connection : many) {
                if (connection.hasInput()) {
                    refused.add(connection);
                }
            }
            return refused.size() >= count;
        });
        for (HttpConnection connection : refused) {
            assertThat(connection.read().expectProblem(503).header("Retry-After"))
                    .isEqualTo("1");
        }
        return refused;
    }

    @Test
    void requests_are_answered_503_if_the_queue_is_full_and_renewals_continue() throws IOException {
        String items = BadRequest.batchOf(BadRequest.item("Heartbeat", ""));
        CompletableFuture<Void> released = new CompletableFuture<>();
        try (LocalNode node = new LocalNode().trustingEurekaServers()) {
            register(node, "kept-1").expect(204);
            // Batches have two threads, and a queue for 16.
            for (int i = 0; i < 2; i++) {
                node.node.http().workers().executor(WorkerPool.BATCHES).execute(released::join);
            }
            for (int i = 0; i < 30; i++) {
                many.add(new HttpConnection(node.port()));
                many.get(i).send(HttpConnection.post(BadRequest.BATCH, "", items));
            }

            Set<HttpConnection> refused = awaitRefusals(14);
            for (int i = 0; i < 20; i++) {
                node.put(BadRequest.KEPT).expect(200);
            }

            released.complete(null);
            for (HttpConnection connection : many) {
                if (!refused.contains(connection)) {
                    connection.read().expect(200);
                }
            }

            // The overload has ended, and the node works normally again.
            node.get(BadRequest.KEPT).expect(200);
        }
    }

    @Test
    void incomplete_large_bodies_leave_room_for_small_ones_and_release_theirs_at_the_end() throws IOException {
        InstanceBody body = InstanceBody.up("KEPT", "large").with("metadata", Map.of("text", "x".repeat(120_000)));
        RawRequest large = RawRequest.json("POST", BadRequest.APP, body);
        try (LocalNode node = LocalNode.withHeap(64 << 20, "limits.document-kib=256")) {
            // Bodies may use 4.8 MiB of this heap. That is enough for 44 of these, which each need 112 KiB more than a
            // small one.
            sendIncomplete(node.port(), large, 56);
            awaitRefusals(12);
            register(node, "kept-1").expect(204);

            disconnect();
            for (int i = 0; i < 56; i++) {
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
