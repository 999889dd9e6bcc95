package io.rollcall.server.protocol.v1.page;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.Port;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.CommandRun;
import io.rollcall.server.cluster.PeerQuestions;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.node.VirtualCluster;
import io.rollcall.server.platform.http.AccessList;
import io.rollcall.testkit.InstanceBody;
import io.rollcall.testkit.Ports;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the documents that the page reads, at one node and in a cluster. */
class PageDocumentsTest {
    @AutoClose
    private final LocalNode node = new LocalNode("limits.instances=2000");

    private List<String> ids(String path) {
        return node.get(path).expect(200).json().findValuesAsText("id");
    }

    @Test
    void an_expired_instance_is_lost_for_an_hour_and_a_cancelled_one_is_only_gone() {
        node.register("ORDERS", "expired");
        node.cancel(node.register("ORDERS", "cancelled"));
        node.cancel(node.register("ORDERS", "back"));
        node.pass(Duration.ofSeconds(91));
        InstanceKey back = node.register("ORDERS", "back");

        assertThat(ids("/page.json")).containsExactly("expired");
        assertThat(ids("/page/gone")).containsExactly("expired", "cancelled");
        assertThat(ids("/page/gone?filter=ORDERS+heartbeat")).containsExactly("expired");
        assertThat(ids("/page/gone?app=stock")).isEmpty();

        node.cancel(back);
        node.pass(Duration.ofHours(1));
        assertThat(ids("/page.json")).isEmpty();
        assertThat(ids("/page/gone?app=orders")).containsExactly("back", "expired", "cancelled");
    }

    @Test
    void changes_are_the_newest_events_and_a_storm_does_not_hide_those_of_another_application() {
        node.override(node.register("ORDERS", "o-1"), InstanceStatus.DOWN);
        for (int i = 0; i < 1_100; i++) {
            node.cancel(node.register("STORM", "s-" + i));
        }

        assertThat(ids("/page/changes")).hasSize(LocalAnswers.MOST_EVENTS).startsWith("s-1099");
        assertThat(node.json("/page/changes?app=orders").findValuesAsText("says"))
                .containsExactly("was set to DOWN", "registered");
    }

    @Test
    void the_filters_of_the_changes_apply_before_their_limit() {
        node.register(Instance.of("ORDERS", "o-1", "vm-c4", "10.22.0.4", new Port(80, true)));
        node.pass(Duration.ofSeconds(91));
        for (int i = 0; i < 1_100; i++) {
            node.register("STORM", "s-" + i);
        }

        assertThat(ids("/page/changes?kind=went")).containsExactly("o-1");
        assertThat(ids("/page/changes?filter=vm-c4")).containsExactly("o-1");
        assertThat(ids("/page/gone?filter=10.22.0.4")).containsExactly("o-1");
        node.get("/page/changes?kind=other").expect(400);
    }

    @Test
    void a_new_registration_names_what_it_has_changed() {
        Instance first = Instance.of("ORDERS", "o-1", "vm-1", "10.0.0.1", new Port(80, true));
        long now = node.time.millis();
        node.register(first.withLastDirtyTimestamp(now));
        node.register(first.withLastDirtyTimestamp(now + 1));
        node.register(Instance.of("ORDERS", "o-1", "vm-1", "10.0.0.1", new Port(81, true))
                .withMetadata(Map.of("version", "2"))
                .withLastDirtyTimestamp(now + 2));

        assertThat(node.json("/page/changes").findValuesAsText("says"))
                .containsExactly(
                        "registered again; now address 10.0.0.1:81 on vm-1 (was 10.0.0.1:80 on vm-1), version 2 (was none)",
                        "registered again",
                        "registered");
    }

    @Test
    void each_document_shows_only_its_namespace() {
        for (int i = 0; i < 10; i++) {
            node.putJson(
                            "/ns/dev/api/v1/instances/TRIAL/t-" + i,
                            InstanceBody.of(LocalNode.instance("TRIAL", "t-" + i)))
                    .expect(204);
        }
        node.delete("/ns/dev/api/v1/instances/TRIAL/t-0").expect(204);
        node.pass(Duration.ofSeconds(100));

        for (String path : List.of("/page/changes", "/page/gone", "/page/nodes", "/page/story?app=TRIAL&id=t-1")) {
            assertThat(ids(path)).as(path).isEmpty();
            assertThat(node.json("/ns/dev" + path).findValuesAsText("app"))
                    .as(path)
                    .containsOnly("TRIAL");
        }
        assertThat(ids("/page/leases?app=dev/TRIAL&id=t-1")).isEmpty();
        assertThat(ids("/page/changes?app=dev/TRIAL")).isEmpty();
        assertThat(node.json("/ns/dev/page/story?app=TRIAL&id=t-1").toString()).contains("9 of 9 leases");
    }

