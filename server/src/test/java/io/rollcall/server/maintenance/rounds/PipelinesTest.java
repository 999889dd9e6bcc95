package io.rollcall.server.maintenance.rounds;

import static io.rollcall.server.maintenance.rounds.Deployments.up;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.Port;
import io.rollcall.client.model.Vips;
import io.rollcall.client.wire.EurekaJson;
import io.rollcall.server.maintenance.rules.Baseline;
import io.rollcall.server.maintenance.rules.Rulebook;
import io.rollcall.server.maintenance.rules.TableFullException;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.node.VirtualPorts;
import io.rollcall.server.platform.http.AccessList;
import io.rollcall.server.platform.network.PortConnector;
import io.rollcall.server.registry.selectors.RuleTarget;
import io.rollcall.testkit.HttpAnswer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a pipeline can rely on: signs of life, new processes, survivors, and the rules of others. */
@Tag("system")
class PipelinesTest {
    private static final String FIRST = " app=orders host=web-1";
    private static final InstanceKey KEY = new InstanceKey("ORDERS", "1");

    @AutoClose
    private final LocalNode node = new LocalNode("maintenance.delay=3s", "health.ephemeral=true");

    private final Deployments deployments = new Deployments(node.time, () -> {});

    PipelinesTest() {
        send(first(), 1);
        node.register(deployments.process("ORDERS", "2", 2));
    }

    /** The node may probe it, because it registers from its own address. */
    private Instance first() {
        Instance usual = deployments.process("ORDERS", "1", 1);
        return Instance.of("ORDERS", "1", "web-1", "127.0.0.1", new Port(81, true))
                .withLease(usual.lease())
                .withLastDirtyTimestamp(usual.lastDirtyTimestamp());
    }

    private void send(Instance instance, long process) {
        node.post("/eureka/apps/ORDERS", new String(EurekaJson.registration(instance, process), StandardCharsets.UTF_8))
                .expect(204);
    }

    private void setPort(PortConnector.Result result) {
        node.ports.set("127.0.0.1", 81, result);
    }

    private void expect(String line, String outcome, String... words) {
        String answer = deployments.run(node, line);
        assertThat(answer).startsWith(outcome + ":");
        Stream.of(words).forEach(each -> assertThat(answer).contains(each));
    }

    @Test
    void an_accepted_probe_is_a_sign_of_life() {
        setPort(PortConnector.Result.ACCEPTED);
        expect("on" + FIRST, "DONE");
        send(first(), 2);

        expect("off wait=12s" + FIRST, "DONE");
    }

    @Test
    void a_client_on_localhost_gets_a_probe_at_another_address_of_the_machine() {
        Instance local = Instance.of("ORDERS", "1", "web-1", VirtualPorts.OWN_ADDRESS, new Port(81, true))
                .withLease(first().lease());
        node.ports.set(VirtualPorts.OWN_ADDRESS, 81, PortConnector.Result.ACCEPTED);
        expect("on" + FIRST, "DONE");
        send(local.withLastDirtyTimestamp(first().lastDirtyTimestamp()), 2);

        expect("off wait=12s" + FIRST, "DONE");
    }

    @Test
    void after_a_failed_probe_only_a_renewal_is_a_sign_of_life() {
        setPort(PortConnector.Result.ACCEPTED);
        expect("on" + FIRST, "DONE");
        send(first(), 2);
        expect("off wait=5s" + FIRST, "INSTANCES", "stay ready");
        node.put("/eureka/apps/ORDERS/1").expect(200);
        setPort(PortConnector.Result.REFUSED);

        expect("off" + FIRST, "INSTANCES", "a sign of life", "1 may have crashed");
        setPort(PortConnector.Result.ACCEPTED);
        node.put("/eureka/apps/ORDERS/1/metadata?by=operator").expect(200);
        expect("off" + FIRST, "INSTANCES", "a sign of life");

        node.put("/eureka/apps/ORDERS/1").expect(200);
        expect("off wait=0s" + FIRST, "DONE");
    }

