package io.rollcall.client;

import static io.rollcall.testkit.Instances.up;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.rollcall.client.internal.http.HttpTransport;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Validation of settings, and that credentials never appear in messages. */
class ClientSettingsTest {
    private static ClientSettings.Builder valid() {
        return ClientSettings.builder().server("http://a/");
    }

    private static void assertRejected(ClientSettings.Builder settings, String why) {
        assertThatIllegalArgumentException().isThrownBy(settings::build).withMessageContaining(why);
    }

    @Test
    void a_missing_final_slash_is_added() {
        ClientSettings settings = ClientSettings.builder()
                .server("http://a:8761/eureka")
                .servers(List.of(URI.create("https://b/eureka/"), URI.create("http://c")))
                .build();
        assertThat(settings.servers())
                .extracting(server -> server.base().toString())
                .containsExactly("http://a:8761/eureka/", "https://b/eureka/", "http://c/");
    }

    @ParameterizedTest
    @CsvSource({
        "http://a:8761/eureka,       dev,    http://a:8761/ns/dev/eureka/",
        "http://a,                   dev,    http://a/ns/dev/",
        "http://eureka/,             dev,    http://eureka/ns/dev/",
        "http://a/proxy/eureka/v2/,  Team_1, http://a/proxy/ns/Team_1/eureka/v2/",
        "http://a/myeureka/,         dev,    http://a/myeureka/ns/dev/",
        "http://a/ns/DEV/eureka/,    dev,    http://a/ns/DEV/eureka/",
        "http://a/ns/dev/eureka/,    '',     http://a/ns/dev/eureka/",
        "http://a/eureka/,           Public, http://a/eureka/"
    })
    void the_namespace_stands_before_the_suffix_for_eureka_clients(String url, String namespace, String base) {
        ClientSettings settings =
                ClientSettings.builder().namespace(namespace).server(url).build();

        assertThat(settings.servers()).containsExactly(ServerAddress.parse(base, ""));
    }

    @ParameterizedTest
    @CsvSource({
        "http://a/eureka/,         ../dev, is not a namespace",
        "http://a/ns/test/eureka/, dev,    is not in the namespace dev",
        "http://a/ns/test/eureka/, public, is not in the namespace public"
    })
    void a_wrong_namespace_is_refused(String url, String namespace, String message) {
        assertRejected(ClientSettings.builder().namespace(namespace).server(url), message);
    }

    @Test
    void the_native_api_is_next_to_the_eureka_protocol() {
        for (String url :
                List.of("http://a:8761/eureka", "http://a:8761/eureka/v2/", "http://a:8761/v2", "http://a:8761")) {
            assertThat(HttpTransport.root(ServerAddress.parse(url, ""))).isEqualTo(URI.create("http://a:8761/"));
        }
        assertThat(HttpTransport.root(ServerAddress.parse("http://eureka/", "")))
                .isEqualTo(URI.create("http://eureka/"));
        assertThat(HttpTransport.root(ServerAddress.parse("http://a/registry/eureka/", "")))
                .isEqualTo(URI.create("http://a/registry/"));
    }

    @Test
    void credentials_become_a_header_and_are_never_shown() {
        ClientSettings settings = ClientSettings.builder()
                .server("http://ann:s%40crit@a:8761/eureka/")
                .build();
        ServerAddress server = settings.servers().get(0);
        // ann:s@crit
        assertThat(server.authorization()).isEqualTo("Basic YW5uOnNAY3JpdA==");
        assertThat(server.base()).isEqualTo(URI.create("http://a:8761/eureka/"));
        assertThat(settings.toString())
                .doesNotContain("ann")
                .doesNotContain("crit")
                .doesNotContain("YW5u");
    }

    @Test
    void invalid_urls_are_rejected_without_showing_credentials() {
        for (String url : List.of(
                "http://ann:secret@bad host/",
                "http://ann:secret@bad_host/",
                "ftp://ann:secret@a/",
                "ann:secret@a",
                "http://ann:secret@a/?x=1",
                "http://ann:secret@a/#x")) {
            assertThatIllegalArgumentException()
                    .as(url)
                    .isThrownBy(() -> ClientSettings.builder().server(url))
                    .satisfies(refused ->
                            assertThat(refused.toString() + refused.getCause()).doesNotContain("secret"));
        }
    }

    @Test
    void invalid_settings_are_rejected() {
        assertRejected(ClientSettings.builder(), "no server");
        assertRejected(valid().server("http://a"), "twice");
        assertRejected(valid().instance(up("SHOP", "a/b")), "instanceId");
        assertRejected(valid().refreshInterval(Duration.ZERO), "refreshInterval");
        assertRejected(valid().fetchTimeout(Duration.ofSeconds(-1)), "fetchTimeout");
        assertRejected(valid().maxBodyBytes(0), "maxBodyBytes");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new Backoff(Duration.ofSeconds(2), Duration.ofSeconds(1)))
                .withMessageContaining("shorter");
    }
}
