package io.rollcall.server.registry.health;

import static com.github.tomakehurst.wiremock.client.WireMock.aResponse;
import static com.github.tomakehurst.wiremock.client.WireMock.equalTo;
import static com.github.tomakehurst.wiremock.client.WireMock.get;
import static com.github.tomakehurst.wiremock.client.WireMock.getRequestedFor;
import static com.github.tomakehurst.wiremock.client.WireMock.urlEqualTo;
import static io.rollcall.server.registry.health.DialerRig.assertBad;
import static org.assertj.core.api.Assertions.assertThat;

import com.github.tomakehurst.wiremock.WireMockServer;
import com.github.tomakehurst.wiremock.client.ResponseDefinitionBuilder;
import com.github.tomakehurst.wiremock.http.Fault;
import io.rollcall.server.platform.config.checks.CheckSpec;
import io.rollcall.server.platform.config.checks.ExpectedCodes;
import io.rollcall.server.platform.config.checks.HttpCheckRequest;
import io.rollcall.testkit.TestIdentity;
import io.rollcall.testkit.TlsMock;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** TLS dials to real servers on loopback, with trusted and untrusted certificates. */
@Tag("system")
class TlsDialTest {
    private static TestIdentity named;
    private static TestIdentity numbered;

    @AutoClose("stop")
    private static WireMockServer namedServer;

    @AutoClose("stop")
    private static WireMockServer numberedServer;

    @AutoClose
    private DialerRig rig = new DialerRig();

    @BeforeAll
    static void make(@TempDir Path folder) throws Exception {
        named = TestIdentity.create(folder, "named", "dns:db.example");
        numbered = TestIdentity.create(folder, "numbered", "ip:127.0.0.1");
        namedServer = TlsMock.start(named);
        numberedServer = TlsMock.start(numbered);
    }

    @BeforeEach
    void trustTheNamedServer() throws Exception {
        trust("TLS", named);
    }

    private static WireMockServer serving(WireMockServer server, ResponseDefinitionBuilder answer) {
        server.resetAll();
        server.stubFor(get(urlEqualTo("/health")).willReturn(answer));
        return server;
    }

    private void trust(String protocol, TestIdentity... identities) throws Exception {
        rig.close();
        rig = new DialerRig(TestIdentity.trusting(protocol, identities)::getSocketFactory);
    }

    private CheckResult dial(int port, String host) {
        HttpCheckRequest request = new HttpCheckRequest("/health", Map.of(), ExpectedCodes.DEFAULT);
        return rig.dial(DialerRig.target(CheckSpec.Kind.HTTPS, DialerRig.loopback(), port, host, request));
    }

    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
    void a_trusted_certificate_with_the_host_name_is_healthy(String protocol) throws Exception {
        WireMockServer server = serving(namedServer, aResponse().withStatus(204));
        trust(protocol, named);

        assertThat(dial(server.httpsPort(), "db.example")).isEqualTo(CheckResult.good("responds with 204"));
        server.verify(
                getRequestedFor(urlEqualTo("/health")).withHeader("Host", equalTo("db.example:" + server.httpsPort())));
    }

