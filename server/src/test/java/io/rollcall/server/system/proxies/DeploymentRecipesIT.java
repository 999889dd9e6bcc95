package io.rollcall.server.system.proxies;

import static io.rollcall.client.model.InstanceStatus.DOWN;
import static io.rollcall.client.model.InstanceStatus.UP;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.ClientSettings;
import io.rollcall.server.conformance.guides.Guide;
import io.rollcall.server.process.ProcessCluster;
import io.rollcall.server.process.SecuredSetup;
import io.rollcall.server.process.Shell;
import io.rollcall.testkit.BackgroundTasks;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.LongRun;
import io.rollcall.testkit.Needs;
import io.rollcall.testkit.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Runs the recipes of docs/deployments.md against three secured nodes. Spring's Eureka client, Spring Cloud Alibaba, the
 * starter and HAProxy call meanwhile. Polls, caches and the delay have their defaults, so a recipe takes minutes. Each
 * therefore has its own application, and all run at once.
 */
@Tag("system")
@LongRun
class DeploymentRecipesIT {
    private static final Guide PAGE = new Guide("docs/deployments.md");

    @FunctionalInterface
    private interface Scenario {
        void run(Deployment deployment) throws IOException;
    }

    private final Map<Deployment, Scenario> scenarios = new LinkedHashMap<>();
    private final Path folder;
    private final ProcessCluster cluster;
    private final SecuredSetup setup;
    private final Shell shell;

    DeploymentRecipesIT(@TempDir Path folder) {
        this.folder = folder;
        cluster = new ProcessCluster(folder).secured();
        setup = cluster.a.setup().orElseThrow();
        shell = new Shell(folder);
    }

    @AfterEach
    void end() {
        try (cluster;
                shell) {
            System.out.println(shell.outputs() + "\n" + cluster.output());
            scenarios.keySet().forEach(Deployment::close);
        }
    }

    @Test
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void no_call_fails_although_nodes_restart_and_a_release_is_broken() throws Exception {
        ProxyPrograms.haproxyProgram();
        List<Integer> dnsPorts = Ports.free(3);
        List<Integer> nacosPorts =
                Stream.generate(() -> Ports.freePair(1_000)).limit(3).toList();
        try (SpringCallers spring = new SpringCallers(folder);
                ProxyPrograms proxies = new ProxyPrograms(folder);
                BackgroundTasks traffic = new BackgroundTasks(16)) {
            startNodes(dnsPorts, nacosPorts);
            List<Deployment> safe = List.of(
                    add("rolling", this::rolling),
                    add("reboot", this::reboot),
                    add("blue-green", this::blueGreen),
                    add("canary", this::canary),
                    add("bad-canary", this::badCanary),
                    add("broken", this::brokenRelease));
            Deployment drained = add("drained", this::drainAndWait);
            Deployment control = add("control", this::rebootWithoutMaintenance);
            Map<String, UnaryOperator<String>> callers = spring.securedWithCaches(setup, clientUrls(), nacosPorts);
            for (Deployment each : scenarios.keySet()) {
                callers.forEach((name, caller) -> each.callFrom(name, () -> caller.apply(each.app), traffic));
                each.callFrom("HAProxy", proxies.haproxy(each.app, dnsPorts, "")::call, traffic);
            }

            List<FutureTask<Void>> scripts = startScenarios();
            restartNodes(safe.size());
            for (FutureTask<Void> script : scripts) {
                script.get();
            }

            assertThat(Stream.concat(safe.stream(), Stream.of(drained)))
                    .allSatisfy(each -> assertThat(each.failures())
                            .allSatisfy((caller, failed) -> assertThat(failed)
                                    .as("%s, %s", each.app, caller)
                                    .isEmpty()));
            assertThat(control.failures()).hasSize(4).doesNotContainValue(List.of());
        }
    }

    /** Only the time-out is shorter than by default. Afterwards, the test repairs the host as the page says. */
    @ParameterizedTest
    @EnumSource
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void a_release_that_crashes_after_5_s_stops_at_the_first_host(ClientKind client) throws Exception {
        try (Rollout rollout = new Rollout(folder.resolve("rollout"), client)) {
            Rollout.Result broken =
                    rollout.run(PAGE.text("rolling").replace(" off ", " off --wait 40s "), List.of(1, 2, 3));

            assertThat(broken.deployed()).as(broken.output()).containsExactly(1);
            assertThat(broken.exitCode()).as(broken.output()).isOne();
            assertThat(rollout.up()).containsExactly("2", "3");

            Rollout.Result repaired = rollout.run(PAGE.text("repair").replace("web-2", "web-1"), List.of());

            assertThat(repaired.exitCode()).as(repaired.output()).isZero();
            assertThat(rollout.up()).containsExactly("1", "2", "3");
        }
    }

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void ansible_reports_the_changes_and_stops_at_the_host_whose_release_crashes() throws Exception {
        Path ansible = Needs.program("ansible-playbook", "apt-get install ansible-core");
        Path home = folder.resolve("rollout");
        try (Rollout rollout = new Rollout(home, ClientKind.WITHOUT_CONNECTION)) {
            Files.writeString(home.resolve("play.yaml"), PAGE.text("ansible").replace(" off ", " off --wait 40s "));
            rollout.shell.environment.putAll(Map.of("HOME", home.toString(), "LC_ALL", "C.UTF-8"));

            Rollout.Result result = rollout.run(
                    "printf '%s\\n' '[orders]' web-1 web-2 web-3 > hosts; " + ansible
                            + " --inventory hosts --connection local play.yaml < /dev/null",
                    List.of(2));

            assertThat(result.deployed()).as(result.output()).containsExactly(1, 2);
            assertThat(result.exitCode()).isNotZero();
            assertThat(result.output()).containsPattern("ok=3 +changed=3 .*failed=0");
            assertThat(rollout.up()).containsExactly("1", "3");
        }
    }

