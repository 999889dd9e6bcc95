package io.rollcall.server.platform.http.guard;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.access.GeneratedSecret;
import io.rollcall.server.platform.http.AccessList;
import io.rollcall.server.platform.logging.CapturedLog;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpConnection;
import io.rollcall.testkit.RawRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The lines of {@code log.requests}, with {@code MS} in place of the duration. */
class RequestLogTest {
    @TempDir
    Path folder = Path.of(".");

    @AutoClose
    private final CapturedLog log = new CapturedLog(RequestLog.NAME);

    /** The line of the last answer. A node logs it after the answer is sent, so two answers may log in either order. */
    private String nextLine() {
        Eventually.until(() -> !log.lines().isEmpty());
        return log.lines().remove().replaceFirst("^INFO ", "").replaceAll(" [0-9.]+ms ", " MS ");
    }

    @Test
    void each_answer_is_logged_whoever_gives_it() {
        try (LocalNode node = new LocalNode("log.requests=true")) {
            node.register("ORDERS", "o-1");
            node.put("/eureka/apps/ORDERS/o-1").expect(200);
            assertThat(node.plainRenewals()).isOne();
            assertThat(nextLine()).isEqualTo("PUT /eureka/apps/ORDERS/o-1 200 0B MS 127.0.0.1 -");

            int length = node.get("/health/live").text().length();
            assertThat(nextLine()).isEqualTo("GET /health/live 200 " + length + "B MS 127.0.0.1 -");

            int page = node.get("/openapi.json").body().length;
            assertThat(nextLine()).isEqualTo("GET /openapi.json 200 " + page + "B MS 127.0.0.1 -");

            RawRequest.of("GET", "//eureka/\u00fc?a=\"b").sendTo(node);
            assertThat(nextLine()).startsWith("GET //eureka/%").doesNotContain("\u00fc");
            RawRequest.line("GET /x HTTP/1.1").sendTo(node).expect(400);
            assertThat(nextLine()).startsWith("GET /x 400 ");
            assertThat(log.lines()).isEmpty();
        }
    }

    @Test
    void a_request_line_that_cannot_be_read_is_logged() throws IOException {
        try (LocalNode node = new LocalNode("log.requests=true");
                HttpConnection connection = new HttpConnection(node.port())) {
            assertThat(connection.ask("GET / HTTP/7.0 x\r\nHost: h\r\n\r\n").isGood())
                    .isFalse();
            assertThat(nextLine()).contains("B MS 127.0.0.1 -");
        }
    }

    @Test
    void the_name_of_the_caller_is_logged_also_for_refusals() {
        try (LocalNode node =
                new AccessList(folder).add("orders", "register=ORDERS").node("log.requests=true")) {
            node.register("ORDERS", "o-1");
            node.put("/eureka/apps/ORDERS/o-1", "Authorization", AccessList.basic("orders"))
                    .expect(200);
            assertThat(nextLine()).isEqualTo("PUT /eureka/apps/ORDERS/o-1 200 0B MS 127.0.0.1 orders");
            node.put("/eureka/apps/CART/c-1", "Authorization", AccessList.basic("orders"))
                    .expect(403);
            assertThat(nextLine()).startsWith("PUT /eureka/apps/CART/c-1 403 ").endsWith("B MS 127.0.0.1 orders");
            node.put("/eureka/apps/CART/c-1").expect(401);
            assertThat(nextLine()).startsWith("PUT /eureka/apps/CART/c-1 401 ").endsWith("B MS 127.0.0.1 -");
        }
    }

    @Test
    void a_secret_in_place_of_a_name_is_not_logged() {
        try (LocalNode node = new AccessList(folder).add("orders", "read").node("log.requests=true")) {
            assertThat(loggedName(node, "orders-secret", "orders")).isEqualTo("?");
            assertThat(loggedName(node, "orders", "wrong")).isEqualTo("orders");
            String generated = GeneratedSecret.generate(new Random(1));
            assertThat(loggedName(node, "removed", generated)).isEqualTo("removed");
            assertThat(loggedName(node, generated, generated)).isEqualTo("?");
        }
        try (LocalNode open = new LocalNode("log.requests=true")) {
            assertThat(loggedName(open, "password", "")).isEqualTo("?");
            assertThat(loggedName(open, GeneratedSecret.generate(new Random(1)), "orders"))
                    .isEqualTo("?");
            assertThat(loggedName(open, "orders", "password")).isEqualTo("orders");
        }
    }

    private String loggedName(LocalNode node, String name, String secret) {
        node.get("/eureka/apps", "Authorization", AccessList.basic(name, secret));
        String line = nextLine();
        return line.substring(line.lastIndexOf(' ') + 1);
    }

    @Test
    void by_default_nothing_is_logged() {
        try (LocalNode node = new LocalNode()) {
            node.get("/health/live").expect(200);
        }
        assertThat(log.lines()).isEmpty();
    }
}
