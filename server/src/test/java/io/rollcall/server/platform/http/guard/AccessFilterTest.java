package io.rollcall.server.platform.http.guard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.http.AccessList;
import io.rollcall.server.platform.logging.CapturedLog;
import io.rollcall.server.protocol.peers.PeerHeaders;
import io.rollcall.server.protocol.v1.WatchReader;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.HttpConnection;
import io.rollcall.testkit.InstanceBody;
import io.rollcall.testkit.RawRequest;
import io.rollcall.testkit.TestIdentity;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node with an access file, and callers with right, wrong and removed credentials. */
class AccessFilterTest {
    private static final String RENEWAL = "/eureka/apps/ORDERS/o-1";

    @TempDir
    Path folder = Path.of(".");

    @AutoClose
    private final CapturedLog audit = new CapturedLog("rollcall.audit");

    private static HttpAnswer send(LocalNode node, String method, String path, String caller) {
        return node.send(method, path, "", "Authorization", AccessList.basic(caller));
    }

    @Test
    void a_refusal_names_its_cause_and_asks_browsers_for_a_password() throws IOException {
        AccessList list = new AccessList(folder).add("orders", "register=ORDERS*,CART");
        try (LocalNode node = list.node()) {
            try (HttpConnection connection = new HttpConnection(node.port())) {
                HttpAnswer answer = connection.ask("GET /eureka/apps HTTP/1.1\r\nHost: registry:8761\r\n\r\n");
                assertThat(answer.status()).isEqualTo(401);
                assertThat(answer.header("WWW-Authenticate")).isEqualTo("Basic realm=\"rollcall\", charset=\"UTF-8\"");
                assertThat(answer.header("Connection")).isEqualTo("close");
                assertThat(answer.detail())
                        .isEqualTo("this registry needs credentials: put NAME:PASSWORD@ before the host in its URL");
                assertThat(connection.rest()).isEmpty();
            }
            assertThat(node.put(RENEWAL, "Authorization", AccessList.basic("orders", "old"))
                            .expect(401)
                            .detail())
                    .isEqualTo("this name and password are not known here");
            assertThat(send(node, "PUT", "/eureka/apps/payment/p-1", "orders")
                            .expect(403)
                            .detail())
                    .isEqualTo("'orders' may write ORDERS*,CART, not PAYMENT");
            assertThat(send(node, "POST", "/api/v1/raft/snapshot", "orders")
                            .expect(403)
                            .detail())
                    .isEqualTo("this needs the role admin; 'orders' has register=ORDERS*,CART");
        }
    }

    @Test
    void the_refusal_of_a_head_request_has_no_body_and_that_of_a_large_body_can_be_read() throws IOException {
        try (LocalNode node = new AccessList(folder).node()) {
            try (HttpConnection connection = new HttpConnection(node.port())) {
                connection.ask("HEAD /eureka/apps HTTP/1.1\r\nHost: h\r\n\r\n").expect(401);
                assertThat(connection.rest()).isEmpty();
            }
            try (HttpConnection connection = new HttpConnection(node.port())) {
                String body = " ".repeat(1 << 20);
                connection.send(HttpConnection.post("/eureka/apps/ORDERS", "", body));
                assertThat(connection.read().status()).isEqualTo(401);
                assertThat(connection.rest()).isEmpty();
            }
        }
    }

    @Test
    void a_removed_secret_fails_and_its_watches_end() {
        AccessList list = new AccessList(folder)
                .add("orders", "register=*")
                .add("page", "read")
                .add("ops", "read");
        try (LocalNode node = list.node();
                WatchReader kept = new WatchReader(node.port(), "", AccessList.basic("ops"));
                WatchReader removed = new WatchReader(node.port(), "", AccessList.basic("page"))) {
            node.register("ORDERS", "o-1");
            assertThat(send(node, "PUT", RENEWAL, "orders").status()).isEqualTo(200);
            Eventually.until(() -> kept.shown().size() + removed.shown().size() == 2);

            list.remove("orders");
            list.remove("page");
            node.time.passUntil(() -> send(node, "PUT", RENEWAL, "orders").status() == 401);
            // The node checks the rights of each watcher every 6 s.
            node.pass(Duration.ofSeconds(6));
            Eventually.until(removed::hasEnded);
            assertThat(kept.hasEnded()).isFalse();
        }
    }

