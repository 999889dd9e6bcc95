package io.rollcall.server.deploy.kubernetes;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A service without a registry client. It answers each request on port 8080 with the variable {@code HOSTNAME}.
 * A request for {@code /toggle} switches the status between 200 and 503.
 */
final class OrdersService {
    private OrdersService() {}

    public static void main(String[] arguments) throws IOException {
        byte[] host = System.getenv("HOSTNAME").getBytes(StandardCharsets.UTF_8);
        HttpServer server = HttpServer.create(new InetSocketAddress(8080), 0);
        AtomicBoolean isFailing = new AtomicBoolean();
        server.createContext("/", exchange -> {
            if (exchange.getRequestURI().getPath().equals("/toggle")) {
                isFailing.set(!isFailing.get());
            }
            exchange.sendResponseHeaders(isFailing.get() ? 503 : 200, host.length);
            exchange.getResponseBody().write(host);
            exchange.close();
        });
        server.start();
    }
}