    @Test
    void off_waits_for_a_drained_instance_that_has_not_returned() {
        Instance drained = drainedNeighbour();
        node.cancel(drained.key());

        expect("off stable=0s" + FIRST, "INSTANCES", "1 of 2 ready");
        node.register(drained);
        expect("off stable=0s" + FIRST, "INSTANCES", "3 is an old registration");
        node.register(deployments.process("ORDERS", "3", 1));
        expect("off stable=0s" + FIRST, "DONE");
    }

    @Test
    void a_drained_instance_needs_no_restart_but_a_sign_of_life() {
        setPort(PortConnector.Result.ACCEPTED);
        Instance drained = drainedNeighbour();

        expect("off" + FIRST, "INSTANCES", "a sign of life", "3 may have crashed");
        node.put("/eureka/apps/ORDERS/" + drained.id()).expect(200);
        expect("off wait=0s" + FIRST, "DONE");
    }

    /** Begins a rule while a second instance of the host is drained, and restarts the first one. */
    private Instance drainedNeighbour() {
        Instance drained = deployments.process("ORDERS", "3", 1);
        node.register(drained);
        node.put("/eureka/apps/ORDERS/3/status?value=OUT_OF_SERVICE").expect(200);
        expect("on" + FIRST, "DONE");
        send(first(), 2);
        return drained;
    }

    @Test
    void off_names_the_restarts_of_this_maintenance_only() {
        expect("on" + FIRST, "DONE");
        send(first(), 2);
        assertThat(deployments.run(node, "off wait=2s" + FIRST)).doesNotContain("restarted");
        send(first(), 3);
        expect("off wait=2s" + FIRST, "INSTANCES", "instances have restarted", "stay ready");
        node.cancel(KEY);
        expect("off wait=2s" + FIRST, "INSTANCES", "instances have restarted", "0 of 1 ready");

        send(first(), 4);
        expect("off stable=0s" + FIRST, "DONE");
        expect("on" + FIRST, "DONE");
        send(first(), 5);
        assertThat(deployments.run(node, "off wait=2s" + FIRST))
                .contains("stay ready")
                .doesNotContain("restarted");
    }

    @Test
    void an_instance_that_forbids_checks_gets_no_probe() {
        setPort(PortConnector.Result.ACCEPTED);
        expect("on" + FIRST, "DONE");
        send(first().withMetadata(Map.of("rollcall.check", "none")), 2);

        expect("off" + FIRST, "INSTANCES", "a sign of life");
        assertThat(node.ports.connects()).isZero();
    }

    @Test
    void only_another_process_is_new_whatever_its_clock_says() {
        Instance early = first().withLastDirtyTimestamp(node.time.millis() - 60_000);
        expect("on" + FIRST, "DONE");
        send(first().withStatus(InstanceStatus.DOWN), 1);
        send(first(), 1);
        expect("off stable=0s wait=0s" + FIRST, "INSTANCES", "has not restarted");

        node.cancel(KEY);
        send(early, 2);
        expect("off stable=0s wait=0s" + FIRST, "DONE");
    }

    @Test
    void a_survivor_that_keeps_changing_its_metadata_counts() {
        for (String outcome : List.of("DELAY", "DONE")) {
            send(first().withMetadata(Map.of("state", outcome)), 1);
            expect("on wait=2s app=orders host=web-2", outcome);
        }
    }

