package io.rollcall.server.registry.health;

import static com.github.tomakehurst.wiremock.client.WireMock.aResponse;
import static com.github.tomakehurst.wiremock.client.WireMock.anyUrl;
import static com.github.tomakehurst.wiremock.client.WireMock.equalTo;
import static com.github.tomakehurst.wiremock.client.WireMock.get;
import static com.github.tomakehurst.wiremock.client.WireMock.getRequestedFor;
import static com.github.tomakehurst.wiremock.client.WireMock.urlEqualTo;
import static io.rollcall.server.registry.health.DialerRig.assertBad;
import static io.rollcall.server.registry.health.DialerRig.http;
import static io.rollcall.server.registry.health.DialerRig.tcp;
import static org.assertj.core.api.Assertions.assertThat;

import com.github.tomakehurst.wiremock.WireMockServer;
import com.github.tomakehurst.wiremock.client.ResponseDefinitionBuilder;
import com.github.tomakehurst.wiremock.http.Fault;
import io.rollcall.server.platform.config.checks.CheckSpec;
import io.rollcall.server.platform.config.checks.ExpectedCodes;
import io.rollcall.server.platform.config.checks.HttpCheckRequest;
import io.rollcall.server.platform.network.IpLiteral;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.Ports;
import io.rollcall.testkit.TlsMock;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.HttpsURLConnection;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Dials to real servers on loopback, some of which misbehave. */
class NetworkDialerTest {
    @AutoClose("stop")
    private static final WireMockServer server = new WireMockServer(TlsMock.options());

    @AutoClose
    private final DialerRig rig = new DialerRig();

    @BeforeAll
    static void start() {
        server.start();
    }

    private void answers(ResponseDefinitionBuilder answer) {
        server.resetAll();
        server.stubFor(get(urlEqualTo("/health")).willReturn(answer));
    }

    private CheckResult dial() {
        return rig.dial(http(server.port(), "/health"));
    }

    private CheckResult dial(Map<String, String> headers, String expectedCodes) {
        HttpCheckRequest request = new HttpCheckRequest("/health", headers, ExpectedCodes.parse(expectedCodes));
        return rig.dial(DialerRig.target(CheckSpec.Kind.HTTP, server.port(), request));
    }

    @Test
    void a_port_that_accepts_connections_is_healthy() {
        assertThat(rig.dial(tcp(server.port()))).isEqualTo(CheckResult.good("accepts connections"));
    }

    @Test
    void a_closed_port_is_reported_at_once() {
        int port = Ports.refusing();

        assertBad(rig.dial(tcp(port)), "it refuses connections");
        assertBad(rig.dial(http(port, "/health")), "it refuses connections");
    }

