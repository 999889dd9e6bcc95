package io.rollcall.server.protocol.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.rollcall.server.cluster.EurekaReport;
import io.rollcall.server.node.VirtualCluster;
import io.rollcall.server.platform.issuers.Issuers;
import io.rollcall.server.platform.measurement.MetricPage;
import io.rollcall.server.protocol.eureka.servers.EurekaMetrics;
import io.rollcall.testkit.InstanceBody;
import io.rollcall.testkit.Instances;
import io.rollcall.testkit.JsonText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the alerts and the dashboard in {@code deploy}. */
class DeployedQueriesTest {
    private static final Path DEPLOY = Path.of("deploy");
    private static final Path RULES = DEPLOY.resolve("prometheus-rules.yml");
    private static final Path RULES_TEST = Path.of("src", "test", "resources", "prometheus-rules-test.yml");
    private static final Path INCIDENTS_TEST = RULES_TEST.resolveSibling("prometheus-incidents-test.yml");

    /** Matches a metric with its optional selector. It skips registry_namespace, which is a label. */
    private static final Pattern METRIC =
            Pattern.compile("\\b((?:registry|jvm|process|eureka)_(?!namespace\\b)\\w+)(?:\\{([^}]*)})?");

    private static final Pattern SELECTED = Pattern.compile("(\\w+)\\s*(?:=~|!~|!=|=)\\s*\"");
    private static final Pattern GROUPED = Pattern.compile("\\b(?:by|on)\\s*\\(([^)]*)\\)");

    /** Labels that Prometheus adds. */
    private static final Set<String> ADDED = Set.of("instance", "job", "namespace");

    /** The metric of Prometheus itself that says whether a node answers. */
    private static final String UP = "up{";

    private static List<JsonNode> alerts() throws IOException {
        List<JsonNode> alerts = new ArrayList<>();
        new YAMLMapper().readTree(Files.readString(RULES)).at("/groups/0/rules").forEach(alerts::add);
        return alerts;
    }

    private static List<String> queries() throws IOException {
        List<String> queries = new ArrayList<>();
        alerts().forEach(alert -> queries.add(alert.path("expr").asText()));
        JsonText.read(Files.readString(DEPLOY.resolve("grafana-dashboard.json")))
                .findValues("expr")
                .forEach(query -> queries.add(query.asText()));
        return queries;
    }

    /**
     * Returns what a query names and no node has.
     *
     * @param scraped the labels of each scraped name
     */
    private static Set<String> missing(String query, Map<String, Set<String>> scraped) {
        Set<String> missing = new HashSet<>();
        Set<String> known = new HashSet<>(ADDED);
        for (MatchResult use : METRIC.matcher(query).results().toList()) {
            Set<String> labels = scraped.get(use.group(1));
            if (labels == null) {
                missing.add(use.group(1));
                continue;
            }
            known.addAll(labels);
            SELECTED.matcher(use.group(2) == null ? "" : use.group(2))
                    .results()
                    .map(selected -> selected.group(1))
                    .filter(label -> !ADDED.contains(label) && !labels.contains(label))
                    .forEach(missing::add);
        }
        GROUPED.matcher(query)
                .results()
                .flatMap(grouped -> List.of(grouped.group(1).split("\\s*,\\s*", -1)).stream())
                .filter(label -> !known.contains(label))
                .forEach(missing::add);
        return missing;
    }

    @Test
    void each_query_names_metrics_and_labels_that_a_node_of_a_cluster_has(@TempDir Path folder) throws Exception {
        List<String> queries = queries();
        assertThat(queries)
                .hasSizeGreaterThan(30)
                .allMatch(query -> query.startsWith(UP) || METRIC.matcher(query).find());
        try (VirtualCluster cluster = ScrapedCluster.start(folder)) {
            cluster.node("a").persist(Instances.up("DB", "db-1"));
            cluster.node("a").cancel(cluster.node("a").register("DEV/DB", "db-2"));
            String since = cluster.node("a").json("/api/v1/watch").path("token").asText();
            cluster.node("a")
                    .post("/eureka/apps/SHOP", InstanceBody.up("SHOP", "s-1"))
                    .expect(204);
            cluster.node("a").getJson("/api/v1/watch?since=" + since).expect(200);
            cluster.time.passUntilAsserted(() -> {
                Map<String, Set<String>> scraped = ScrapedCluster.labels(cluster);
                // Add the metrics that have samples only with a Eureka peer, with issuers, with a rule, or during an
                // outage.
                var node = cluster.node("a").node;
                MetricPage.of(
                                List.of(
                                        new EurekaMetrics(EurekaReport.NONE),
                                        new MaintenanceMetrics(node.maintenance()),
                                        page -> Issuers.metrics(node.issuers(), page),
                                        new VerdictMetrics(node.outages().verdicts(), node.reader())),
                                namespace -> true)
                        .metrics()
                        .forEach(metric -> scraped.put(metric.name(), Set.copyOf(metric.labels())));
                assertThat(queries)
                        .allSatisfy(query ->
                                assertThat(missing(query, scraped)).as(query).isEmpty());
            });
            assertThat(missing(
                            "sum by (node) (registry_ready{zone=\"a\"}) + registry_none",
                            ScrapedCluster.labels(cluster)))
                    .containsExactlyInAnyOrder("node", "zone", "registry_none");
        }
    }

    @Test
    void the_plot_of_request_times_omits_routes_that_wait_on_purpose() throws IOException {
        Pattern filter = Pattern.compile("registry_requests_seconds_bucket.*op!~\"([^\"]*)\"");
        String omitted = queries().stream()
                .flatMap(query -> filter.matcher(query).results())
                .findFirst()
                .orElseThrow()
                .group(1);

        assertThat(List.of(
                        "GET /api/v1/watch",
                        "GET /api/v1/watch/applications",
                        "GET /v1/catalog/services",
                        "GET /v1/health/state/any",
                        "GET /v1/kv/{key}",
                        "POST /api/v1/instances/{app}/{id}/drain",
                        "POST /api/v1/maintenance/on",
                        "POST /api/v1/maintenance/off",
                        "POST /nacos/v1/cs/configs/listener"))
                .allMatch(route -> route.matches(omitted));
        assertThat(List.of("PUT /{base}/apps/{app}/{id}", "GET /health/ready", "POST /api/v1/watch/confirm"))
                .noneMatch(route -> route.matches(omitted));
    }

    @Test
    void promtool_accepts_the_rules_and_their_tests() {
        assertThat(Promtool.check(RULES, "check", "rules", RULES.toString())).contains("SUCCESS");
        assertThat(Promtool.check(RULES_TEST, "test", "rules", RULES_TEST.toString(), INCIDENTS_TEST.toString()))
                .contains("SUCCESS");
    }

    @Test
    void each_metric_of_an_alert_selects_only_our_jobs() throws IOException {
        assertThat(alerts().stream()
                        .flatMap(alert ->
                                METRIC.matcher(alert.path("expr").asText()).results()))
                .isNotEmpty()
                .allSatisfy(use -> assertThat(use.group()).contains("{job=~\".*rollcall.*\""));
    }

    @Test
    void each_alert_has_a_test() throws IOException {
        String tests = Files.readString(RULES_TEST);

        assertThat(alerts())
                .isNotEmpty()
                .allSatisfy(alert -> assertThat(tests)
                        .contains("alertname: " + alert.path("alert").asText() + "\n"));
    }
}