    @Test
    void each_virtual_address_needs_a_survivor_in_some_application() {
        send(first().withVips(new Vips("orders-write,web-1", null)), 1);
        expect("on" + FIRST, "LAST_INSTANCE", "ORDERS at the virtual address orders-write");
        assertThat(up(node)).containsExactly("1", "2");

        node.register(deployments.process("LEDGER", "1", 3).withVips(new Vips("ORDERS-WRITE", null)));
        expect("on" + FIRST, "DONE");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " reason=patch", " reason=patch all-namespaces"})
    void a_pipeline_leaves_the_rule_with_another_reason(String options) {
        expect("on host=web-1 reason=disk", "DONE");

        expect("on host=web-1" + options, "FOREIGN_RULE", "'disk'", "--take-over");
        expect("off host=web-1 force" + options, "FOREIGN_RULE", "'disk'", "--take-over");
        assertThat(up(node)).containsExactly("2");
        expect("off host=web-1 force reason=disk", "DONE");
    }

    @Test
    void only_the_address_that_has_set_a_rule_may_omit_its_reason() {
        node.post("/api/v1/maintenance/on?host=web-9&expect=0&reason=kernel&wait=0s", "")
                .expect(429);

        expect("off host=web-9 force", "FOREIGN_RULE", "'kernel'");
        node.post("/api/v1/maintenance/off?host=web-9&force=true&wait=0s&reason=patch", "")
                .expect(409);
        node.post("/api/v1/maintenance/off?host=web-9&force=true&wait=0s", "").expect(200);
    }

    @Test
    void a_pipeline_leaves_the_rule_of_another_login_without_any_reason(@TempDir Path folder) {
        try (LocalNode secured = new AccessList(folder)
                .add("ann", "operate")
                .add("ci", "operate")
                .node()) {
            post(secured, "ann", "on?host=web-1&expect=0").expect(429);

            assertThat(post(secured, "ci", "on?host=web-1").expect(409).text()).contains("another account");
            post(secured, "ci", "off?host=web-1&force=true").expect(409);
            post(secured, "ci", "off?host=web-1&force=true&take-over=true").expect(200);
        }
    }

    @Test
    void the_advice_to_take_a_rule_over_gives_its_reason(@TempDir Path folder) {
        try (LocalNode secured = new AccessList(folder)
                .add("ann", "operate")
                .add("ci", "operate")
                .node()) {
            for (int host = 1; host <= 2; host++) {
                byte[] body = EurekaJson.registration(deployments.process("ORDERS", "" + host, host));
                secured.send(
                                "POST",
                                "/eureka/apps/ORDERS",
                                new String(body, StandardCharsets.UTF_8),
                                "Authorization",
                                AccessList.basic("ci"),
                                "Content-Type",
                                "application/json")
                        .expect(204);
            }
            post(secured, "ann", "on?host=web-1&reason=disk");

            assertThat(post(secured, "ci", "on?host=web-2").text())
                    .contains("must end first (reason 'disk'); if it is yours, run rollcall", "--take-over");
            assertThat(post(secured, "ci", "off?app=orders&id=1").text())
                    .contains("another rule (reason 'disk'); if whoever set it agrees, end it with", "--take-over");
        }
    }

    private static HttpAnswer post(LocalNode at, String login, String request) {
        return at.send(
                "POST", "/api/v1/maintenance/" + request + "&wait=0s", "", "Authorization", AccessList.basic(login));
    }

    @Test
    void only_a_rule_that_may_be_forgotten_has_an_age_and_alarms_the_doctor() throws TableFullException {
        node.persist(deployments.process("DB", "blue", 3).withMetadata(Map.of("color", "blue")));
        node.persist(deployments.process("DB", "limited", 4));
        node.persist(deployments.process("DB", "forgotten", 5));
        expect("on app=db where=color=blue", "DONE");
        expect("on host=web-4 for=1d", "DONE");
        expect("on host=web-9 expect=0", "DONE");
        assertThat(node.get("/metrics").text()).doesNotContain("registry_maintenance_age_seconds{");

        long sevenHoursAgo = node.time.millis() - Duration.ofHours(7).toMillis();
        node.node
                .maintenance()
                .rules()
                .begin(
                        List.of(new RuleTarget("web-5", "public")),
                        new Rulebook.Terms("", null),
                        "",
                        Baseline.EMPTY,
                        sevenHoursAgo);

        assertThat(node.get("/metrics").text())
                .containsPattern("registry_maintenance_age_seconds\\{registry_namespace=\"public\"} 252\\d\\d");
        assertThat(node.json("/api/v1/maintenance").path("problems"))
                .singleElement()
                .asString()
                .contains("run rollcall maintenance off --host web-5");
    }

    @Test
    void a_node_refuses_requests_beyond_its_limit_until_others_have_ended() {
        expect("on" + FIRST, "DONE");
        List<CompletableFuture<String>> waiting = Stream.generate(
                        () -> deployments.start(node, "off wait=2s" + FIRST, () -> false))
                .limit(Coordinator.MOST_OPEN)
                .toList();

        node.post("/api/v1/maintenance/off?app=orders&host=web-1", "").expect(503);

        node.time.passUntil(() -> waiting.stream().allMatch(CompletableFuture::isDone));
        expect("off force" + FIRST, "DONE");
    }
}
