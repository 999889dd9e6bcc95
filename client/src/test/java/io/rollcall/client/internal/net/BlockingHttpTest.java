package io.rollcall.client.internal.net;

import static io.rollcall.testkit.Eventually.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.client.internal.http.HttpFailure;
import io.rollcall.client.internal.http.HttpFailure.Cause;
import io.rollcall.client.tls.TlsFailure;
import io.rollcall.client.wire.EurekaJson;
import io.rollcall.testkit.ManualLoop;
import io.rollcall.testkit.TestIdentity;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The test plays the server. Only the test's resolver knows the name {@code registry}. */
class BlockingHttpTest {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    private final ManualLoop loop = new ManualLoop();
    private final Map<String, List<InetAddress>> dns = new ConcurrentHashMap<>(Map.of("registry", List.of(LOOPBACK)));
    private final KnownHosts hosts = new KnownHosts(
            host -> Optional.ofNullable(dns.get(host)).orElseThrow(UnknownHostException::new),
            Runnable::run,
            loop::nanos);

    @AutoClose("shutdownNow")
    private final ExecutorService threads = Executors.newSingleThreadExecutor();

    @AutoClose
    private final ServerSocket server;

    @AutoClose
    private BlockingHttp http =
            new BlockingHttp(new BlockingHttp.Options(PATIENCE, PATIENCE, Optional::empty, null), hosts, loop);

    private final String authority;

    BlockingHttpTest() throws IOException {
        server = new ServerSocket(0, 5, LOOPBACK);
        server.setSoTimeout((int) PATIENCE.toMillis());
        authority = "registry:" + server.getLocalPort();
    }

    private Future<WholeAnswer> send(String method, String url) {
        return threads.submit(() -> http.send(OutgoingRequest.of(method, url), 100));
    }

    private Future<WholeAnswer> send(String method) {
        return send(method, "http://" + authority);
    }

    private Socket accept() throws IOException {
        Socket socket = server.accept();
        socket.setSoTimeout((int) PATIENCE.toMillis());
        return socket;
    }

    /** Returns the request line and the host. */
    private static String receive(Socket socket) throws IOException {
        InputStream in = socket.getInputStream();
        return AnswerHead.line(in) + " at " + AnswerHead.fields(in).get("Host");
    }

    private static void write(Socket socket, int status) throws IOException {
        socket.getOutputStream().write(EurekaJson.utf8("HTTP/1.1 " + status + "\r\nContent-Length: 0\r\n\r\n"));
    }

    private static String answer(Future<WholeAnswer> sent, Socket socket) throws Exception {
        String request = receive(socket);
        write(socket, 200);
        assertThat(sent.get().status()).isEqualTo(200);
        return request;
    }

    private Socket idleConnection() throws Exception {
        Future<WholeAnswer> sent = send("PUT");
        Socket socket = accept();
        assertThat(answer(sent, socket)).isEqualTo("PUT / HTTP/1.1 at " + authority);
        return socket;
    }

    private static HttpFailure failure(Future<?> sent) {
        return HttpFailure.of(assertThatThrownBy(sent::get).actual());
    }

    private void failDns() {
        dns.clear();
        loop.advance(KnownHosts.REFRESH);
    }

    private void use(Optional<SSLContext> tls, Optional<ProxySelector> proxies) {
        http = new BlockingHttp(
                new BlockingHttp.Options(PATIENCE, PATIENCE, () -> tls, proxies.orElse(null)), hosts, loop);
    }

    private static SSLSocket secured(Socket socket, TestIdentity identity) throws Exception {
        return (SSLSocket) identity.serving().getSocketFactory().createSocket(socket, null, true);
    }

    @Test
    void without_dns_a_write_replaces_the_connection_that_the_server_has_closed() throws Exception {
        idleConnection().close();
        failDns();

        idleConnection().close();
        assertThat(hosts.failures()).containsOnlyKeys("registry");
    }

    @Test
    void without_dns_a_standby_server_gets_its_name_in_tls_and_in_the_host_header(@TempDir Path folder)
            throws Exception {
        TestIdentity identity = TestIdentity.create(folder, "server", "dns:registry");
        use(Optional.of(TestIdentity.trusting("TLS", identity)), Optional.empty());
        http.keepResolved(List.of(URI.create("https://" + authority)));
        loop.settle();
        failDns();

        Future<WholeAnswer> sent = send("GET", "https://" + authority + "/é?a=%20");
        try (Socket plain = accept()) {
            SSLSocket socket = secured(plain, identity);
            assertThat(answer(sent, socket)).isEqualTo("GET /%C3%A9?a=%20 HTTP/1.1 at " + authority);
            assertThat(((ExtendedSSLSession) socket.getSession()).getRequestedServerNames())
                    .containsExactly(new SNIHostName("registry"));
            answer(send("PUT", "https://" + authority), socket);
        }
    }

