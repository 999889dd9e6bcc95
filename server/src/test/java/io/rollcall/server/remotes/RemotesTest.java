package io.rollcall.server.remotes;

import static com.github.tomakehurst.wiremock.client.WireMock.anyUrl;
import static com.github.tomakehurst.wiremock.client.WireMock.get;
import static com.github.tomakehurst.wiremock.client.WireMock.okJson;
import static com.github.tomakehurst.wiremock.client.WireMock.post;
import static com.github.tomakehurst.wiremock.client.WireMock.status;
import static com.github.tomakehurst.wiremock.client.WireMock.urlPathEqualTo;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.github.tomakehurst.wiremock.WireMockServer;
import com.github.tomakehurst.wiremock.client.ResponseDefinitionBuilder;
import com.github.tomakehurst.wiremock.core.WireMockConfiguration;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.EurekaJson;
import io.rollcall.replication.replica.state.RequestOrigin;
import io.rollcall.server.CommandRun;
import io.rollcall.server.node.Features;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.logging.CapturedLog;
import io.rollcall.server.platform.memory.Share;
import io.rollcall.server.registry.routing.Backends;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpTarget;
import io.rollcall.testkit.Instances;
import io.rollcall.testkit.Ports;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RemotesTest {
    private final WireMockServer server =
            new WireMockServer(WireMockConfiguration.options().dynamicPort().bindAddress("127.0.0.1"));

    @BeforeEach
    void start() {
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop();
    }

    private String url() {
        return "http://127.0.0.1:" + server.port();
    }

    private void answer(ResponseDefinitionBuilder list) {
        server.stubFor(get("/eureka/apps?regions=no-region").willReturn(list));
    }

    private void list(String... ids) {
        answer(document("", "", ids));
    }

    /** @param fields further JSON fields of each instance, each after a comma */
    private static ResponseDefinitionBuilder document(String hashCode, String fields, String... ids) {
        String instances = Stream.of(ids)
                .map(id -> LocalNode.instance("ORDERS", id)
                        .withMoreMetadata(id.equals("borrowed") ? Map.of("rollcall.origin", "east") : Map.of()))
                .map(instance -> new String(EurekaJson.registration(instance), StandardCharsets.UTF_8))
                .map(json -> json.substring(json.indexOf(':') + 1, json.lastIndexOf("}}")) + fields + "}")
                .collect(Collectors.joining(","));
        return okJson("{\"applications\":{\"versions__delta\":\"1\",\"apps__hashcode\":\"" + hashCode
                + "\",\"application\":[{\"name\":\"ORDERS\",\"instance\":[" + instances + "]}]}}");
    }

    private static JsonNode remote(LocalNode node) {
        return node.json("/api/v1/cluster").path("remotes").path(0);
    }

    private static List<String> ids(LocalNode node) {
        return node.json("/ns/west/eureka/apps").findValuesAsText("instanceId");
    }

    /** Moves the clock for a polled remote. Each step waits for the answers to the open requests. */
    private static void passUntil(LocalNode node, BooleanSupplier condition) {
        node.time.passUntil(() -> {
            while (hasOpenRequest(node)) {
                Eventually.until(() -> !hasOpenRequest(node));
                node.pass(Duration.ZERO);
            }
            return condition.getAsBoolean();
        });
    }

    private static boolean hasOpenRequest(LocalNode node) {
        return Stream.of(RemoteAccess.CALLS.requestTimeout(), RemoteAccess.CALLS.fetchTimeout())
                .anyMatch(timeout -> node.time.timers("remote-", timeout) > 0);
    }

    private static void awaitState(LocalNode node, String state) {
        passUntil(node, () -> remote(node).path("state").asText().equals(state));
    }

    @Test
    void a_rollcall_is_watched_and_its_copies_cannot_be_changed() {
        try (LocalNode west = new LocalNode();
                LocalNode east = new LocalNode("remotes=west=" + west.url())) {
            InstanceKey key = west.register("ORDERS", "a");
            Eventually.until(() -> ids(east).equals(List.of("a")));
            assertThat(remote(east).path("state").asText()).isEqualTo("WATCHED");
            east.delete("/ns/west/eureka/apps/ORDERS/a").expect(403);

            west.cancel(key);
            Eventually.until(() -> ids(east).isEmpty());
        }
    }

    @Test
    void a_copy_has_the_mode_of_its_original_in_every_protocol() {
        int nacos = Ports.freePair(1_000);
        try (LocalNode west = new LocalNode();
                LocalNode east = new LocalNode(
                        "remotes=west=" + west.url(),
                        "fallback=public=west",
                        "fallback-except-persistent=false",
                        "nacos.port=" + nacos)) {
            west.register(Backends.at("ORDERS", "beating", "10.0.0.1", 80));
            west.persist(Backends.at("ORDERS", "stored", "10.0.0.2", 80));
            Eventually.until(() -> ids(east).size() == 2);
            HttpTarget nacosPort = () -> "http://127.0.0.1:" + nacos;

            assertThat(east.json("/api/v1/applications/ORDERS").findValuesAsText("mode"))
                    .containsExactly("ephemeral", "persistent");
            assertThat(east.json("/api/v1/instances/ORDERS/beating")
                            .path("mode")
                            .asText())
                    .isEqualTo("ephemeral");
            assertThat(nacosPort
                            .json("/nacos/v1/ns/instance/list?serviceName=orders")
                            .findValuesAsText("ephemeral"))
                    .containsExactly("true", "false");
            assertThat(CommandRun.at(east, "ls", "orders").out()).containsPattern("beating .* at a remote");
            assertThat(CommandRun.at(east, "get", "orders", "beating").out()).contains("kept by a remote");
        }
    }

    @Test
    void what_a_watched_remote_has_borrowed_is_not_listed_and_takes_no_heap() {
        try (LocalNode far = new LocalNode();
                LocalNode west = new LocalNode("remotes=far=" + far.url(), "fallback=public=far");
                LocalNode east = new LocalNode("remotes=west=" + west.url())) {
            far.register("ORDERS", "far");
            Eventually.until(() ->
                    west.json("/eureka/apps").findValuesAsText("instanceId").contains("far"));
            west.register("SHOP", "own");

            Eventually.until(() -> ids(east).contains("own"));
            assertThat(ids(east)).containsExactly("own");
            try (LocalNode late = new LocalNode("remotes=west=" + west.url())) {
                Eventually.until(() -> ids(late).contains("own"));
                west.cancel(new InstanceKey("SHOP", "own"));
                for (LocalNode reader : List.of(east, late)) {
                    Eventually.until(() -> ids(reader).isEmpty());
                    assertThat(remote(reader).path("usedBytes").asLong(-1)).isZero();
                }
            }
        }
    }

    @Test
    void a_eureka_server_is_polled_without_what_it_has_borrowed() {
        list("a", "borrowed");
        try (LocalNode node = new LocalNode("remotes=west=" + url(), "remotes-poll=1s")) {
            passUntil(node, () -> ids(node).equals(List.of("a")));

            list();
            passUntil(node, () -> ids(node).isEmpty());
            assertThat(remote(node).path("state").asText()).isEqualTo("POLLED");
        }
    }

    @Test
    void the_error_text_of_a_remote_does_not_decide_the_cause_of_a_failure() {
        answer(okJson("{}").withHeader("Content-Encoding", "more than 5 bytes"));
        try (LocalNode node = new LocalNode("remotes=west=" + url(), "remotes-poll=1s")) {
            passUntil(node, () -> remote(node).path("failure").asText().contains("more than 5 bytes"));
            assertThat(remote(node).path("failure").asText()).doesNotContain("-Xmx");

            answer(okJson("{\"code\":\"TLS_REQUIRED\",\"detail\":\"other words\"}")
                    .withStatus(403));
            passUntil(node, () -> remote(node).path("failure").asText().endsWith(RemoteAccess.NEEDS_HTTPS));
        }
    }

    @Test
    void a_eureka_server_sends_its_changes_as_deltas() {
        String delta = "/eureka/apps/delta?regions=no-region";
        answer(document("UP_1_", "", "a"));
        server.stubFor(get(delta).willReturn(document("UP_2_", ",\"actionType\":\"ADDED\"", "b")));
        try (LocalNode node = new LocalNode("remotes=west=" + url(), "remotes-poll=1s")) {
            passUntil(node, () -> Set.copyOf(ids(node)).equals(Set.of("a", "b")));

            server.stubFor(get(delta).willReturn(document("UP_1_", ",\"actionType\":\"DELETED\"", "a")));

            passUntil(node, () -> ids(node).equals(List.of("b")));
        }
    }

    @Test
    void a_copy_that_outgrows_the_heap_is_dropped_until_it_fits_again() {
        try (LocalNode west = new LocalNode();
                LocalNode east = LocalNode.withHeap(32 << 20, "remotes=west=" + west.url())) {
            west.register("ORDERS", "a");
            Eventually.until(() -> ids(east).equals(List.of("a")));
            List<InstanceKey> large = IntStream.range(0, 200)
                    .mapToObj(number -> LocalNode.instance("LARGE", "large-" + number)
                            .withMoreMetadata(Map.of("text", "x".repeat(30_000))))
                    .map(west::register)
                    .toList();

            Eventually.asserted(
                    () -> assertThat(remote(east).path("failure").asText()).contains("raise -Xmx"));
            Eventually.until(() -> ids(east).isEmpty() && east.budget.used(Share.COPIES) == 0);

            large.forEach(west::cancel);
            east.pass(RemoteLink.ROOM_RETRY);

            Eventually.until(
                    () -> ids(east).equals(List.of("a")) && !remote(east).hasNonNull("failure"));
        }
    }

    @Test
    void instances_of_this_cluster_hide_a_remote_with_the_name_of_their_namespace() {
        list("copied");
        try (LocalNode node = new LocalNode("remotes=west=" + url(), "remotes-poll=1s")) {
            passUntil(node, () -> ids(node).equals(List.of("copied")));

            Instance own = Backends.in("west", Backends.at("ORDERS", "own", "10.0.0.1", 80));
            // A node refuses this write, but a peer without the setting can have taken it.
            node.replica.register(Instances.registered(own), RequestOrigin.CLIENT);

            passUntil(node, () -> ids(node).equals(List.of("own")));
            assertThat(remote(node).path("failure").asText()).contains("give the remote another one");

            node.replica.cancel(own.key(), RequestOrigin.CLIENT);

            passUntil(node, () -> ids(node).equals(List.of("copied")));
        }
    }

    @Test
    void the_last_copy_stays_for_the_configured_time() {
        list("a");
        try (LocalNode node = new LocalNode("remotes=west=" + url(), "remotes-poll=1s", "remotes-keep=5m")) {
            awaitState(node, "POLLED");
            answer(okJson("{\"applications\":"));
            awaitState(node, "STALE");
            node.pass(Duration.ofMinutes(3));
            assertThat(ids(node)).containsExactly("a");

            node.pass(Duration.ofMinutes(2));
            awaitState(node, "MISSING");
            assertThat(ids(node)).isEmpty();

            list("a");
            passUntil(node, () -> ids(node).equals(List.of("a")));
        }
    }

    @Test
    void an_empty_list_after_a_failure_keeps_the_copy_for_a_lease() {
        list("a");
        try (LocalNode node = new LocalNode("remotes=west=" + url(), "remotes-poll=1s")) {
            awaitState(node, "POLLED");
            answer(status(503));
            awaitState(node, "STALE");
            list();
            awaitState(node, "POLLED");
            assertThat(ids(node)).containsExactly("a");

            node.pass(Copy.RETENTION);
            assertThat(ids(node)).isEmpty();
        }
    }

    @Test
    void a_wrong_secret_is_reported_with_its_file(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("west"), "east:p@ss word/+");
        answer(status(401));
        try (LocalNode node = new LocalNode("remotes=west=" + url() + " credentials-file=" + file)) {
            awaitState(node, "MISSING");
            assertThat(remote(node).path("failure").asText())
                    .isEqualTo(url() + "/eureka/ responds with 401: it does not accept the credentials in " + file);
            assertThat(server.getAllServeEvents().get(0).getRequest().getHeader("Authorization"))
                    .isEqualTo("Basic ZWFzdDpwQHNzIHdvcmQvKw==");
        }
    }

    @Test
    void a_full_list_repairs_a_missed_replacement_although_the_counts_agree() {
        answer(document("UP_1_", "", "old"));
        server.stubFor(get("/eureka/apps/delta?regions=no-region").willReturn(document("UP_1_", "")));
        try (LocalNode node = new LocalNode("remotes=west=" + url(), "remotes-poll=30s")) {
            passUntil(node, () -> ids(node).equals(List.of("old")));
            long due = node.time.millis() + ObservedTransport.FULL_LIST_INTERVAL.toMillis();
            answer(document("UP_1_", "", "new"));

            for (long early : List.of(120_000L, 60_000L, 10_000L)) {
                passUntil(node, () -> node.time.millis() > due - early);
                assertThat(ids(node)).containsExactly("old");
            }

            passUntil(node, () -> node.time.millis() > due + 31_000);
            assertThat(ids(node)).containsExactly("new");
        }
    }

    private void listAtNacos() {
        server.stubFor(get(urlPathEqualTo("/nacos/v1/ns/service/list"))
                .willReturn(okJson("{\"count\":1,\"doms\":[\"orders\"]}")));
        server.stubFor(get(urlPathEqualTo("/nacos/v1/ns/instance/list"))
                .willReturn(okJson("{\"hosts\":[{\"ip\":\"10.0.0.1\",\"port\":80}]}")));
    }

    @Test
    void why_works_with_an_earlier_release_that_has_no_route_for_the_ranking() {
        try (LocalNode node = new LocalNode()) {
            node.register("ORDERS", "a");
            for (String path : List.of("/api/v1/cluster", "/api/v1/applications/ORDERS")) {
                server.stubFor(get(urlPathEqualTo(path))
                        .willReturn(okJson(node.get(path).text())));
            }

            assertThat(CommandRun.of("why", "orders", "--at", url()).out())
                    .contains("Instances: 1 listed")
                    .doesNotContain("rank");
        }
    }

    @Test
    void a_nacos_server_is_polled() {
        listAtNacos();
        try (LocalNode node = new LocalNode("remotes=west=" + url() + "/nacos")) {
            node.time.passUntil(() -> ids(node).equals(List.of("10.0.0.1:80")));
            assertThat(remote(node).path("note").asText()).contains("only DEFAULT_GROUP");
            for (String command : List.of("why", "get")) {
                assertThat(CommandRun.at(node, command, "--namespace", "west", "orders", "10.0.0.1:80")
                                .out())
                        .containsPattern("registered:? +at an unknown time");
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"/nacos, 503", "/eureka, 403"})
    void a_server_that_keeps_failing_is_not_logged_as_recovered(String path, int status) {
        list("a");
        listAtNacos();
        try (CapturedLog log = new CapturedLog("io.rollcall.client");
                LocalNode node = new LocalNode("remotes=west=" + url() + path, "remotes-poll=1s")) {
            passUntil(node, () -> !ids(node).isEmpty());
            server.stubFor(get(anyUrl()).willReturn(status(status)));

            passUntil(node, () -> log.linesWith(url() + path + "/ failed").size() >= 3);

            assertThat(log.linesWith(url() + path + "/ has recovered")).isEmpty();
        }
    }

    @Test
    void a_wrong_password_is_reported_although_nacos_3_answers_it_with_500() {
        server.stubFor(post("/nacos/v3/auth/user/login").willReturn(status(500)));
        try (LocalNode node = new LocalNode("remotes=west=" + url().replace("//", "//ops:wrong@") + "/nacos")) {
            awaitState(node, "MISSING");

            assertThat(remote(node).path("failure").asText())
                    .contains("wrong password; check the credentials in the URL");
        }
    }

    @Test
    void neither_the_configuration_nor_its_errors_show_a_password() {
        assertThat(Features.config(Map.of("remotes", "west: http://a http://u:hidden@b; old=http://c/nacos"))
                        .shown(RemotesFeature.REMOTES))
                .isEqualTo("west: http://a http://***@b; old=http://c/nacos");
        assertThatThrownBy(() -> Features.config(Map.of("remotes", "west=http://u:1,hidden@b")))
                .hasMessageContaining("remote west: word 2")
                .hasMessageNotContaining("hidden");
    }
}
