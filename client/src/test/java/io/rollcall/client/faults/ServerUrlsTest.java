package io.rollcall.client.faults;

import static com.github.tomakehurst.wiremock.client.WireMock.any;
import static com.github.tomakehurst.wiremock.client.WireMock.anyUrl;
import static com.github.tomakehurst.wiremock.client.WireMock.deleteRequestedFor;
import static com.github.tomakehurst.wiremock.client.WireMock.get;
import static com.github.tomakehurst.wiremock.client.WireMock.post;
import static com.github.tomakehurst.wiremock.client.WireMock.status;
import static com.github.tomakehurst.wiremock.client.WireMock.urlEqualTo;
import static com.github.tomakehurst.wiremock.client.WireMock.urlPathMatching;
import static io.rollcall.client.ClientFixtures.full;
import static io.rollcall.client.ClientFixtures.json;
import static io.rollcall.testkit.Eventually.PATIENCE;
import static io.rollcall.testkit.Instances.up;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.tomakehurst.wiremock.WireMockServer;
import io.rollcall.client.HttpRig;
import io.rollcall.client.RegistryClient;
import io.rollcall.client.RegistryUnavailableException;
import io.rollcall.client.ServerAddress;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.Ports;
import io.rollcall.testkit.TestAuthority;
import io.rollcall.testkit.TlsMock;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a first program gets for a short URL, and for a wrong one. */
class ServerUrlsTest {
    @AutoClose("stop")
    private final WireMockServer server = new WireMockServer(TlsMock.options());

    @BeforeEach
    void listen() {
        server.start();
    }

    private String url() {
        return "http://127.0.0.1:" + server.port();
    }

    private static RegistryClient start(String urls) {
        return RegistryClient.start(
                HttpRig.patient().server(urls).instance(up("SHOP", "shop-1")).build());
    }

    @ParameterizedTest
    @CsvSource({
        "'', /eureka, 404",
        "/, /eureka, 401",
        "'', /eureka, 302",
        "'', /eureka, 200",
        "'', '', 404",
        "/ns/dev, /ns/dev/eureka, 404"
    })
    void the_client_finds_the_api_below_a_url(String given, String api, int elsewhere) {
        server.stubFor(any(anyUrl()).willReturn(status(elsewhere).withHeader("Content-Type", "text/html")));
        server.stubFor(post(api + "/apps/SHOP").willReturn(status(204)));
        server.stubFor(get(api + "/apps").willReturn(status(200).withBody(json(full(up("ORDERS", "o-1"))))));

        try (RegistryClient client = start("http://127.0.0.1:" + Ports.refusing() + ", " + url() + given)) {
            client.awaitReady(PATIENCE);
            assertThat(client.choose("ORDERS")).isPresent();
        }
        server.verify(deleteRequestedFor(urlEqualTo(api + "/apps/SHOP/shop-1")));
    }

    @Test
    void the_404_of_the_wrong_path_does_not_count_as_a_cancellation() {
        server.stubFor(any(urlPathMatching("/(a|b)/eureka/.*")).willReturn(status(403)));

        start(url() + "/a," + url() + "/b").close();

        server.verify(deleteRequestedFor(urlEqualTo("/a/eureka/apps/SHOP/shop-1")));
        server.verify(deleteRequestedFor(urlEqualTo("/b/eureka/apps/SHOP/shop-1")));
    }

    @Test
    void a_comma_in_a_secret_separates_no_urls() {
        assertThat(ServerAddress.split("http://shop:a,b@one,HTTPS://two, "))
                .containsExactly("http://shop:a,b@one", "HTTPS://two");
    }

    @Test
    void an_exception_names_a_closed_port() {
        assertExplained("http://127.0.0.1:" + Ports.refusing(), "cannot connect; check its URL");
    }

    @Test
    void an_exception_names_an_unknown_ca(@TempDir Path folder) {
        WireMockServer secured =
                TlsMock.start(TestAuthority.create(folder, "foreign").issue("server"));
        try {
            assertExplained("https://127.0.0.1:" + secured.httpsPort(), "no CA that is trusted here");
        } finally {
            secured.stop();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            401 | ''                            | it responded with 401; check the name and password
            404 | ''                            | it responded with 404; check the port and path
            503 | {"detail":"the node is full"} | it responded with 503 (the node is full)
            """)
    void an_exception_names_the_answer(int status, String body, String cause) {
        server.stubFor(any(anyUrl()).willReturn(status(status).withBody(body)));
        assertExplained(url(), cause);
    }

    private static void assertExplained(String url, String cause) {
        try (RegistryClient client = start(url.replace("//", "//shop:s3cret@"))) {
            String expected = "server " + url + "/: " + cause;
            assertThatThrownBy(() -> client.refresh(PATIENCE)).hasMessageContaining(expected);
            Eventually.asserted(() -> assertThatThrownBy(() -> client.awaitReady(Duration.ofMillis(1)))
                    .isInstanceOf(RegistryUnavailableException.class)
                    .hasMessageContaining(expected)
                    .hasMessageNotContaining("s3cret"));
        }
    }
}
