package io.rollcall.server.maintenance.rounds;

import static io.rollcall.server.maintenance.rounds.Deployments.up;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.Port;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.maintenance.rules.Baseline;
import io.rollcall.server.maintenance.rules.Rulebook;
import io.rollcall.server.maintenance.rules.TableFullException;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.protocol.nacos.NacosPart;
import io.rollcall.server.registry.selectors.RuleTarget;
import io.rollcall.testkit.HttpTarget;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the decisions of one node. The namespace pods stands for a joined remote. */
class MaintenanceTest {
    private static final String FIRST = " app=orders host=web-1";

    @AutoClose
    private final LocalNode node = new LocalNode("maintenance.delay=3s", "fallback=public=+pods", "nacos.port=0");

    private final Deployments deployments = new Deployments(node.time, () -> Deployments.renewAll(node));
    private final InstanceKey first = start("ORDERS", "1", 1);
    private final InstanceKey second = start("ORDERS", "2", 2);

    private InstanceKey start(String app, String id, int host) {
        return node.register(deployments.process(app, id, host));
    }

    private void startGreen(String app, String id, int host) {
        node.register(deployments.process(app, id, host).withMetadata(Map.of("color", "green")));
    }

    private void expect(String line, String outcome, String... words) {
        String answer = deployments.run(node, line);
        assertThat(answer).startsWith(outcome + ":");
        Stream.of(words).forEach(each -> assertThat(answer).contains(each));
    }

    private void set(String app, String id, String json) {
        node.send("PATCH", "/api/v1/applications/" + app + "/values?id=" + id, json, "Content-Type", "application/json")
                .expect(200);
    }

    @Test
    void a_broken_release_stops_the_rollout_with_one_instance_out() {
        expect("on" + FIRST, "DONE");
        node.register(deployments.process("ORDERS", "1", 1).withStatus(InstanceStatus.DOWN));

        expect("off" + FIRST, "INSTANCES", "0 of 1", "reports DOWN");
        expect(
                "on app=orders host=web-2",
                "LAST_INSTANCE",
                "nothing was changed",
                "maintenance off ORDERS --host web-1 --namespace public, or add --take-last");
        start("ORDERS", "1", 1);
        assertThat(up(node)).containsExactly("2");
        expect("off where=host=WEB-1. app=Orders", "DONE");
        assertThat(up(node)).containsExactly("1", "2");
    }

    @Test
    void the_registration_of_a_killed_process_counts_neither_alone_nor_beside_a_new_id() {
        node.register(deployments.process("ORDERS", "1", 1).withLease(Deployments.KILLED));
        expect("on" + FIRST, "DONE");
        node.put("/eureka/apps/ORDERS/1/metadata?note=x").expect(200);
        expect("off" + FIRST, "INSTANCES", "1 has not restarted");

        start("ORDERS", "random", 1);
        expect("off" + FIRST, "INSTANCES", "must not receive traffic", "1 is an old registration");
        node.pass(Duration.ofSeconds(50));
        expect("off" + FIRST, "DONE");
    }

    @Test
    void a_restart_another_status_or_a_pause_of_the_command_begins_the_stable_time_again() {
        expect("on" + FIRST, "DONE");
        start("ORDERS", "1", 1);
        expect("off wait=9s" + FIRST, "INSTANCES", "stay ready for 10 s");
        Instance restarted = deployments.process("ORDERS", "1", 1);
        node.register(restarted);
        expect("off wait=9s" + FIRST, "INSTANCES", "stay ready");
        node.register(restarted.withStatus(InstanceStatus.DOWN));
        expect("off wait=0s" + FIRST, "INSTANCES", "reports DOWN");
        node.register(restarted);
        expect("off wait=9s" + FIRST, "INSTANCES", "stay ready");
        node.pass(Duration.ofSeconds(11));
        expect("off wait=9s" + FIRST, "INSTANCES", "stay ready");

        assertThat(up(node)).containsExactly("2");
        expect("off wait=2s" + FIRST, "DONE");
    }

