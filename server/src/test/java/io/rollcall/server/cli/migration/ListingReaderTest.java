package io.rollcall.server.cli.migration;

import static com.github.tomakehurst.wiremock.client.WireMock.aResponse;
import static com.github.tomakehurst.wiremock.client.WireMock.any;
import static com.github.tomakehurst.wiremock.client.WireMock.anyUrl;
import static com.github.tomakehurst.wiremock.client.WireMock.equalTo;
import static com.github.tomakehurst.wiremock.client.WireMock.get;
import static com.github.tomakehurst.wiremock.client.WireMock.getRequestedFor;
import static com.github.tomakehurst.wiremock.client.WireMock.urlEqualTo;
import static io.rollcall.server.cli.migration.Listings.up;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.tomakehurst.wiremock.client.ResponseDefinitionBuilder;
import com.github.tomakehurst.wiremock.http.Fault;
import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.cli.remote.RegistryAddress;
import io.rollcall.server.cli.remote.RegistryHttp;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.Gzip;
import io.rollcall.testkit.Ports;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Finds and reads registries of every kind, and explains answers of other servers. */
class ListingReaderTest {
    private static final String LISTING = Listings.json(up("ORDERS", "o-1"), up("STOCK", "s-1"));

    @AutoClose
    private static final ListingServer server = new ListingServer();

    @BeforeEach
    void forget() {
        server.mock.resetAll();
    }

    private void answers(ResponseDefinitionBuilder answer) {
        server.mock.stubFor(any(anyUrl()).willReturn(answer));
    }

    private Duration within = Eventually.PATIENCE;

    private Listing read(String url) {
        RegistryAddress address = RegistryAddress.parse("--from", url);
        return new ListingReader(new RegistryHttp(Eventually.PATIENCE, within, Optional.empty())).read(address);
    }

    private void assertTrouble(String... words) {
        assertThatThrownBy(() -> read("http://anna:geheim@127.0.0.1:" + server.mock.port() + "/eureka/"))
                .isInstanceOf(CommandFailedException.class)
                .hasMessageContainingAll(words)
                .hasMessageNotContainingAny("geheim", "anna", "Exception", "\n");
    }

    @ParameterizedTest
    @CsvSource({
        "'',/eureka/",
        "/,/eureka/",
        "/eureka,/eureka/",
        "/eureka/,/eureka/",
        "/eureka/apps,/eureka/",
        "/eureka/apps/,/eureka/",
        "'',/eureka/v2/",
        "/eureka/,/eureka/v2/",
        "/eureka/v2/,/eureka/v2/",
        "/discovery,/discovery/eureka/",
        "/discovery/,/discovery/",
        "'',/",
        "/v2/,/v2/"
    })
    void a_registry_is_found_below_the_given_url(String given, String base) {
        server.answers(base + "apps", ListingServer.json(LISTING));

        Listing snapshot = read(server.url(given));

        assertThat(snapshot.base()).hasToString(server.url(base));
        assertThat(snapshot.size()).isEqualTo("2 instances of 2 applications");
    }

    @Test
    void a_web_page_at_the_first_path_does_not_hide_the_registry() {
        server.mock.stubFor(get(urlEqualTo("/eureka/apps"))
                .willReturn(aResponse().withHeader("Content-Type", "text/html").withBody("<html>")));
        server.answers("/apps", ListingServer.json(LISTING));

        assertThat(read(server.url("/")).base()).hasToString(server.url("/"));
    }

    @Test
    void json_is_requested_with_gzip() {
        server.mock.stubFor(get(urlEqualTo("/eureka/apps"))
                .withHeader("Accept-Encoding", equalTo("gzip"))
                .withHeader("Accept", equalTo("application/json"))
                .willReturn(ListingServer.json("")
                        .withHeader("Content-Encoding", "gzip")
                        .withBody(Gzip.pack(LISTING))));

        assertThat(read(server.url("/")).instances()).hasSize(2);
    }

    @Test
    void an_empty_registry_is_valid() {
        answers(ListingServer.json(
                "{\"applications\":{\"versions__delta\":\"1\",\"apps__hashcode\":\"\",\"application\":[]}}"));

        assertThat(read(server.url("/")).size()).isEqualTo("0 instances of 0 applications");
    }

