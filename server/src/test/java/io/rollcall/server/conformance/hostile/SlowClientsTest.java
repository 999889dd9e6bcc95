package io.rollcall.server.conformance.hostile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeout;

import io.rollcall.server.node.LocalNode;
import io.rollcall.server.protocol.metrics.ScrapedPage;
import io.rollcall.testkit.BackgroundTasks;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.HttpConnection;
import io.rollcall.testkit.InstanceBody;
import io.rollcall.testkit.RawRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class SlowClientsTest {
    private static final int DOCUMENT_KIB = 32;
    private static final int BATCH_KIB = 64;
    private static final byte[] ENDLESS_HEAD = RawRequest.utf8("GET /eureka/apps HTTP/1.1\r\nHost: a\r\nX: ");
    private static final RawRequest CHUNKED =
            BadRequest.post("application/json").header("Transfer-Encoding", "chunked");

    private LocalNode node = start("5m");
    private final List<HttpConnection> slow = new ArrayList<>();
    private final BackgroundTasks clock = new BackgroundTasks(1);

    private static LocalNode start(String bodyTime) {
        LocalNode started = new LocalNode(
                "workers=4",
                "cache-mib=0",
                "shutdown.grace=5m",
                "limits.body-time=" + bodyTime,
                "limits.document-kib=" + DOCUMENT_KIB,
                "limits.batch-kib=" + BATCH_KIB);
        started.register("KEPT", "kept-1");
        return started;
    }

    /** Replaces the node by one whose time limit a test can reach. */
    private void limitTime() {
        node.close();
        node = start("1s");
    }

    /** Connections that slow clients left must not delay the stop for the grace period. */
    @AfterEach
    void stop() throws IOException {
        clock.close();
        for (HttpConnection connection : slow) {
            connection.close();
        }
        assertTimeout(Eventually.PATIENCE, node::close);
    }

    private HttpConnection open(int receiveBuffer) throws IOException {
        HttpConnection connection = new HttpConnection(node.port(), receiveBuffer);
        slow.add(connection);
        return connection;
    }

    /** Opens connections that each send these bytes. */
    private List<HttpConnection> send(int count, byte[] bytes) throws IOException {
        for (int i = 0; i < count; i++) {
            open(0).trySending(bytes);
        }
        return List.copyOf(slow.subList(slow.size() - count, slow.size()));
    }

    private static RawRequest announced(int length) {
        return BadRequest.post("application/json").header("Content-Length", Integer.toString(length));
    }

    /** Sends renewals, reads and registrations on one connection. */
    private void quickRequests(int count) throws IOException {
        byte[] registration = RawRequest.json("POST", "/eureka/apps/QUICK", InstanceBody.up("QUICK", "quick"))
                .bytes();
        try (HttpConnection quick = new HttpConnection(node.port())) {
            for (int i = 0; i < count; i++) {
                quick.ask(RawRequest.of("PUT", BadRequest.KEPT).bytes()).expect(200);
                quick.ask(RawRequest.of("GET", BadRequest.KEPT).bytes()).expect(200);
                quick.ask(registration).expect(204);
            }
        }
    }

    /** Sends one byte every 50 ms on all connections that are open now, until the test ends. */
    private void dribble() {
        List<HttpConnection> dribbling = List.copyOf(slow);
        clock.every(Duration.ofMillis(50), Duration.ZERO, () -> dribbling.forEach(each -> each.trySending((byte) 'x')));
    }

    @Tag("system")
    @Test
    void incomplete_heads_and_bodies_do_not_delay_other_clients() throws IOException {
        send(20, announced(10_000).bytes());
        send(20, ENDLESS_HEAD);
        dribble();
        quickRequests(70);
        for (HttpConnection connection : slow) {
            assertThat(connection.hasInput()).isFalse();
        }
    }

    @Tag("system")
    @Test
    void bodies_that_stop_are_answered_408_and_endless_heads_are_cut_off() throws IOException {
        // All three kinds wait for the same time limit together.
        limitTime();
        List<HttpConnection> heads = send(20, ENDLESS_HEAD);
        dribble();
        for (String begun : List.of("", "5", "5;name=")) {
            send(1, CHUNKED.bytes()).get(0).trySending(RawRequest.utf8(begun));
        }
        send(20, announced(10_000).bytes());

        for (HttpConnection connection : slow) {
            if (!heads.contains(connection)) {
                connection.read().expectProblem(408, "1000 ms");
            }
            assertThat(connection.rest()).isEmpty();
        }
        Eventually.until(
                () -> ScrapedPage.of(node).sum("registry_limit_hits_total", "limit", "body-time") == slow.size());
    }

    /** The node must write the answer within the limit too, or the next byte closes the connection. */
    @Test
    @Tag("system")
    void a_body_that_comes_too_slowly_is_answered_408() throws IOException {
        limitTime();
        HttpConnection connection = send(1, announced(10_000).bytes()).get(0);
        dribble();

        connection.read().expectProblem(408, "1000 ms");
        assertThat(connection.rest()).isEmpty();
    }

    @Test
    @Tag("system")
    void a_slow_head_within_its_time_limit_does_not_affect_the_connection() throws IOException {
        limitTime();
        HttpConnection connection = open(0);
        for (int i = 0; i < 2; i++) {
            for (byte b : RawRequest.of("GET", BadRequest.KEPT).bytes()) {
                connection.send(new byte[] {b});
            }
            connection.read().expect(200);
        }
        // The node closes a head that began later, so the time limit of the slow heads has passed too.
        HttpConnection later = open(0);
        later.send("GET /");
        assertThat(later.rest()).isEmpty();

        connection.ask(RawRequest.of("GET", BadRequest.KEPT).bytes()).expect(200);
    }

    @Test
    void an_endless_body_is_rejected_at_the_size_limit() throws Exception {
        HttpConnection connection = open(0);
        connection.trySending(CHUNKED.bytes());
        AtomicInteger sent = new AtomicInteger();
        Thread endless = new Thread(() -> {
            byte[] chunk = RawRequest.utf8("400\r\n" + " ".repeat(1_024) + "\r\n");
            try {
                for (int i = 0; i < 100_000; i++) {
                    connection.send(chunk);
                    sent.incrementAndGet();
                }
            } catch (IOException ended) {
                // expected
            }
        });
        endless.start();

        connection.read().expect(413);
        connection.rest();
        endless.join();
        // The size limit, the data that the node discards so that the client can read the answer, and the kernel's
        // buffers.
        assertThat(sent.get()).isLessThan(DOCUMENT_KIB + BATCH_KIB + 16 * 1_024);
    }

    @Tag("system")
    @Test
    void clients_that_never_read_do_not_delay_others() throws IOException {
        for (int i = 0; i < 60; i++) {
            node.register(
                    LocalNode.instance("LARGE", "large-" + i).withMoreMetadata(Map.of("text", "x".repeat(30_000))));
        }
        for (String accept : List.of("application/json", "application/xml")) {
            for (String path : List.of("/eureka/apps", "/eureka/apps/LARGE", "/eureka/apps/delta")) {
                for (int i = 0; i < 3; i++) {
                    HttpConnection connection = open(4_096);
                    byte[] request =
                            RawRequest.of("GET", path).header("Accept", accept).bytes();
                    connection.trySending(request);
                    connection.trySending(request);
                    connection.trySending(request);
                }
            }
        }
        for (HttpConnection connection : slow) {
            Eventually.until(connection::hasInput);
        }

        quickRequests(20);
        // A client that starts to read late still gets the complete answer.
        HttpAnswer late = slow.get(slow.size() - 1).read();
        assertThat(late.status()).isEqualTo(200);
        assertThat(late.text()).endsWith("</applications>");
    }

    @Test
    void a_client_that_closes_its_sending_side_gets_its_answer() throws IOException {
        HttpConnection connection = open(0);
        connection.trySending(RawRequest.of("GET", BadRequest.KEPT).bytes());
        connection.socket().shutdownOutput();

        connection.read().expect(200);
        assertThat(connection.rest()).isEmpty();
    }

    @Test
    void a_connection_whose_client_stops_sending_within_a_request_is_closed() throws IOException {
        for (RawRequest cut : List.of(
                announced(100).framed(RawRequest.utf8("{")),
                RawRequest.of("POST", BadRequest.APP)
                        .header("Transfer-Encoding", "chunked")
                        .framed(RawRequest.utf8("5\r\nab")),
                RawRequest.line("GET /eureka/app"))) {
            HttpConnection connection = open(0);
            connection.trySending(cut.bytes());
            connection.socket().shutdownOutput();
            connection.rest();
        }
    }

    @Test
    void a_body_with_an_invalid_second_chunk_is_answered_400() throws IOException {
        HttpConnection connection = open(0);
        connection.trySending(CHUNKED.framed(RawRequest.utf8("1\r\n{\r\n")).bytes());
        // This answer shows that the node has also read the first chunk.
        quickRequests(1);
        connection.trySending(RawRequest.utf8("xyz\r\n"));

        connection.read().expect(400);
        assertThat(connection.rest()).isEmpty();
    }

    @Tag("system")
    @Test
    void idle_connections_do_not_delay_other_clients() throws IOException {
        for (int i = 0; i < 200; i++) {
            open(0);
        }

        quickRequests(20);
    }
}
