package io.rollcall.testkit;

import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** The HTTP server of the JDK on loopback. A handler may block until {@link #close} interrupts it. */
public final class JdkServer implements AutoCloseable {
    static {
        // The JDK reads both once, before its first server starts.
        System.setProperty("sun.net.httpserver.idleInterval", Long.toString(Eventually.PATIENCE.toSeconds()));
        System.setProperty("sun.net.httpserver.nodelay", "true");
    }

    private final ExecutorService workers = Executors.newCachedThreadPool();
    private final HttpServer http;

    public JdkServer(HttpHandler handler) throws IOException {
        http = HttpServer.create(Ports.loopback(0), 0);
        http.createContext("/", exchange -> {
            try (exchange) {
                handler.handle(exchange);
            }
        });
        http.setExecutor(workers);
        http.start();
    }

    public int port() {
        return http.getAddress().getPort();
    }

    @Override
    public void close() {
        workers.shutdownNow();
        http.stop(0);
    }
}
