package io.rollcall.server.platform.http.connections;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.Environment.HttpTuning;
import io.rollcall.server.platform.memory.Share;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpConnection;
import io.rollcall.testkit.InstanceBody;
import io.rollcall.testkit.Ports;
import io.rollcall.testkit.TestAuthority;
import io.rollcall.testkit.TestIdentity;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.CsvSource;

/** A node sends close_notify when it ends a connection in order, and not when it cuts off an answer. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // set before all tests
@ParameterizedClass(name = "tls.provider={0}, {1}")
@CsvSource({"native, TLSv1.2", "native, TLSv1.3", "jdk, TLSv1.2", "jdk, TLSv1.3"})
class CloseNotifyTest {
    private static final String NO_ALERT = "the connection ended without close_notify";

    @Parameter(0)
    private String provider;

    @Parameter(1)
    private String protocol;

    private TestAuthority authority;
    private TestIdentity identity;

    @BeforeAll
    void createCertificates(@TempDir Path folder) {
        authority = TestAuthority.create(folder, "authority");
        identity = authority.issue("node");
    }

    private LocalNode.Setup setup() {
        return LocalNode.with(
                "tls.key-file=" + identity.key(),
                "tls.certificates-file=" + identity.certificate(),
                "tls.provider=" + provider);
    }

    @Test
    void close_notify_follows_the_last_answer() throws Exception {
        Map<String, String> statusByRequest = Map.of(
                "GET /eureka/apps HTTP/1.0\r\n\r\n", "200",
                "GET /metrics HTTP/1.0\r\n\r\n", "200",
                "PUT /eureka/apps/SHOP/s-1 HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n", "404",
                "GET / HTTP/9.9\r\n\r\n", "505");
        try (LocalNode node = setup().start()) {
            for (var exchange : statusByRequest.entrySet()) {
                try (HttpConnection connection = connect(node)) {
                    connection.send(exchange.getKey());

                    assertThat(connection.rest()).startsWith("HTTP/1.1 " + exchange.getValue());
                }
            }
        }
    }

    @Tag("system")
    @Test
    void close_notify_follows_an_answer_that_has_waited_for_its_client() throws Exception {
        String large = "x".repeat(300_000);
        try (LocalNode node = setup().start();
                HttpConnection connection = connect(node)) {
            for (int i = 0; i < 8; i++) {
                InstanceBody instance = InstanceBody.up("SHOP", "s-" + i).with("metadata", Map.of("large", large));
                connection
                        .ask(HttpConnection.post("/eureka/apps/SHOP", "", instance.json()))
                        .expect(204);
            }
            connection.send("GET /eureka/apps HTTP/1.0\r\n\r\n");
            // The kernel may also take the whole answer at once, and then the node closes the connection.
            Eventually.asserted(() -> assertThat(
                            node.budget.used(Share.UNREAD_ANSWERS) > 0 || node.budget.used(Share.CONNECTIONS) == 0)
                    .isTrue());

            assertThat(connection.rest().length()).isGreaterThan(8 * large.length());
        }
    }

    @Test
    void a_stopping_node_sends_close_notify_to_an_idle_client() throws Exception {
        LocalNode node = setup().start();
        try (HttpConnection connection = connect(node)) {
            try (node) {
                connection.ask(HttpConnection.get("/health/live")).expect(200);
            }

            assertThat(connection.socket().getInputStream().read()).isEqualTo(-1);
        }
    }

    @Test
    @Tag("system")
    void close_notify_ends_a_connection_that_was_idle_for_too_long() throws Exception {
        Duration never = LocalNode.PATIENT.idle();
        try (LocalNode node = setup().tuning(new HttpTuning(never, Duration.ofSeconds(1), never, never, true, true))
                        .start();
                HttpConnection connection = connect(node)) {
            connection.ask(HttpConnection.get("/health/live")).expect(200);

            assertThat(connection.socket().getInputStream().read()).isEqualTo(-1);
        }
    }

    @Test
    void a_stream_that_is_cut_off_does_not_look_complete() throws Exception {
        try (LocalNode node = setup().start();
                HttpConnection connection = connect(node)) {
            connection.send("GET /api/v1/watch/applications HTTP/1.0\r\n\r\n");
            assertThat(connection.line()).startsWith("HTTP/1.1 200");

            // Any input ends a watch at once.
            connection.send("\r\n");

            assertThatThrownBy(connection::rest).hasMessageContaining(NO_ALERT);
        }
    }

    private HttpConnection connect(LocalNode node) throws Exception {
        Socket network = new StrictSocket();
        network.setReceiveBufferSize(16_384);
        network.setSoTimeout((int) Eventually.PATIENCE.toMillis());
        network.connect(Ports.loopback(node.port()));
        SSLSocket socket = (SSLSocket)
                authority.trusted().getSocketFactory().createSocket(network, "localhost", node.port(), true);
        socket.setEnabledProtocols(new String[] {protocol});
        return new HttpConnection(socket);
    }

    /** Fails at the end of its input, which Java's TLS would take for an orderly close. TLS reads nothing after the alert. */
    private static final class StrictSocket extends Socket {
        @Override
        public InputStream getInputStream() throws IOException {
            return new FilterInputStream(super.getInputStream()) {
                @Override
                public int read(byte[] bytes, int offset, int length) throws IOException {
                    int count = super.read(bytes, offset, length);
                    if (count < 0) {
                        throw new IOException(NO_ALERT);
                    }
                    return count;
                }
            };
        }
    }
}