    /** The connection waits for the check. Meanwhile more requests, and the rest of the first one, arrive. */
    @Test
    void requests_continue_after_the_check_of_a_chosen_password() throws IOException {
        AccessList list = new AccessList(folder).addSlowShop("register=ORDERS");
        String body = InstanceBody.of(LocalNode.instance("ORDERS", "o-1")).json();
        String login = "Authorization: " + AccessList.basic("shop") + "\r\n";
        String register = new String(HttpConnection.post("/eureka/apps/ORDERS", login, body), StandardCharsets.UTF_8);
        String renew = "PUT " + RENEWAL + " HTTP/1.1\r\nHost: h\r\n" + login + "\r\n";
        for (boolean withLane : new boolean[] {true, false}) {
            for (int cut : new int[] {register.length(), register.length() - 100}) {
                try (LocalNode node = LocalNode.of(list.settings(), withLane);
                        HttpConnection connection = new HttpConnection(node.port())) {
                    connection.send(register.substring(0, cut));
                    connection.send(register.substring(cut) + renew + renew);
                    assertThat(connection.read().status()).isEqualTo(204);
                    assertThat(connection.read().status()).isEqualTo(200);
                    assertThat(connection.read().status()).isEqualTo(200);
                    connection.ask(renew.replace("o-1", "o-2")).expect(404);
                }
            }
        }
    }

    @Test
    void a_disconnect_during_a_password_check_does_not_affect_other_clients() throws IOException {
        AccessList list = new AccessList(folder).addSlowShop("read");
        try (LocalNode node = list.node()) {
            for (int i = 0; i < 3; i++) {
                try (HttpConnection leaving = new HttpConnection(node.port())) {
                    leaving.send("GET /eureka/apps HTTP/1.1\r\nHost: h\r\nAuthorization: "
                            + AccessList.basic("shop", "guess" + i) + "\r\n\r\n");
                }
            }
            assertThat(send(node, "GET", "/eureka/apps", "shop").status()).isEqualTo(200);
        }
    }

    @Test
    void too_many_wrong_passwords_are_answered_429() {
        AccessList list = new AccessList(folder).addShop("read").add("shop", "read");
        try (LocalNode node = list.node()) {
            // The generated secret has the same text as the password, and is checked first.
            assertThat(send(node, "GET", "/eureka/apps", "shop").status()).isEqualTo(200);
            for (int i = 0; i < 10; i++) {
                node.get("/eureka/apps", "Authorization", AccessList.basic("shop", "guess" + i))
                        .expect(401);
            }
            HttpAnswer refusal = node.get("/eureka/apps", "Authorization", AccessList.basic("shop", "guess"));
            assertThat(refusal.status()).isEqualTo(429);
            assertThat(refusal.header("Retry-After")).isEqualTo("60");
            assertThat(send(node, "GET", "/eureka/apps", "shop").status()).isEqualTo(200);
        }
    }