    @Test
    @Tag("system")
    void a_server_with_a_full_backlog_times_out() throws IOException {
        // Nothing accepts connections: the first ones fill the backlog, later ones get no answer.
        try (ServerSocket full = new ServerSocket(0, 1, DialerRig.loopback())) {
            List<Socket> filling = new ArrayList<>();
            for (int i = 0; i < 3; i++) {
                Socket socket = new Socket();
                filling.add(socket);
                try {
                    socket.connect(full.getLocalSocketAddress(), 200);
                } catch (SocketTimeoutException isFull) {
                    break;
                }
            }

            CompletableFuture<CheckResult> result = rig.begin(tcp(full.getLocalPort()));
            rig.pass(DialerRig.TIMEOUT);
            assertBad(DialerRig.await(result), "it did not accept a connection within 800 ms");
            for (Socket socket : filling) {
                socket.close();
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"204, 200-299", "503, '200,503'"})
    void an_expected_status_is_healthy(int status, String expected) {
        answers(aResponse().withStatus(status));

        assertThat(dial(Map.of(), expected)).isEqualTo(CheckResult.good("responds with " + status));
    }

    @Test
    void the_request_has_the_configured_path_and_headers() {
        answers(aResponse());

        assertThat(dial(Map.of("X-Probe", "rollcall", "Accept", "text/plain"), "200-299")
                        .kind())
                .isEqualTo(CheckResult.Kind.GOOD);
        server.verify(getRequestedFor(urlEqualTo("/health"))
                .withHeader("Host", equalTo("127.0.0.1:" + server.port()))
                .withHeader("X-Probe", equalTo("rollcall"))
                .withHeader("Accept", equalTo("text/plain"))
                .withHeader("User-Agent", equalTo("rollcall-health-check")));
    }

    @ParameterizedTest
    @ValueSource(ints = {301, 302, 307, 308, 400, 401, 404, 407, 500, 503})
    void an_unexpected_status_is_unhealthy(int status) {
        answers(aResponse().withStatus(status));

        assertBad(dial(), "it responds with " + status + ", expected 200-299");
    }

    @ParameterizedTest
    @ValueSource(ints = {301, 302, 303, 307, 308})
    void a_redirect_is_not_followed_even_if_its_status_is_expected(int status) throws IOException {
        try (OddServer elsewhere = OddServer.sending("HTTP/1.1 200 OK\r\n\r\n")) {
            answers(aResponse()
                    .withStatus(status)
                    .withHeader("Location", "http://127.0.0.1:" + elsewhere.port() + "/"));

            assertThat(dial(Map.of(), "200-399")).isEqualTo(CheckResult.good("responds with " + status));
            assertThat(elsewhere.ended).isEmpty();
            assertThat(server.getAllServeEvents()).hasSize(1);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "HTTP/1.1 200 OK\r\nX: y"})
    void a_missing_or_unfinished_head_times_out(String sent) throws IOException {
        try (OddServer silent = OddServer.sending(sent)) {
            assertBad(rig.timeOut(CheckSpec.Kind.HTTP, silent), "it sent no complete response within 800 ms");
        }
    }

    @Test
    void a_head_that_arrives_too_slowly_times_out() throws IOException {
        try (ServerSocket listener = new ServerSocket(0, 1, DialerRig.loopback())) {
            CompletableFuture<CheckResult> result = rig.begin(http(listener.getLocalPort(), "/"));
            try (Socket dripping = listener.accept()) {
                assertThat(dripping.getInputStream().read()).isEqualTo('G');
                for (String part : List.of("HTTP/1.1 200 OK\r\n", "X: ", "y", "y")) {
                    assertThat(result).isNotDone();
                    dripping.getOutputStream().write(part.getBytes(StandardCharsets.US_ASCII));
                    rig.pass(DialerRig.TIMEOUT.dividedBy(4));
                }

                assertBad(DialerRig.await(result), "it sent no complete response within 800 ms");
            }
        }
    }

    @Test
    void an_unfinished_body_is_not_read() throws IOException {
        try (OddServer slow = OddServer.sending("HTTP/1.1 200 OK\r\nContent-Length: 1000\r\n\r\nx")) {
            assertThat(rig.dial(http(slow.port(), "/"))).isEqualTo(CheckResult.good("responds with 200"));
        }
    }

    @Test
    void an_endless_body_is_not_read_and_the_connection_is_closed() throws IOException {
        try (OddServer endless = new OddServer(
                OddServer.repeats("HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n", "1\r\nx\r\n"))) {
            assertThat(rig.dial(http(endless.port(), "/"))).isEqualTo(CheckResult.good("responds with 200"));
            endless.awaitEnded(1);
        }
    }

    @Test
    void an_endless_head_is_rejected() throws IOException {
        try (OddServer endless =
                new OddServer(OddServer.repeats("HTTP/1.1 200 OK\r\n", "X: yyyyyyyyyyyyyyyyyyyyyyyy\r\n"))) {
            assertBad(rig.dial(http(endless.port(), "/")), "its head has more than 16384 bytes");
            endless.awaitEnded(1);
        }
    }

    @ParameterizedTest
    @EnumSource(
            value = Fault.class,
            names = {"EMPTY_RESPONSE", "CONNECTION_RESET_BY_PEER", "RANDOM_DATA_THEN_CLOSE"})
    void a_broken_connection_is_unhealthy(Fault fault) {
        answers(aResponse().withFault(fault));

        assertThat(dial().kind()).isEqualTo(CheckResult.Kind.BAD);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "220 mail.example ESMTP\r\n",
                "HTTP/1.1 xyz\r\n\r\n",
                "\u0000\u0001\u0002\n",
                "HTTP/2 200\r\n\r\n",
            })
    void a_server_without_http_is_unhealthy_for_http_and_healthy_for_tcp(String words) throws IOException {
        try (OddServer odd = OddServer.sending(words)) {
            assertBad(rig.dial(http(odd.port(), "/")), "its response is not HTTP/1.1");
            assertThat(rig.dial(tcp(odd.port())).kind()).isEqualTo(CheckResult.Kind.GOOD);
        }
    }

    @Test
    void a_connection_that_closes_within_the_head_is_unhealthy() throws IOException {
        try (OddServer brief = new OddServer((in, out) -> {
            out.write("HTTP/1.1 200 OK\r\n".getBytes(StandardCharsets.US_ASCII));
            throw new IOException("enough");
        })) {
            assertBad(rig.dial(http(brief.port(), "/")), "the connection broke");
        }
    }

    @Test
    void each_dial_uses_a_new_connection_and_closes_it() throws IOException {
        try (OddServer counting = OddServer.sending("HTTP/1.1 204 No Content\r\nConnection: keep-alive\r\n\r\n")) {
            for (int i = 0; i < 5; i++) {
                assertThat(rig.dial(http(counting.port(), "/")).kind()).isEqualTo(CheckResult.Kind.GOOD);
            }
            counting.awaitEnded(5);
        }
    }

