package io.rollcall.server.platform.http.connections;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.rollcall.client.tls.TlsFailure;
import io.rollcall.client.wire.EurekaJson;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.Environment.HttpTuning;
import io.rollcall.testkit.BackgroundTasks;
import io.rollcall.testkit.HttpConnection;
import io.rollcall.testkit.HttpTarget;
import io.rollcall.testkit.Instances;
import io.rollcall.testkit.TestAuthority;
import io.rollcall.testkit.TestIdentity;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** A node whose port speaks TLS, and what it does with clients that do not. */
class TlsPortTest {
    private final TestAuthority authority;

    TlsPortTest(@TempDir Path folder) {
        this.authority = TestAuthority.create(folder, "authority");
    }

    private static LocalNode node(TestIdentity identity, Map<String, String> more) {
        return setup(identity, more).start();
    }

    private static LocalNode.Setup setup(TestIdentity identity, Map<String, String> more) {
        Map<String, String> settings = new TreeMap<>(more);
        settings.put("tls.key-file", identity.key().toString());
        settings.put("tls.certificates-file", identity.certificate().toString());
        return LocalNode.with(settings);
    }

    private static HttpClient client(SSLContext trusted, String protocol) {
        SSLParameters parameters = new SSLParameters();
        parameters.setProtocols(new String[] {protocol});
        return HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .sslContext(trusted)
                .sslParameters(parameters)
                .build();
    }

