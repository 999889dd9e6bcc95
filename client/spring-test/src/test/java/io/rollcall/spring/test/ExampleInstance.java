package io.rollcall.spring.test;

import com.sun.net.httpserver.HttpServer;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.Port;
import io.rollcall.testkit.JsonText;
import io.rollcall.testkit.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A service that gives each request the same kind of answer. */
final class ExampleInstance implements AutoCloseable {
    private final HttpServer server;
    private final AtomicInteger requests = new AtomicInteger();
    private volatile String lastBody = "";

    private ExampleInstance(int status, @Nullable Supplier<String> json) {
        this(Ports.free(), status, json);
    }

    /**
     * @param status 0 reads each request and closes the connection
     * @param json null answers with the port
     */
    private ExampleInstance(int port, int status, @Nullable Supplier<String> json) {
        try {
            server = HttpServer.create(Ports.loopback(port), 0);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
        server.createContext("/", exchange -> {
            lastBody = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            requests.incrementAndGet();
            if (status > 0) {
                byte[] body = (json == null ? String.valueOf(port()) : json.get()).getBytes(StandardCharsets.UTF_8);
                exchange.getResponseHeaders().set("Content-Type", json == null ? "text/plain" : "application/json");
                exchange.sendResponseHeaders(status, body.length);
                exchange.getResponseBody().write(body);
            }
            exchange.close();
        });
        server.start();
    }

    static ExampleInstance answering() {
        return new ExampleInstance(200, null);
    }

    static ExampleInstance answeringAt(int port) {
        return new ExampleInstance(port, 200, null);
    }

    static ExampleInstance unavailable() {
        return new ExampleInstance(503, null);
    }

    static ExampleInstance failing() {
        return new ExampleInstance(0, null);
    }

    /** Answers like the server of Spring Cloud Config, with the current content of the map. */
    static ExampleInstance configServer(Map<String, String> properties) {
        return new ExampleInstance(
                200,
                () -> JsonText.write(Map.of(
                        "name", "any",
                        "profiles", List.of("default"),
                        "propertySources", List.of(Map.of("name", "test", "source", properties)))));
    }

    Instance inZone(String service, String zone) {
        return Instance.of(service, service + "-" + port(), "localhost", "127.0.0.1", new Port(port(), true))
                .withMetadata(Map.of("zone", zone));
    }

    String lastBody() {
        return lastBody;
    }

    int port() {
        return server.getAddress().getPort();
    }

    int requests() {
        return requests.get();
    }

    /** Refuses connections from now on, as after the end of its process. */
    void kill() {
        server.stop(0);
    }

    @Override
    public void close() {
        kill();
    }
}
