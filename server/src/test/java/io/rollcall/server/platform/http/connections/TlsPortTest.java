package io.rollcall.server.platform.http.connections;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.client.tls.TlsFailure;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.Environment.HttpTuning;
import io.rollcall.server.platform.SystemEnvironment;
import io.rollcall.server.platform.logging.CapturedLog;
import io.rollcall.server.platform.memory.Share;
import io.rollcall.server.platform.tls.TlsEngine;
import io.rollcall.testkit.BackgroundTasks;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpConnection;
import io.rollcall.testkit.HttpTarget;
import io.rollcall.testkit.InstanceBody;
import io.rollcall.testkit.RawRequest;
import io.rollcall.testkit.TestAuthority;
import io.rollcall.testkit.TestIdentity;
import java.io.ByteArrayOutputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A node whose port speaks TLS, and what it does with clients that do not. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // set before all tests
@ParameterizedClass(name = "tls.provider={0}")
@ValueSource(strings = {"native", "jdk"})
class TlsPortTest {
    @Parameter
    private String provider;

    private TestAuthority authority;
    private TestIdentity identity;

    private LocalNode node;

    /** Answers plain HTTP too. */
    private LocalNode moving;

    @BeforeAll
    void createCertificates(@TempDir Path folder) {
        authority = TestAuthority.create(folder, "authority");
        identity = authority.issue("node");
    }

    @BeforeParameterizedClassInvocation
    void start() {
        node = setup(identity, true).start();
        moving = setup(identity, false).start();
    }

    @AfterParameterizedClassInvocation
    void stop() {
        node.close();
        moving.close();
    }

    private LocalNode.Setup setup(TestIdentity identity, boolean isRequired) {
        return LocalNode.with(
                "tls.key-file=" + identity.key(),
                "tls.certificates-file=" + identity.certificate(),
                "tls.provider=" + provider,
                "tls.required=" + isRequired);
    }

    private HttpConnection connect(String protocol) throws Exception {
        HttpConnection connection = new HttpConnection(node.port(), authority.trusted());
        ((SSLSocket) connection.socket()).setEnabledProtocols(new String[] {protocol});
        return connection;
    }

    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
    void requests_of_all_sizes_are_answered_over_tls(String protocol) throws Exception {
        String large = "x".repeat(300_000);
        try (HttpConnection connection = connect(protocol)) {
            for (int i = 0; i < 3; i++) {
                InstanceBody instance = InstanceBody.up("SHOP", "s-" + i).with("metadata", Map.of("large", large));
                connection
                        .ask(HttpConnection.post("/eureka/apps/SHOP", "", instance.json()))
                        .expect(204);
                connection.ask(HttpConnection.put("/eureka/apps/SHOP/s-" + i)).expect(200);
            }
            assertThat(connection
                            .ask(RawRequest.of("GET", "/eureka/apps").bytes())
                            .text())
                    .hasSizeGreaterThan(3 * large.length());
        }
    }

    @Test
    void tls_1_2_needs_a_cipher_with_aead() throws Exception {
        try (HttpConnection connection = connect("TLSv1.2")) {
            SSLSocket socket = (SSLSocket) connection.socket();
            socket.setEnabledCipherSuites(Stream.of(socket.getEnabledCipherSuites())
                    .filter(suite -> suite.contains("_CBC_"))
                    .toArray(String[]::new));

            assertThatThrownBy(socket::startHandshake).hasMessageContaining("handshake_failure");
        }
    }

    @Test
    void ciphers_without_forward_secrecy_or_aead_are_removed() throws Exception {

        try (TlsEngine engine = node.node.http().connections().newTlsEngine()) {
            assertThat(engine.ssl().getEnabledCipherSuites())
                    .contains("TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256")
                    .noneMatch(suite -> suite.matches("TLS_(RSA|ECDH|DHE)_.*|.*_CBC_.*"));
        }
    }

    @Test
    void a_client_that_closes_its_side_with_the_request_gets_the_answer() throws Exception {
        try (HeldSocket network = new HeldSocket(node.port());
                SSLSocket socket = (SSLSocket)
                        authority.trusted().getSocketFactory().createSocket(network, "localhost", node.port(), false)) {
            socket.startHandshake();
            socket.getOutputStream().write(HttpConnection.put("/eureka/apps/SHOP/unknown"));
            socket.shutdownOutput();

            assertThat(socket.getInputStream().readNBytes(12))
                    .asString(StandardCharsets.US_ASCII)
                    .isEqualTo("HTTP/1.1 404");
        }
    }

