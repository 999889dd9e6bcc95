package io.rollcall.server.protocol.eureka;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.node.LocalNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares reads of small cached answers in the fast lane with the resource. */
@Tag("system")
class KeptAnswersTest extends FastPathContract {
    private static final String LIST = "/eureka/apps";
    private static final String ORDERS = LIST + "/ORDERS";
    private static final String JSON = "Accept: application/json";
    private static final String GZIP = "Accept-Encoding: gzip";

    KeptAnswersTest() {
        super(
                request("GET", LIST, JSON),
                "HTTP/1.1 200 OK\r\nDate: then\r\n",
                request("GET", "/eureka/apps/ORDERS/o-1", "Connection: close"));
    }

    @Override
    long fastAnswers(LocalNode node) {
        return node.plainReads();
    }

    @BeforeEach
    @Override
    void fill() throws IOException {
        for (LocalNode node : nodes) {
            node.register("ORDERS", "o-1");
            node.register("ORDERS", "o-2");
        }
        for (String path : List.of(LIST, "/eureka/apps/delta", ORDERS)) {
            for (String accept : List.of(JSON, "Accept: application/xml")) {
                sameBothWays(2, request("GET", path, accept) + request("GET", path, accept, GZIP));
            }
        }
    }

    @Override
    List<String> plainRequests() {
        return List.of(
                request("GET", LIST, JSON),
                request("GET", "/eureka/apps/", JSON),
                request("GET", "/eureka/v2/apps", JSON),
                request("GET", "/v2/apps/", JSON),
                request("GET", LIST, JSON, GZIP),
                request("GET", "/eureka/apps/delta", JSON, GZIP),
                request("GET", "/eureka/apps/delta/", JSON),
                request("GET", ORDERS, JSON),
                request("GET", "/v2/apps/orders", JSON, GZIP),
                request("GET", "/ns/public" + ORDERS, JSON),
                request("GET", "http://elsewhere" + LIST, JSON),
                request("GET", LIST, "accept: text/json, */*", "User-Agent: curl", "Cookie: ;", "Range: bytes=0-1"),
                request("GET", "//eureka/apps", JSON),
                request("GET", LIST, "Accept: text/plain\r\n" + JSON),
                request("GET", LIST, JSON, "Content-Length: 0"),
                request("GET", LIST, JSON, "Content-Type: ;"),
                request("GET", LIST, JSON, "If-None-Match: *"),
                request("GET", LIST, JSON, "Connection: keep-alive").replace("HTTP/1.1", "HTTP/1.0"));
    }

    @Override
    List<String> otherRequests() {
        List<String> requests = new ArrayList<>();
        for (String method : List.of("HEAD", "OPTIONS", "POST", "get", "GETS", "TRACE", "DELETE")) {
            requests.add(request(method, LIST, JSON));
        }
        for (String target : List.of(
                LIST + "?",
                LIST + "?regions=eu",
                LIST + "?a=%zz",
                LIST + "//",
                "/eureka/./apps",
                "/eureka/%61pps",
                "/Eureka/apps",
                LIST + ";a=b",
                ORDERS + "?a",
                ORDERS + ";a",
                LIST + "/%4FRDERS",
                LIST + "/NOBODY",
                "/ns/dev" + ORDERS,
                "/eureka")) {
            requests.add(request("GET", target, JSON));
        }
        requests.add(request("GET", ORDERS));
        requests.add(request("HEAD", ORDERS, JSON));
        requests.add(request("GET", ORDERS, JSON, "Content-Type: ;"));
        requests.add(request("GET", LIST));
        requests.add(request("GET", LIST, "Accept: application/xml"));
        requests.add(request("GET", LIST, "Accept: text/plain"));
        requests.add(request("GET", LIST, JSON, "Content-Length: 2") + "{}");
        requests.add(request("GET", LIST, JSON, "Transfer-Encoding: chunked") + "0\r\n\r\n");
        return requests;
    }

    @Test
    void after_a_change_the_first_read_is_rendered_and_the_next_one_cached() throws IOException {
        for (LocalNode node : nodes) {
            node.register("ORDERS", "o-3");
        }
        for (String path : List.of(LIST, ORDERS)) {
            bothWays(0, 1, request("GET", path, JSON));
            assertThat(bothWays(1, 1, request("GET", path, JSON))).contains("o-3");
        }
    }

    @Test
    void pipelined_reads_are_answered_in_order() throws IOException {
        String three = request("GET", LIST, JSON) + request("GET", LIST, JSON, GZIP) + request("GET", LIST + "?", JSON);
        assertThat(bothWays(2, 3, three).split("HTTP/1.1 200 OK", -1)).hasSize(5);
    }

    @Test
    void a_read_whose_body_arrives_later_is_answered_by_the_resource() throws IOException {
        bothWays(0, 1, request("GET", LIST, JSON, "Content-Length: 2"), "{}");
        bothWays(0, 1, request("GET", LIST, JSON, "Transfer-Encoding: chunked"), "0\r\n\r\n");
    }
}
