package io.rollcall.server.system.ephemeral;

import com.sun.net.httpserver.HttpServer;
import io.rollcall.client.ClientSettings;
import io.rollcall.client.RegistryClient;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.Port;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** An instance of a service: a small HTTP server, and the client that registers it. */
final class DeployedShop implements AutoCloseable {
    private final HttpServer http;
    private final AtomicInteger calls = new AtomicInteger();
    private final InstanceKey key;
    final RegistryClient client;

    /** Starts the server and then registers it. */
    DeployedShop(String app, String id, List<String> servers) {
        try {
            http = HttpServer.create(Ports.loopback(0), 50);
        } catch (IOException taken) {
            throw new UncheckedIOException(taken);
        }
        http.createContext("/", exchange -> {
            calls.incrementAndGet();
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        http.start();
        Instance instance = Instance.of(
                app, id, "localhost", "127.0.0.1", new Port(http.getAddress().getPort(), true));
        key = instance.key();
        ClientSettings.Builder settings =
                ClientSettings.builder().instance(instance).withoutLookUp();
        servers.forEach(settings::server);
        client = RegistryClient.start(settings.build());
        client.awaitReady(Eventually.PATIENCE);
    }

    InstanceKey key() {
        return key;
    }

    /** The number of calls so far. */
    int calls() {
        return calls.get();
    }

    /** Stops the server, so that further calls fail. */
    void stopServing() {
        http.stop(0);
    }

    @Override
    public void close() {
        client.close();
        stopServing();
    }
}
