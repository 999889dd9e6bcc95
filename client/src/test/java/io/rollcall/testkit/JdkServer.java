package io.rollcall.testkit;

import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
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
        this(HttpServer::create, handler);
    }

    /** Starts a server for https. */
    public JdkServer(HttpsConfigurator tls, HttpHandler handler) throws IOException {
        this(
                () -> {
                    HttpsServer https = HttpsServer.create();
                    https.setHttpsConfigurator(tls);
                    return https;
                },
                handler);
    }

    private interface Factory {
        HttpServer create() throws IOException;
    }

    private JdkServer(Factory factory, HttpHandler handler) throws IOException {
        http = factory.create();
        http.bind(Ports.loopback(0), 0);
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
