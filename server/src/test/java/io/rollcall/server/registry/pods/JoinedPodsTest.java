package io.rollcall.server.registry.pods;

import static io.rollcall.server.registry.pods.Deployment.alerts;
import static io.rollcall.server.registry.pods.Deployment.machine;
import static io.rollcall.server.registry.pods.Deployment.terminating;
import static io.rollcall.server.registry.pods.Deployment.unready;
import static io.rollcall.server.registry.pods.Deployment.verdict;
import static io.rollcall.server.remotes.kubernetes.MockApiServer.pod;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.CommandRun;
import io.rollcall.server.node.LocalNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** One node counts the pods that it joins as its own instances. */
@Tag("system")
class JoinedPodsTest {
    @AutoClose
    private final Deployment orders;

    JoinedPodsTest(@TempDir Path folder) throws IOException {
        orders = new Deployment(folder);
    }

    private LocalNode start(String... more) {
        Map<String, String> settings = new HashMap<>(
                LocalNode.settings(orders.api.setting(), "fallback=public=+pods spare", "remotes-keep=1m"));
        settings.putAll(LocalNode.settings(more));
        LocalNode node = LocalNode.with(settings).start();
        orders.set(node);
        return node;
    }

    private LocalNode running(String... more) {
        LocalNode node = start(more);
        orders.set(node, pod(1), pod(2));
        return node;
    }

    private static String why(LocalNode node) {
        return CommandRun.at(node, "why", "orders").out();
    }

    private static List<String> lost(LocalNode node) {
        return node.json("/api/v1/applications/orders/outage").findValuesAsText("id");
    }

    private static LocalNode moved(LocalNode node) {
        node.cancel(node.register(machine("vm", "10.0.0.1")));
        node.pass(Duration.ofSeconds(15));
        return node;
    }

    @Test
    void the_failure_of_all_pods_is_an_outage_that_does_not_blame_the_machine() {
        try (LocalNode node = moved(running())) {
            orders.set(node, unready(1), pod(2));
            assertThat(alerts(node)).containsExactly("public degraded");
            orders.set(node, unready(1), unready(2));
            assertThat(alerts(node)).containsExactly("public unavailable");
            assertThat(lost(node)).containsExactly("pod-1", "pod-2");
            assertThat(why(node))
                    .contains("unavailable: 0 of 2 up, 2 down", "pod-1 (10.1.0.1:80) is not ready in Kubernetes");
            orders.set(node, pod(1), pod(2));
            assertThat(alerts(node)).isEmpty();
        }
    }

    @Test
    void a_rollout_is_healthy_at_each_step() {
        try (LocalNode node = running()) {
            for (List<String> step : List.of(
                    List.of(pod(1), pod(2), unready(3)),
                    List.of(terminating(1, true), terminating(2, false), pod(3)),
                    List.of(pod(3)))) {
                orders.set(node, step.toArray(String[]::new));
                assertThat(verdict(node)).startsWith("HEALTHY");
                assertThat(lost(node)).isEmpty();
            }
        }
    }

    @Test
    void a_first_deployment_may_start_for_three_minutes() {
        try (LocalNode node = start()) {
            orders.set(node, unready(1));
            node.pass(Duration.ofSeconds(170));
            assertThat(verdict(node)).isEqualTo("DEGRADED: 0 of 1 up, 1 starting");
            node.pass(Duration.ofSeconds(10));
            assertThat(alerts(node)).containsExactly("public unavailable");
        }
    }

    @Test
    void a_new_pod_with_the_name_of_an_old_one_is_starting() {
        try (LocalNode node = running()) {
            orders.set(node, terminating(1, false), pod(2));
            orders.set(node, unready(1), unready(2).replace("10.1.0.2", "10.1.0.9"));
            assertThat(verdict(node)).isEqualTo("STOPPED: 0 of 2 up, 2 starting");
        }
    }

    @Test
    void a_scale_to_zero_is_a_stop_that_can_be_retired_until_the_next_pod() {
        try (LocalNode node = moved(running())) {
            CommandRun.at(node, "retire", "orders").expectFailure(1, "healthy");
            orders.set(node, terminating(1, false));
            assertThat(alerts(node)).containsExactly("public stopped");
            orders.set(node);
            assertThat(alerts(node)).containsExactly("public stopped");
            assertThat(lost(node)).containsExactlyInAnyOrder("pod-1", "pod-2");
            assertThat(CommandRun.at(node, "why", "orders", "pod-1").out())
                    .contains("is not listed", "Look at the pod");
            CommandRun.at(node, "retire", "orders").expect(0);
            assertThat(alerts(node)).isEmpty();
            orders.set(node, pod(3));
            orders.set(node, unready(3));
            assertThat(alerts(node)).containsExactly("public unavailable");
        }
    }

