package io.rollcall.server.cli.why;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.Port;
import io.rollcall.server.CommandRun;
import io.rollcall.server.cli.remote.NodeClient;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.http.AccessList;
import io.rollcall.server.protocol.nacos.NacosPart;
import io.rollcall.testkit.HttpTarget;
import io.rollcall.testkit.InstanceBody;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Plants ordinary causes, and checks that the commands and the page's documents name them. */
@Tag("system")
class TrueCausesTest {
    private static final Instance ORDER = LocalNode.instance("ORDERS", "o-1");

    @AutoClose
    private final LocalNode node = new LocalNode("name=a", "health.enabled=true", "nacos.port=0");

    private String out(String... arguments) {
        CommandRun run = CommandRun.at(node, arguments);
        return run.out() + run.err();
    }

    /** Returns the first two lines of {@code why}, after checking that the page says the same. */
    private String why(String app, String id) {
        JsonNode story = node.json("/page/story?app=" + app + "&id=" + NodeClient.path(id));
        String verdict =
                story.path("cause").asText() + ".\n" + story.path("next").asText();
        assertThat(out("why", app, id)).startsWith(app + " " + id + " " + verdict);
        return verdict;
    }

    private static void put(LocalNode at, String namespace, Instance instance, String... headers) {
        at.putJson("/ns/" + namespace + "/api/v1/instances/" + instance.key(), InstanceBody.of(instance), headers)
                .expect(204);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "127.1|is not a plain IP address|Correct the entry",
                "192.0.2.1|192.0.2.1:5432 is not in health.allow|Permit its address"
            })
    void a_health_check_that_cannot_run_shows_wherever_the_entry_is_listed(String ip, String cause, String next) {
        node.restore(
                Instance.of("DB", "d", ip, ip, new Port(5432, true)).withMetadata(Map.of("rollcall.check", "tcp")));
        node.pass(Duration.ofSeconds(1));

        assertThat(why("DB", "d")).contains("as up, but its health check cannot run: ", cause, next);
        assertThat(out("get", "DB", "d")).contains("check       cannot run: ", cause);
        assertThat(out("ls", "DB")).contains("persistent; its health check cannot run");
        assertThat(out("why", "DB")).contains("1 with a check that cannot run");
        assertThat(node.json("/page.json").at("/checkProblems/0/why").asText()).contains(cause);
        assertThat(node.json("/ns/dev/page.json").path("checkProblems")).isEmpty();
    }

    @Test
    void an_instance_in_another_namespace_is_found() {
        put(node, "dev", ORDER);

        assertThat(why("ORDERS", "o-1"))
                .startsWith("is not registered here, but in the namespace dev.")
                .endsWith("rollcall why --namespace dev ORDERS o-1");
        assertThat(out("ls", "orders")).contains("it is in the namespace dev: rollcall ls --namespace dev ORDERS");
        assertThat(out("why", "orders")).contains("The application is in the namespace dev");
        assertThat(out("get", "orders", "o-1", "--namespace", "test"))
                .contains("rollcall get --namespace dev ORDERS o-1");
        assertThat(out("ls")).contains("Others have instances: rollcall namespaces");
        assertThat(out("namespaces").lines())
                .containsExactly(
                        "NAMESPACE  APPLICATIONS  INSTANCES",
                        "dev        1             1",
                        "public     0             0");
        assertThat(node.json("/page/elsewhere?filter=O-1").path("places").toString())
                .isEqualTo("[{\"namespace\":\"dev\",\"app\":\"ORDERS\",\"instances\":1}]");
        assertThat(out("why", "orders", "o-2")).contains("no node remembers it", "it is in the namespace dev");
    }

    @Test
    void the_same_id_in_another_namespace_does_not_hide_why_an_instance_went() {
        node.cancel(node.register(ORDER));
        put(node, "dev", ORDER);

        assertThat(why("ORDERS", "o-1"))
                .startsWith(
                        "is not registered. 0 s ago, it was deregistered. An instance with this id is in the namespace dev.");
    }

    @Test
    void an_instance_in_another_nacos_group_is_found() {
        node.register("PAY@@ORDERS", "o-1");

        assertThat(why("ORDERS", "o-1"))
                .startsWith("is not registered here, but in the Nacos group PAY.")
                .endsWith("rollcall why PAY@@ORDERS o-1");
        assertThat(out("ls", "orders", "--namespace", "dev"))
                .contains("in the Nacos group PAY of the namespace public: rollcall ls --namespace public PAY@@ORDERS");
    }

    @Test
    void a_caller_learns_nothing_of_namespaces_that_it_may_not_read(@TempDir Path folder) {
        try (LocalNode secured = new AccessList(folder)
                .add("ops", "admin")
                .add("team", "read@dev,test")
                .node()) {
            for (String namespace : List.of("test", "prod")) {
                put(
                        secured,
                        namespace,
                        ORDER.withStatus(InstanceStatus.DOWN),
                        "Authorization",
                        AccessList.basic("ops"));
            }
            String url = secured.url().replace("//", "//team:" + AccessList.secret("team") + "@");

            assertThat(CommandRun.of("why", "ORDERS", "o-1", "--namespace", "dev", "--at", url)
                            .out())
                    .contains("in the namespace test")
                    .doesNotContain("prod");
            for (String path : List.of(
                    "/ns/dev/page/story?app=ORDERS&id=o-1",
                    "/ns/dev/page/elsewhere?filter=o-1",
                    "/ns/dev/page/elsewhere?app=ORDERS",
                    "/page/namespaces")) {
                assertThat(secured.get(path, "Authorization", AccessList.basic("team"))
                                .expect(200)
                                .text())
                        .as(path)
                        .contains("test")
                        .doesNotContain("prod");
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"UP,OUT_OF_SERVICE,out of service,out-of-service", "OUT_OF_SERVICE,UP,up,up"})
    void a_status_that_a_new_registration_could_not_change_is_explained(
            InstanceStatus first, InstanceStatus second, String words, String argument) {
        put(node, "public", ORDER.withStatus(first));
        node.pass(Duration.ofSeconds(1));
        node.post(
                        "/eureka/apps/ORDERS",
                        InstanceBody.of(ORDER.withStatus(second).withLastDirtyTimestamp(node.time.millis())))
                .expect(204);
        node.pass(Duration.ofSeconds(3));

        assertThat(why("ORDERS", "o-1"))
                .contains("It registered as " + words + " 3 s ago, but by Eureka's rule")
                .endsWith("rollcall override ORDERS o-1 " + argument);

        put(node, "public", ORDER.withStatus(first).withLastDirtyTimestamp(node.time.millis()));
        assertThat(why("ORDERS", "o-1")).contains("as the instance says itself");
    }

    @ParameterizedTest
    @CsvSource({"weight=0,its Nacos weight is 0", "enabled=false,it is disabled in Nacos"})
    void a_nacos_instance_without_traffic_is_explained(String parameter, String cause) {
        HttpTarget.at(node.node.part(NacosPart.class).port())
                .send("POST", "/nacos/v1/ns/instance?serviceName=shop&ip=10.0.0.1&port=80&" + parameter, "")
                .expect(200);
        String id = node.json("/api/v1/applications/SHOP").at("/instances/0/id").asText();

        assertThat(why("SHOP", id))
                .contains("because it is out of service: " + cause)
                .doesNotContain("health check");
    }

    @Test
    void held_instances_count_apart() {
        node.holdTen();

        assertThat(out("why", "held")).contains("Instances: 10 listed; 10 held (suspected dead)");
        assertThat(out("ls")).contains("10 held (suspected dead)");
    }

    @Test
    void a_remembered_instance_reads_neither_as_renewing_nor_as_held(@TempDir Path folder) {
        try (LocalNode restarted = RestartedNodes.remembering(ORDER, folder)) {
            String cause =
                    "remembered from before the node's restart. Its client has not returned, and its lease expires in 80 s";

            for (String text : List.of(
                    CommandRun.at(restarted, "why", "ORDERS", "o-1").expect(0).out(),
                    CommandRun.at(restarted, "get", "ORDERS", "o-1").out(),
                    restarted
                            .json("/page/story?app=ORDERS&id=o-1")
                            .path("cause")
                            .asText())) {
                assertThat(text).contains(cause).doesNotContain("sent a heartbeat", "held", "Without another");
            }
            assertThat(CommandRun.at(restarted, "ls", "ORDERS").out())
                    .contains("not since the restart, remembered for 80 s more");
            assertThat(CommandRun.at(restarted, "why", "ORDERS").out())
                    .contains("listed; 1 remembered (no heartbeat yet).");
            assertThat(restarted.json("/page.json").at("/remembered/0/id").asText())
                    .isEqualTo("o-1");
            assertThat(restarted
                            .json("/page/leases?app=ORDERS&id=o-1")
                            .at("/leases/0/renewedSecondsAgo")
                            .isNull())
                    .isTrue();

            restarted.override(ORDER.key(), InstanceStatus.OUT_OF_SERVICE);
            assertThat(CommandRun.at(restarted, "why", "ORDERS", "o-1")
                            .out()
                            .lines()
                            .findFirst()
                            .orElseThrow())
                    .contains("set out of service", cause);

            restarted.register(ORDER);
            assertThat(CommandRun.at(restarted, "why", "ORDERS", "o-1").out()).doesNotContain("remembered");
            assertThat(restarted.json("/page.json").path("remembered")).isEmpty();
        }
    }
}
