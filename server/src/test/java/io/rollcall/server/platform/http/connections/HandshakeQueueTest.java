package io.rollcall.server.platform.http.connections;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.memory.HeapBudget;
import io.rollcall.server.platform.memory.Share;
import io.rollcall.server.platform.tls.TlsFiles;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.HttpConnection;
import io.rollcall.testkit.TestAuthority;
import io.rollcall.testkit.TestIdentity;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import javax.net.ssl.SSLEngine;
import org.glassfish.grizzly.http.server.HttpHandler;
import org.glassfish.grizzly.http.server.HttpServer;
import org.glassfish.grizzly.http.server.NetworkListener;
import org.glassfish.grizzly.http.server.Request;
import org.glassfish.grizzly.http.server.Response;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** TLS handshakes on one thread, which a test can keep busy. */
@Tag("system")
class HandshakeQueueTest {
    private static final byte[] REQUEST = HttpConnection.get("/");

    private static final InetSocketAddress PEER = new InetSocketAddress("10.0.0.1", 1);
    private static final InetSocketAddress CLIENT = new InetSocketAddress("10.0.0.2", 1);

    private final ExecutorService handshakes = Executors.newSingleThreadExecutor();
    private final HandshakeQueue queue = new HandshakeQueue(handshakes, 1, PEER.getAddress()::equals, () -> false);
    private final HeapBudget budget = new HeapBudget(16 << 20);
    private final Semaphore end = new Semaphore(0);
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
        connections = new Connections(config, TlsFiles.open(config), queue);
        connections.install(listener, budget, System::nanoTime);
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
        end.release();
        connections.close();
        handshakes.shutdownNow();
        clients.shutdownNow();
    }

    private HttpConnection connect() throws Exception {
        return new HttpConnection(listener.getPort(), authority.trusted());
    }

    private void keepBusy() {
        queue.proceed(end::acquireUninterruptibly);
        Eventually.until(() -> end.hasQueuedThreads());
    }

    @Test
    void open_connections_and_plain_probes_are_served_while_handshakes_wait() throws Exception {
        try (HttpConnection open = connect();
                HttpConnection waiting = connect()) {
            open.ask(REQUEST).expect(200);
            keepBusy();
            Future<HttpAnswer> late = clients.submit(() -> waiting.ask(REQUEST));
            Eventually.until(() -> queue.size() == 1);

            open.ask(REQUEST).expect(200);
            HttpConnection.exchange(listener.getPort(), REQUEST).expect(200);
            assertThat(late).isNotDone();

            end.release();
            late.get().expect(200);
        }
    }

    @Test
    void begun_handshakes_go_first_then_peers_then_the_newest_clients() {
        List<String> order = new CopyOnWriteArrayList<>();
        keepBusy();
        queue.proceed(() -> order.add("begun"));
        queue.begin(PEER, () -> order.add("peer"));
        queue.begin(CLIENT, () -> order.add("old client"));
        queue.begin(CLIENT, () -> order.add("new client"));
        queue.begin(CLIENT, () -> order.add("closed")).run();
        end.release();

        Eventually.asserted(() -> assertThat(order).containsExactly("begun", "peer", "new client", "old client"));
    }

    private byte[] hello() throws Exception {
        SSLEngine client = authority.trusted().createSSLEngine();
        client.setUseClientMode(true);
        ByteBuffer record = ByteBuffer.allocate(client.getSession().getPacketBufferSize());
        client.wrap(ByteBuffer.allocate(0), record);
        return Arrays.copyOf(record.array(), record.position());
    }

    @Test
    void no_handshake_begins_for_a_client_that_has_left() throws Exception {
        keepBusy();
        try (HttpConnection gone = new HttpConnection(listener.getPort())) {
            gone.send(hello());
            gone.socket().shutdownOutput();
            Eventually.until(() -> queue.size() == 1);
            end.release();

            assertThat(gone.rest()).isEmpty();
            assertThat(connections.counters()).containsEntry("tlsHandshakesFailed", 1L);
        }
    }

    @Test
    void a_full_budget_closes_waiting_clients_and_keeps_one_whose_handshake_is_done() throws Exception {
        List<HttpConnection> waiting = new ArrayList<>();
        byte[] hello = hello();
        try (HttpConnection done = connect()) {
            done.ask(REQUEST).expect(200);
            keepBusy();
            for (int i = 0; i < 120; i++) {
                waiting.add(new HttpConnection(listener.getPort()));
                waiting.get(i).send(hello);
                Eventually.until(() -> queue.size() + budget.refusals(Share.CONNECTIONS) >= waiting.size());
            }

            assertThat(waiting.get(0).rest()).isEmpty();
            done.ask(REQUEST).expect(200);
        } finally {
            for (HttpConnection each : waiting) {
                each.close();
            }
        }
    }

    @Test
    void a_new_client_pauses_while_tokens_wait_and_a_peer_does_not() {
        List<String> order = new CopyOnWriteArrayList<>();
        Semaphore asked = new Semaphore(0);
        // The pause grows with the number of threads, so this one outlasts the test.
        HandshakeQueue behind = new HandshakeQueue(handshakes, Integer.MAX_VALUE, PEER.getAddress()::equals, () -> {
            asked.release();
            return true;
        });
        behind.begin(CLIENT, () -> order.add("client"));
        asked.acquireUninterruptibly();
        behind.begin(PEER, () -> order.add("peer"));

        Eventually.asserted(() -> assertThat(order).containsExactly("peer"));
    }

    @Test
    void the_rest_of_a_hello_may_arrive_during_the_wait() throws Exception {
        byte[] hello = hello();
        keepBusy();
        try (HttpConnection slow = new HttpConnection(listener.getPort())) {
            slow.send(Arrays.copyOf(hello, 3));
            Eventually.until(() -> queue.size() == 1);
            slow.send(Arrays.copyOfRange(hello, 3, hello.length));
            end.release();

            assertThat(slow.socket().getInputStream().read()).isEqualTo(TlsRecords.HANDSHAKE);
        }
    }
}