    @Test
    void with_access_anonymous_all_only_known_callers_have_limits_and_the_others_are_listed() {
        try (LocalNode node = new AccessList(folder).add("page", "read").node("access.anonymous=all")) {
            node.register("ORDERS", "o-1");
            node.put(RENEWAL, "User-Agent", "Java/17").expect(200);
            node.pass(Duration.ofSeconds(1));
            node.put(RENEWAL, "User-Agent", "old", "Authorization", AccessList.basic("page", "wrong"))
                    .expect(200);
            node.pass(Duration.ofSeconds(1));
            node.get("/eureka/apps", "User-Agent", "curl").expect(200);
            node.get("/health/ready", "User-Agent", "probe").expect(200);
            node.pass(Duration.ofSeconds(1));
            node.send("POST", "/api/v1/eviction", "", "User-Agent", "operator").expect(200);
            send(node, "PUT", RENEWAL, "page").expect(403);

            var access = send(node, "GET", "/api/v1/cluster", "page").json().path("access");
            assertThat(access.path("admitsAnonymous").asBoolean()).isTrue();
            assertThat(access.path("unsecured"))
                    .extracting(caller -> caller.path("address").asText()
                            + " " + caller.path("name").asText()
                            + " " + caller.path("application").asText()
                            + " " + caller.path("userAgent").asText())
                    .containsExactly(
                            "127.0.0.1 null null operator",
                            "127.0.0.1 null null curl",
                            "127.0.0.1 null ORDERS old",
                            "127.0.0.1 null ORDERS Java/17");
            assertThat(access.at("/refused/403").asInt()).isEqualTo(1);
        }
    }

    @Test
    void known_callers_with_plain_http_are_listed_while_the_port_speaks_both() {
        AccessList list = new AccessList(folder).add("page", "read");
        TestIdentity identity = TestIdentity.create(folder, "node");
        try (LocalNode node = list.node(
                "tls.key-file=" + identity.key(),
                "tls.certificates-file=" + identity.certificate(),
                "tls.required=false")) {
            var access = send(node, "GET", "/api/v1/cluster", "page").json().path("access");
            assertThat(access.path("admitsAnonymous").asBoolean()).isFalse();
            assertThat(access.path("unsecured"))
                    .singleElement()
                    .matches(caller -> caller.path("plain").asBoolean()
                            && caller.path("name").asText().equals("page"));
            node.get("/api/v1/cluster").expect(401);

            // Another node, whose peers still begin with http, would be refused too.
            node.send("POST", PeerHeaders.HELLO, "");
            assertThat(send(node, "GET", "/api/v1/cluster", "page").json().at("/access/unsecured"))
                    .hasSize(2);
        }
    }

    @Test
    void callers_learn_their_identity() {
        AccessList list =
                new AccessList(folder).add("orders", "register=ORDERS*,CART").add("ops", "admin");
        try (LocalNode node = list.node();
                LocalNode open = new LocalNode()) {
            assertThat(send(node, "GET", "/api/v1/identity", "orders").text())
                    .isEqualTo(
                            "{\"name\":\"orders\",\"role\":\"register\",\"patterns\":[\"ORDERS*\",\"CART\"],\"namespaces\":[]}");
            assertThat(send(node, "GET", "/api/v1/identity", "ops").text())
                    .isEqualTo("{\"name\":\"ops\",\"role\":\"admin\",\"patterns\":[],\"namespaces\":[]}");
            assertThat(open.get("/api/v1/identity").text())
                    .isEqualTo("{\"name\":null,\"role\":\"admin\",\"patterns\":[],\"namespaces\":[]}");
        }
    }

    @Test
    void each_renewal_of_a_batch_is_checked() {
        AccessList list = new AccessList(folder).add("orders", "register=ORDERS");
        try (LocalNode node = list.node()) {
            node.register("ORDERS", "o-1");
            node.register("CART", "c-1");
            String batch = "{\"renewals\":[{\"app\":\"CART\",\"id\":\"c-1\"},{\"app\":\"orders\",\"id\":\"o-1\"},"
                    + "{\"app\":\"CART\",\"id\":\"none\"}]}";
            HttpAnswer answer = post(node, "/api/v1/renewals", batch, "orders");
            assertThat(answer.text()).isEqualTo("{\"results\":[{\"status\":403},{\"status\":200},{\"status\":403}]}");
        }
    }