    @Test
    void replacing_the_pods_does_not_end_a_long_outage() {
        try (LocalNode node = running()) {
            orders.set(node, unready(1));
            node.pass(Duration.ofSeconds(65));
            orders.set(node, unready(3));
            assertThat(alerts(node)).containsExactly("public unavailable");
        }
    }

    @Test
    void a_pod_that_returns_three_times_is_flapping() {
        try (LocalNode node = running()) {
            for (int i = 0; i < 3; i++) {
                orders.set(node, unready(1), pod(2));
                orders.set(node, pod(1), pod(2));
            }
            assertThat(alerts(node)).containsExactly("public flapping");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"ORD*", "ORDERS"})
    void a_required_application_must_have_a_pod(String pattern) {
        try (LocalNode node = running("outages.required=" + pattern, "proxies.restart-grace=1s")) {
            assertThat(alerts(node)).isEmpty();
            orders.set(node);
            assertThat(alerts(node)).containsExactly("public unavailable");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "fallback=prod=+pods, prod unavailable",
        "fallback=*=+pods, public unavailable",
        "fallback=dev-*=+pods, pods unavailable",
        "fallback=public=pods, ''",
        "fallback-except=ORDERS, ''"
    })
    void only_a_join_raises_the_alert(String setting, String expected) {
        try (LocalNode node = running(setting)) {
            orders.set(node, unready(1));
            assertThat(String.join(", ", alerts(node))).isEqualTo(expected);
        }
    }

    @Test
    void a_failover_still_counts_the_pods() {
        try (LocalNode node = running()) {
            node.register(new Namespace("spare").stored(machine("far", "10.2.0.1")));
            orders.set(node, unready(1), unready(2));
            assertThat(verdict(node)).isEqualTo("FAILED_OVER: 0 of 2 up, 2 down, callers get the instances of spare");
            assertThat(lost(node)).containsExactly("pod-1", "pod-2");
        }
    }

    @Test
    void a_stale_copy_is_degraded_and_its_drop_is_an_outage() {
        try (LocalNode node = running()) {
            orders.api.refuse(500, "lost");
            node.pass(Duration.ofSeconds(40));
            assertThat(verdict(node)).isEqualTo("DEGRADED: 0 of 2 up, 2 in a stale copy of Kubernetes");
            node.pass(Duration.ofSeconds(40));
            assertThat(alerts(node)).containsExactly("public unavailable");
            assertThat(why(node)).contains("has dropped its copy of the pods", "was too old");
            orders.api.setPods(pod(3));
            node.time.passUntil(() -> verdict(node).equals("HEALTHY: 1 of 1 up"));
        }
    }

    private static void assertLast(LocalNode node, String host, boolean isLast) {
        CommandRun run = CommandRun.at(node, "maintenance", "on", "--dry-run", "--host", host);
        assertThat((run.out() + run.err()).contains("last healthy instance"))
                .as("%s", run)
                .isEqualTo(isLast);
    }

    @Test
    void only_a_ready_pod_of_a_current_copy_replaces_the_last_machine() {
        try (LocalNode node = running()) {
            node.register(machine("vm", "10.0.0.1"));
            assertLast(node, "10.0.0.1", false);
            orders.set(node, terminating(1, true), unready(2));
            assertLast(node, "10.0.0.1", true);
            orders.set(node, pod(2));
            orders.api.refuse(500, "lost");
            node.pass(Duration.ofSeconds(40));
            assertLast(node, "10.0.0.1", true);
        }
    }

    @Test
    void a_pod_does_not_replace_its_own_registration() {
        try (LocalNode node = start()) {
            orders.set(node, pod(1));
            node.register(machine("client", "10.1.0.1"));
            assertThat(verdict(node)).isEqualTo("HEALTHY: 1 of 1 up");
            assertLast(node, "10.1.0.1", true);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"client", "pod-1"})
    void a_pod_that_fails_while_its_client_renews_is_an_outage(String id) {
        try (LocalNode node = start()) {
            orders.set(node, pod(1));
            node.register(machine(id, "10.1.0.1"));
            orders.set(node, terminating(1, false));
            assertThat(verdict(node)).isEqualTo("STOPPED: 0 of 1 up, 1 out of service");
            orders.set(node, pod(1));
            orders.set(node, unready(1));
            assertThat(verdict(node)).isEqualTo("UNAVAILABLE: 0 of 1 up, 1 down");
            node.register(machine("vm", "10.0.0.1"));
            assertLast(node, "10.0.0.1", true);
        }
    }

