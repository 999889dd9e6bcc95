package io.rollcall.server.protocol.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.server.node.LocalNode;
import io.rollcall.server.node.VirtualCluster;
import io.rollcall.server.protocol.v1.WatchReader;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.Instances;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Scrapes nodes as Prometheus does. */
class MetricsTest {
    /** What Prometheus 2.42 sends. */
    private static final String PROMETHEUS_ACCEPTS = "application/openmetrics-text;version=1.0.0,"
            + "application/openmetrics-text;version=0.0.1;q=0.75,text/plain;version=0.0.4;q=0.5,*/*;q=0.1";

    private static final String REQUESTS = "registry_requests_seconds_count";
    private static final String RENEWAL = "PUT /{base}/apps/{app}/{id}";

    @TempDir
    Path folder = Path.of(".");

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void each_request_counts_once_with_and_without_the_fast_lane(boolean withLane) {
        try (LocalNode node = LocalNode.of(Map.of(), withLane).trustingEurekaServers()) {
            node.register("SHOP", "s-1");
            long start = System.nanoTime();
            for (int i = 0; i < 3; i++) {
                node.put("/eureka/apps/SHOP/s-1").expect(200);
            }
            node.put("/eureka/apps/SHOP/s-1", "x-netflix-discovery-replication", "true")
                    .expect(200);
            node.put("/eureka/apps/SHOP/none").expect(404);
            node.get("/nowhere/at/all/there").expect(404);

            // A request is counted after its answer was sent.
            Eventually.asserted(() -> {
                ScrapedPage page = ScrapedPage.of(node);
                assertThat(page.sum(REQUESTS, "op", RENEWAL, "code", "200", "source", "client"))
                        .isEqualTo(3);
                assertThat(page.sum(REQUESTS, "op", RENEWAL, "code", "200", "source", "peer"))
                        .isEqualTo(1);
                assertThat(page.sum(REQUESTS, "op", RENEWAL, "code", "404")).isEqualTo(1);
                assertThat(page.sum(REQUESTS, "op", "unmatched")).isEqualTo(1);
                assertThat(page.sum("registry_requests_seconds_bucket", "op", RENEWAL, "le", "+Inf"))
                        .isEqualTo(5);
            });
            assertThat(ScrapedPage.of(node).sum("registry_requests_seconds_sum", "op", RENEWAL))
                    .isBetween(1e-6, 5 * (System.nanoTime() - start) / 1e9);
        }
    }

    @Test
    void the_page_shows_the_registry_without_ids_of_instances() {
        try (LocalNode node = new LocalNode()) {
            node.register("SHOP", "the-id-1");
            node.register("SHOP", "the-id-2");
            node.persist(LocalNode.instance("PAPER", "the-id-3"));
            ScrapedPage page = ScrapedPage.of(node);

            assertThat(page.sum("registry_instances", "mode", "ephemeral", "status", "UP"))
                    .isEqualTo(2);
            assertThat(page.sum("registry_instances", "mode", "persistent", "status", "UP"))
                    .isEqualTo(1);
            assertThat(page.sum("registry_applications")).isEqualTo(2);
            assertThat(page.sum("eureka_server_instances", "application", "SHOP", "status", "UP"))
                    .isEqualTo(2);
            assertThat(page.sum("registry_raft_leader")).isEqualTo(1);
            assertThat(node.get("/metrics").text()).doesNotContain("the-id");
        }
    }

    @Test
    void an_answer_counts_when_it_is_rendered_and_not_when_it_is_sent_again() {
        try (LocalNode node = new LocalNode()) {
            node.register("SHOP", "s-1");
            for (int i = 0; i < 2; i++) {
                node.get("/eureka/apps", "Accept", "application/xml").expect(200);
            }
            ScrapedPage page = ScrapedPage.of(node);

            assertThat(page.sum("registry_render_seconds_count", "format", "xml"))
                    .isEqualTo(1);
            assertThat(page.sum("registry_render_seconds_count", "format", "json"))
                    .isZero();
            assertThat(page.sum("registry_renderings_total")).isEqualTo(1);
        }
    }

    @Test
    void held_instances_and_their_protection_are_visible() {
        try (LocalNode node = new LocalNode()) {
            assertThat(ScrapedPage.of(node).sum("registry_protection_active")).isZero();
            node.holdTen();
            ScrapedPage page = ScrapedPage.of(node);

            assertThat(page.sum("registry_protection_active")).isEqualTo(1);
            assertThat(page.sum("registry_instances_held", "home", "steered"))
                    .isEqualTo(node.replica.expiry().protection().held().size())
                    .isPositive();
        }
    }