    @Test
    void the_certificate_must_match_the_host_name_even_while_dns_fails(@TempDir Path folder) throws Exception {
        TestIdentity identity = TestIdentity.create(folder, "server", "ip:127.0.0.1");
        use(Optional.of(TestIdentity.trusting("TLS", identity)), Optional.empty());
        hosts.prepare("registry");
        failDns();

        Future<WholeAnswer> sent = send("GET", "https://" + authority);
        try (Socket plain = accept()) {
            assertThatThrownBy(secured(plain, identity)::startHandshake).isInstanceOf(IOException.class);
        }
        assertThat(failure(sent).tls()).isEqualTo(TlsFailure.Cause.WRONG_NAME);
    }

    @Test
    void a_changed_address_ends_the_connection_to_the_old_one() throws Exception {
        InetAddress other = InetAddress.getByAddress(new byte[] {127, 0, 0, 2});
        try (Socket old = idleConnection();
                ServerSocket moved = new ServerSocket(server.getLocalPort(), 1, other)) {
            dns.put("registry", List.of(other));
            loop.advance(KnownHosts.REFRESH);

            Future<WholeAnswer> sent = send("PUT");
            assertThat(old.getInputStream().read()).isEqualTo(-1);
            try (Socket socket = moved.accept()) {
                answer(sent, socket);
            }
        }
    }

    @Test
    void a_name_that_has_never_resolved_fails_as_an_unknown_host() {
        failDns();
        assertThat(failure(send("PUT")).cause()).isEqualTo(Cause.UNKNOWN_HOST);
    }

    @Test
    void a_connection_serves_the_next_renewal_and_closes_when_it_is_unused() throws Exception {
        try (Socket socket = idleConnection()) {
            loop.advance(Duration.ofSeconds(30));
            answer(send("PUT"), socket);

            loop.advance(IdleConnections.KEEP.multipliedBy(2));
            assertThat(socket.getInputStream().read()).isEqualTo(-1);
        }
    }

    @Test
    void an_unsolicited_answer_is_not_used_for_the_next_request() throws Exception {
        try (Socket first = idleConnection()) {
            write(first, 408);
            idleConnection().close();
        }
    }

    @Test
    void a_read_is_repeated_and_a_registration_is_not_if_the_server_closes_a_used_connection() throws Exception {
        Future<WholeAnswer> sent;
        try (Socket first = idleConnection()) {
            sent = send("GET");
            receive(first);
        }
        try (Socket second = accept()) {
            answer(sent, second);
            sent = send("POST");
            receive(second);
        }
        assertThat(failure(sent).why()).startsWith("no response before it closed the connection");
    }

    @Test
    void a_repeatable_write_is_repeated_once() throws Exception {
        OutgoingRequest cancel =
                OutgoingRequest.of("DELETE", "http://" + authority).repeatable().with("Accept", "*/*");
        Future<WholeAnswer> sent;
        try (Socket first = idleConnection()) {
            sent = threads.submit(() -> http.send(cancel, 100));
            receive(first);
        }
        try (Socket second = accept()) {
            assertThat(receive(second)).startsWith("DELETE /");
        }

        assertThat(failure(sent).why()).startsWith("no response before it closed the connection");
    }