    @Test
    void refusals_and_changes_by_operators_are_audited() {
        AccessList list =
                new AccessList(folder).add("orders", "register=ORDERS").add("ops", "operate");
        try (LocalNode node = list.node()) {
            node.register("ORDERS", "o-1");
            send(node, "PUT", RENEWAL, "orders").expect(200);
            send(node, "GET", "/eureka/apps", "ops").expect(200);
            node.put(RENEWAL + "/status?value=DOWN", "Authorization", "Bearer " + AccessList.secret("ops"))
                    .expect(200);
            node.get("/eureka/apps").expect(401);
            send(node, "PUT", "/eureka/apps/C%0AART/x", "orders").expect(403);
            send(node, "PUT", "/eureka/apps/CART/x", "orders").expect(403);
            send(node, "GET", "/eureka/apps", "sh\nop").expect(401);
            node.get("/eureka/apps", "Authorization", AccessList.basic("orders", "wrong"))
                    .expect(401);
        }
        assertThat(audit.lines())
                .containsExactly(
                        "INFO PUT /eureka/apps/ORDERS/o-1/status?value=DOWN by 'ops' at 127.0.0.1: answered 200",
                        "WARN refused GET /eureka/apps from an anonymous client at 127.0.0.1 with 401: this registry needs credentials: put"
                                + " NAME:PASSWORD@ before the host in its URL",
                        "WARN refused PUT /eureka/apps/C%0AART/x from 'orders' at 127.0.0.1 with 403: 'orders' may write"
                                + " ORDERS, not C?ART",
                        "DEBUG refused PUT /eureka/apps/CART/x from 'orders' at 127.0.0.1 with 403: 'orders' may write"
                                + " ORDERS, not CART",
                        "WARN refused GET /eureka/apps from a client with an unknown name at 127.0.0.1 with 401: this name and password are not"
                                + " known here",
                        "WARN refused GET /eureka/apps from 'orders' at 127.0.0.1 with 401: this name and password are not"
                                + " known here");
    }