    private static HttpResponse<String> send(HttpClient client, LocalNode node, String method, String path, String body)
            throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create("https://127.0.0.1:" + node.port() + path))
                .timeout(Duration.ofSeconds(20))
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .build();
        return client.send(request, HttpResponse.BodyHandlers.ofString());
    }

    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
    void requests_of_all_sizes_are_answered_over_tls(String protocol) throws Exception {
        try (LocalNode node = node(authority.issue("node"), Map.of())) {
            HttpClient client = client(authority.trusted(), protocol);
            String large = "x".repeat(300_000);
            for (int i = 0; i < 3; i++) {
                byte[] instance = EurekaJson.registration(
                        Instances.up("SHOP", "s-" + i).withMoreMetadata(Map.of("large", large)));
                HttpResponse<String> answer =
                        send(client, node, "POST", "/eureka/apps/SHOP", new String(instance, StandardCharsets.UTF_8));
                assertThat(answer.statusCode()).as(answer.body()).isEqualTo(204);
                assertThat(send(client, node, "PUT", "/eureka/apps/SHOP/s-" + i, "")
                                .statusCode())
                        .isEqualTo(200);
            }
            assertThat(send(client, node, "GET", "/eureka/apps", "").body()).hasSizeGreaterThan(3 * large.length());
        }
    }

    @Test
    void tls_1_2_needs_a_cipher_with_aead() throws Exception {
        try (LocalNode node = node(authority.issue("node"), Map.of());
                SSLSocket socket =
                        (SSLSocket) authority.trusted().getSocketFactory().createSocket("127.0.0.1", node.port())) {
            socket.setEnabledProtocols(new String[] {"TLSv1.2"});
            socket.setEnabledCipherSuites(Stream.of(socket.getEnabledCipherSuites())
                    .filter(suite -> suite.contains("_CBC_"))
                    .toArray(String[]::new));

            assertThatThrownBy(socket::startHandshake).hasMessageContaining("handshake_failure");
        }
    }

    @Test
    void plain_http_is_refused_but_for_health_probes() throws Exception {
        try (LocalNode node = node(authority.issue("node"), Map.of())) {
            node.get("/health/live").expect(200);
            node.get("/actuator/health/readiness").expect(200);
            assertThat(node.get("/eureka/apps").expect(403).detail()).startsWith("this port speaks TLS: use https");
            assertThat(node.put("/eureka/apps/SHOP/s-1").status()).isEqualTo(403);
            assertThat(node.post("/eureka/apps/SHOP", "{}").status()).isEqualTo(403);
        }
    }

    @Test
    void a_tls_client_learns_at_once_that_a_port_speaks_plain_http() {
        try (LocalNode node = new LocalNode()) {
            assertThatThrownBy(() -> send(client(authority.trusted(), "TLSv1.3"), node, "GET", "/eureka/apps", ""))
                    .isInstanceOfSatisfying(SSLException.class, failed -> assertThat(TlsFailure.explain(failed))
                            .isEqualTo("it speaks no TLS there: is it http in place of https?"));
        }
    }

    @Test
    void the_log_names_a_client_that_sends_its_secret_over_plain_http() {
        Logger audit = (Logger) LoggerFactory.getLogger("rollcall.audit");
        ListAppender<ILoggingEvent> logged = new ListAppender<>();
        logged.start();
        audit.addAppender(logged);
        try (LocalNode node = node(authority.issue("node"), Map.of())) {
            HttpTarget.of("http://orders:secret@127.0.0.1:" + node.port())
                    .get("/eureka/apps")
                    .expect(403);
        } finally {
            audit.detachAppender(logged);
        }
        assertThat(logged.list)
                .extracting(ILoggingEvent::getFormattedMessage)
                .containsExactly(
                        "refused GET /eureka/apps from 'orders' at 127.0.0.1 with 403: this port speaks TLS: use"
                                + " https, and replace a secret that was sent without it");
    }

    @Test
    void plain_http_is_answered_at_the_same_port_during_a_move() throws Exception {
        try (LocalNode node = node(authority.issue("node"), Map.of("tls.required", "false"))) {
            node.get("/eureka/apps").expect(200);
            assertThat(send(client(authority.trusted(), "TLSv1.3"), node, "GET", "/eureka/apps", "")
                            .statusCode())
                    .isEqualTo(200);
        }
    }

    @Test
    void a_page_of_the_node_may_change_it_over_https_only_with_an_https_origin() throws Exception {
        try (LocalNode node = node(authority.issue("node"), Map.of("tls.required", "false"))) {
            String path = "/eureka/apps/SHOP/s-1/status?value=UP";
            String origin = "https://127.0.0.1:" + node.port();
            HttpRequest request = HttpRequest.newBuilder(URI.create(origin + path))
                    .header("Origin", origin)
                    .PUT(HttpRequest.BodyPublishers.noBody())
                    .build();
            assertThat(client(authority.trusted(), "TLSv1.3")
                            .send(request, HttpResponse.BodyHandlers.discarding())
                            .statusCode())
                    .isEqualTo(404);
            assertThat(node.put(path, "Origin", origin).status()).isEqualTo(403);
        }
    }

    @Test
    void half_a_handshake_is_cut_in_time_even_if_a_byte_arrives_now_and_then() throws Exception {
        Duration firstByte = Duration.ofSeconds(1);
        HttpTuning tuning = new HttpTuning(firstByte, HttpTuning.DEFAULT.stalledClient(), true);
        long begin = System.nanoTime();
        try (LocalNode node =
                        setup(authority.issue("node"), Map.of()).tuning(tuning).start();
                HttpConnection half = new HttpConnection(node.port());
                HttpConnection silent = new HttpConnection(node.port());
                BackgroundTasks drip = new BackgroundTasks(1)) {
            half.trySending(new byte[] {22, 3, 1, 2, 0, 1});
            drip.every(Duration.ofMillis(500), Duration.ZERO, () -> half.trySending((byte) 0));
            half.rest();
            silent.rest();
            assertThat(Duration.ofNanos(System.nanoTime() - begin)).isGreaterThan(firstByte.minusMillis(200));
        }
    }

    @Test
    void a_client_refuses_a_foreign_authority_another_name_and_an_ended_certificate() throws Exception {
        TestAuthority foreign = TestAuthority.create(authority.certificate().resolveSibling("."), "foreign");
        assertRefused(foreign.issue("of-another"), "unable to find valid certification path");
        assertRefused(authority.issue("elsewhere", "dns:elsewhere.example", 30), "No subject alternative names");
        assertRefused(authority.issue("ended", "ip:127.0.0.1", -2), "validity check failed");
    }

    private void assertRefused(TestIdentity identity, String why) throws Exception {
        try (LocalNode node = node(identity, Map.of())) {
            HttpClient client = client(authority.trusted(), "TLSv1.3");
            assertThatThrownBy(() -> send(client, node, "GET", "/health/live", ""))
                    .isInstanceOf(SSLHandshakeException.class)
                    .hasMessageContaining(why);
        }
    }

    @Test
    void a_key_update_within_a_connection_loses_no_request() throws Exception {
        try (LocalNode node = node(authority.issue("node"), Map.of());
                HttpConnection connection = new HttpConnection(node.port(), authority.trusted())) {
            SSLSocket socket = (SSLSocket) connection.socket();
            socket.setEnabledProtocols(new String[] {"TLSv1.3"});
            for (int i = 0; i < 5; i++) {
                assertThat(connection.ask(HttpConnection.get("/health/live")).status())
                        .isEqualTo(200);
                // In TLS 1.3, a second handshake is a key update.
                socket.startHandshake();
            }
        }
    }

    @Test
    void a_second_handshake_within_a_connection_is_refused_and_delays_no_other_client() throws Exception {
        try (LocalNode node = node(authority.issue("node"), Map.of())) {
            HttpTarget others = authority.at(node.port());
            for (int i = 0; i < 5; i++) {
                HttpConnection connection = new HttpConnection(node.port(), authority.trusted());
                SSLSocket socket = (SSLSocket) connection.socket();
                socket.setEnabledProtocols(new String[] {"TLSv1.2"});
                connection.ask(HttpConnection.get("/health/live")).expect(200);
                socket.startHandshake();
                assertThatThrownBy(connection::read).isInstanceOf(IOException.class);
                others.get("/health/live").expect(200);
            }
        }
    }
}