    @Test
    void streams_and_long_polls_count_while_they_wait() {
        try (LocalNode node = new LocalNode()) {
            String since = node.json("/api/v1/watch").path("token").asText();
            CompletableFuture<HttpAnswer> poll =
                    CompletableFuture.supplyAsync(() -> node.getJson("/api/v1/watch?since=" + since));
            try (WatchReader stream = new WatchReader(node.port(), "", "")) {
                Eventually.asserted(() -> {
                    ScrapedPage page = ScrapedPage.of(node);
                    assertThat(page.sum("registry_watchers", "kind", "sse")).isEqualTo(1);
                    assertThat(page.sum("registry_watchers", "kind", "poll")).isEqualTo(1);
                });
                Eventually.until(() -> !stream.token().isEmpty());
                assertThat(stream.hasEnded()).isFalse();
            }
            node.register("SHOP", "s-1");

            poll.join().expect(200);
            // The second write to a closed connection fails, and the node writes every 6 s.
            node.pass(Duration.ofSeconds(12));
            Eventually.until(() -> ScrapedPage.of(node).sum("registry_watchers") == 0);
        }
    }

    @Test
    void more_than_1000_applications_have_no_labels_of_their_own() {
        try (LocalNode node = new LocalNode("limits.instances=2000")) {
            for (int i = 0; i <= 1_000; i++) {
                node.register("APP-" + i, "a-1");
            }
            ScrapedPage page = ScrapedPage.of(node);

            assertThat(page.sum("registry_applications")).isEqualTo(1_001);
            assertThat(page.samples()).noneMatch(sample -> sample.name().equals("eureka_server_instances"));
        }
    }

    @Test
    void the_accept_header_chooses_the_format() {
        try (LocalNode node = new LocalNode()) {
            HttpAnswer plain = node.get("/metrics").expect(200);
            HttpAnswer open = node.get("/metrics", "Accept", PROMETHEUS_ACCEPTS).expect(200);

            assertThat(plain.header("Content-Type")).isEqualTo("text/plain; version=0.0.4; charset=utf-8");
            assertThat(plain.text())
                    .contains("# TYPE registry_renewals_total counter\nregistry_renewals_total{path=\"");
            assertThat(open.header("Content-Type"))
                    .isEqualTo("application/openmetrics-text; version=1.0.0; charset=utf-8");
            assertThat(open.text())
                    .contains("# TYPE registry_renewals counter\n", "\nregistry_renewals_total{path=\"")
                    .endsWith("\n# EOF\n");
        }
    }

    @Test
    void two_nodes_of_a_cluster_have_metrics_that_promtool_accepts() throws IOException {
        try (VirtualCluster cluster = ScrapedCluster.start(folder)) {
            LocalNode a = cluster.node("a");
            LocalNode b = cluster.node("b");
            b.register(Instances.up("SHOP", "s-1"));
            cluster.time.passUntil(() -> a.find("SHOP", "s-1") != null);
            cluster.time.passUntilAsserted(() -> {
                ScrapedPage page = ScrapedPage.of(b);
                assertThat(page.sum("registry_replication_link_up", "peer", a.url()))
                        .isEqualTo(1);
                assertThat(page.sum("registry_replication_messages_total", "peer", a.url()))
                        .isPositive();
                assertThat(page.sum("registry_replication_bytes_total", "direction", "received"))
                        .isPositive();
                assertThat(page.sum("registry_vouch_age_seconds", "home", "a")).isBetween(0.0, 60.0);
                assertThat(page.sum("registry_propagation_seconds_count", "stage", "peer_acked"))
                        .isPositive();
                assertThat(page.sum("process_cpu_seconds_total")).isPositive();
            });
            Path page = Files.write(folder.resolve("metrics"), b.get("/metrics").content());
            assertThat(Promtool.check(page, "check", "metrics")).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a_total 1\n",
                "# HELP a A\n# TYPE a counter\na 1\n",
                "# HELP a A\n# TYPE a gauge\na 1\na 2\n",
                "# HELP a A\n# TYPE a gauge\na{b=\"c\" 1\n",
                "# HELP a A\n# TYPE a gauge\na one\n",
                "# HELP a A\n# TYPE a gauge\na 1"
            })
    void the_reader_of_this_test_refuses_wrong_pages(String page) {
        assertThatThrownBy(() -> ScrapedPage.read(page)).isInstanceOf(AssertionError.class);
    }
}