    @Test
    void credentials_are_sent_as_a_header_and_never_printed() {
        answers(ListingServer.json(LISTING));

        Listing snapshot = read("http://anna:ge%40heim@127.0.0.1:" + server.mock.port());

        assertThat(snapshot.base().toString()).doesNotContain("anna");
        server.mock.verify(getRequestedFor(urlEqualTo("/eureka/apps"))
                .withHeader("Authorization", equalTo("Basic YW5uYTpnZUBoZWlt")));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "401|does not accept this name and password",
                "403|does not accept this name and password",
                "404|there is no registry|/eureka/apps",
                "301|redirects (301), which is not followed",
                "302|redirects (302), which is not followed",
                "406|has no JSON",
                "500|its log says why",
                "503|Try again in a while",
                "429|Try again in a while",
                "418|responds with 418"
            })
    void a_refusal_is_explained(int status, String words) {
        answers(aResponse().withStatus(status));

        assertTrouble(words);
    }

    @Test
    void a_missing_user_name_is_reported_with_the_place_to_add_it() {
        answers(aResponse().withStatus(401));

        assertThatThrownBy(() -> read(server.url("/"))).hasMessageContaining("http://name:password@host");
    }

    @Test
    void the_answer_of_another_kind_of_server_is_reported() {
        answers(aResponse()
                .withHeader("Content-Type", "text/html;charset=utf-8")
                .withBody("<html></html>"));
        assertTrouble("is no registry", "text/html", "the URL that Eureka clients are given");

        answers(ListingServer.json("{\"hello\":\"world\"}"));
        assertTrouble("is not the list of a registry", "no object 'applications'");

        answers(ListingServer.json("[1,2"));
        assertTrouble("is not the list of a registry");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 30, 200, 700})
    void truncated_json_is_an_error(int length) {
        answers(ListingServer.json(LISTING.substring(0, length)));

        assertTrouble("cut off on its way");
    }

    @Test
    void truncated_or_corrupt_gzip_is_an_error() {
        byte[] packed = Gzip.pack(LISTING);
        answers(ListingServer.json("")
                .withHeader("Content-Encoding", "gzip")
                .withBody(Arrays.copyOf(packed, packed.length - 9)));
        assertTrouble("cut off on its way");

        packed[packed.length - 6] ^= 1;
        answers(ListingServer.json("").withHeader("Content-Encoding", "gzip").withBody(packed));
        assertTrouble("cut off on its way");

        answers(ListingServer.json(LISTING).withHeader("Content-Encoding", "br"));
        assertTrouble("packed in a way that was not asked for");
    }

    @ParameterizedTest
    @EnumSource(Fault.class)
    void a_broken_connection_is_an_error_and_not_an_empty_registry(Fault fault) {
        answers(ListingServer.json(LISTING).withFault(fault));

        assertThatThrownBy(() -> read(server.url("/"))).isInstanceOf(CommandFailedException.class);
    }

    @Test
    @Tag("system")
    void a_slow_answer_times_out() {
        within = Duration.ofSeconds(2);
        answers(ListingServer.json(LISTING).withChunkedDribbleDelay(20, 10_000));

        assertTrouble("within 2 s");
    }

    @Test
    void a_refused_connection_is_reported() {
        assertThatThrownBy(() -> read("http://127.0.0.1:" + Ports.refusing()))
                .hasMessageContainingAll("cannot connect", "does it run");
        assertThatThrownBy(() -> read("http://no-such-host.invalid:8761")).hasMessageContaining("is its name right?");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "localhost:8761",
                "ftp://host/",
                "http://",
                "http://anna:ge heim@host/",
                "http://anna:ge@heim@host/",
                "http://host/?user=anna&password=geheim",
                "http://host:port/"
            })
    void an_invalid_url_is_explained_without_printing_it(String url) {
        assertThatThrownBy(() -> RegistryAddress.parse("--from", url))
                .isInstanceOf(CommandFailedException.class)
                .hasMessageContainingAll("the URL of --from", "http://127.0.0.1:8761/eureka/")
                .hasMessageNotContainingAny("geheim", "ge heim", "anna");
    }
}
