package io.rollcall.server.system.proxies;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpServer;
import io.rollcall.server.registry.routing.Backends;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.HttpTarget;
import io.rollcall.testkit.InstanceBody;
import io.rollcall.testkit.Ports;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;

/** An instance of the application ORDERS, which answers each call with its id. */
final class Backend implements AutoCloseable {

    final String id;

    /** While this is false, each call gets 500. */
    volatile boolean isReady = true;

    private final HttpServer server;

    Backend(String id) throws IOException {
        this(id, 0);
    }

    Backend(String id, int port) throws IOException {
        this(id, Ports.loopback(port));
    }

    Backend(String id, InetSocketAddress address) throws IOException {
        this.id = id;
        server = HttpServer.create(address, 128);
        server.createContext("/", exchange -> {
            byte[] body = id.getBytes(StandardCharsets.UTF_8);
            // The JDK's server closes idle connections, which would race with a proxy that reuses them.
            exchange.getResponseHeaders().set("Connection", "close");
            exchange.sendResponseHeaders(isReady ? 200 : 500, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.start();
    }

    int port() {
        return server.getAddress().getPort();
    }

    void registerAt(HttpTarget node) {
        registerAt(node, "127.0.0.1", "traefik.enable=true");
    }

    void registerAt(HttpTarget node, String host, String... metadata) {
        InstanceBody body = InstanceBody.of(Backends.at("ORDERS", id, host, port(), metadata));
        assertThat(node.putJson(path(), body)).matches(HttpAnswer::isGood);
    }

    /**
     * Repeats the drain until it is complete, and returns the time that the polling callers still need. The node must
     * count the proxies, which all call from one address.
     */
    Duration drainAt(HttpTarget node) {
        AtomicReference<JsonNode> last = new AtomicReference<>();
        Eventually.asserted(() -> {
            JsonNode answer =
                    node.post(path() + "/drain?wait=1s", "").expect(200).json();
            assertThat(answer.required("complete").asBoolean()).as("%s", answer).isTrue();
            assertThat(answer.required("pollers").asInt()).isPositive();
            last.set(answer);
        });
        return Duration.ofMillis(
                Objects.requireNonNull(last.get()).required("slowestPollMillis").asLong());
    }

    void cancelAt(HttpTarget node) {
        assertThat(node.delete(path())).matches(HttpAnswer::isGood);
    }

    private String path() {
        return "/api/v1/instances/ORDERS/" + id;
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
