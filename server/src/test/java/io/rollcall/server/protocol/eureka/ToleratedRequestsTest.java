package io.rollcall.server.protocol.eureka;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.server.node.LocalNode;
import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.HttpConnection;
import io.rollcall.testkit.InstanceBody;
import io.rollcall.testkit.RawRequest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Sends requests in the forms that clients of Eureka servers use, with and without the fast lane. */
@ParameterizedClass(name = "fast lane: {0}")
@ValueSource(booleans = {true, false})
class ToleratedRequestsTest {
    private static final InstanceKey KEY = new InstanceKey("ORDERS", "o-1");
    private static final String ONE = "/eureka/apps/ORDERS/o-1";

    @AutoClose
    private static final LocalNode WITH_LANE = new LocalNode().trustingEurekaServers();

    @AutoClose
    private static final LocalNode WITHOUT_LANE = LocalNode.withoutLane().trustingEurekaServers();

    private final LocalNode node;

    ToleratedRequestsTest(boolean lane) {
        node = lane ? WITH_LANE : WITHOUT_LANE;
    }

    @BeforeEach
    void fill() {
        node.state.synced(true);
        node.register("ORDERS", "o-1");
    }

    /** @param line method and path */
    private HttpAnswer send(String line, String... headers) {
        RawRequest request = RawRequest.line(line + " HTTP/1.1").header("Host", "localhost");
        for (String header : headers) {
            request = request.raw(header + "\r\n");
        }
        return request.sendTo(node);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"//eureka", "///eureka/v2", "/eureka/", "/eureka/v2%20", "/eureka%20", "/eureka/%20", "//v2//"})
    void a_base_url_with_extra_slashes_or_blanks_works_from_registration_to_cancel(String base) {
        String one = base + "/apps/ORDERS/new";
        node.post(base + "/apps/ORDERS", InstanceBody.up("ORDERS", "new")).expect(204);
        send("PUT " + one).expect(200);
        send("GET " + one).expect(200);
        send("GET " + base + "/apps/delta", "Accept: application/json").expect(200);
        send("DELETE " + one).expect(200);
        assertThat(node.registry.registered(new InstanceKey("ORDERS", "new"))).isNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"/eureka/apps/ORDERS//o-1", "/eureka/apps//ORDERS/o-1", "/eureka/apps//o-1"})
    void an_empty_segment_between_names_never_selects_an_instance(String path) {
        send("DELETE " + path).expect(404);
        assertThat(node.registry.registered(KEY)).isNotNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"DOM\\host:orders:80", "DOM%5Chost:orders:80", "DOM%5chost%3Aorders%3A80"})
    void an_id_with_a_backslash_works_on_every_route(String id) {
        InstanceBody body = InstanceBody.up("ORDERS", "DOM\\host:orders:80");
        String one = "/eureka/apps/ORDERS/" + id;
        String own = "/api/v1/instances/ORDERS/" + id;
        node.post("/eureka/apps/ORDERS", body).expect(204);
        for (String line : List.of(
                "PUT " + one + "?status=UP",
                "GET " + one,
                "GET /eureka/instances/" + id,
                "PUT " + one + "/metadata?a=b",
                "PUT " + one + "/status?value=OUT_OF_SERVICE",
                "DELETE " + one + "/status?value=UP",
                "GET " + own,
                "POST " + own + "/drain?wait=1s")) {
            assertThat(send(line).status()).as(line).isEqualTo(200);
        }
        send("PUT " + own + "/override?status=DOWN").expect(204);
        send("DELETE " + own + "/override").expect(204);
        RawRequest.json("PUT", own, body).sendTo(node).expect(204);
        send("DELETE " + one).expect(200);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                // Accept | list | single instance
                "application/json | json | json",
                "APPLICATION/JSON | json | json",
                "Application/Xml | xml | xml",
                "application/xml;q=0.9, application/json | json | json",
                "application/json;q=0.5, application/xml | xml | xml",
                "application/json;q=0.5, application/xml;Q=0.4 | json | json",
                "application/json;q=0, */* | xml | xml",
                "application/*;q=0.5, application/json;q=0.1 | xml | xml",
                "application/xml, application/json | json | xml",
                "application/json, application/*+json | json | json",
                "application/json, text/plain, */* | json | json",
                "application/json;charset=UTF-8 | json | json",
                "application/hal+json, */* | json | json",
                "text/html,application/xhtml+xml,application/xml;q=0.9,*/*;q=0.8 | xml | xml",
                "text/html, image/gif, image/jpeg, *; q=.2, */*; q=.2 | xml | xml",
                "* | xml | xml",
                "'' | xml | xml",
            })
    void the_accepted_type_with_the_highest_weight_is_sent(String accept, String list, String single) {
        for (int i = 0; i < 2; i++) {
            // The second answer can come from the cache.
            assertThat(send("GET /eureka/apps", "Accept: " + accept).header("Content-Type"))
                    .isEqualTo("application/" + list);
        }
        assertThat(send("GET " + ONE, "Accept: " + accept).header("Content-Type"))
                .isEqualTo("application/" + single);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/eureka/apps", ONE})
    void several_accept_headers_form_one_list(String path) {
        assertThat(send(
                                "GET " + path,
                                "Accept: text/html",
                                "Accept: application/xml;q=0.1",
                                "Accept:",
                                "accept: application/json")
                        .header("Content-Type"))
                .isEqualTo("application/json");
    }

    @Test
    void gzip_with_weight_0_is_not_used_and_compact_may_be_in_upper_case() {
        String json = "Accept: application/json";
        assertThat(send("GET /eureka/apps", json, "Accept-Encoding: gzip;q=0, br")
                        .header("Content-Encoding"))
                .isEmpty();
        assertThat(send("GET /eureka/apps", json, "Accept-Encoding: gzip;q=0.1").header("Content-Encoding"))
                .isEqualTo("gzip");
        assertThat(send("GET /eureka/apps", json, "X-Eureka-Accept: COMPACT").text())
                .contains("o-1")
                .doesNotContain("leaseInfo");
    }

    @ParameterizedTest
    @ValueSource(strings = {"GET", "PUT"})
    void an_empty_host_header_is_accepted(String method) {
        RawRequest.line(method + " " + ONE + " HTTP/1.1")
                .raw("Host:\r\n")
                .sendTo(node)
                .expect(200);
    }

    @Test
    void empty_lines_before_a_request_are_skipped_even_if_they_arrive_in_parts() throws IOException {
        String renewal = RawRequest.of("PUT", ONE).toString();
        try (HttpConnection connection = new HttpConnection(node.port())) {
            for (String lines : List.of("\r\n", "\r\n\r\n", "\n")) {
                connection.send(lines + renewal + lines + renewal);
                connection.read().expect(200);
                connection.read().expect(200);
            }
            // Old clients send an empty line after a body. Here the line feed arrives only after the answer.
            connection.send(RawRequest.of("PUT", ONE).body("{}") + "\r");
            connection.read().expect(200);
            connection.send("\n");
            connection.send(renewal.substring(0, 2));
            connection.send(renewal.substring(2));
            connection.read().expect(200);
        }
    }

    @Test
    void a_renewal_may_have_any_overriddenstatus() {
        for (String value : List.of("", "up", "NONE", "%20")) {
            send("PUT " + ONE + "?overriddenstatus=" + value).expect(200);
        }
        send("PUT " + ONE + "?overriddenstatus=x", "x-netflix-discovery-replication: true")
                .expect(200);
    }

    @Test
    void a_query_may_have_characters_that_are_invalid_in_a_uri() {
        String odd = "\"<a>\"|{b}^`c`\\[d]";
        send("PUT " + ONE + "?status=" + odd).expect(200);
        send("PUT " + ONE + "/metadata?odd=" + odd).expect(200);
        assertThat(node.stored(KEY).encoded().instance().metadata()).containsEntry("odd", odd);
    }

    @Test
    void a_disabled_delta_is_refused_without_a_body() {
        try (LocalNode without = new LocalNode("delta.enabled=false")) {
            for (String accept : List.of("application/json", "application/xml")) {
                RawRequest request = RawRequest.of("GET", "/eureka/apps/delta").header("Accept", accept);
                assertThat(request.sendTo(without).timeless())
                        .isEqualTo("HTTP/1.1 403 Forbidden\r\nDate: then\r\nContent-Length: 0\r\n\r\n");
            }
        }
    }

    @Test
    void a_read_of_a_version_that_the_client_holds_is_answered_304() {
        node.persist(LocalNode.instance("DB", "db-1"));
        String path = "/api/v1/instances/DB/db-1";
        for (String same : List.of("\"1\"", "W/\"1\"", "\"7\", \"1\"", "*")) {
            for (String query : List.of("", "?consistent=true")) {
                HttpAnswer unchanged =
                        send("GET " + path + query, "If-None-Match: " + same).expect(304);
                assertThat(unchanged.header("ETag")).isEqualTo("\"1\"");
                assertThat(unchanged.text()).isEmpty();
            }
        }
        for (String other : List.of("\"2\"", "1", "x", "")) {
            assertThat(send("GET " + path, "If-None-Match: " + other)
                            .expect(200)
                            .header("ETag"))
                    .isEqualTo("\"1\"");
        }
        send("GET /api/v1/instances/ORDERS/o-1", "If-None-Match: *").expect(200);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/health", "/actuator/health", "/actuator/health/", "//actuator/health/readiness"})
    void health_is_available_at_the_paths_of_spring_boot(String ready) {
        assertThat(send("GET " + ready).expect(200).text()).isEqualTo("{\"status\":\"UP\"}");

        node.state.synced(false);

        assertThat(send("GET " + ready).expect(503).text())
                .contains("\"status\":\"OUT_OF_SERVICE\"", "the first sync has not ended");
        assertThat(send("GET /actuator/health/liveness").expect(200).text()).isEqualTo("{\"status\":\"UP\"}");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "ISO-8859-1   | ;charset=ISO-8859-1      | <?xml version='1.0'?>",
                "ISO-8859-1   | ; Charset=\"latin1\"     | ``",
                "ISO-8859-1   | ``                       | <?xml version='1.0' encoding='latin1'?>",
                "ISO-8859-1   | ;charset=UTF-8           | <?xml version='1.0' encoding='ISO-8859-1'?>",
                "UTF-8        | ;charset=ISO-8859-1      | <?xml version='1.0' encoding='UTF-8'?>",
                "UTF-8        | ;charset=US-ASCII        | ``",
                "windows-1252 | ;charset=windows-1252    | ``",
                "windows-1252 | ``                       | <?xml version='1.0' encoding='windows-1252'?>",
                "UTF-16       | ``                       | <?xml version='1.0' encoding='UTF-16'?>"
            })
    void xml_is_read_in_the_encoding_of_its_declaration_or_else_of_its_header(
            String charset, String parameter, String declaration) {
        String xml = declaration
                + InstanceBody.up("ORDERS", "o-1").xml().replaceFirst("</instance>", "<sid>caf\u00e9</sid>$0");
        node.cancel(KEY);

        RawRequest.line("POST /eureka/apps/ORDERS HTTP/1.1")
                .header("Host", "localhost")
                .header("Content-Type", "application/xml" + parameter)
                .body(xml.getBytes(Charset.forName(charset)))
                .sendTo(node)
                .expect(204);

        assertThat(node.stored(KEY).encoded().instance().labels().sid()).isEqualTo("caf\u00e9");
    }

    @Test
    void gzip_has_other_spellings() throws IOException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(packed)) {
            out.write(InstanceBody.up("ORDERS", "o-1").json().getBytes(StandardCharsets.UTF_8));
        }

        RawRequest.line("POST /eureka/apps/ORDERS HTTP/1.1")
                .header("Host", "localhost")
                .header("Content-Type", "application/json")
                .header("Content-Encoding", "X-Gzip")
                .body(packed.toByteArray())
                .sendTo(node)
                .expect(204);
        assertThat(send("GET /eureka/apps", "Accept-Encoding: GZIP").header("Content-Encoding"))
                .isEqualTo("gzip");
        assertThat(send("GET /eureka/apps", "Accept-Encoding: GZIP;Q=0").header("Content-Encoding"))
                .isEmpty();
    }
}
