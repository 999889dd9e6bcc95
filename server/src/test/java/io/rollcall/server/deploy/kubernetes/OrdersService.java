package io.rollcall.server.deploy.kubernetes;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;

/** A service without a registry client. It answers each request on port 8080 with the variable {@code HOSTNAME}. */
final class OrdersService {
    private OrdersService() {}

    public static void main(String[] arguments) throws IOException {
        byte[] host = System.getenv("HOSTNAME").getBytes(StandardCharsets.UTF_8);
        HttpServer server = HttpServer.create(new InetSocketAddress(8080), 0);
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(200, host.length);
            exchange.getResponseBody().write(host);
            exchange.close();
        });
        server.start();
    }
}