    @ParameterizedTest
    @CsvSource({"/page/changes", "/page/story?app=ORDERS&id=o-1", "/page/leases?app=ORDERS&id=o-1"})
    void only_operators_learn_who_made_a_change(String path, @TempDir Path folder) {
        AccessList list = new AccessList(folder).add("alice", "operate").add("reader", "read");
        try (LocalNode secured = LocalNode.of(list.settings(), true)) {
            String alice = AccessList.basic("alice");
            secured.putJson(
                            "/api/v1/instances/ORDERS/o-1",
                            InstanceBody.of(LocalNode.instance("ORDERS", "o-1")),
                            "Authorization",
                            alice)
                    .expect(204);

            assertThat(secured.get(path, "Authorization", alice).text()).contains("alice at 127.0.0.1");
            assertThat(secured.get(path, "Authorization", AccessList.basic("reader"))
                            .text())
                    .contains("o-1")
                    .doesNotContain("alice");
        }
    }

    @Test
    void the_series_has_rates_and_keeps_one_hour() {
        InstanceKey order = node.register("ORDERS", "o-1");
        node.renew(order);
        node.renew(order);
        node.pass(LastHour.STEP);

        JsonNode first = node.json("/page/series").at("/samples/0");
        assertThat(first.at("/statuses/UP").asInt()).isOne();
        assertThat(first.path("renewals").asInt()).isEqualTo(24);
        assertThat(first.path("changes").asInt()).isEqualTo(12);

        node.pass(Duration.ofMinutes(61));
        JsonNode samples = node.json("/page/series").path("samples");
        assertThat(samples).hasSize(720);
        assertThat(samples.get(719).path("at").asLong()).isEqualTo(node.time.millis());
    }

    @ParameterizedTest
    @CsvSource({
        "story?app=ORDERS,name an application and an id",
        "leases?id=1,name an application",
        "leases?app=A&MANY,at most 100 ids",
        "changes?filter=LONG,filter has more than 200 characters",
        "token,access file"
    })
    void bad_input_is_answered_400_with_the_reason(String target, String reason) {
        node.get("/page/" + target.replace("LONG", "x".repeat(201)).replace("MANY", "id=1&".repeat(101)))
                .expectProblem(400, reason);
    }

    @ParameterizedTest
    @CsvSource({"/page/story?app=ORDERS&id=o-1", "/page/leases?app=ORDERS&id=o-1"})
    void a_node_that_is_not_synchronized_serves_the_page_and_answers_503_about_instances(String path) {
        node.state.mayBeRead(false);

        assertThat(node.get(path).expect(503).header("Retry-After")).isNotEmpty();
        node.get("/").expect(200);
    }

    @Test
    void a_node_answers_a_question_of_a_later_release_with_nothing() {
        PeerQuestions questions = node.node.peers().questions();

        assertThat(questions.dispatch("{\"topic\":\"LATER\"}")).isEmpty();
        assertThat(questions.dispatch("{\"topic\":\"GLANCE\",\"namespace\":\"public\",\"later\":1}"))
                .contains("steered");
    }

    @Test
    void a_drained_instance_that_expires_is_not_lost() {
        node.override(node.register("ORDERS", "drained"), InstanceStatus.OUT_OF_SERVICE);
        node.register("ORDERS", "crashed");
        node.pass(Duration.ofSeconds(91));

        assertThat(node.json("/page.json").path("lost").findValuesAsText("id")).containsExactly("crashed");
    }

    private static Instance in(String namespace, String id) {
        return new Namespace(namespace).stored(LocalNode.instance("ORDERS", id));
    }

    @Test
    void a_namespace_is_in_trouble_by_its_verdicts() {
        node.register(in("lost", "o-1"));
        node.pass(Duration.ofSeconds(91));
        node.register(in("healthy", "o-1"));
        node.register(in("down", "o-1"));
        node.register(in("down", "o-2").withStatus(InstanceStatus.DOWN));
        node.cancel(node.register(in("retired", "o-1")));
        node.cancel(node.register(in("missed", "o-1")));
        node.post("/ns/retired/api/v1/applications/ORDERS/retire", "").expect(200);
        node.pass(Duration.ofSeconds(12));

        String troubled = "\"troubled\":[\"down\",\"lost\",\"missed\"]";
        assertThat(node.json("/page/namespaces").toString()).contains(troubled);
    }

