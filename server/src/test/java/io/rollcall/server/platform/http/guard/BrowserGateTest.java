package io.rollcall.server.platform.http.guard;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.http.AccessList;
import io.rollcall.server.protocol.peers.PeerHeaders;
import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.HttpConnection;
import io.rollcall.testkit.InstanceBody;
import io.rollcall.testkit.RawRequest;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Sends requests with foreign {@code Origin} headers to every route that can change something. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class BrowserGateTest {
    private static final String FOREIGN = "Origin: http://evil.test\r\n";
    private static final String DRAIN = "POST /api/v1/instances/ORDERS/o-1/drain?wait=1s";
    private static final InstanceKey ONE = new InstanceKey("ORDERS", "o-1");

    @AutoClose
    private final LocalNode node = new LocalNode("browser.origins=https://registry.example.org");

    @BeforeEach
    void register() {
        node.register("ORDERS", "o-1");
    }

    /** All routes of the table that may change something, so also each new one. */
    Set<String> changes() {
        Set<String> changes = new TreeSet<>(Set.of("POST " + PeerHeaders.HELLO, "OPTIONS /eureka/apps/ORDERS/o-1"));
        node.routeLabels().stream()
                .filter(label -> label.matches("(POST|PUT|DELETE|PATCH) .*"))
                .forEach(label -> changes.add(withNames(label)));
        return changes;
    }

    private static String withNames(String path) {
        return path.replace("{base}", "eureka")
                .replace("{app}", "ORDERS")
                .replace("{id}", "o-1")
                .replaceAll("\\{[^}]*}", "x");
    }

    /** Sends a request whose answer must end the connection, and returns that answer. */
    private HttpAnswer answer(RawRequest request) throws IOException {
        try (HttpConnection connection = new HttpConnection(node.port())) {
            connection.trySending(request.bytes());
            HttpAnswer answer = connection.read();
            assertThat(connection.rest()).isEmpty();
            return answer;
        }
    }

    /** @param line method and path */
    private HttpAnswer ask(String line, String headers) throws IOException {
        return answer(RawRequest.line(line + " HTTP/1.1")
                .header("Host", "localhost:" + node.port())
                .raw(headers));
    }

    @Test
    void the_routes_are_found() {
        assertThat(changes())
                .contains(
                        "PUT /eureka/apps/ORDERS/o-1",
                        "POST /eureka/apps/ORDERS",
                        "POST /api/v1/instances/ORDERS/o-1/drain",
                        "DELETE /api/v1/raft/members/x",
                        "POST /eureka/peerreplication/batch")
                .hasSizeGreaterThan(20);
    }

    @ParameterizedTest
    @MethodSource("changes")
    void a_page_of_another_site_cannot_change_anything(String change) throws IOException {
        String before = node.get("/api/v1/instances/ORDERS/o-1").text();
        long renewals = node.renewals();

        HttpAnswer refused = ask(change, FOREIGN).expectProblem(403, "browser.origins: http://evil.test");
        assertThat(refused.head()).contains("Connection: close").doesNotContain("Access-Control");
        ask(change.replace(" /", " //"), FOREIGN).expect(403);

        assertThat(node.get("/api/v1/instances/ORDERS/o-1").text()).isEqualTo(before);
        assertThat(node.renewals()).isEqualTo(renewals);
    }

    @Test
    void a_registration_for_the_fast_lane_is_refused_too() throws IOException {
        RawRequest register = RawRequest.json("POST", "/eureka/apps/ORDERS", InstanceBody.up("ORDERS", "new"));

        answer(register.raw(FOREIGN)).expect(403);
        assertThat(node.find("ORDERS", "new")).isNull();
        answer(register.header("Connection", "close")).expect(204);
        assertThat(node.plainRegistrations()).isEqualTo(1);
    }

    @Test
    void a_client_can_read_the_refusal_while_it_still_sends_the_body() throws IOException {
        String body = " ".repeat(1 << 20);
        answer(RawRequest.json("POST", "/eureka/apps/ORDERS", body).raw(FOREIGN))
                .expect(403);
    }

    @ParameterizedTest
    @ValueSource(strings = {"null", "", "http://localhost", "http://localhost:1"})
    void an_origin_that_is_not_the_address_of_the_request_is_foreign(String origin) throws IOException {
        ask(DRAIN, "Origin: " + origin + "\r\n").expect(403);
        assertThat(node.stored(ONE).status()).isEqualTo(InstanceStatus.UP);
    }

    @Test
    void a_foreign_origin_beside_an_allowed_one_is_refused() throws IOException {
        ask(DRAIN, "Origin: https://registry.example.org\r\n" + FOREIGN).expect(403);
    }

    @Test
    void pages_of_the_node_and_of_a_listed_origin_can_drain_an_instance() throws IOException {
        for (String origin : List.of("http://localhost:" + node.port(), "https://registry.example.org")) {
            InstanceKey key =
                    node.register("ORDERS", "drained-" + URI.create(origin).getHost());
            ask(DRAIN.replace("o-1", key.id()), "Connection: close\r\nOrigin: " + origin + "\r\n")
                    .expect(200);
            assertThat(node.stored(key).status()).isEqualTo(InstanceStatus.OUT_OF_SERVICE);
        }
    }

    @Test
    void requests_without_an_origin_and_reads_are_not_affected() throws IOException {
        ask("PUT /eureka/apps/ORDERS/o-1", "Connection: close\r\n").expect(200);
        assertThat(node.plainRenewals()).isEqualTo(1);
        HttpAnswer read =
                ask("GET /eureka/apps", "Connection: close\r\n" + FOREIGN).expect(200);
        assertThat(read.head()).doesNotContain("Access-Control");
        HttpAnswer head =
                RawRequest.of("HEAD", "/eureka/apps").raw(FOREIGN).sendTo(node).expect(200);
        assertThat(head.head()).doesNotContain("Access-Control");
    }

    private static HttpAnswer read(LocalNode at, String host, String headers) throws IOException {
        try (HttpConnection connection = new HttpConnection(at.port())) {
            connection.send(RawRequest.line("GET /eureka/apps HTTP/1.1")
                    .header("Host", host)
                    .raw(headers)
                    .bytes());
            return connection.read();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"User-Agent: Mozilla/5.0\r\n", "User-Agent: Java/17\r\naccept-language: *\r\n"})
    void a_browser_reads_only_under_a_name_that_no_other_site_can_have(String browser) throws IOException {
        assertThat(read(node, "evil.test:8761", browser)
                        .expectProblem(403, "browser.origins: http://evil.test:8761")
                        .text())
                .doesNotContain("o-1");
        read(node, "127.0.0.1.evil.test", browser).expect(403);

        for (String host : List.of("localhost:8761", "127.0.0.1", "[::1]:8761", "Registry.example.org:443")) {
            assertThat(read(node, host, browser).expect(200).text()).contains("o-1");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "User-Agent: Java-EurekaClient/v2.0.4\r\n", "accept-language: *\r\nsec-fetch-mode: cors\r\n"
            })
    void a_program_reads_under_an_alias(String program) throws IOException {
        assertThat(read(node, "peer1:8761", program).expect(200).text()).contains("o-1");
    }

    @Test
    void a_browser_with_a_login_reads_under_any_name(@TempDir Path folder) throws IOException {
        try (LocalNode secured = new AccessList(folder).add("ops", "admin").node()) {
            read(secured, "peer1", "User-Agent: Mozilla/5.0\r\nAuthorization: " + AccessList.basic("ops") + "\r\n")
                    .expect(200);
        }
    }
}
