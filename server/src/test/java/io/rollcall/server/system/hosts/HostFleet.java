package io.rollcall.server.system.hosts;

import com.sun.net.httpserver.HttpServer;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.LeaseTerms;
import io.rollcall.client.model.Port;
import io.rollcall.client.model.Vips;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpConnection;
import io.rollcall.testkit.InstanceBody;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Many instances in one process. Each answers calls with its application's name, and renews with Eureka's default
 * intervals in every registry. They begin at different nodes, and try the next node after the time-out that the manual
 * advises.
 */
public final class HostFleet {
    /** The application whose clients close their connection after each request. All others keep it, as Spring does. */
    static final String UNCONNECTED = "unconnected";

    private static final int TIME_OUT_MILLIS = 2_000;
    private static final Duration INTERVAL = Duration.ofSeconds(LeaseTerms.DEFAULT.renewalSeconds());

    private final Instance instance;
    private final byte[] registration;

    private HostFleet(Instance instance) {
        this.instance = instance;
        registration = HttpConnection.post(
                "/eureka/apps/" + instance.app(), "", InstanceBody.of(instance).json());
    }

    /** Takes the host's address, the registries' addresses with commas between, and {@code APP:PORT} of each instance. */
    public static void main(String[] arguments) throws IOException {
        List<String> instances = List.of(arguments).subList(2, arguments.length);
        for (String word : instances) {
            String[] parts = word.split(":", -1);
            String app = parts[0];
            int port = Integer.parseInt(parts[1]);
            Instance instance = Instance.of(
                            app, word + "-" + arguments[0], arguments[0], arguments[0], new Port(port, true))
                    .withVips(new Vips(app, app))
                    .withLease(LeaseTerms.DEFAULT);
            HostFleet client = new HostFleet(instance);
            serve(app, port);
            for (int registry : List.of(HostNetwork.HTTP_PORT, ComparedRegistries.EUREKA_PORT)) {
                List<InetSocketAddress> nodes = Stream.of(arguments[1].split(",", -1))
                        .map(address -> new InetSocketAddress(address, registry))
                        .collect(Collectors.toCollection(ArrayList::new));
                Collections.rotate(nodes, port);
                new Thread(() -> client.keepRegistered(nodes)).start();
            }
            Eventually.pass(INTERVAL.dividedBy(instances.size()));
        }
    }

    /** Waits while the port is in use, so that an instance can take it at once from a killed one. */
    private static void serve(String app, int port) throws IOException {
        HttpServer server = HttpServer.create();
        byte[] name = app.getBytes(StandardCharsets.UTF_8);
        server.createContext("/", exchange -> {
            exchange.getResponseHeaders().set("Connection", "close");
            exchange.sendResponseHeaders(200, name.length);
            exchange.getResponseBody().write(name);
            exchange.close();
        });
        while (true) {
            try {
                server.bind(new InetSocketAddress(port), 50);
                server.start();
                return;
            } catch (BindException inUse) {
                Eventually.pass(Duration.ofMillis(100));
            }
        }
    }

    private void keepRegistered(List<InetSocketAddress> nodes) {
        while (true) {
            try {
                renewOnOneConnection(nodes.get(0));
                Eventually.pass(INTERVAL);
            } catch (IOException failed) {
                Collections.rotate(nodes, 1);
                Eventually.pass(Duration.ofMillis(100));
            }
        }
    }

    private void renewOnOneConnection(InetSocketAddress node) throws IOException {
        try (Socket socket = new Socket()) {
            socket.connect(node, TIME_OUT_MILLIS);
            HttpConnection connection = new HttpConnection(socket);
            socket.setSoTimeout(TIME_OUT_MILLIS);
            renew(connection);
            while (!instance.app().equalsIgnoreCase(UNCONNECTED)) {
                Eventually.pass(INTERVAL);
                renew(connection);
            }
        }
    }

    private void renew(HttpConnection connection) throws IOException {
        if (!connection
                .ask(HttpConnection.put("/eureka/apps/" + instance.key()))
                .isGood()) {
            connection.ask(registration).expect(204, "a registration");
        }
    }
}
