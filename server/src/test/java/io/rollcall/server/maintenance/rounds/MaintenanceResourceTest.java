package io.rollcall.server.maintenance.rounds;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.http.AccessList;
import io.rollcall.server.platform.logging.CapturedLog;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpAnswer;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("system")
class MaintenanceResourceTest {
    private static final String RULES = "/api/v1/maintenance";
    private static final String ON = RULES + "/on?take-last=true&wait=0s&";

    private static void register(LocalNode node, String... apps) {
        Stream.of(apps).forEach(app -> node.register(new Deployments(node.time, () -> {}).process(app, "1", 1)));
    }

    private static HttpAnswer as(String login, LocalNode node, String method, String path) {
        return node.send(method, path, "", "Authorization", AccessList.basic(login));
    }

    @Test
    void an_unfinished_wait_gets_429_with_the_time_that_is_left() {
        try (LocalNode node = new LocalNode()) {
            register(node, "ORDERS");
            assertThat(node.post(ON + "app=orders&reason=v2", "").expect(429).header("Retry-After"))
                    .isEqualTo("1");
            node.pass(Duration.ofSeconds(69));
            assertThat(node.post(ON + "app=orders&reason=v2", "")
                            .expect(429)
                            .json()
                            .path("secondsLeft"))
                    .hasToString("1");
            node.get(ON + "app=orders").expect(429);
            node.pass(Duration.ofSeconds(1));

            node.get(ON + "app=orders").expect(200);
            assertThat(node.get(RULES).text())
                    .contains("\"reason\":\"v2\"", "\"matches\":1,\"expected\":{\"ORDERS\":1}");
            assertThat(node.get("/metrics").text())
                    .contains("registry_maintenance_rules{registry_namespace=\"public\"} 1.0");
        }
    }

    @Test
    void the_delay_begins_when_the_watchers_have_confirmed_or_are_gone() throws IOException {
        try (LocalNode node = new LocalNode();
                Socket watcher = new Socket(InetAddress.getLoopbackAddress(), node.port())) {
            register(node, "ORDERS");
            watcher.getOutputStream()
                    .write(
                            "GET /api/v1/watch HTTP/1.1\r\nRollcall-Confirms: true\r\nHost: localhost\r\nAccept: text/event-stream\r\n\r\n"
                                    .getBytes(StandardCharsets.US_ASCII));
            Eventually.until(() -> node.watches.watchers() == 1);
            Deployments deployments = new Deployments(node.time, () -> {});

            assertThat(deployments.run(node, "on app=orders take-last delay=0s"))
                    .startsWith("WATCHERS");
            node.pass(Duration.ofSeconds(30));
            Eventually.asserted(() -> assertThat(deployments.run(node, "on app=orders take-last delay=0s"))
                    .startsWith("DONE"));
        }
    }

    @ParameterizedTest
    @CsvSource({"remember=false, 120", "maintenance.delay=70s, 70"})
    void a_longer_dns_ttl_replaces_only_the_default_delay(String setting, int seconds) {
        try (LocalNode node = new LocalNode("dns.port=0", "dns.ttl=2m", setting)) {
            assertThat(node.json(RULES).path("delaySeconds").asInt()).isEqualTo(seconds);
        }
    }

    @Test
    void a_wrong_request_changes_nothing() {
        try (LocalNode node = new LocalNode()) {
            register(node, "ORDERS");
            for (String wrong : List.of(
                    "hots=web-1",
                    "host=",
                    "where=color=",
                    "where=color",
                    "app=cart",
                    "host=a&where=host=b",
                    "force=true",
                    "expect=-1",
                    "delay=2h",
                    "for=70s",
                    "all-namespaces=true",
                    "ignore-node=z",
                    "zone=" + "z".repeat(261))) {
                node.post(ON + "app=orders&" + wrong, "").expect(400);
            }
            for (String wrong : List.of("", "id=1", "host=web-1&expect=1", "app=dev/orders")) {
                node.post(ON + wrong, "").expect(400);
            }
            node.send("POST", ON + "app=orders", "host=web-1", "Content-Type", "application/x-www-form-urlencoded")
                    .expectProblem(400, "curl -G");
            node.post(RULES + "/off?app=orders&weight=-1", "").expect(400);
            node.post(RULES + "/off?app=orders&force=true&stable=5s", "").expectProblem(400, "--stable");

            assertThat(node.node.maintenance().rules().bytes()).isZero();
        }
    }

