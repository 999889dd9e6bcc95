package io.rollcall.server.outages;

import static io.rollcall.client.model.InstanceStatus.DOWN;
import static io.rollcall.client.model.InstanceStatus.STARTING;
import static io.rollcall.client.model.InstanceStatus.UP;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.Port;
import io.rollcall.server.CommandRun;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.http.AccessList;
import io.rollcall.server.platform.logging.CapturedLog;
import io.rollcall.server.platform.memory.Allocations;
import io.rollcall.testkit.InstanceBody;
import io.rollcall.testkit.Instances;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VerdictsTest {
    @AutoClose
    private final LocalNode node = new LocalNode("fallback=dev=public", "limits.instances=5000");

    @AutoClose
    private final CapturedLog log = new CapturedLog(OutageLog.class.getName());

    private final Scene scene = new Scene(node);

    @BeforeEach
    void start() {
        scene.pass(1);
    }

    @Test
    void the_search_for_trouble_judges_no_healthy_application() {
        IntStream.range(0, 1_000).forEach(i -> node.register("APP" + i, "a"));
        scene.run("1", DOWN);
        Verdicts verdicts = node.node.outages().verdicts();
        assertThat(verdicts.inTrouble()).map(each -> each.application().text()).containsExactly("ORDERS");

        assertThat(Allocations.ofReadAfter(round -> {}, verdicts::inTrouble))
                .isLessThan(Allocations.ofReadAfter(round -> {}, verdicts::all) / 10);
    }

    @Test
    void a_name_that_never_existed_creates_nothing() {
        scene.ask();
        assertThat(scene.verdict()).isEqualTo(Scene.NONE);
        assertThat(node.node.outages().verdicts().remembered()).isEmpty();
        assertThat(scene.series()).isEmpty();
    }

    @Test
    void a_crash_is_an_outage_until_an_instance_returns() {
        scene.crash("1");
        scene.pass(6);
        assertThat(scene.verdict()).isEqualTo("UNAVAILABLE");
        assertThat(node.json("/api/v1/verdicts").at("/applications/0")).isEqualTo(scene.document());
        assertThat(scene.series())
                .containsExactly(
                        "registry_application_up_instances{application=\"ORDERS\",registry_namespace=\"public\"} 0.0",
                        "registry_application_verdict{application=\"ORDERS\",registry_namespace=\"public\",verdict=\"unavailable\"} 1.0");

        scene.run("1", STARTING);
        scene.pass(2);
        assertThat(scene.verdict()).isEqualTo("UNAVAILABLE");
        scene.run("1", UP);
        scene.pass(2);
        assertThat(scene.verdict()).isEqualTo("HEALTHY");
        assertThat(log.lines())
                .hasSize(2)
                .startsWith(
                        "WARN application ORDERS is unavailable: no instance is left, the last one expired. Look at rollcall why ORDERS");
        assertThat(log.linesWith("INFO application ORDERS is available again after"))
                .hasSize(1);
    }

    @Test
    void an_expired_instance_degrades_its_application_for_ten_minutes() {
        scene.run("1", UP);
        scene.crash("2");
        assertThat(scene.verdict()).isEqualTo("DEGRADED");
        scene.pass(620);
        assertThat(scene.verdict()).isEqualTo("HEALTHY");
    }

    @Test
    void held_instances_are_not_living() {
        node.holdTen();
        assertThat(node.json("/api/v1/applications/HELD/verdict").toString())
                .contains("UNAVAILABLE", "\"up\":0", " held");
        assertThat(node.get("/metrics").text())
                .containsPattern("registry_application_held_instances.application=.HELD.* [1-9]");
    }

    @Test
    void a_deployment_of_a_hundred_instances_and_its_rollback_are_no_trouble() {
        IntStream.range(0, 100).forEach(number -> scene.run("i" + number, UP));
        scene.ask();
        for (int step = 0; step < 200; step++) {
            for (InstanceStatus status : List.of(DOWN, STARTING, UP)) {
                scene.run("i" + step % 100, status);
                node.pass(Duration.ofMillis(400));
            }
            assertThat(scene.verdict()).isEqualTo("HEALTHY");
        }
        for (int number = 0; number < 100; number++) {
            scene.run("new" + number, STARTING);
            scene.pass(1);
            scene.run("new" + number, UP);
            node.cancel(scene.run("i" + number, DOWN));
            assertThat(scene.verdict()).isEqualTo("HEALTHY");
        }
        scene.pass(13);
        assertThat(log.lines()).isEmpty();
        assertThat(node.node.outages().verdicts().remembered()).isEmpty();
    }

    @Test
    void three_returns_are_flapping_until_ten_quiet_minutes_have_passed() {
        scene.run("1", UP);
        scene.run("2", UP);
        for (InstanceStatus failure : List.of(DOWN, STARTING, DOWN)) {
            assertThat(scene.verdict()).isEqualTo("HEALTHY");
            scene.pass(300);
            scene.run("2", failure);
            scene.pass(1);
            scene.run("2", UP);
        }
        assertThat(scene.verdict()).isEqualTo("FLAPPING");
        assertThat(scene.document().path("flapping")).hasToString("[\"2\"]");
        scene.pass(620);
        assertThat(scene.verdict()).isEqualTo("HEALTHY");
    }

    @Test
    void a_crash_loop_is_flapping_with_the_same_id_and_with_new_ones() {
        scene.run("steady", UP);
        for (int run = 0; run < 4; run++) {
            scene.crash("same");
            scene.crash(Instance.of("ORDERS", "new" + run, "host", "10.0.0.2", new Port(80, true)));
        }
        assertThat(scene.verdict()).isEqualTo("FLAPPING");
        assertThat(scene.document().path("flapping")).hasToString("[\"new3\",\"same\"]");
    }

    @Test
    void a_job_that_runs_again_and_again_is_not_flapping() {
        for (int run = 0; run < 5; run++) {
            scene.run("1", UP);
            scene.pass(2);
            assertThat(scene.verdict()).isEqualTo("HEALTHY");
            node.cancel(scene.run("1", DOWN));
            scene.pass(2);
        }
    }

    @Test
    void a_failed_check_of_the_only_persistent_entry_is_an_outage() {
        InstanceKey key = node.persist(Instances.up("ORDERS", "db"));
        node.healthStatus(key, DOWN);
        scene.pass(0);
        assertThat(scene.verdict()).isEqualTo("UNAVAILABLE");
        node.delete("/api/v1/instances/ORDERS/db?ephemeral=false");
        scene.pass(2);
        assertThat(scene.verdict()).isEqualTo("STOPPED");
    }

    @Test
    void only_an_application_that_had_own_instances_has_failed_over() {
        scene.run("1", UP);
        assertThat(scene.verdict("/ns/dev")).isEqualTo("HEALTHY");
        assertThat(scene.series()).hasSize(1);

        node.putJson("/ns/dev/api/v1/instances/ORDERS/own", InstanceBody.of(LocalNode.instance("ORDERS", "own")));
        scene.pass(110);
        assertThat(scene.verdict("/ns/dev")).isEqualTo("FAILED_OVER");
        assertThat(scene.series())
                .contains(
                        "registry_application_failover{application=\"ORDERS\",kind=\"namespace\",origin=\"public\",registry_namespace=\"dev\"} 1.0");
        assertThat(log.lines()).isEmpty();
    }

    @Test
    void many_outages_share_a_log_line_and_come_first_in_the_metrics() {
        IntStream.range(0, 1_000).forEach(number -> node.register(scene.lasting("A" + number, "1")));
        IntStream.range(0, 30)
                .forEach(
                        number -> node.register(scene.lasting("Z" + number, "1").withStatus(DOWN)));
        scene.pass(8);
        assertThat(log.lines()).singleElement().asString().startsWith("WARN 30 applications are unavailable: Z0, Z1,");
        assertThat(scene.series())
                .hasSize(1_030)
                .filteredOn(line -> line.contains("\"Z"))
                .hasSize(60);
        assertThat(CommandRun.at(node, "doctor").out()).contains("More applications are in trouble: 10.");
    }

    @Test
    void doctor_names_an_outage_in_an_empty_namespace_and_keeps_its_exit_code() {
        node.putJson("/ns/prod/api/v1/instances/ORDERS/1", InstanceBody.of(LocalNode.instance("ORDERS", "1")));
        scene.pass(400);
        assertThat(CommandRun.at(node, "doctor").expect(0).out())
                .contains(
                        "note    Application ORDERS in namespace prod is unavailable: no instance is left",
                        "rollcall why ORDERS --namespace prod");
    }

    @Test
    void a_client_sees_only_the_applications_of_its_namespaces(@TempDir Path folder) {
        try (LocalNode secured = new AccessList(folder)
                .add("some", "read")
                .add("all", "read@*")
                .add("ops", "operate")
                .node()) {
            secured.putJson(
                    "/ns/prod/api/v1/instances/ORDERS/1",
                    InstanceBody.of(LocalNode.instance("ORDERS", "1")),
                    "Authorization",
                    AccessList.basic("ops"));
            secured.pass(Duration.ofSeconds(100));
            for (String path : List.of("/metrics", "/api/v1/verdicts/trouble")) {
                assertThat(secured.get(path, "Authorization", AccessList.basic("all"))
                                .text())
                        .contains("ORDERS");
                assertThat(secured.get(path, "Authorization", AccessList.basic("some"))
                                .expect(200)
                                .text())
                        .doesNotContain("ORDERS");
            }
            assertThat(secured.get(
                                    "/api/v1/applications/PROD%2FORDERS/verdict",
                                    "Authorization", AccessList.basic("some"))
                            .status())
                    .isIn(400, 404);
        }
    }
}
