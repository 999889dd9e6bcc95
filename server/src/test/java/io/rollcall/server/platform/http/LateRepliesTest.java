package io.rollcall.server.platform.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.server.node.LocalNode;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.HttpConnection;
import io.rollcall.testkit.InstanceBody;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests requests in the fast lane that are answered only after their command is committed. */
@Tag("system")
class LateRepliesTest {
    private static final String APP = "/eureka/apps/DB";

    @AutoClose
    private final LocalNode node = new LocalNode("shutdown.grace=5m", "workers=1", "limits.queue=40");

    private static byte[] registration(String id) {
        return HttpConnection.post(
                APP,
                "",
                InstanceBody.of(LocalNode.instance("DB", id).withMetadata(Map.of("rollcall.ephemeral", "false")))
                        .json());
    }

    private void awaitProposed(long count) {
        Eventually.until(() -> node.store.status().counts().proposed() == count);
    }

    @Test
    void pipelined_requests_are_answered_in_order_and_other_connections_meanwhile() throws IOException {
        node.register("ORDERS", "o-1");
        CompletableFuture<Void> committed = node.store.holdAnswers();
        try (HttpConnection waiting = new HttpConnection(node.port());
                HttpConnection other = new HttpConnection(node.port())) {
            waiting.send(registration("db-1"));
            awaitProposed(1);
            waiting.send("DELETE " + APP + "/db-1 HTTP/1.1\r\nHost: h\r\n\r\n"
                    + "PUT /eureka/apps/ORDERS/o-1 HTTP/1.1\r\nHost: h\r\n\r\nGET / HTTP/1.1\r\n\r\n");
            for (int i = 0; i < 10; i++) {
                other.ask(HttpConnection.put("/eureka/apps/ORDERS/o-1")).expect(200);
                other.ask(HttpConnection.get("/api/v1/version")).expect(200);
            }
            assertThat(waiting.hasInput()).isFalse();
            assertThat(node.registry.registered(new InstanceKey("DB", "db-1"))).isNull();

            committed.complete(null);

            waiting.read().expect(204);
            waiting.read().expect(200);
            waiting.read().expect(200);
            waiting.read().expect(400);
        }
        assertThat(node.registry.registered(new InstanceKey("DB", "db-1"))).isNull();
        assertThat(node.plainRegistrations()).isEqualTo(1);
        assertThat(node.plainCancels()).isEqualTo(1);
    }

    @Test
    void too_many_waiting_requests_are_refused() throws IOException {
        CompletableFuture<Void> committed = node.store.holdAnswers();
        List<HttpConnection> waiting = new ArrayList<>();
        for (int i = 0; i < 40; i++) {
            HttpConnection connection = new HttpConnection(node.port());
            waiting.add(connection);
            connection.send(registration("db-" + i));
        }
        awaitProposed(40);

        HttpAnswer refused = HttpConnection.exchange(node.port(), registration("more"));
        refused.expectProblem(503, "too many requests are waiting");
        assertThat(refused.header("Retry-After")).isEqualTo("1");
        assertThat(node.store.status().counts().proposed()).isEqualTo(40);

        committed.complete(null);
        for (HttpConnection connection : waiting) {
            connection.read().expect(204);
            connection.close();
        }
        HttpConnection.exchange(node.port(), registration("more")).expect(204);
    }

    @Test
    void a_client_that_disconnects_while_it_waits_does_no_harm() throws IOException {
        for (int i = 0; i < 100; i++) {
            CompletableFuture<Void> committed = node.store.holdAnswers();
            try (HttpConnection connection = new HttpConnection(node.port())) {
                connection.socket().setSoLinger(i % 2 == 0, 0);
                connection.send(registration("db-" + i));
                awaitProposed(i + 1);
            }
            committed.complete(null);
        }
        // This exceeds the limit of waiting requests, so each earlier request must have released its place.
        HttpConnection.exchange(node.port(), registration("more")).expect(204);
        assertThat(node.entries.size()).isEqualTo(101);
    }

    @Test
    void a_node_waits_for_late_answers_before_it_stops() throws Exception {
        CompletableFuture<Void> committed = node.store.holdAnswers();
        try (HttpConnection connection = new HttpConnection(node.port())) {
            connection.send(registration("db-1"));
            awaitProposed(1);

            Future<?> ended = NodeStop.beginAndExpectToWait(node);
            committed.complete(null);

            connection.read().expect(204);
            ended.get();
        }
    }
}
