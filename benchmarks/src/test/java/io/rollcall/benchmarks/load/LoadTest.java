package io.rollcall.benchmarks.load;

import static io.rollcall.testkit.Eventually.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.testkit.HttpConnection;
import io.rollcall.testkit.JdkServer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class LoadTest {
    private final List<JdkServer> servers = new ArrayList<>();

    /** Starts a server that answers with this status and counts its requests. */
    private int server(int status, AtomicInteger asked) throws IOException {
        JdkServer server = new JdkServer(exchange -> {
            asked.incrementAndGet();
            byte[] body = "some words".getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(status, body.length);
            exchange.getResponseBody().write(body);
        });
        servers.add(server);
        return server.port();
    }

    @AfterEach
    void end() {
        servers.forEach(JdkServer::close);
    }

    private static LoadRequest get(String name) {
        return new LoadRequest(name, HttpConnection.get("/"), 200);
    }

    @Test
    void each_server_gets_the_same_number_of_requests() throws IOException {
        List<AtomicInteger> asked = List.of(new AtomicInteger(), new AtomicInteger(), new AtomicInteger());
        List<Integer> ports = new ArrayList<>();
        for (AtomicInteger counter : asked) {
            ports.add(server(200, counter));
        }

        try (Load load = new Load(ports, 1, Protocol.HTTP, () -> get("read")).timeout(PATIENCE)) {
            load.some(30);
        }

        assertThat(asked).allSatisfy(counter -> assertThat(counter).hasValue(10));
    }

    @Test
    void a_fixed_rate_records_the_latency_of_each_request() throws IOException {
        AtomicInteger asked = new AtomicInteger();
        int port = server(200, asked);

        Load.Result result;
        try (Load load = new Load(port, 2, () -> get("read")).timeout(PATIENCE)) {
            result = load.atRate(30e6, Duration.ofNanos(1_000));
        }

        assertThat(result.requests()).isEqualTo(30);
        assertThat(asked).hasValue(30);
        assertThat(result.latency().getTotalCount()).isEqualTo(30);
    }

    @Test
    void an_unexpected_status_ends_the_load() throws IOException {
        int port = server(503, new AtomicInteger());

        try (Load load = new Load(port, 1, () -> get("read")).timeout(PATIENCE)) {
            assertThatThrownBy(() -> load.some(1))
                    .isInstanceOfSatisfying(
                            UnexpectedAnswerException.class,
                            wrong -> assertThat(wrong.status()).isEqualTo(503))
                    .hasMessageContainingAll("read", "503");
        }
    }
}
