package io.rollcall.server.platform.http.outgoing;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.tomakehurst.wiremock.WireMockServer;
import com.github.tomakehurst.wiremock.client.WireMock;
import com.github.tomakehurst.wiremock.http.Fault;
import io.rollcall.client.internal.http.HttpFailure;
import io.rollcall.client.internal.net.OutgoingRequest;
import io.rollcall.client.loop.ThreadLoop;
import io.rollcall.server.node.PatientEnvironment;
import io.rollcall.server.platform.Environment;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.Ports;
import io.rollcall.testkit.TlsMock;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.ServerSocket;
import java.net.SocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Requests to peers and Eureka servers, and what can be concluded from a missing answer. */
class PeerHttpClientTest {
    private static final Duration AMPLE = Eventually.PATIENCE;

    private final Environment environment = new PatientEnvironment(Environment.HttpTuning.DEFAULT);
    private final ThreadLoop loop = new ThreadLoop("http-client");
    private final ExecutorService executor = Executors.newCachedThreadPool();
    private final WireMockServer server = new WireMockServer(TlsMock.options());

    @AfterEach
    void close() {
        server.stop();
        executor.shutdownNow();
        loop.close();
        environment.close();
    }

    private PeerHttpClient.Result post(int port, Duration within) {
        CompletableFuture<PeerHttpClient.Result> result = new CompletableFuture<>();
        String url = "http://127.0.0.1:" + port + "/";
        new PeerHttpClient(environment, loop, Optional.empty())
                .send(URI.create(url), () -> OutgoingRequest.of("POST", url), within, 1_000, result::complete);
        return result.join();
    }

    /** OpenSSL closes the connection of a client that speaks plain HTTP. */
    @Test
    void a_port_that_may_want_https_is_named_as_such() {
        server.stubFor(
                WireMock.any(WireMock.anyUrl()).willReturn(WireMock.aResponse().withFault(Fault.EMPTY_RESPONSE)));
        server.start();

        assertThat(((PeerHttpClient.Failed) post(server.port(), AMPLE))
                        .failure()
                        .why())
                .isEqualTo("no response before it closed the connection: did it stop, or is it a port for https?");
    }

    private HttpFailure.Cause causeAt(int port, Duration within) {
        return ((PeerHttpClient.Failed) post(port, within)).failure().cause();
    }

    /** A proxy selector that records the ports that it is asked about. Other threads of this process may ask too. */
    private static final class Detour extends ProxySelector {
        private final Set<Integer> asked = ConcurrentHashMap.newKeySet();

        @Override
        public List<Proxy> select(URI uri) {
            asked.add(uri.getPort());
            return List.of(Proxy.NO_PROXY);
        }

        @Override
        public void connectFailed(URI uri, SocketAddress address, IOException failure) {}
    }

    @Test
    void the_proxy_of_the_jvm_is_not_used() {
        server.start();
        server.stubFor(WireMock.any(WireMock.anyUrl()).willReturn(WireMock.ok()));
        ProxySelector before = ProxySelector.getDefault();
        Detour detour = new Detour();
        ProxySelector.setDefault(detour);
        try {
            assertThat(post(server.port(), AMPLE)).isInstanceOf(PeerHttpClient.Answer.class);
        } finally {
            ProxySelector.setDefault(before);
        }
        assertThat(detour.asked).doesNotContain(server.port());
    }

    @Test
    void a_process_that_accepts_a_request_and_does_not_answer_is_late() {
        assertThat(causeAt(Ports.silent(), Duration.ofMillis(200))).isEqualTo(HttpFailure.Cause.ANSWER_TIMEOUT);
    }

    @Test
    void a_closed_port_refuses_the_request() {
        assertThat(causeAt(Ports.refusing(), AMPLE)).isEqualTo(HttpFailure.Cause.REFUSED);
    }

    @Test
    void a_process_that_ends_before_it_answers_cuts_the_request() throws IOException {
        try (ServerSocket ending = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            var _ = executor.submit(() -> {
                ending.accept().close();
                return null;
            });
            assertThat(causeAt(ending.getLocalPort(), AMPLE)).isEqualTo(HttpFailure.Cause.OTHER);
        }
    }

    @Test
    void content_that_cannot_be_sent_fails_the_request() {
        CompletableFuture<PeerHttpClient.Result> result = new CompletableFuture<>();
        String url = "http://127.0.0.1:" + Ports.refusing();
        new PeerHttpClient(environment, loop, Optional.empty())
                .send(
                        URI.create(url),
                        () -> OutgoingRequest.of("POST", url).with("Name", "a\nb"),
                        AMPLE,
                        1_000,
                        result::complete);

        assertThat(((PeerHttpClient.Failed) result.join()).failure().cause()).isEqualTo(HttpFailure.Cause.LOCAL);
    }
}
