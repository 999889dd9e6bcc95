package io.rollcall.server.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.server.deploy.Workload.Client;
import io.rollcall.server.process.ProcessCluster;
import io.rollcall.server.process.RollcallProcess;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Causes five incidents with three nodes and a real Prometheus, and checks all alerts that fire during each.
 *
 * <p>The test shortens each minute in the alert rules to 5 s, and a lease from 90 s to 8 s. The nodes' other timers are
 * not shortened. The flapping incident therefore comes last, because its verdict lasts for minutes.
 * {@code DeployedQueriesTest} checks the rules with their real times.
 */
@Tag("system")
class IncidentAlertsIT {
    private static final Path DEPLOY = Path.of("deploy");
    private static final Duration MINUTE = Duration.ofSeconds(5);
    private static final Duration LEASE = Duration.ofSeconds(8);
    private static final Pattern MINUTES = Pattern.compile("\\b(\\d+)m\\b");

    /**
     * The job name and the label "namespace" are as in the Helm chart. The target's label "application" collides with
     * Rollcall's label of that name.
     */
    private static final String CONFIG = """
            global: { scrape_interval: 2s, evaluation_interval: 1s }
            rule_files: [rules.yml]
            scrape_configs:
              - job_name: rollcall/registry/rollcall
                static_configs:
                  - labels: { namespace: registry, service: rollcall-nodes, application: rollcall }
                    targets:\s""";

    @Test
    void each_incident_raises_its_alerts_and_no_others(@TempDir Path folder) throws IOException {
        Needs.program("prometheus", "apt-get install prometheus");
        try (ProcessCluster cluster = new ProcessCluster(folder)
                        .persistent()
                        .with("fallback=prod=standby", "outages.optional=MIGRATION")
                        .start();
                Workload workload = new Workload(cluster.nodes, LEASE);
                PrometheusProcess prometheus = startPrometheus(folder.resolve("prometheus"), cluster)) {
            Incidents incidents = new Incidents(cluster, workload, prometheus, Dashboard.in(DEPLOY));

            incidents.deployment();
            incidents.crashOfAnApplication();
            incidents.lostHost();
            incidents.deadNode();
            incidents.flappingInstance();

            assertThat(prometheus.json("/api/v1/rules").findValuesAsText("health"))
                    .containsOnly("ok");
        }
    }

    private static PrometheusProcess startPrometheus(Path folder, ProcessCluster cluster) throws IOException {
        String rules = MINUTES.matcher(Files.readString(DEPLOY.resolve("prometheus-rules.yml")))
                .replaceAll(time -> Long.parseLong(time.group(1)) * MINUTE.toSeconds() + "s");
        List<String> targets =
                cluster.nodes.stream().map(RollcallProcess::address).toList();
        Files.createDirectory(folder);
        Files.writeString(folder.resolve("rules.yml"), rules);
        Files.writeString(folder.resolve("prometheus.yml"), CONFIG + targets);
        return PrometheusProcess.start(folder);
    }