    @Test
    void a_hanging_server_does_not_delay_other_dials() throws IOException {
        answers(aResponse());
        try (OddServer hanging = OddServer.sending("")) {
            List<CompletableFuture<CheckResult>> stuck = new ArrayList<>();
            for (int i = 0; i < 64; i++) {
                stuck.add(rig.begin(http(hanging.port(), "/")));
            }
            for (int i = 0; i < 20; i++) {
                assertThat(dial().kind()).isEqualTo(CheckResult.Kind.GOOD);
            }
            hanging.awaitRequests(64);
            rig.pass(DialerRig.TIMEOUT);
            stuck.forEach(result -> assertBad(DialerRig.await(result), "no complete response"));
            hanging.awaitEnded(64);
        }
        rig.close();
        Eventually.until(rig.threads::isTerminated);
        assertThat(rig.results).as("one result for each dial").hasValue(84);
    }

    @Test
    void names_are_not_resolved_and_proxies_are_not_used() throws IOException {
        answers(aResponse());
        try (OddServer proxy = OddServer.sending("HTTP/1.1 200 OK\r\n\r\n")) {
            System.setProperty("http.proxyHost", "127.0.0.1");
            System.setProperty("http.proxyPort", String.valueOf(proxy.port()));
            System.setProperty("http.nonProxyHosts", "");
            CheckTarget named = DialerRig.target(
                    CheckSpec.Kind.HTTP,
                    InetAddress.getByAddress("no.such.host.invalid", new byte[] {127, 0, 0, 1}),
                    server.port(),
                    "no.such.host.invalid",
                    new HttpCheckRequest("/health", Map.of(), ExpectedCodes.DEFAULT));

            assertThat(rig.dial(named).kind()).isEqualTo(CheckResult.Kind.GOOD);
            assertThat(proxy.ended).isEmpty();
            server.verify(getRequestedFor(anyUrl()).withHeader("Host", equalTo("127.0.0.1:" + server.port())));
        } finally {
            System.clearProperty("http.proxyHost");
            System.clearProperty("http.proxyPort");
            System.clearProperty("http.nonProxyHosts");
        }
    }

    @Test
    void a_timeout_that_fires_too_late_means_that_this_node_was_paused() throws Exception {
        try (OddServer silent = OddServer.sending("")) {
            CompletableFuture<CheckResult> waking = rig.begin(http(silent.port(), "/"));
            rig.pass(Duration.ofMinutes(1));
            assertThat(DialerRig.await(waking)).isEqualTo(CheckResult.untried("this node was paused during the check"));

            CompletableFuture<CheckResult> awake = rig.begin(http(silent.port(), "/"));
            rig.pass(DialerRig.TIMEOUT);
            assertThat(DialerRig.await(awake).kind()).isEqualTo(CheckResult.Kind.BAD);
        }
    }

    @Test
    void a_local_failure_to_connect_does_not_count() throws IOException {
        CompletableFuture<CheckResult> reported = new CompletableFuture<>();
        Dial dial =
                new Dial(tcp(server.port()), rig, HttpsURLConnection::getDefaultSSLSocketFactory, reported::complete);
        dial.socket.close();

        dial.run();

        CheckResult result = DialerRig.await(reported);
        assertThat(result.kind()).isEqualTo(CheckResult.Kind.UNTRIED);
        assertThat(result.words()).contains("this node cannot connect there");
    }

    @Test
    void an_ipv6_address_is_dialled() throws IOException {
        InetAddress loopback = IpLiteral.read("::1").orElseThrow();
        Assumptions.assumeTrue(NetworkInterface.getByInetAddress(loopback) != null, "no IPv6 on this machine");
        try (OddServer six = new OddServer(
                new ServerSocket(0, 10, loopback),
                (in, out) -> out.write("HTTP/1.1 200 OK\r\n\r\n".getBytes(StandardCharsets.US_ASCII)))) {
            CheckTarget target =
                    DialerRig.target(CheckSpec.Kind.HTTP, loopback, six.port(), "db.example", HttpCheckRequest.DEFAULT);
            assertThat(rig.dial(target)).isEqualTo(CheckResult.good("responds with 200"));
            six.awaitEnded(1);
            assertThat(six.ended.get(0)).contains("Host: [0:0:0:0:0:0:0:1]:" + six.port() + "\r\n");
        }
    }

    @Test
    void close_ends_running_dials() throws IOException {
        try (OddServer hanging = OddServer.sending("")) {
            CompletableFuture<CheckResult> stuck = rig.begin(http(hanging.port(), "/"));
            rig.dialer.close();

            assertThat(DialerRig.await(stuck).kind()).isEqualTo(CheckResult.Kind.UNTRIED);
            assertThat(rig.dial(tcp(server.port())).kind()).isEqualTo(CheckResult.Kind.UNTRIED);
        }
    }
}
