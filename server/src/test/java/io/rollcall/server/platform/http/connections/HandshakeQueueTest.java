package io.rollcall.server.platform.http.connections;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.memory.HeapBudget;
import io.rollcall.server.platform.tls.TlsFiles;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.HttpConnection;
import io.rollcall.testkit.TestAuthority;
import io.rollcall.testkit.TestIdentity;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.glassfish.grizzly.http.server.HttpHandler;
import org.glassfish.grizzly.http.server.HttpServer;
import org.glassfish.grizzly.http.server.NetworkListener;
import org.glassfish.grizzly.http.server.Request;
import org.glassfish.grizzly.http.server.Response;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** TLS handshakes on one thread, with room for one more in its queue. */
class HandshakeQueueTest {
    private static final byte[] REQUEST = HttpConnection.get("/");

    private final ThreadPoolExecutor handshakes =
            new ThreadPoolExecutor(1, 1, 0, TimeUnit.SECONDS, new ArrayBlockingQueue<>(1));
    private final ExecutorService clients = Executors.newSingleThreadExecutor();
    private final TestAuthority authority;
    private final Connections connections;
    private final HttpServer server = new HttpServer();
    private final NetworkListener listener = new NetworkListener("test", "127.0.0.1", 0);

    HandshakeQueueTest(@TempDir Path folder) throws IOException {
        authority = TestAuthority.create(folder, "authority");
        TestIdentity identity = authority.issue("node");
        Config config = Config.of(Map.of(
                "tls.key-file", identity.key().toString(),
                "tls.certificates-file", identity.certificate().toString()));
        connections = new Connections(config, TlsFiles.open(config));
        connections.install(listener, handshakes, new HeapBudget(256 << 20), System::nanoTime);
        listener.getKeepAlive().setIdleTimeoutInSeconds(-1);
        server.addListener(listener);
        server.getServerConfiguration().addHttpHandler(new HttpHandler() {
            @Override
            public void service(Request request, Response response) {
                response.setStatus(200);
            }
        });
        server.start();
    }

    @AfterEach
    void stop() {
        server.shutdownNow();
        handshakes.shutdownNow();
        clients.shutdownNow();
    }

    private HttpConnection connect() throws Exception {
        return new HttpConnection(listener.getPort(), authority.trusted());
    }

    @Test
    void open_connections_are_served_while_handshakes_wait_and_those_beyond_the_queue_are_refused() throws Exception {
        try (HttpConnection open = connect();
                HttpConnection waiting = connect();
                HttpConnection refused = connect()) {
            open.ask(REQUEST).expect(200);
            CountDownLatch begun = new CountDownLatch(1);
            CountDownLatch end = new CountDownLatch(1);
            Future<?> busy = handshakes.submit(() -> {
                begun.countDown();
                end.await();
                return null;
            });
            begun.await();
            Future<HttpAnswer> late = clients.submit(() -> waiting.ask(REQUEST));
            Eventually.until(() -> handshakes.getQueue().size() == 1);

            open.ask(REQUEST).expect(200);
            assertThatThrownBy(() -> refused.ask(REQUEST)).isInstanceOf(IOException.class);
            assertThat(connections.counters()).containsEntry("tlsHandshakesFailed", 1L);
            assertThat(late).isNotDone();

            end.countDown();
            busy.get();
            late.get().expect(200);
        }
    }
}