    private static HttpAnswer post(LocalNode node, String path, String body, String caller) {
        return node.send(
                "POST", path, body, "Content-Type", "application/json", "Authorization", AccessList.basic(caller));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void audit_lines_have_the_instance_and_the_outcome(boolean withLane) {
        AccessList list =
                new AccessList(folder).add("orders", "register=ORDERS").add("ops", "admin");
        String body = InstanceBody.of(LocalNode.instance("ORDERS", "o-1")).json();
        String batch = "{\"renewals\":[{\"app\":\"ORDERS\",\"id\":\"o-1\"},{\"app\":\"CART\",\"id\":\"c-1\"}]}";
        try (LocalNode node = LocalNode.of(list.settings(), withLane)) {
            post(node, "/eureka/apps/ORDERS", body, "ops").expect(204);
            post(node, "/api/v1/renewals", batch, "ops").expect(200);
            post(node, "/api/v1/renewals", batch, "orders").expect(200);
            post(node, "/eureka/apps/ORDERS?ephemeral=false", body.replace("o-1", "o-2"), "ops")
                    .expect(204);
            String backup =
                    "{\"entries\":[{\"version\":0," + body.replace("o-1", "o-3").substring(1) + "]}";
            post(node, "/api/v1/raft/entries", backup, "ops").expect(200);
            send(node, "DELETE", "/eureka/apps/NONE/none", "ops").expect(404);
        }
        assertThat(audit.lines())
                .containsExactly(
                        "INFO POST /eureka/apps/ORDERS (ORDERS/o-1) by 'ops' at 127.0.0.1: answered 204",
                        "INFO POST /api/v1/renewals (ORDERS/o-1 200, CART/c-1 404) by 'ops' at 127.0.0.1: answered 200",
                        "WARN refused POST /api/v1/renewals (CART/c-1) from 'orders' at 127.0.0.1 with 403: 'orders' may"
                                + " write ORDERS, not CART",
                        "INFO POST /eureka/apps/ORDERS?ephemeral=false (ORDERS/o-2) by 'ops' at 127.0.0.1: answered 204",
                        "INFO POST /api/v1/raft/entries (1 of 1 restored, ORDERS/o-3) by 'ops' at 127.0.0.1: answered 200",
                        "INFO DELETE /eureka/apps/NONE/none by 'ops' at 127.0.0.1: answered 404");
    }

    @Test
    void an_operator_who_leaves_before_the_answer_is_audited() throws IOException {
        try (LocalNode node = new AccessList(folder).add("ops", "admin").node()) {
            try (HttpConnection leaving = new HttpConnection(node.port())) {
                leaving.send("POST /eureka/apps/ORDERS HTTP/1.1\r\nHost: h\r\nContent-Length: 9\r\n"
                        + "Expect: 100-continue\r\nAuthorization: " + AccessList.basic("ops") + "\r\n\r\n");
                assertThat(leaving.read().status()).isEqualTo(100);
                assertThat(audit.lines()).isEmpty();
            }
            Eventually.asserted(() -> assertThat(audit.lines())
                    .anyMatch(line -> line.startsWith("INFO POST /eureka/apps/ORDERS by 'ops' at 127.0.0.1: ")));
        }
    }

    @Test
    void an_error_in_the_access_file_shows_in_warnings_and_metrics_until_it_is_corrected() throws IOException {
        AccessList list = new AccessList(folder).add("page", "read");
        try (LocalNode node = list.node()) {
            assertThat(send(node, "GET", "/metrics", "page").text()).contains("\nregistry_access_file_error 0");

            Files.writeString(list.path(), "\nops my-password sha256:" + "a".repeat(64));

            node.time.passUntilAsserted(() -> assertThat(
                            send(node, "GET", "/api/v1/cluster", "page").json().path("warnings"))
                    .singleElement()
                    .asString()
                    .contains("access.file: " + list.path() + ", line 2: this version was rejected")
                    .doesNotContain("my-password"));
            assertThat(send(node, "GET", "/metrics", "page").text()).contains("\nregistry_access_file_error 1");

            list.add("ops", "admin");

            node.time.passUntilAsserted(() -> assertThat(
                            send(node, "GET", "/api/v1/cluster", "page").json().path("warnings"))
                    .isEmpty());
            assertThat(send(node, "GET", "/metrics", "page").text()).contains("\nregistry_access_file_error 0");
        }
    }

    @Test
    void a_wrong_access_file_stops_the_start() throws IOException {
        Path file = Files.writeString(folder.resolve("wrong"), "orders read secret");
        assertThatThrownBy(() -> LocalNode.of(Map.of("access.file", file.toString()), true))
                .hasMessageStartingWith("access.file: " + file + ", line 1: the password is neither");
    }

    @Test
    void a_page_under_a_host_name_may_change_a_node_that_asks_for_credentials() throws IOException {
        AccessList list = new AccessList(folder).add("ops", "admin");
        List<String> hosts = List.of("registry.example.org", "evil.test");
        try (LocalNode node = list.node()) {
            for (String host : hosts) {
                String request = "POST /api/v1/eviction HTTP/1.1\r\nHost: registry.example.org\r\nOrigin: http://"
                        + host + "\r\nAuthorization: " + AccessList.basic("ops") + "\r\n\r\n";
                HttpConnection.exchange(node.port(), RawRequest.utf8(request))
                        .expect(host.startsWith("evil") ? 403 : 200);
            }
        }
    }

    @Test
    void the_audit_log_shows_no_secret_of_a_query() throws IOException {
        try (LocalNode node = new AccessList(folder).node()) {
            node.get("/eureka/apps?username=a&password=s3cret&token=s3cret").expect(401);

            assertThat(audit.linesWith("refused GET /eureka/apps?username=a&password=***&token=*** from"))
                    .hasSize(1);
        }
    }
}
