package io.rollcall.server.hostile;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.node.RunningNode;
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
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class SlowClientsTest {
    private static final Duration BODY_TIME = Duration.ofSeconds(1);
    private static final int DOCUMENT_KIB = 32;
    private static final int BATCH_KIB = 64;

    private final RunningNode node = new RunningNode(
            "workers=4",
            "shutdown.grace=30s",
            "limits.body-time=" + BODY_TIME.toMillis() + "ms",
            "limits.document-kib=" + DOCUMENT_KIB,
            "limits.batch-kib=" + BATCH_KIB);
    private final List<HttpConnection> slow = new ArrayList<>();
    private final BackgroundTasks clock = new BackgroundTasks(1);

    @BeforeEach
    void start() {
        register("KEPT", "kept-1", "");
    }

    /**
     * Stops the node and checks that connections left by slow clients do not delay that until the end of the grace
     * period.
     */
    @AfterEach
    void stop() throws IOException {
        clock.close();
        for (HttpConnection connection : slow) {
            connection.close();
        }
        long begin = System.nanoTime();
        node.close();
        assertThat(Duration.ofNanos(System.nanoTime() - begin)).isLessThan(Duration.ofSeconds(10));
    }

    private void register(String app, String id, String metadata) {
        InstanceBody body = InstanceBody.up(app, id).with("metadata", Map.of("text", metadata));
        node.post("/eureka/apps/" + app, body).expect(204);
    }

    private HttpConnection open(int receiveBuffer) throws IOException {
        HttpConnection connection = new HttpConnection(node.port(), receiveBuffer);
        slow.add(connection);
        return connection;
    }

    private static RawRequest announced(int length) {
        return BadRequest.post("application/json").header("Content-Length", Integer.toString(length));
    }

    /** Sends renewals, reads and registrations on one connection and returns the time that they took. */
    private Duration quickRequests(int count) throws IOException {
        byte[] registration = RawRequest.json("POST", "/eureka/apps/QUICK", InstanceBody.up("QUICK", "quick"))
                .bytes();
        long begin = System.nanoTime();
        try (HttpConnection quick = new HttpConnection(node.port())) {
            for (int i = 0; i < count; i++) {
                quick.ask(RawRequest.of("PUT", BadRequest.KEPT).bytes()).expect(200);
                quick.ask(RawRequest.of("GET", BadRequest.KEPT).bytes()).expect(200);
                quick.ask(registration).expect(204);
            }
        }
        return Duration.ofNanos(System.nanoTime() - begin);
    }

    /** Sends one byte every 50 ms on all slow connections until the test ends. */
    private void dribble(int value) {
        clock.every(
                Duration.ofMillis(50),
                Duration.ZERO,
                () -> slow.forEach(connection -> connection.trySending((byte) value)));
    }

    @Test
    void bodies_sent_byte_by_byte_are_answered_408_and_do_not_delay_other_clients() throws IOException {
        for (int i = 0; i < 20; i++) {
            open(0).trySending(announced(10_000).bytes());
        }
        dribble(' ');
        assertThat(quickRequests(70)).isLessThan(Duration.ofSeconds(10));

        for (HttpConnection connection : slow) {
            connection.read().expectProblem(408, "1000 ms");
            assertThat(connection.rest()).isEmpty();
        }
    }

    @Test
    void a_chunked_body_whose_first_chunk_never_comes_is_answered_408() throws IOException {
        byte[] head = BadRequest.post("application/json")
                .header("Transfer-Encoding", "chunked")
                .bytes();
        for (String begun : List.of("", "5", "5;name=")) {
            HttpConnection connection = open(0);
            connection.trySending(head);
            connection.trySending(RawRequest.utf8(begun));

            assertThat(connection.read().status()).as(begun).isEqualTo(408);
        }
    }

    @Test
    void connections_with_endless_heads_are_closed_and_do_not_delay_other_clients() throws IOException {
        for (int i = 0; i < 20; i++) {
            open(0).trySending(RawRequest.utf8("GET /eureka/apps HTTP/1.1\r\nHost: a\r\nX: "));
        }
        dribble('x');
        assertThat(quickRequests(10)).isLessThan(Duration.ofSeconds(10));

        for (HttpConnection connection : slow) {
            assertThat(connection.rest()).isEmpty();
        }
        Eventually.until(
                () -> ScrapedPage.of(node).sum("registry_limit_hits_total", "limit", "body-time") == slow.size());
    }

    @Test
    void a_slow_head_within_its_time_limit_does_not_affect_the_connection() throws IOException {
        HttpConnection connection = open(0);
        for (int i = 0; i < 2; i++) {
            for (byte b : RawRequest.of("GET", BadRequest.KEPT).bytes()) {
                connection.send(new byte[] {b});
            }
            connection.read().expect(200);
        }
        long begin = System.nanoTime();
        Eventually.until(
                () -> System.nanoTime() - begin > BODY_TIME.plusSeconds(1).toNanos());

        connection.ask(RawRequest.of("GET", BadRequest.KEPT).bytes()).expect(200);
    }

    @Test
    void an_endless_body_is_rejected_at_the_size_limit() throws Exception {
        HttpConnection connection = open(0);
        connection.trySending(BadRequest.post("application/json")
                .header("Transfer-Encoding", "chunked")
                .bytes());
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

    @Test
    void clients_that_never_read_do_not_delay_others() throws IOException {
        for (int i = 0; i < 60; i++) {
            register("LARGE", "large-" + i, "x".repeat(30_000));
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

        assertThat(quickRequests(20)).isLessThan(Duration.ofSeconds(10));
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
        connection.trySending(BadRequest.post("application/json")
                .header("Transfer-Encoding", "chunked")
                .framed(RawRequest.utf8("1\r\n{\r\n"))
                .bytes());
        // This answer shows that the node has also read the first chunk.
        quickRequests(1);
        connection.trySending(RawRequest.utf8("xyz\r\n"));

        connection.read().expect(400);
        assertThat(connection.rest()).isEmpty();
    }

    @Test
    void idle_connections_do_not_delay_other_clients() throws IOException {
        for (int i = 0; i < 200; i++) {
            open(0);
        }

        assertThat(quickRequests(20)).isLessThan(Duration.ofSeconds(10));
    }
}