    @Test
    void a_host_keeps_its_lost_instances_for_an_hour_in_their_namespace() {
        node.register(Instance.of("ORDERS", "expired", "VM-1.", "10.0.0.1", new Port(80, true)));
        node.cancel(node.register("ORDERS", "cancelled"));
        node.pass(Duration.ofSeconds(91));

        assertThat(node.json("/page/unlisted").findValuesAsText("host")).containsExactly("vm-1");
        assertThat(ids("/page/unlisted?host=10.0.0.1")).containsExactly("expired");
        assertThat(ids("/page/unlisted?host=vm-2")).isEmpty();
        assertThat(ids("/ns/dev/page/unlisted")).isEmpty();

        node.pass(Duration.ofHours(1));
        assertThat(ids("/page/unlisted")).isEmpty();
    }

    @Test
    void get_and_why_print_the_result_of_a_check_that_another_node_runs(@TempDir Path folder) {
        try (VirtualCluster cluster =
                new VirtualCluster(folder, 3).set("health.enabled=true").start()) {
            Instance database = Instance.of("DB", "d", "127.0.0.1", "127.0.0.1", new Port(Ports.refusing(), true))
                    .withMetadata(Map.of("rollcall.check", "tcp", "rollcall.check.interval", "1s"));
            List<LocalNode> nodes = cluster.nodes();
            cluster.node("a").persist(database);
            cluster.settle();
            cluster.time.passUntil(
                    "all nodes have the verdict",
                    () -> nodes.stream()
                            .allMatch(each -> each.stored(database.key()).status() == InstanceStatus.DOWN));

            // The check may just have moved to another node, which needs its timer to take it over.
            for (LocalNode each : nodes) {
                cluster.time.passUntilAsserted(() -> {
                    assertThat(CommandRun.at(each, "get", "DB", "d").out())
                            .containsPattern("check +.*refused.* [(]checked by node [abc][)]");
                    assertThat(CommandRun.at(each, "why", "DB", "d").out())
                            .containsPattern("Its health check fails: .*refused");
                });
            }
        }
    }

    @Test
    void a_node_tells_what_only_the_others_know_and_names_those_that_do_not_answer(@TempDir Path folder) {
        try (VirtualCluster cluster = new VirtualCluster(folder, 3).start()) {
            cluster.node("b")
                    .putJson("/api/v1/instances/ORDERS/o-1", InstanceBody.of(LocalNode.instance("ORDERS", "o-1")))
                    .expect(204);
            cluster.time.pass(Duration.ofSeconds(20));
            cluster.node("c")
                    .put("/api/v1/instances/ORDERS/o-1/override?status=DOWN")
                    .expect(204);
            cluster.time.pass(Duration.ofSeconds(5));

            assertThat(cluster.node("a")
                            .json("/page/leases?app=ORDERS&id=o-1")
                            .at("/leases/0")
                            .toString())
                    .contains("\"home\":\"b\"", "\"renewedSecondsAgo\":25", "\"registeredBy\":\"127.0.0.1\"");
            JsonNode story = cluster.node("a").json("/page/story?app=orders&id=o-1");
            assertThat(story.path("cause").asText()).contains("127.0.0.1 set down 5 s ago");
            assertThat(story.path("nodes").findValuesAsText("node")).containsExactly("a", "b", "c");
            assertThat(cluster.node("a").json("/page/changes").findValuesAsText("node"))
                    .containsExactly("c", "b");
            assertThat(cluster.node("a")
                            .json("/page/nodes")
                            .at("/nodes/1/links/c")
                            .asText())
                    .isEqualTo("UP");

            cluster.node("b").close();
            cluster.node("a").register("ORDERS", "o-2");
            cluster.time.pass(Duration.ofSeconds(10));

            assertThat(cluster.node("a")
                            .json("/page/story?app=ORDERS&id=o-1")
                            .path("notAsked")
                            .toString())
                    .contains("\"b\"");
            assertThat(cluster.node("a")
                            .json("/page/leases?app=ORDERS&id=o-1")
                            .at("/leases/0/renewedSecondsAgo")
                            .isNull())
                    .isTrue();
            assertThat(cluster.node("a").json("/page/series").findValues("lagMillis"))
                    .anyMatch(lag -> lag.asLong() >= 4_000);
        }
    }
}
