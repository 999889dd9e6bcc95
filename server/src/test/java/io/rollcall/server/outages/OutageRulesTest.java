package io.rollcall.server.outages;

import static io.rollcall.client.model.InstanceStatus.DOWN;
import static io.rollcall.client.model.InstanceStatus.OUT_OF_SERVICE;
import static io.rollcall.client.model.InstanceStatus.STARTING;
import static io.rollcall.client.model.InstanceStatus.UP;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.server.CommandRun;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.http.AccessList;
import io.rollcall.server.platform.logging.CapturedLog;
import io.rollcall.testkit.Eventually;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the verdict of an application without a living instance, and its retirement. */
class OutageRulesTest {
    @AutoClose
    private LocalNode node = new LocalNode();

    private Scene scene = new Scene(node);

    private void restartWith(String... settings) {
        node.close();
        node = new LocalNode(settings);
        scene = new Scene(node);
    }

    private void assertAfter(int seconds, String verdict) {
        scene.pass(seconds);
        assertThat(scene.verdict()).isEqualTo(verdict);
    }

    @ParameterizedTest
    @CsvSource({
        "cancel, STOPPED, no verdict",
        "crash, UNAVAILABLE, no verdict",
        "drain, STOPPED, DEGRADED",
        "drain and down, STOPPED, DEGRADED",
        "down, UNAVAILABLE, DEGRADED",
        "start, STOPPED, DEGRADED"
    })
    void the_first_row_that_fits_decides(String event, String byDefault, String ifOptional) {
        restartWith("outages.required=MUST*", "outages.optional=*-JOB");
        Map<String, String> expected =
                Map.of("ORDERS", byDefault, "MUST-JOB", "UNAVAILABLE", "A-JOB", ifOptional, "MARKED", ifOptional);
        for (String app : expected.keySet()) {
            Instance instance =
                    scene.lasting(app, "1").withMetadata(Map.of("rollcall.optional", "" + app.startsWith("M")));
            InstanceKey key = node.register(instance);
            if (event.startsWith("drain")) {
                node.override(key, OUT_OF_SERVICE);
            }
            switch (event) {
                case "cancel" -> node.cancel(key);
                case "crash" -> scene.crash(instance);
                case "start" -> node.register(instance.withStatus(STARTING));
                default -> node.register(instance.withStatus(event.endsWith("down") ? DOWN : UP));
            }
            node.get("/eureka/apps/" + app);
        }
        scene.pass(45);
        expected.forEach((app, verdict) -> assertThat(node.json("/api/v1/applications/" + app + "/verdict")
                        .path("verdict")
                        .asText(Scene.NONE))
                .as(app)
                .isEqualTo(verdict));
    }

    @ParameterizedTest
    @CsvSource({"58, STOPPED", "62, UNAVAILABLE"})
    void a_cancel_ends_only_an_outage_of_less_than_a_minute(int seconds, String verdict) {
        scene.run("1", UP);
        InstanceKey key = scene.run("1", DOWN);
        assertAfter(seconds, "UNAVAILABLE");
        node.cancel(key);
        assertAfter(20, verdict);
        node.cancel(scene.run("2", UP));
        assertAfter(2, "STOPPED");
    }

    @Test
    void an_earlier_crash_of_another_instance_does_not_turn_a_restart_into_an_outage() {
        scene.run("1", UP);
        scene.crash("2");
        scene.pass(30);
        scene.run("1", STARTING);
        assertAfter(45, "STOPPED");
    }

    @Test
    void a_first_start_is_an_outage_after_three_minutes() {
        scene.run("1", STARTING);
        assertAfter(178, "DEGRADED");
        assertAfter(4, "UNAVAILABLE");
    }

    @Test
    void a_required_name_is_missed_once_clients_have_had_time_to_return() {
        restartWith("outages.required=ORDERS, prod/PAY, CART, ANY*", "proxies.restart-grace=90s");
        node.register(scene.lasting("DEV/CART", "1"));
        assertAfter(85, Scene.NONE);
        assertAfter(20, "UNAVAILABLE");
        assertThat(node.json("/api/v1/verdicts/trouble").findValuesAsText("name"))
                .containsExactly("ORDERS", "PAY");
        CommandRun.at(node, "retire", "orders").expectFailure(1, "outages.required names ORDERS");
        scene.run("1", UP);
        assertAfter(0, "HEALTHY");
    }

    @Test
    void a_retirement_lasts_until_the_next_instance() {
        restartWith("outages.required=*");
        CommandRun.at(node, "retire", "orders").expectFailure(1, "check the name");
        InstanceKey key = scene.run("1", UP);
        CommandRun.at(node, "retire", "orders").expectFailure(1, "has a healthy instance");
        node.cancel(key);
        assertThat(CommandRun.at(node, "why", "orders").out())
                .contains("and it is required", "rollcall retire ORDERS", "If outages.required has its name, remove");
        CommandRun.at(node, "retire", "orders").expect(0);
        assertAfter(20, Scene.NONE);
        assertThat(scene.series()).isEmpty();
        CommandRun.at(node, "retire", "orders").expect(0);
        scene.pass(1);
        scene.crash("2");
        assertAfter(0, "UNAVAILABLE");
    }

    @Test
    void a_retired_instance_may_expire() {
        node.register(LocalNode.instance("ORDERS", "1").withStatus(DOWN));
        CommandRun.at(node, "retire", "orders").expect(0);
        assertAfter(2, "DEGRADED");
        assertAfter(100, Scene.NONE);
    }

    @Test
    void a_retirement_ends_a_failover_and_is_audited(@TempDir Path folder) {
        try (LocalNode secured = new AccessList(folder).add("ops", "operate").node("fallback=dev=public");
                CapturedLog audit = new CapturedLog("rollcall.audit")) {
            secured.register("ORDERS", "1");
            secured.cancel(secured.register("DEV/ORDERS", "2"));
            assertThat(secured.node.outages().verdicts().failovers()).hasSize(1);
            secured.send(
                            "POST",
                            "/ns/dev/api/v1/applications/orders/retire",
                            "",
                            "Authorization",
                            AccessList.basic("ops"))
                    .expect(200);
            secured.pass(Duration.ofSeconds(25));
            assertThat(secured.node.outages().verdicts().inTrouble()).isEmpty();
            Eventually.asserted(() -> assertThat(audit.linesWith("/applications/orders/retire"))
                    .singleElement()
                    .asString()
                    .contains("ops", "answered 200"));
        }
    }

    @Test
    void a_client_that_registers_instead_of_renewing_is_not_flapping() {
        for (int run = 0; run < 5; run++) {
            node.register(scene.lasting("ORDERS", "1"));
            assertAfter(20, "HEALTHY");
        }
    }
}