    @Test
    void a_survivor_in_a_crash_loop_never_counts_and_the_rule_is_withdrawn() {
        for (String outcome : List.of("DELAY", "INSTANCES", "INSTANCES", "INSTANCES", "LAST_INSTANCE")) {
            start("ORDERS", "2", 2);
            expect("on wait=2s" + FIRST, outcome);
        }

        assertThat(up(node)).contains("1");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_survivor_counts_one_delay_after_its_own_maintenance(boolean isEntry) {
        if (isEntry) {
            node.cancel(second);
            node.persist(deployments.process("ORDERS", "entry", 2));
        }
        expect("on host=web-2", "DONE");
        expect("on take-last" + FIRST, "DONE");
        expect("off host=web-2 no-restart wait=0s", "DONE");

        expect("on wait=2s" + FIRST, "INSTANCES", "callers know it");
        expect("on wait=2s" + FIRST, "DONE");
    }

    @Test
    void two_registrations_at_one_address_count_as_one_process() {
        Instance killed = deployments.process("ORDERS", "1", 1);
        InstanceKey successor = node.register(Instance.of("ORDERS", "next", "web-1", "10.0.0.1", killed.port())
                .withLastDirtyTimestamp(node.time.millis()));
        expect("on" + FIRST, "DONE", "2 instances");
        node.cancel(successor);
        start("ORDERS", "1", 1);

        expect("off" + FIRST, "DONE");
    }

    @ParameterizedTest
    @CsvSource({"10.0.0.3, INSTANCES", "127.0.0.1, DONE"})
    void new_ids_at_one_address_count_once_unless_each_machine_has_that_address(String address, String outcome) {
        expect("on app=orders host=web-3 expect=2", "DONE");
        for (String id : List.of("killed", "next")) {
            node.pass(Duration.ofSeconds(1));
            node.register(Instance.of("ORDERS", id, "web-3", address, new Port(80, true))
                    .withLastDirtyTimestamp(node.time.millis()));
        }

        expect("off app=orders host=web-3", outcome);
    }

    @Test
    void a_host_waits_for_an_instance_that_another_rule_keeps_out() {
        start("STOCK", "1", 1);
        expect("on" + FIRST, "DONE");
        expect("on host=web-1 take-last", "DONE");
        node.cancel(first);
        start("STOCK", "1", 1);

        expect("off host=web-1", "INSTANCES", "ORDERS (0 of 1");
        start("ORDERS", "1", 1);
        expect("off host=web-1", "DONE");
    }

    @Test
    void no_standby_stands_in_for_an_instance_of_its_application() {
        startGreen("ORDERS", "standby", 1);
        expect("on app=orders where=color=green", "DONE");
        expect("on" + FIRST, "DONE");
        node.cancel(first);
        startGreen("ORDERS", "standby", 1);

        expect("off" + FIRST, "INSTANCES", "1 of 2");
    }

    @Test
    void an_expired_rule_still_waits_for_its_instances() {
        InstanceKey stock = start("STOCK", "1", 1);
        expect("on host=web-1 for=10s take-last", "DONE");
        node.cancel(stock);
        start("ORDERS", "1", 1);

        expect("off host=web-1", "INSTANCES", "has expired", "STOCK (0 of 1");
        start("STOCK", "1", 1);
        expect("off host=web-1", "DONE");
        expect("off host=web-1 wait=0s", "DONE");
    }

    @Test
    void an_unknown_metadata_key_and_a_surviving_weight_get_warnings() {
        startGreen("ORDERS", "1", 1);
        expect("on app=orders where=colour=blue expect=1", "DONE", "key 'colour'");
        assertThat(deployments.run(node, "on app=orders where=color=blue expect=1"))
                .doesNotContain("metadata key");

        set("orders", "1", "{\"weight\":0.1}");
        expect("on" + FIRST, "DONE");
        expect("off no-restart" + FIRST, "DONE", "keeps the weight 0.1");
    }

    @Test
    void one_rule_for_the_ip_address_serves_a_host_with_eureka_and_nacos_instances() {
        HttpTarget nacos = HttpTarget.at(node.node.part(NacosPart.class).port());
        String registration = "/nacos/v1/ns/instance?serviceName=orders&ip=10.0.0.1&port=80";
        nacos.send("POST", registration, "").expect(200);
        expect("on host=10.0.0.1 all-namespaces", "DONE", "2 instances");

        start("ORDERS", "1", 1);
        nacos.send("POST", registration, "").expect(200);
        expect("off host=10.0.0.1 all-namespaces", "DONE", "2 matching instances");
    }

    @Test
    void a_clock_that_was_far_ahead_hides_no_restart() {
        node.register(deployments.process("ORDERS", "1", 1).withLastDirtyTimestamp(2 * node.time.millis()));
        expect("on" + FIRST, "DONE");
        expect("off" + FIRST, "INSTANCES");
        node.cancel(first);
        start("ORDERS", "1", 1);

        expect("off" + FIRST, "DONE");
    }

    @Test
    void a_repetition_keeps_the_number_and_makes_running_processes_old() {
        InstanceKey third = start("ORDERS", "3", 1);
        expect("on" + FIRST, "DONE");
        node.cancel(third);
        start("ORDERS", "1", 1);

        expect("on wait=0s" + FIRST, "DONE");
        expect("off" + FIRST, "INSTANCES", "0 of 2");
        expect("on expect=1" + FIRST, "DONE");
        expect("off no-restart" + FIRST, "DONE");
    }

    @Test
    void a_host_waits_for_its_slow_application_and_no_standby_stands_in() {
        InstanceKey stock = start("STOCK", "1", 1);
        start("STOCK", "2", 2);
        startGreen("STOCK", "standby", 1);
        expect("on app=stock where=color=green", "DONE");
        expect("on host=web-1", "DONE");
        expect("on host=web-1 reason=again take-over", "DONE");
        node.cancel(stock);
        start("ORDERS", "1", 1);
        startGreen("STOCK", "standby", 1);

        expect("off host=web-1 reason=again", "INSTANCES", "STOCK (1 of 2");
        start("STOCK", "new", 1);
        expect("off host=web-1 reason=again", "DONE");
        expect("off host=web-1", "DONE");
        node.pass(Duration.ofMinutes(10));
        expect("off host=web-1", "INCOMPLETE", "no rule", "maintenance off STOCK --where color=green");
    }

    @Test
    void a_rule_without_a_baseline_waits_for_processes_that_are_younger_than_itself() throws TableFullException {
        expect("on host=web-1 resume", "PRECONDITION_FAILED");
        node.node
                .maintenance()
                .rules()
                .begin(
                        List.of(new RuleTarget("web-1", "public")),
                        new Rulebook.Terms("", null),
                        "",
                        Baseline.EMPTY,
                        node.time.millis());

        expect("off host=web-1", "INSTANCES", "has not restarted");
        start("ORDERS", "1", 1);
        expect("off host=web-1", "DONE");
    }

    @Test
    void announced_instances_stay_out_until_all_are_ready_and_have_their_weight() {
        expect("on app=orders where=color=green", "NO_SUCH_INSTANCE", "--expect");
        expect("on app=orders where=color=green expect=2", "DONE");
        startGreen("ORDERS", "g1", 3);
        expect("off app=orders where=color=green weight=0.1", "INSTANCES", "1 of 2");
        startGreen("ORDERS", "g2", 4);
        expect("off app=orders where=color=green dry-run stable=0s", "PREVIEW");
        assertThat(up(node)).containsExactly("1", "2");

        expect("off app=orders where=color=green weight=0.1", "DONE");
        assertThat(node.json("/eureka/apps/ORDERS").findValuesAsText("rollcall.weight"))
                .containsExactly("0.1", "0.1");
    }

    @Test
    void an_override_or_a_weight_makes_the_end_incomplete() {
        expect("on" + FIRST, "DONE");
        node.override(first, InstanceStatus.OUT_OF_SERVICE);
        expect("off no-restart" + FIRST, "INCOMPLETE", "the rule has ended", "override OUT_OF_SERVICE");

        node.clearOverride(first, InstanceStatus.UP);
        set("orders", "1", "{\"weight\":0}");
        expect("on" + FIRST, "DONE");
        expect("off no-restart" + FIRST, "INCOMPLETE", "weight 0");
        expect("off weight=none" + FIRST, "DONE");
    }

    @Test
    void a_selector_without_a_match_is_refused_with_a_suggestion() {
        expect("on host=wep-1", "NO_SUCH_INSTANCE", "did you mean web-1?");
        expect("on app=order", "NO_SUCH_INSTANCE", "did you mean ORDERS?");
        expect("off zone=east force", "NO_SUCH_INSTANCE", "maintenance ls");
        expect("on app=orders dry-run", "PREVIEW", "2 instances");

        assertThat(node.node.maintenance().rules().bytes()).isZero();
    }

    @Test
    void a_rule_is_withdrawn_without_a_survivor_unless_it_has_succeeded() {
        expect("on wait=1s" + FIRST, "DELAY");
        node.cancel(second);
        expect("on resume" + FIRST, "LAST_INSTANCE", "withdrawn");
        assertThat(up(node)).containsExactly("1");

        start("ORDERS", "2", 2);
        expect("on" + FIRST, "DONE");
        node.cancel(second);
        expect("on" + FIRST, "LAST_INSTANCE", "stays");
        assertThat(up(node)).isEmpty();
    }

    @Test
    void held_instances_neither_survive_nor_return() {
        node.holdTen();
        start("HELD", "living", 1);

        expect("on app=held id=living", "LAST_INSTANCE");
        expect("on app=held take-last delay=0s", "DONE");
        expect("off app=held no-restart wait=0s", "INSTANCES", "seems dead");
    }

    @Test
    void an_interrupted_request_leaves_the_rule() {
        expect("on" + FIRST, "DONE");
        var interrupted = deployments.start(node, "off" + FIRST, () -> true);
        start("ORDERS", "1", 1);
        node.time.passUntil(interrupted::isDone);

        assertThat(up(node)).containsExactly("2");
    }

    @Test
    void joined_instances_survive_but_no_rule_covers_them() {
        node.register(new Namespace("pods")
                .stored(deployments.process("ORDERS", "pod", 9).withMetadata(Map.of("color", "green"))));
        startGreen("ORDERS", "1", 1);

        expect("on app=orders where=color=green", "INCOMPLETE", "joined source");
        assertThat(node.json("/api/v1/applications/orders").has("unlisted")).isFalse();
        expect("on app=orders", "DONE");
        assertThat(up(node)).containsExactly("pod");
        assertThat(node.json("/api/v1/applications/orders").path("unlisted"))
                .extracting(each -> each.path("maintenance").size())
                .containsExactly(2, 1);
    }

    @Test
    void a_rule_matches_registered_metadata_and_reports_the_difference() {
        node.persist(deployments.process("ORDERS", "entry", 3).withMetadata(Map.of("color", "green")));
        startGreen("ORDERS", "1", 1);
        set("orders", "entry", "{\"metadata\":{\"color\":\"red\"}}");
        set("orders", "1", "{\"metadata\":{\"color\":\"red\"}}");
        set("orders", "2", "{\"metadata\":{\"color\":\"green\"}}");

        expect("on where=color=green", "INCOMPLETE", "2 of ORDERS matches only by metadata that an operator has set");
        assertThat(up(node)).containsExactly("2");
    }

    @Test
    void a_host_rule_reports_other_namespaces_and_other_names() {
        start("DEV/CART", "dev", 1);
        node.register(Instance.of("PAY", "nameless", "10.0.0.1", "10.0.0.1", new Port(81, true)));

        expect("on" + FIRST, "DONE");
        expect("on host=web-1", "INCOMPLETE", "dev belongs to another namespace", "nameless seems to run on this host");
        expect("on host=10.0.0.1 all-namespaces take-last", "DONE");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void an_equal_nacos_registration_counts_as_a_restart(boolean isEphemeral) {
        HttpTarget nacos = HttpTarget.at(node.node.part(NacosPart.class).port());
        String registration = "/nacos/v1/ns/instance?serviceName=orders&ip=10.0.0.7&port=80&ephemeral=" + isEphemeral;
        nacos.send("POST", registration, "").expect(200);
        expect("on host=10.0.0.7", "DONE");
        expect("off host=10.0.0.7 wait=0s", "INSTANCES", "--no-restart");

        nacos.send("POST", registration, "").expect(200);
        expect("off host=10.0.0.7", "DONE");
    }
}
