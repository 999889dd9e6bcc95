package io.rollcall.server.system.proxies;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.CommandRun;
import io.rollcall.server.deploy.PrometheusProcess;
import io.rollcall.server.deploy.Workload;
import io.rollcall.server.deploy.Workload.Client;
import io.rollcall.server.process.ProcessCluster;
import io.rollcall.server.process.RollcallProcess;
import io.rollcall.server.system.clients.NetflixCaller;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.LongRun;
import io.rollcall.testkit.Needs;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Plays outages and harmless events side by side, with three nodes, default leases and the unchanged alert rules. A
 * Eureka client and Traefik read meanwhile. Each outage happens to an ordinary application and to a required one.
 */
@Tag("system")
@LongRun
class OutageAlertsIT {
    private static final String CRITICAL = "RollcallApplicationUnavailable";
    private static final String STOPPED = "RollcallApplicationStopped";
    private static final String FLAPPING = "RollcallApplicationFlapping";
    private static final int SECONDS = 360;

    private final Map<Integer, List<Runnable>> script = new TreeMap<>();
    private final List<String> expected = new ArrayList<>();

    @AutoClose
    private final ProcessCluster cluster;

    @AutoClose
    private final Workload workload;

    private final Path folder;
    private int hosts;

    OutageAlertsIT(@TempDir Path folder) {
        this.folder = folder;
        cluster = new ProcessCluster(folder)
                .with("consul.enabled=true", "outages.required=MUST-*", "outages.optional=MAY-*");
        workload = new Workload(cluster.nodes, Duration.ofSeconds(90));
    }

    @Test
    void each_outage_raises_an_alert_and_no_harmless_event_does() throws IOException {
        Needs.program("prometheus", "apt-get install prometheus");
        ProxyPrograms.requireHaproxyAndTraefik();
        cluster.start();
        try (PrometheusProcess prometheus = startPrometheus();
                ProxyPrograms proxies = new ProxyPrograms(folder);
                NetflixCaller caller = NetflixCaller.start(cluster.a.url() + "/eureka/", "CALLER", "caller")) {
            outages("", STOPPED);
            outages("MUST-", CRITICAL);
            harmlessEnds("CANCEL", Client::stop);
            harmlessEnds("KILL", Client::crash);
            restarts();
            proxies.traefik(URI.create(cluster.b.url()).getPort());
            Eventually.until(() -> caller.statusOf("KILLED", "10.0.0.1").equals("UP"));
            Eventually.until(() -> !prometheus
                    .query("registry_requests_seconds_count{op=~'GET /v1/.*'}")
                    .isEmpty());
            play();

            Eventually.asserted(() -> assertThat(prometheus
                            .query("count_over_time(ALERTS{alertstate='firing'}[1h])")
                            .valueStream()
                            .map(alert -> alert.at("/metric/application").asText() + " "
                                    + alert.at("/metric/alertname").asText()))
                    .containsExactlyInAnyOrderElementsOf(expected));
        }
    }

    private void outages(String prefix, String afterCleanStop) {
        at(0, expect(prefix + "KILLED", CRITICAL)::crash);
        Client down = expect(prefix + "DOWN", CRITICAL);
        at(0, () -> down.report("DOWN"));
        Client sick = expect(prefix + "DOWN-THEN-STOPPED", CRITICAL);
        at(0, () -> sick.report("DOWN"));
        at(80, sick::stop);
        expect(prefix + "DRAINED", afterCleanStop);
        String host = "10.0.0." + hosts;
        at(
                0,
                () -> command("maintenance", "on", "--host", host, "--delay", "0s", "--take-last")
                        .expect(0));
        at(0, expect(prefix + "NEVER-REGISTERS", afterCleanStop)::stop);
        at(0, expect(prefix + "STAYS-STARTING", CRITICAL)::stop);
        at(5, () -> workload.starting("public", prefix + "STAYS-STARTING", "10.0.1.1"));

        Client early = expect(prefix + "KILLED-WHILE-STARTING", CRITICAL);
        Client late = expect(prefix + "KILLED-AFTER-UP", FLAPPING);
        Client cancelling = expect(prefix + "CANCELS", afterCleanStop);
        for (int second = 0; second <= SECONDS; second += 20) {
            at(second, () -> {
                early.report("STARTING");
                early.crash();
                late.report("STARTING");
                late.report("UP");
                late.crash();
                cancelling.report("STARTING");
                cancelling.stop();
            });
        }
    }

    private void harmlessEnds(String how, Consumer<Client> end) {
        Client job = start("MAY-JOB-" + how);
        for (int second = 0; second <= SECONDS; second += 30) {
            at(second, () -> job.report("UP"));
            at(second + 5, () -> end.accept(job));
        }
        Client scaled = start("MAY-SCALE-" + how);
        at(0, () -> end.accept(scaled));
        Client renamed = start("OLD-" + how);
        start("NEW-" + how);
        at(0, () -> end.accept(renamed));
        at(100, () -> Eventually.until(() -> command("retire", "OLD-" + how).code() == 0));
    }

    private void restarts() {
        Client single = start("MUST-RESTART");
        at(130, single::stop);
        at(175, () -> single.report("UP"));
        Client registering = start("MUST-NEVER-RENEWS");
        for (int second = 0; second <= SECONDS; second += 20) {
            at(second, () -> {
                registering.report("UP");
                registering.crash();
            });
        }
        Client old = start("MUST-ROLL");
        at(10, () -> start("MUST-ROLL"));
        at(15, old::stop);
        at(185, cluster.c::restart);
        at(260, () -> {
            cluster.c.process().signal("STOP");
            Eventually.pass(Duration.ofSeconds(25));
            cluster.c.process().signal("CONT");
        });
    }

    private Client expect(String application, String alert) {
        expected.add(application + " " + alert);
        return start(application);
    }

    private Client start(String application) {
        return workload.start("public", application, "10.0.0." + ++hosts);
    }

    private CommandRun command(String... words) {
        return CommandRun.of(List.of(words), "--at", cluster.a.url());
    }

    private void at(int second, Runnable step) {
        script.computeIfAbsent(second, first -> new ArrayList<>()).add(step);
    }

    private void play() {
        long start = System.nanoTime();
        script.forEach((second, steps) -> {
            Duration wait = Duration.ofSeconds(second).minusNanos(System.nanoTime() - start);
            Eventually.pass(wait.isNegative() ? Duration.ZERO : wait);
            steps.forEach(Runnable::run);
        });
    }

    private PrometheusProcess startPrometheus() throws IOException {
        Path home = Files.createDirectory(folder.resolve("prometheus"));
        Files.copy(Path.of("deploy", "prometheus-rules.yml"), home.resolve("rules.yml"));
        Files.writeString(home.resolve("prometheus.yml"), """
                global: { scrape_interval: 5s, evaluation_interval: 5s }
                rule_files: [rules.yml]
                scrape_configs: [{ job_name: rollcall, static_configs: [{ targets: %s }] }]
                """.formatted(
                        cluster.nodes.stream().map(RollcallProcess::address).toList()));
        return PrometheusProcess.start(home);
    }
}