    /** Sends all its output together, before it reads. */
    private static final class HeldSocket extends Socket {
        private final ByteArrayOutputStream held = new ByteArrayOutputStream();

        HeldSocket(int port) throws IOException {
            super(InetAddress.getLoopbackAddress(), port);
        }

        @Override
        public OutputStream getOutputStream() {
            return held;
        }

        @Override
        public InputStream getInputStream() throws IOException {
            OutputStream network = super.getOutputStream();
            return new FilterInputStream(super.getInputStream()) {
                @Override
                public int read(byte[] bytes, int offset, int length) throws IOException {
                    held.writeTo(network);
                    held.reset();
                    return super.read(bytes, offset, length);
                }
            };
        }
    }

    @Test
    void the_log_says_that_a_client_refuses_the_certificate() throws Exception {
        TestAuthority other = TestAuthority.create(authority.certificate().resolveSibling("."), "other");
        try (CapturedLog log = new CapturedLog(HandshakeFailures.class.getName());
                HttpConnection connection = new HttpConnection(node.port(), other.trusted())) {
            assertThatThrownBy(((SSLSocket) connection.socket())::startHandshake)
                    .isInstanceOf(SSLHandshakeException.class);

            Eventually.asserted(
                    () -> assertThat(log.lines()).anyMatch(line -> line.contains("does the client trust that CA")));
        }
    }

