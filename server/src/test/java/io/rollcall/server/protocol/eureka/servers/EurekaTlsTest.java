package io.rollcall.server.protocol.eureka.servers;

import static com.github.tomakehurst.wiremock.client.WireMock.anyUrl;
import static com.github.tomakehurst.wiremock.client.WireMock.get;
import static com.github.tomakehurst.wiremock.client.WireMock.okJson;
import static com.github.tomakehurst.wiremock.client.WireMock.post;
import static com.github.tomakehurst.wiremock.client.WireMock.postRequestedFor;
import static com.github.tomakehurst.wiremock.client.WireMock.urlEqualTo;
import static io.rollcall.server.protocol.eureka.servers.NodeBeside.instance;
import static org.assertj.core.api.Assertions.assertThat;

import com.github.tomakehurst.wiremock.WireMockServer;
import io.rollcall.client.tls.TrustedFile;
import io.rollcall.server.node.VirtualTime;
import io.rollcall.testkit.TestIdentity;
import io.rollcall.testkit.TlsMock;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A Eureka server at an https address, with a certificate that Java does not trust by default. */
@Tag("system")
class EurekaTlsTest {
    private static final String BATCH = "/eureka/peerreplication/batch/";

    private final VirtualTime time = new VirtualTime();

    private final Path folder;
    private final TestIdentity identity;

    @AutoClose("stop")
    private final WireMockServer old;

    EurekaTlsTest(@TempDir Path folder) {
        this.folder = folder;
        identity = TestIdentity.create(folder, "eureka");
        old = TlsMock.start(identity);
        old.stubFor(get(anyUrl()).willReturn(okJson("{\"applications\":{\"application\":[]}}")));
        old.stubFor(post(anyUrl()).willReturn(okJson("{\"responseList\":[{\"statusCode\":200}]}")));
    }

    private String address() {
        return "https://127.0.0.1:" + old.httpsPort() + "/eureka/";
    }

    @Test
    void a_node_with_the_configured_certificate_replicates() throws Exception {
        Map<String, String> known =
                Map.of("eureka-peers-certificates-file", identity.certificate().toString());
        try (NodeBeside node = new NodeBeside(time, "new", address(), known)) {
            time.passUntil(node::isReady);
            node.register(instance("o-1"));

            time.passUntil(
                    () -> !old.findAll(postRequestedFor(urlEqualTo(BATCH))).isEmpty());
            time.passUntil(() -> node.peer().path("link").asText().equals("UP"));
        }
    }

    @Test
    void a_node_without_the_certificate_sends_nothing() throws Exception {
        try (NodeBeside node = new NodeBeside(time, "new", address(), Map.of())) {
            time.passUntil(node::isReady);
            node.register(instance("o-1"));
            time.passUntil(() -> node.peer().path("link").asText().equals("DOWN"));

            assertThat(node.peer().path("detail").asText()).contains("certificate");
            assertThat(old.getAllServeEvents()).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void the_certificate_may_have_been_saved_with_a_byte_order_mark(String charset) throws Exception {
        String pem = "\uFEFF" + String.join("\r\n", Files.readAllLines(identity.certificate())) + "\r\n";
        Path saved = Files.write(folder.resolve("saved.pem"), pem.getBytes(Charset.forName(charset)));
        HttpClient client = HttpClient.newBuilder()
                .sslContext(TrustedFile.open(saved).context())
                .build();

        HttpRequest request = HttpRequest.newBuilder(URI.create(address())).build();

        assertThat(client.send(request, HttpResponse.BodyHandlers.discarding()).statusCode())
                .isEqualTo(200);
    }
}