    @ParameterizedTest
    @ValueSource(strings = {"hangs", "503", "handshake"})
    void the_next_request_goes_to_another_address_after_a_failure(String fault) throws Exception {
        InetAddress other = InetAddress.getByAddress(new byte[] {127, 0, 0, 2});
        dns.put("registry", List.of(LOOPBACK, other));
        Future<WholeAnswer> failing = send("PUT", (fault.equals("handshake") ? "https://" : "http://") + authority);
        try (Socket first = accept();
                ServerSocket healthy = new ServerSocket(server.getLocalPort(), 1, other)) {
            if (fault.equals("hangs")) {
                receive(first);
                failing.cancel(true);
            } else {
                write(first, 503);
            }
            healthy.setSoTimeout((int) PATIENCE.toMillis());

            Future<WholeAnswer> sent = send("PUT");

            try (Socket second = healthy.accept()) {
                assertThat(answer(sent, second)).isEqualTo("PUT / HTTP/1.1 at " + authority);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"application/json, 127.0.0.2", "text/event-stream, 127.0.0.1"})
    void an_interrupted_body_is_a_failure_unless_it_is_a_watch(String type, String next) throws Exception {
        dns.put("registry", List.of(LOOPBACK, InetAddress.getByAddress(new byte[] {127, 0, 0, 2})));
        Future<WholeAnswer> sent = threads.submit(() -> {
            try (OpenAnswer answer = http.open(OutgoingRequest.of("GET", "http://" + authority))) {
                Thread.currentThread().interrupt();
                return answer.whole(100);
            }
        });
        try (Socket socket = accept()) {
            socket.getOutputStream().write(EurekaJson.utf8("HTTP/1.1 200\r\nContent-Type: " + type + "\r\n\r\n"));
            failure(sent);
        }

        assertThat(hosts.candidates("registry", server.getLocalPort(), PATIENCE)
                        .get(0)
                        .getHostAddress())
                .isEqualTo(next);
    }

    @Test
    void an_interrupt_closes_the_connection() throws Exception {
        try (Socket socket = idleConnection()) {
            Future<WholeAnswer> sent = send("GET");
            receive(socket);
            sent.cancel(true);
            assertThat(socket.getInputStream().read()).isEqualTo(-1);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"http", "https"})
    void an_abandoned_write_resets_its_connection(String scheme, @TempDir Path folder) throws Exception {
        TestIdentity identity = TestIdentity.create(folder, "server", "dns:registry");
        use(Optional.of(TestIdentity.trusting("TLS", identity)), Optional.empty());
        Future<WholeAnswer> sent = send("DELETE", scheme + "://" + authority);
        try (Socket plain = accept()) {
            receive(scheme.equals("https") ? secured(plain, identity) : plain);
            sent.cancel(true);
            assertThatThrownBy(plain.getInputStream()::read).isInstanceOf(SocketException.class);
        }
    }

    @Test
    void a_refusal_arrives_although_the_server_does_not_read_the_body() throws Exception {
        OutgoingRequest large =
                OutgoingRequest.of("POST", "http://" + authority).withBody("text/plain", new byte[16 << 20]);
        Future<WholeAnswer> sent = threads.submit(() -> http.send(large, 100));
        try (Socket socket = accept()) {
            receive(socket);
            write(socket, 413);
        }
        assertThat(sent.get().status()).isEqualTo(413);
    }

    @Test
    void a_proxy_resolves_the_name_and_tunnels_tls(@TempDir Path folder) throws Exception {
        TestIdentity identity = TestIdentity.create(folder, "server", "dns:behind.test");
        use(
                Optional.of(TestIdentity.trusting("TLS", identity)),
                Optional.of(ProxySelector.of(InetSocketAddress.createUnresolved("registry", server.getLocalPort()))));

        Future<WholeAnswer> sent = send("GET", "http://behind.test/apps");
        try (Socket proxy = accept()) {
            assertThat(answer(sent, proxy)).isEqualTo("GET http://behind.test/apps HTTP/1.1 at behind.test");
        }
        sent = send("GET", "https://behind.test/apps");
        try (Socket proxy = accept()) {
            assertThat(receive(proxy)).isEqualTo("CONNECT behind.test:443 HTTP/1.1 at behind.test:443");
            write(proxy, 200);
            assertThat(answer(sent, secured(proxy, identity))).isEqualTo("GET /apps HTTP/1.1 at behind.test");
        }
    }

    @Test
    void a_silent_proxy_is_named_as_the_cause() {
        ProxySelector silent = ProxySelector.of(InetSocketAddress.createUnresolved("registry", server.getLocalPort()));
        http = new BlockingHttp(
                new BlockingHttp.Options(Duration.ofMillis(200), PATIENCE, Optional::empty, silent), hosts, loop);

        assertThat(failure(send("GET", "https://behind.test")).why()).startsWith("the proxy registry does not open");
    }

    @Test
    void a_header_cannot_add_a_line() {
        assertThatThrownBy(() -> OutgoingRequest.of("GET", "http://registry").with("Name", "a\r\nb: c"))
                .hasMessage("the header Name has a character that HTTP does not allow");
    }

    @Test
    void a_stream_leaves_the_idle_connection_to_later_requests() throws Exception {
        try (Socket idle = idleConnection()) {
            Future<OpenAnswer> stream =
                    threads.submit(() -> http.openStream(OutgoingRequest.of("GET", "http://" + authority)));
            try (Socket second = accept()) {
                assertThat(receive(second)).startsWith("GET");
                write(second, 200);
                assertThat(answer(send("PUT"), idle)).startsWith("PUT");
                stream.get().close();
            }
        }
    }
}
