package io.rollcall.server.protocol.consul;

import static io.rollcall.server.registry.routing.Backends.at;
import static io.rollcall.server.registry.routing.Backends.in;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.server.node.LocalNode;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.HttpConnection;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BlockingQueriesTest {

    private static final String SHOP = "/v1/health/service/shop";
    private static final Duration MOMENT = Duration.ofMillis(100);

    @AutoClose
    private final LocalNode node =
            CatalogTest.start("limits.watchers=2", "shutdown.grace=5m", "fallback=laptop=public");

    private final InstanceKey shop = node.register(at("SHOP", "a", "10.0.0.1", 8001));

    private String index(String path) {
        return node.get(path).expect(200).header("X-Consul-Index");
    }

    private int waiting() {
        String text = node.get("/metrics").text();
        return Integer.parseInt(text.replaceFirst("(?s).*\nregistry_consul_blocking_queries (\\d+).*", "$1"));
    }

    /** Sends a blocking query, and returns when it waits. */
    private CompletableFuture<HttpAnswer> block(String path, String more) {
        int before = waiting();
        CompletableFuture<HttpAnswer> answer = node.sendInBackground(
                "GET", path + (path.contains("?") ? "&" : "?") + "index=" + index(path) + more, "");
        Eventually.until(() -> waiting() == before + 1);
        node.pass(Duration.ZERO);
        return answer;
    }

    @Test
    void a_change_ends_the_wait_of_all_that_show_it() {
        String before = index(SHOP);
        CompletableFuture<HttpAnswer> instances = block(SHOP, "");
        CompletableFuture<HttpAnswer> checks = block("/v1/health/state/any", "");

        node.override(shop, InstanceStatus.OUT_OF_SERVICE);
        node.pass(MOMENT);

        assertThat(instances.join().text()).contains("critical");
        assertThat(instances.join().header("X-Consul-Index"))
                .isNotEqualTo(before)
                .isEqualTo(index(SHOP));
        assertThat(checks.join().text()).contains("critical");
        assertThat(waiting()).isZero();
    }

    @Test
    void a_new_port_or_new_metadata_changes_the_checks() {
        CompletableFuture<HttpAnswer> port = block("/v1/health/state/any", "");
        node.register(at("SHOP", "a", "10.0.0.1", 8002).withLastDirtyTimestamp(5));
        node.pass(MOMENT);
        port.join().expect(200);

        CompletableFuture<HttpAnswer> metadata = block("/v1/health/state/any", "");
        node.put("/eureka/apps/SHOP/a/metadata?traefik.enable=true").expect(200);
        node.pass(MOMENT);

        assertThat(metadata.join().text()).isNotEqualTo(port.join().text());
    }

    @Test
    void the_first_instance_and_the_removal_of_the_last_one_end_the_wait() {
        CompletableFuture<HttpAnswer> unknown = block("/v1/health/service/cart", "");
        CompletableFuture<HttpAnswer> known = block(SHOP, "");

        node.register(at("CART", "a", "10.0.0.2", 80));
        node.cancel(shop);
        node.pass(MOMENT);

        assertThat(unknown.join().json()).hasSize(1);
        assertThat(known.join().text()).isEqualTo("[]");
    }

    @Test
    void changes_that_the_answer_does_not_show_do_not_end_the_wait() {
        String before = index(SHOP);
        CompletableFuture<HttpAnswer> answer = block(SHOP, "&wait=2500ms");

        node.renew(shop);
        node.register(at("SHOP", "a", "10.0.0.1", 8001).withLastDirtyTimestamp(5));
        node.register(at("OTHER", "a", "10.0.0.2", 80));
        node.register(in("dev", at("SHOP", "b", "10.0.0.2", 80)));
        node.pass(Duration.ofMillis(2_499));
        assertThat(waiting()).isEqualTo(1);

        node.pass(Duration.ofMillis(1));
        assertThat(answer.join().expect(200).header("X-Consul-Index")).isEqualTo(before);
    }

    @Test
    void a_return_to_the_fallback_between_two_checks_ends_the_wait() {
        String path = SHOP + "?ns=laptop";
        var _ = block(path, "");
        // This check notes the borrowed version, and delays the next one.
        node.register(at("OTHER", "a", "10.0.0.2", 80));
        node.pass(Duration.ZERO);
        InstanceKey own = node.register(in("laptop", at("SHOP", "own", "10.0.0.3", 80)));
        CompletableFuture<HttpAnswer> answer = block(path, "");

        node.cancel(own);
        node.pass(MOMENT);

        assertThat(waiting()).isLessThan(2);
        assertThat(answer.join().text()).contains("10.0.0.1").doesNotContain("10.0.0.3");
    }

    @Test
    void a_second_instance_ends_the_wait_for_the_names() {
        CompletableFuture<HttpAnswer> names = block("/v1/catalog/services", "");

        node.register(at("SHOP", "b", "10.0.0.2", 8001));
        node.pass(MOMENT);

        assertThat(names.join().text()).isEqualTo("{\"shop\":[]}");
    }

    @Test
    void a_key_is_missing_and_its_watcher_waits() {
        String key = "/v1/kv/fabio/config?recurse";
        String index = node.get(key).expect(404).header("X-Consul-Index");
        CompletableFuture<HttpAnswer> answer = node.sendInBackground("GET", key + "&index=" + index, "");
        Eventually.until(() -> waiting() == 1);

        node.cancel(shop);
        node.pass(MOMENT);
        assertThat(waiting()).isEqualTo(1);

        node.pass(WaitTime.LONGEST);
        assertThat(answer.join().expect(404).header("X-Consul-Index")).isEqualTo(index);
    }

    @Test
    void a_wait_lasts_at_most_a_minute() {
        CompletableFuture<HttpAnswer> answer = block(SHOP, "&wait=10m0s");

        node.pass(Duration.ofSeconds(60));

        answer.join().expect(200);
    }

    @Test
    void an_index_that_this_node_does_not_have_is_answered_at_once() {
        assertThat(index(SHOP + "?index=18446744073709551615")).isEqualTo(index(SHOP));
    }

    @Test
    void waiting_requests_count_against_the_limit_of_watchers_until_their_client_leaves() throws IOException {
        String blocking = SHOP + "?index=" + index(SHOP);
        CompletableFuture<HttpAnswer> first = block(SHOP, "");
        try (HttpConnection leaving = new HttpConnection(node.port())) {
            leaving.send(HttpConnection.get(blocking + "&wait=60s"));
            Eventually.until(() -> waiting() == 2);

            node.get(blocking).expectProblem(503, "2 watchers");
            node.get("/api/v1/watch").expectProblem(503, "2 watchers");
        }

        node.pass(Duration.ofSeconds(30));

        Eventually.until(() ->
                node.get("/api/v1/watch?wait=60s", "Accept", "application/json").isGood());
        assertThat(first).isNotDone();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_client_that_half_closes_or_pipelines_gets_a_last_answer(boolean pipelines) throws IOException {
        try (Socket client = new Socket(InetAddress.getLoopbackAddress(), node.port())) {
            client.setSoTimeout((int) Eventually.PATIENCE.toMillis());
            String request = "GET " + SHOP + "?index=" + index(SHOP) + " HTTP/1.1\r\nHost: localhost\r\n\r\n";
            client.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
            Eventually.until(() -> waiting() == 1);
            if (pipelines) {
                client.getOutputStream().write('G');
            } else {
                client.shutdownOutput();
            }
            assertThat(waiting()).isEqualTo(1);

            node.pass(Duration.ofSeconds(30));

            assertThat(new String(client.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                    .startsWith("HTTP/1.1 200")
                    .contains("Connection: close", "10.0.0.1");
        }
    }

    @Test
    void a_drain_counts_readers_of_the_catalog_as_pollers() {
        String drain = "/api/v1/instances/SHOP/a/drain?wait=60s";
        assertThat(node.post(drain, "").json().path("pollers").asInt(-1)).isZero();
        CompletableFuture<HttpAnswer> names = block("/v1/catalog/services", "");

        var report = node.post(drain, "").json();

        assertThat(report.path("pollers").asInt()).isEqualTo(1);
        assertThat(report.path("complete").asBoolean()).isTrue();
        assertThat(names).isNotDone();
    }

    @Test
    void a_node_that_stops_answers_those_that_wait() {
        CompletableFuture<HttpAnswer> answer = block(SHOP, "");

        node.close();

        assertThat(answer.join().expect(200).json()).hasSize(1);
    }
}