    private record Incidents(
            ProcessCluster cluster, Workload workload, PrometheusProcess prometheus, Dashboard dashboard) {
        void deployment() {
            List<Client> old = Stream.of("10.0.1.1", "10.0.1.2", "10.0.1.3")
                    .map(host -> workload.start("public", "SHOP", host))
                    .toList();
            Client job = workload.start("public", "MIGRATION", "10.0.1.1");
            workload.call("SHOP", cluster.a);

            assertRaises(() -> {
                job.stop();
                for (int i = 0; i < old.size(); i++) {
                    workload.start("public", "SHOP", "10.0.2." + (i + 1));
                    old.get(i).stop();
                }
            });

            Eventually.asserted(() -> assertThat(inTrouble()).isEmpty());
        }

        void crashOfAnApplication() {
            List<Client> payment = List.of(
                    workload.start("prod", "PAYMENT", "10.0.2.1"), workload.start("prod", "PAYMENT", "10.0.2.2"));

            assertRaises(() -> payment.forEach(Client::crash), "critical RollcallApplicationUnavailable prod PAYMENT");

            Eventually.asserted(() -> assertThat(inTrouble()).containsExactly("prod PAYMENT unavailable: 3"));
            Eventually.asserted(() -> assertThat(panel("Healthy instances of applications with recent trouble"))
                    .contains("prod PAYMENT: 0"));
            payment.forEach(client -> client.report("UP"));
        }

        /**
         * Crashes a host with three applications: MAIL has no other instance, SEARCH has a fallback, and SHOP also runs
         * elsewhere.
         */
        void lostHost() {
            String host = "10.0.2.3";
            workload.start("public", "MAIL", host);
            workload.start("prod", "SEARCH", host);
            workload.start("standby", "SEARCH", "10.0.3.1");

            assertRaises(
                    () -> workload.on(host).forEach(Client::crash),
                    "critical RollcallApplicationUnavailable public MAIL",
                    "warning RollcallFailover prod SEARCH");

            Eventually.asserted(
                    () -> assertThat(inTrouble()).contains("public MAIL unavailable: 3", "prod SEARCH failed_over: 3"));
            workload.on(host).forEach(client -> client.report("UP"));
        }

        void deadNode() {
            RollcallProcess leader = cluster.awaitLeader();

            assertRaises(leader::kill, "critical RollcallDown " + leader.address() + " rollcall");

            leader.start();
            leader.awaitReady();
            cluster.awaitWhole();
        }

        void flappingInstance() {
            workload.start("public", "CART", "10.0.2.1");
            Client flapping = workload.start("public", "CART", "10.0.2.2");

            assertRaises(
                    () -> {
                        for (int i = 0; i < 10; i++) {
                            flapping.report(i % 2 == 0 ? "DOWN" : "UP");
                            Eventually.pass(Duration.ofSeconds(1));
                        }
                    },
                    "warning RollcallApplicationFlapping public CART");

            Eventually.asserted(() -> assertThat(inTrouble()).contains("public CART flapping: 3"));
        }

        /**
         * Waits until earlier alerts have ended, and causes an incident. Only the expected alerts may fire or stay
         * pending.
         */
        private void assertRaises(Runnable incident, String... expected) {
            Eventually.until(() -> prometheus.query("registry_ready == 1").size() == 3);
            Eventually.asserted(() -> assertThat(alerts("ALERTS")).isEmpty());
            long start = System.nanoTime();

            incident.run();

            // After this time, the leases have ended, and each rule has seen its condition.
            Eventually.pass(LEASE.plus(MINUTE));
            Eventually.asserted(
                    () -> assertThat(alerts("ALERTS{alertstate='firing'}")).containsAll(List.of(expected)));
            Eventually.asserted(
                    () -> assertThat(alerts("ALERTS{alertstate='pending'}")).isEmpty());
            long seconds = Duration.ofNanos(System.nanoTime() - start).toSeconds();
            assertThat(alerts("count_over_time(ALERTS{alertstate='firing'}[" + seconds + "s])"))
                    .containsExactlyInAnyOrder(expected);
        }

        private List<String> alerts(String query) {
            return prometheus.query(query).valueStream().map(Incidents::labels).toList();
        }

        private List<String> inTrouble() {
            return panel("Applications in trouble");
        }

        private List<String> panel(String title) {
            return prometheus
                    .query(dashboard.query(title))
                    .valueStream()
                    .map(sample -> labels(sample) + ": " + sample.at("/value/1").asText())
                    .toList();
        }

        private static String labels(JsonNode sample) {
            return Stream.of("severity", "alertname", "instance", "registry_namespace", "application", "verdict")
                    .map(name -> sample.path("metric").path(name).asText())
                    .filter(value -> !value.isEmpty())
                    .collect(Collectors.joining(" "));
        }
    }
}
