package io.rollcall.client;

import static com.github.tomakehurst.wiremock.client.WireMock.any;
import static com.github.tomakehurst.wiremock.client.WireMock.anyRequestedFor;
import static com.github.tomakehurst.wiremock.client.WireMock.anyUrl;
import static com.github.tomakehurst.wiremock.client.WireMock.get;
import static com.github.tomakehurst.wiremock.client.WireMock.post;
import static com.github.tomakehurst.wiremock.client.WireMock.status;
import static io.rollcall.client.ClientFixtures.full;
import static io.rollcall.client.ClientFixtures.json;
import static io.rollcall.testkit.Instances.up;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.tomakehurst.wiremock.WireMockServer;
import com.github.tomakehurst.wiremock.verification.LoggedRequest;
import io.rollcall.client.internal.http.RealEnvironment;
import io.rollcall.client.internal.transport.ClientEnvironment;
import io.rollcall.client.internal.transport.RegistryReply;
import io.rollcall.client.internal.transport.RegistryRequest;
import io.rollcall.client.tls.TrustedFile;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.Ports;
import io.rollcall.testkit.TestAuthority;
import io.rollcall.testkit.TestIdentity;
import io.rollcall.testkit.TlsMock;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Servers at https addresses, which ask who calls. */
class TlsServersTest {
    private final Path folder;
    private final TestAuthority authority;

    TlsServersTest(@TempDir Path folder) {
        this.folder = folder;
        this.authority = TestAuthority.create(folder, "authority");
    }

    private static WireMockServer server(TestIdentity identity) {
        WireMockServer server = TlsMock.start(identity);
        server.stubFor(any(anyUrl()).willReturn(status(200)));
        server.stubFor(post(anyUrl()).willReturn(status(204)));
        server.stubFor(get("/eureka/apps").willReturn(status(200).withBody(json(full(up("ORDERS", "o-1"))))));
        return server;
    }

    private ClientSettings.Builder settings(WireMockServer server) {
        return HttpRig.patient()
                .server("https://shop:s3cret@127.0.0.1:" + server.httpsPort() + "/eureka/")
                .trust(authority.certificate());
    }

    @Test
    void every_request_has_the_credentials_of_the_url_and_the_watch_too() {
        WireMockServer server = server(authority.issue("server"));
        try (HttpRig rig = new HttpRig(settings(server).instance(up("SHOP", "shop-1")))) {
            assertThat(rig.client.choose("ORDERS")).isPresent();
            rig.advance(Duration.ofSeconds(30));
            Eventually.until(
                    "all kinds of requests",
                    () -> paths(server)
                            .containsAll(List.of(
                                    "/eureka/apps", "/eureka/apps/SHOP", "/eureka/apps/delta", "/api/v1/watch")));
        }
        assertThat(paths(server)).contains("/eureka/apps/SHOP/shop-1");
        assertThat(server.findAll(anyRequestedFor(anyUrl())))
                .extracting(request -> request.getHeader("Authorization"))
                // shop:s3cret
                .containsOnly("Basic c2hvcDpzM2NyZXQ=");
        server.stop();
    }

    private static List<String> paths(WireMockServer server) {
        return server.findAll(anyRequestedFor(anyUrl())).stream()
                .map(LoggedRequest::getUrl)
                .toList();
    }

    @Test
    void a_refused_certificate_is_explained() {
        assertThat(reason(authority.issue("elsewhere", "dns:elsewhere.example", 30)))
                .contains("its certificate is for other names");
        assertThat(reason(authority.issue("ended", "ip:127.0.0.1", -2))).contains("its certificate has expired");
        assertThat(reason(TestAuthority.create(folder, "foreign").issue("stranger")))
                .contains("no CA that is trusted here has signed its certificate");
    }

    private String reason(TestIdentity identity) {
        WireMockServer server = server(identity);
        ClientSettings settings = settings(server).build();
        ClientEnvironment environment = RealEnvironment.open(settings);
        CompletableFuture<RegistryReply> reply = new CompletableFuture<>();
        environment.transport().send(settings.servers().get(0), new RegistryRequest.FetchAll(), reply::complete);
        String reason = reply.join().toString();
        environment.closing().run();
        server.stop();
        assertThat(reason).doesNotContain("s3cret");
        return reason;
    }

    @Test
    void a_new_authority_is_accepted_once_the_file_names_it() throws Exception {
        TestAuthority next = TestAuthority.create(folder, "next");
        WireMockServer server = server(next.issue("server"));
        Path file = Files.copy(authority.certificate(), folder.resolve("trusted.pem"));
        TrustedFile trusted = TrustedFile.open(file);
        HttpClient client =
                HttpClient.newBuilder().sslContext(trusted.context()).build();
        HttpRequest request = HttpRequest.newBuilder(URI.create("https://127.0.0.1:" + server.httpsPort()))
                .build();
        assertThatThrownBy(() -> client.send(request, HttpResponse.BodyHandlers.discarding()))
                .isInstanceOf(SSLException.class);

        String whole = Files.readString(authority.certificate()) + Files.readString(next.certificate());
        Files.writeString(file, whole.substring(0, whole.length() - 100));
        trusted.refresh();
        assertThatThrownBy(() -> client.send(request, HttpResponse.BodyHandlers.discarding()))
                .isInstanceOf(SSLException.class);

        Files.writeString(file, whole);
        trusted.refresh();
        assertThat(client.send(request, HttpResponse.BodyHandlers.discarding()).statusCode())
                .isEqualTo(200);
        server.stop();
    }

    @Test
    void a_file_without_certificates_stops_the_start() {
        Path missing = folder.resolve("missing.pem");
        ClientSettings settings = ClientSettings.builder()
                .server("https://127.0.0.1:" + Ports.refusing())
                .trust(missing)
                .build();
        assertThatThrownBy(() -> RegistryClient.start(settings))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("trust: " + missing + " cannot be read: the file does not exist");
    }
}