    @Test
    void a_login_writes_only_the_rules_of_its_role_and_each_change_is_audited(@TempDir Path folder) {
        try (LocalNode node = new AccessList(folder)
                        .add("ci", "register=ORDERS")
                        .add("dev", "operate@dev,test")
                        .node("maintenance.delay=0s");
                CapturedLog audit = new CapturedLog("rollcall.audit")) {
            register(node, "ORDERS", "CART", "DEV/ORDERS", "TEST/ORDERS");
            as("ci", node, "POST", ON + "app=cart").expect(403);
            as("ci", node, "POST", ON + "host=web-1").expectProblem(403, "operate");
            assertThat(as("dev", node, "POST", "/ns/dev" + ON + "host=web-1&dry-run=true")
                            .expect(200)
                            .text())
                    .contains("may not read all");
            assertThat(as("dev", node, "POST", "/ns/dev" + ON + "host=web-1&all-namespaces=true")
                            .expect(409)
                            .text())
                    .contains("INCOMPLETE", "may not read all");
            assertThat(Deployments.up(node)).containsExactly("1");
            as("ci", node, "POST", ON + "app=orders").expect(200);
            assertThat(as("ci", node, "GET", RULES).json().findValuesAsText("by"))
                    .containsExactly("");
            assertThat(as("dev", node, "GET", RULES).json().findValuesAsText("namespace"))
                    .containsExactly("dev", "test");

            node.cancel(new InstanceKey("TEST/ORDERS", "1"));
            String off = "/ns/dev" + RULES + "/off?host=web-1&all-namespaces=true&wait=0s&";
            assertThat(as("dev", node, "POST", off + "no-restart=true")
                            .expect(429)
                            .text())
                    .contains("ORDERS in test");
            as("dev", node, "POST", off + "force=true").expect(409);
            as("ci", node, "POST", RULES + "/off?app=orders&no-restart=true").expect(200);
            assertThat(node.node.maintenance().rules().active().all()).isEmpty();
            assertThat(String.join("\n", audit.lines()))
                    .contains(
                            "from 'ci' at 127.0.0.1 with 403",
                            "'ci' at 127.0.0.1: began the maintenance",
                            "'ci' at 127.0.0.1: ended the maintenance")
                    .doesNotContain("dry-run", "answered 429");
        }
    }

    @Test
    void an_unsaved_rule_never_succeeds(@TempDir Path folder) throws IOException {
        Path obstacle = Files.createDirectories(folder.resolve("steered+maintenance.part/obstacle"));
        try (LocalNode node = new LocalNode("data-dir=" + folder, "maintenance.delay=0s")) {
            register(node, "ORDERS");
            node.post(ON + "app=orders", "").expect(507);
            node.get(ON + "app=orders").expect(507);
            Files.delete(obstacle);
            node.post(ON + "app=orders&resume=true", "").expect(200);
        }
    }

    @Test
    void a_rule_gets_into_no_backup_but_reaches_the_readers_of_a_remote() throws IOException {
        try (LocalNode west = new LocalNode()) {
            west.persist(LocalNode.instance("DB", "1"));
            west.post(ON + "app=db", "").expect(429);
            var backup = new GZIPInputStream(
                    new ByteArrayInputStream(west.get("/api/v1/raft/entries").body()));
            assertThat(new String(backup.readAllBytes(), StandardCharsets.UTF_8))
                    .contains("\"DB\"")
                    .doesNotContain("OUT_OF_SERVICE");

            try (LocalNode east = new LocalNode("remotes=west=" + west.url())) {
                Eventually.asserted(() -> {
                    east.pass(Duration.ofSeconds(1));
                    assertThat(east.get("/ns/west/eureka/apps/DB").text()).contains("OUT_OF_SERVICE");
                });
                east.post("/ns/west" + ON + "app=db", "").expectProblem(409, "copy of a remote");
            }
        }
    }

    @Test
    void a_remote_fallback_offers_no_host_that_a_rule_of_the_borrower_names() {
        try (LocalNode west = new LocalNode();
                LocalNode east = new LocalNode("remotes=west=" + west.url(), "fallback=public=west; dev=west")) {
            register(west, "ORDERS");
            register(east, "CART");
            Eventually.until(() -> {
                west.pass(Duration.ofSeconds(1));
                east.pass(Duration.ofSeconds(1));
                return !Deployments.up(east).isEmpty();
            });

            east.post(ON + "host=web-1", "").expect(429);
            east.get("/eureka/apps/ORDERS").expect(404);
            east.get("/ns/dev/eureka/apps/ORDERS").expect(200);
            east.post(ON + "host=web-1&all-namespaces=true", "").expect(429);
            east.post(RULES + "/off?host=web-1&force=true", "").expect(200);
            east.get("/eureka/apps/ORDERS").expect(404);
            east.get("/ns/dev/eureka/apps/ORDERS").expect(404);
            east.post(RULES + "/off?host=web-1&force=true&all-namespaces=true", "")
                    .expect(200);
            assertThat(Deployments.up(east)).containsExactly("1");
        }
    }

    @Test
    void eureka_peers_allow_rules_only_outside_public() {
        try (LocalNode eureka = new LocalNode();
                LocalNode node = new LocalNode("eureka-peers=" + eureka.serviceUrl())) {
            node.time.passUntil(node.node::mayBeRead);

            node.post(ON + "app=orders&expect=1", "").expectProblem(409, "eureka-peers");
            assertThat(node.json(RULES).path("refusal").asText()).contains("eureka-peers");
            node.post("/ns/dev" + ON + "app=orders&expect=1", "").expect(429);
        }
    }
}