    private static List<String> offered(LocalNode node) {
        return node.json("/eureka/apps").findParents("instanceId").stream()
                .filter(each -> each.path("status").asText().equals("UP"))
                .map(each -> each.path("instanceId").asText())
                .toList();
    }

    /** Kubernetes kills the first pod, whose client does not cancel its registration. */
    private LocalNode withKilledPod(boolean hasSibling) {
        LocalNode node = running();
        node.register(machine("client", "10.1.0.1"));
        orders.set(node, terminating(1, true), hasSibling ? pod(2) : unready(2));
        orders.set(node, pod(2));
        return node;
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void the_registration_of_a_killed_pod_gets_no_calls_for_three_minutes(boolean hasSibling) {
        try (LocalNode node = withKilledPod(hasSibling)) {
            assertThat(offered(node)).containsExactly("pod-2");
            node.pass(Duration.ofSeconds(160));
            orders.set(node, pod(3));
            assertThat(offered(node)).containsExactly("pod-3");
            assertThat(verdict(node)).startsWith("HEALTHY");

            node.pass(Duration.ofSeconds(20));
            assertThat(offered(node)).containsExactlyInAnyOrder("client", "pod-3");
        }
    }

    @Test
    void a_killed_pod_is_listed_only_as_long_as_its_registration() {
        try (LocalNode node = withKilledPod(true)) {
            node.cancel(new InstanceKey("ORDERS", "client"));
            node.pass(Duration.ofSeconds(7));
            assertThat(node.json("/eureka/apps").findValuesAsText("instanceId")).containsExactly("pod-2");
        }
    }

    @Test
    void a_new_pod_at_the_address_of_a_killed_one_gets_calls() {
        try (LocalNode node = withKilledPod(true)) {
            orders.set(node, pod(2), pod(3).replace("10.1.0.3", "10.1.0.1"));
            assertThat(offered(node)).containsExactlyInAnyOrder("client", "pod-2");
        }
    }

    @Test
    void a_registered_pod_that_leaves_its_service_while_ready_keeps_its_calls() {
        try (LocalNode node = running()) {
            node.register(machine("client", "10.1.0.1"));
            orders.set(node);
            assertThat(offered(node)).containsExactly("client");
        }
    }

    @Test
    void an_annotation_makes_a_service_optional() {
        orders.api.setService("'rollcall/metadata.rollcall.optional':'true'", "{'port':80}");
        try (LocalNode node = running()) {
            orders.set(node, unready(1));
            assertThat(alerts(node)).containsExactly("public degraded");
            orders.set(node);
            assertThat(alerts(node)).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{'port':80,'protocol':'UDP'} | no TCP port",
                "{'port':80,'name':'a'},{'port':81,'name':'b'} | rollcall/port"
            })
    void why_and_doctor_give_the_note_on_a_service_but_the_page_has_no_banner(String ports, String note) {
        orders.api.setService("", ports);
        try (LocalNode node = running("fallback=public=+pods")) {
            assertThat(why(node)).contains("orders of remote pods", note).doesNotContain("Check the name");
            assertThat(CommandRun.at(node, "doctor").out()).containsOnlyOnce(note);
            assertThat(node.get("/page/findings").expect(200).text()).doesNotContain("pods");
        }
    }

    @Test
    void each_command_that_would_change_a_pod_names_kubernetes() {
        try (LocalNode node = running(orders.api.setting() + " shared=true")) {
            for (String command : List.of(
                    "drain orders pod-1",
                    "drain orders pod-1 --namespace pods",
                    "undrain orders pod-1",
                    "cancel orders pod-1",
                    "override orders pod-1 down",
                    "set orders pod-1 --weight 0",
                    "set orders --all --weight 0",
                    "maintenance on orders pod-1")) {
                assertThat(CommandRun.at(node, command.split(" ", -1)).err())
                        .as(command)
                        .contains("belongs to Kubernetes", "rollcall/metadata.weight");
            }
            assertThat(verdict(node)).isEqualTo("HEALTHY: 2 of 2 up");
        }
    }
}