    /** A resumed handshake of TLS 1.2 also ends with a record of the client. Linux delivers the data before a reset. */
    @ParameterizedTest
    @EnabledOnOs(OS.LINUX)
    @CsvSource({"TLSv1.2, false", "TLSv1.2, true", "TLSv1.3, false", "TLSv1.3, true"})
    void a_health_check_that_leaves_after_its_handshake_is_no_failure(String protocol, boolean resets)
            throws Exception {
        SSLContext client = authority.trusted();
        try (LocalNode checked = setup(identity, true).start()) {
            for (int i = 0; i < 4; i++) {
                try (Socket network = new Socket(InetAddress.getLoopbackAddress(), checked.port())) {
                    network.setTcpNoDelay(true);
                    network.setSoLinger(resets, 0);
                    SSLSocket socket = (SSLSocket)
                            client.getSocketFactory().createSocket(network, "localhost", checked.port(), false);
                    socket.setEnabledProtocols(new String[] {protocol});
                    socket.startHandshake();
                }
            }

            Eventually.asserted(
                    () -> assertThat(checked.budget.used(Share.CONNECTIONS)).isZero());
            assertThat(checked.node.http().connections().counters()).containsEntry("tlsHandshakesFailed", 0L);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
    void a_damaged_record_closes_the_connection(String protocol) throws Exception {
        try (HttpConnection raw = new HttpConnection(node.port())) {
            SSLSocket socket = (SSLSocket)
                    authority.trusted().getSocketFactory().createSocket(raw.socket(), "localhost", node.port(), false);
            socket.setEnabledProtocols(new String[] {protocol});
            new HttpConnection(socket).ask(HttpConnection.get("/health/live")).expect(200);

            raw.send(Arrays.copyOf(new byte[] {23, 3, 3, 0, 64}, 5 + 64));

            assertThat(raw.rest()).as("the alert").isNotEmpty();
        }
    }

    @Test
    void a_real_node_gives_a_handshake_10_seconds() {
        try (SystemEnvironment real = new SystemEnvironment()) {
            assertThat(real.httpTuning().firstByte()).hasSeconds(10);
        }
    }

    @Test
    void plain_http_is_refused_but_for_health_probes() {
        node.get("/health/live").expect(200);
        node.get("/actuator/health/readiness").expect(200);
        node.get("/eureka/apps").expectProblem(403, "this port speaks TLS: use https");
        node.put("/eureka/apps/SHOP/s-1").expect(403);
        node.post("/eureka/apps/SHOP", "{}").expect(403);
    }

    @Test
    void a_tls_client_learns_at_once_that_a_port_speaks_plain_http() {
        try (LocalNode plain = new LocalNode()) {
            assertThatThrownBy(() -> authority.at(plain.port()).get("/eureka/apps"))
                    .hasRootCauseInstanceOf(SSLException.class)
                    .extracting(TlsFailure::explain)
                    .isEqualTo("it speaks no TLS there: is it http in place of https?");
        }
    }

    @Test
    void the_log_names_a_client_that_sends_its_secret_over_plain_http() {
        try (CapturedLog audit = new CapturedLog("rollcall.audit")) {
            HttpTarget.of("http://orders:secret@127.0.0.1:" + node.port())
                    .get("/eureka/apps")
                    .expect(403);

            assertThat(audit.lines())
                    .containsExactly(
                            "WARN refused GET /eureka/apps from 'orders' at 127.0.0.1 with 403: this port speaks"
                                    + " TLS: use https, and replace a password that was sent without it");
        }
    }

    @Test
    void plain_http_is_answered_at_the_same_port_during_a_move() throws Exception {
        moving.get("/eureka/apps").expect(200);
        authority.at(moving.port()).get("/eureka/apps").expect(200);
    }

    @Test
    void a_page_of_the_node_may_change_it_over_https_only_with_an_https_origin() throws Exception {
        String path = "/eureka/apps/SHOP/s-1/status?value=UP";
        HttpTarget secured = authority.at(moving.port());

        secured.put(path, "Origin", secured.url()).expect(404);
        moving.put(path, "Origin", secured.url()).expect(403);
    }

    @Tag("system")
    @Test
    void half_a_handshake_is_cut_in_time_even_if_a_byte_arrives_now_and_then() throws Exception {
        Duration firstByte = Duration.ofMillis(500);
        Duration never = LocalNode.PATIENT.idle();
        HttpTuning tuning = new HttpTuning(firstByte, never, never, never, true, true);
        long begin = System.nanoTime();
        try (LocalNode strict = setup(identity, true).tuning(tuning).start();
                HttpConnection half = new HttpConnection(strict.port());
                HttpConnection silent = new HttpConnection(strict.port());
                BackgroundTasks drip = new BackgroundTasks(1)) {
            half.trySending(new byte[] {22, 3, 1, 32, 0, 1});
            drip.every(Duration.ofMillis(100), Duration.ZERO, () -> half.trySending((byte) 0));
            half.rest();
            silent.rest();
            assertThat(Duration.ofNanos(System.nanoTime() - begin)).isGreaterThan(firstByte.minusMillis(200));
        }
    }

    @Test
    void a_client_refuses_a_foreign_authority_another_name_and_an_ended_certificate() {
        TestAuthority foreign = TestAuthority.create(authority.certificate().resolveSibling("."), "foreign");
        assertRefused(foreign.issue("of-another"), "unable to find valid certification path");
        assertRefused(authority.issue("elsewhere", "dns:elsewhere.example", 30), "No subject alternative names");
        assertRefused(authority.issue("ended", "ip:127.0.0.1", -2), "validity check failed");
    }

    private void assertRefused(TestIdentity shown, String why) {
        try (LocalNode refused = setup(shown, true).start()) {
            assertThatThrownBy(() -> authority.at(refused.port()).get("/health/live"))
                    .cause()
                    .isInstanceOf(SSLHandshakeException.class)
                    .hasMessageContaining(why);
        }
    }

    @Test
    void a_key_update_within_a_connection_loses_no_request() throws Exception {
        try (HttpConnection connection = connect("TLSv1.3")) {
            for (int i = 0; i < 5; i++) {
                connection.ask(HttpConnection.get("/health/live")).expect(200);
                // In TLS 1.3, a second handshake is a key update.
                ((SSLSocket) connection.socket()).startHandshake();
            }
        }
    }

    @Test
    void a_second_handshake_within_a_connection_is_refused_and_delays_no_other_client() throws Exception {
        HttpTarget others = authority.at(node.port());
        for (int i = 0; i < 5; i++) {
            HttpConnection connection = connect("TLSv1.2");
            connection.ask(HttpConnection.get("/health/live")).expect(200);
            ((SSLSocket) connection.socket()).startHandshake();
            assertThatThrownBy(connection::read).isInstanceOf(IOException.class);
            others.get("/health/live").expect(200);
        }
    }
}