    @Test
    void an_unexpected_status_is_unhealthy() throws Exception {
        WireMockServer server = serving(namedServer, aResponse().withStatus(302).withHeader("Location", "/health"));

        assertBad(dial(server.httpsPort(), "db.example"), "it responds with 302");
        assertThat(server.getAllServeEvents()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1", "no name", "a_b", "-", "db.example.", "x\r\nX-Evil: 1", ""})
    void without_a_valid_host_name_the_certificate_must_contain_the_address(String host) throws Exception {
        WireMockServer server = serving(numberedServer, aResponse());
        trust("TLS", numbered);

        assertThat(dial(server.httpsPort(), host)).isEqualTo(CheckResult.good("responds with 200"));
        server.verify(getRequestedFor(urlEqualTo("/health"))
                .withHeader("Host", equalTo("127.0.0.1:" + server.httpsPort()))
                .withoutHeader("X-Evil"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
    void a_certificate_for_another_name_is_unhealthy_and_no_request_is_sent(String protocol) throws Exception {
        WireMockServer server = serving(namedServer, aResponse());
        trust(protocol, named);

        assertBad(dial(server.httpsPort(), "other.example"), "its TLS is not trusted");
        assertBad(dial(server.httpsPort(), "127.0.0.1"), "its TLS is not trusted");
        assertThat(server.getAllServeEvents()).isEmpty();
    }

    @Test
    void a_host_name_that_is_too_long_is_ignored() throws Exception {
        WireMockServer server = serving(numberedServer, aResponse());
        trust("TLS", numbered);

        assertThat(dial(server.httpsPort(), "x".repeat(64))).isEqualTo(CheckResult.good("responds with 200"));
        assertThat(dial(server.httpsPort(), "x.".repeat(127) + "x")).isEqualTo(CheckResult.good("responds with 200"));
    }

    @Test
    void an_untrusted_certificate_is_unhealthy_and_no_request_is_sent() throws Exception {
        WireMockServer server = serving(namedServer, aResponse());
        trust("TLS", numbered);
        assertBad(dial(server.httpsPort(), "db.example"), "its TLS is not trusted");

        rig.close();
        rig = new DialerRig();
        assertBad(dial(server.httpsPort(), "db.example"), "its TLS is not trusted");
        assertThat(server.getAllServeEvents()).isEmpty();
    }

    @Test
    void a_plain_http_port_is_unhealthy_for_https() throws Exception {
        WireMockServer server = serving(namedServer, aResponse());

        assertThat(dial(server.port(), "db.example").kind()).isEqualTo(CheckResult.Kind.BAD);
    }

    @Test
    void a_connection_that_breaks_after_the_handshake_is_unhealthy() throws Exception {
        WireMockServer server = serving(namedServer, aResponse().withFault(Fault.EMPTY_RESPONSE));

        assertBad(dial(server.httpsPort(), "db.example"), "the connection broke");
    }

    @Test
    void a_long_body_is_not_read() throws Exception {
        WireMockServer server = serving(namedServer, aResponse().withBody(new byte[4 << 20]));

        assertThat(dial(server.httpsPort(), "db.example")).isEqualTo(CheckResult.good("responds with 200"));
    }

    @Test
    void an_endless_head_is_rejected() throws Exception {
        try (OddServer endless = new OddServer(
                listening(), OddServer.repeats("HTTP/1.1 200 OK\r\n", "X: yyyyyyyyyyyyyyyyyyyyyyy\r\n"))) {
            assertBad(dial(endless.port(), "db.example"), "its head has more than 16384 bytes");
            endless.awaitEnded(1);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
    void a_head_in_thousands_of_tiny_packets_is_read(String protocol) throws Exception {
        trust(protocol, named);
        String head = "HTTP/1.1 200 OK\r\nX: " + "x".repeat(4_000) + "\r\n\r\n";
        try (OddServer tiny = new OddServer(listening(), (in, out) -> {
            for (byte b : head.getBytes(StandardCharsets.US_ASCII)) {
                out.write(b);
            }
        })) {
            assertThat(dial(tiny.port(), "db.example")).isEqualTo(CheckResult.good("responds with 200"));
        }
    }

    @Test
    void a_stalled_handshake_times_out() throws Exception {
        try (OddServer silent = OddServer.sending("")) {
            assertBad(rig.timeOut(CheckSpec.Kind.HTTPS, silent), "it sent no complete response within 800 ms");
            silent.awaitEnded(1);
        }
    }

    @Test
    void an_endless_handshake_is_rejected() throws Exception {
        // Handshake records that each start a message of 16 MB which never completes.
        byte[] head = {22, 3, 3, 0x40, 0, 11, -1, -1, -1};
        String record = new String(Arrays.copyOf(head, 5 + 16_384), StandardCharsets.ISO_8859_1);
        try (OddServer endless = new OddServer(OddServer.repeats("", record))) {
            assertThat(dial(endless.port(), "db.example").kind()).isEqualTo(CheckResult.Kind.BAD);
            endless.awaitEnded(1);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "HTTP/1.1 200 OK\r\n\r\n",
                "SSH-2.0-OpenSSH_9.2\r\n",
                "\u0016\u0003\u0003\u007f\u007f",
                "\u0015\u0003\u0003\u0000\u0002\u0002("
            })
    void a_server_without_tls_is_unhealthy_for_https(String words) throws IOException {
        try (OddServer odd = new OddServer((in, out) -> {
            in.skipNBytes(in.available());
            out.write(words.getBytes(StandardCharsets.US_ASCII));
            out.close();
        })) {
            assertThat(dial(odd.port(), "db.example").kind()).isEqualTo(CheckResult.Kind.BAD);
        }
    }

    private static ServerSocket listening() throws IOException, GeneralSecurityException {
        return named.serving().getServerSocketFactory().createServerSocket(0, 100, DialerRig.loopback());
    }
}