    private void rolling(Deployment orders) throws IOException {
        orders.run(shell, PAGE.text("rolling"), UP, 0);
        orders.awaitCallsTo("1 green", "2 green", "3 green");
    }

    private void reboot(Deployment orders) throws IOException {
        orders.run(shell, PAGE.text("reboot"), UP, 0);
        orders.awaitCallsTo("1 blue", "2 blue", "3 green");
    }

    private void blueGreen(Deployment orders) throws IOException {
        orders.run(shell, PAGE.text("blue-green"), UP, 0);
        orders.failAt(1, 2, 3);
        orders.awaitCallsTo("4 green", "5 green", "6 green");
    }

    private void canary(Deployment orders) throws IOException {
        String list = "rollcall ls " + orders.app;
        String checkWeight = "check-errors() { step check; " + list + " | grep ' 0\\.1 '; }\n";
        orders.run(shell, checkWeight + PAGE.text("canary"), UP, 0);
        orders.awaitCallsTo("1 green", "2 blue", "3 blue");
        assertThat(shell.run(list)).doesNotContain("WEIGHT");
    }

    private void badCanary(Deployment orders) throws IOException {
        orders.run(shell, "check-errors() { step check; false; }\n" + PAGE.text("canary"), UP, 1);
        orders.failAt(1);
        orders.awaitCallsTo("2 blue", "3 blue");
    }

    private void brokenRelease(Deployment orders) throws IOException {
        orders.run(shell, PAGE.text("rolling").replace(" off ", " off --wait 1m "), DOWN, 1);
        orders.awaitCallsTo("2 blue", "3 blue");
        assertThat(shell.run("rollcall ls " + orders.app).lines())
                .filteredOn(line -> line.matches("\\S+ +up .*"))
                .hasSize(2);
    }

    /** Waits as docs/commands.md says: for the time that {@code drain} prints. */
    private void drainAndWait(Deployment orders) throws IOException {
        String script = """
                until answer=$(rollcall drain orders web-3 --json); do :; done
                millis=$(echo "$answer" | sed -n 's/.*"slowestPollMillis" *: *\\([0-9]*\\).*/\\1/p')
                sleep $(((millis + 999) / 1000))
                reboot-host web-3
                """;
        orders.run(shell, script, UP, 0);
        orders.awaitCallsTo("1 blue", "2 blue");
    }

    /** Shows that each caller notices a stop that comes too early. */
    private void rebootWithoutMaintenance(Deployment orders) throws IOException {
        orders.run(shell, "for host in web-1 web-2 web-3; do reboot-host $host; done", UP, 0);
    }

    /** Kills the commands' node while {@code on} waits, and restarts all nodes in turn when {@code off} begins. */
    private void restartNodes(int rules) {
        Eventually.until(
                "all scripts wait",
                () -> cluster.b.read("/api/v1/maintenance").path("rules").size() == rules);
        cluster.a.kill();
        cluster.a.started();
        Awaitility.await("the first deployment")
                .atMost(Deployment.STEP_LIMIT)
                .until(() -> shell.outputs().contains("step 1 deploy"));
        cluster.roll();
    }

    private void startNodes(List<Integer> dnsPorts, List<Integer> nacosPorts) throws IOException {
        for (int i = 0; i < cluster.nodes.size(); i++) {
            cluster.nodes.get(i).with("dns.port=" + dnsPorts.get(i), "nacos.port=" + nacosPorts.get(i));
        }
        cluster.start();
        Path login = Files.writeString(folder.resolve("operator"), setup.operator());
        shell.environment.put("ROLLCALL_AT", urls("https://%s"));
        shell.environment.put("ROLLCALL_CREDENTIALS_FILE", login.toString());
        shell.environment.put("ROLLCALL_TRUSTED_FILE", setup.trusted().toString());
    }

    private Deployment add(String app, Scenario scenario) throws IOException {
        ClientSettings settings = ClientSettings.builder()
                .server(clientUrls())
                .trust(setup.trusted())
                .withoutLookUp()
                .build();
        Deployment deployment = new Deployment(app, "127.0." + (1 + scenarios.size()) + ".", settings);
        scenarios.put(deployment, scenario);
        return deployment;
    }

    private List<FutureTask<Void>> startScenarios() {
        scenarios.keySet().forEach(each -> each.awaitCallsTo("1 blue", "2 blue", "3 blue"));
        List<FutureTask<Void>> scripts = new ArrayList<>();
        scenarios.forEach((deployment, scenario) -> scripts.add(new FutureTask<>(() -> {
            scenario.run(deployment);
            return null;
        })));
        scripts.forEach(script -> new Thread(script).start());
        return scripts;
    }

    private String clientUrls() {
        return urls("https://" + setup.clients() + "@%s/eureka/");
    }

    private String urls(String pattern) {
        return cluster.nodes.stream()
                .map(node -> pattern.replace("%s", node.address()))
                .collect(Collectors.joining(","));
    }
}
