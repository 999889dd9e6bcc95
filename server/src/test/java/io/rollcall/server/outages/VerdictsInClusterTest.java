package io.rollcall.server.outages;

import static io.rollcall.client.model.InstanceStatus.UP;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.replication.wire.PeerRequest;
import io.rollcall.server.CommandRun;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.node.VirtualCluster;
import io.rollcall.server.node.VirtualNode;
import io.rollcall.server.platform.logging.CapturedLog;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
class VerdictsInClusterTest {
    @AutoClose
    private final VirtualCluster cluster;

    @AutoClose
    private final CapturedLog log = new CapturedLog(OutageLog.class.getName());

    VerdictsInClusterTest(@TempDir Path folder) {
        cluster = new VirtualCluster(folder, 3).start();
        at("a").pass(10);
    }

    private Scene at(String node) {
        return new Scene(cluster.node(node));
    }

    private void assertEverywhere(String verdict) {
        assertThat(cluster.nodes())
                .extracting(node -> new Scene(node).verdict())
                .containsOnly(verdict);
    }

    private void renewAtA(InstanceKey key, int seconds) {
        for (int i = 0; i < seconds; i += 10) {
            cluster.node("a").renew(key);
            at("a").pass(10);
        }
    }

    @Test
    void all_nodes_know_a_crash_also_after_a_rolling_restart() {
        at("a").crash("1");
        at("a").pass(60);
        assertEverywhere("UNAVAILABLE");
        Instant since = Instant.parse(at("a").document().path("since").asText());
        for (VirtualNode member : cluster.members()) {
            member.stop();
            cluster.start();
            at("a").pass(5);
        }
        assertEverywhere("UNAVAILABLE");
        assertThat(Instant.parse(at("c").document().path("since").asText()))
                .isBetween(since.minusSeconds(2), since.plusSeconds(2));
        assertThat(CommandRun.at(cluster.node("c"), "why", "orders").out())
                .contains("Search the nodes' logs")
                .doesNotContain("Check the name");
    }

    @Test
    void an_outage_and_then_its_retirement_outlast_a_crash_of_all_nodes() {
        at("a").run("1", InstanceStatus.DOWN);
        at("a").pass(70);
        cluster.node("a").cancel(new InstanceKey("ORDERS", "1"));
        at("a").pass(15);
        assertEverywhere("UNAVAILABLE");
        Instant since = Instant.parse(at("a").document().path("since").asText());

        restartAll();
        assertEverywhere("UNAVAILABLE");
        assertThat(Instant.parse(at("c").document().path("since").asText()))
                .isBetween(since.minusSeconds(2), since.plusSeconds(2));

        CommandRun.at(cluster.node("b"), "retire", "orders").expect(0);
        at("a").pass(15);
        restartAll();
        assertThat(cluster.nodes())
                .allSatisfy(node ->
                        assertThat(node.get("/metrics").text()).doesNotContain("registry_application_verdict{"));
    }

    @Test
    void a_node_ignores_its_saved_outage_if_a_running_peer_knows_of_none() {
        at("a").crash("1");
        at("a").pass(60);
        cluster.member("c").kill();
        InstanceKey job = cluster.node("a")
                .register(LocalNode.instance("ORDERS", "2").withMetadata(Map.of("rollcall.optional", "true")));
        renewAtA(job, 600);
        cluster.node("a").cancel(job);
        at("a").pass(60);

        cluster.start();
        at("a").pass(15);

        assertThat(cluster.node("c").get("/metrics").text()).doesNotContain("registry_application_verdict{");
    }

    private void restartAll() {
        cluster.members().forEach(VirtualNode::kill);
        cluster.time.pass(Duration.ofMinutes(2));
        cluster.start();
        at("a").pass(15);
    }

    @Test
    void a_stopped_application_causes_no_message() {
        LongAdder questions = new LongAdder();
        cluster.observeRequests((kind, request) -> questions.add(kind == PeerRequest.Kind.INQUIRY ? 1 : 0));
        InstanceKey key = at("a").run("1", UP);
        at("b").ask();
        cluster.node("a").cancel(key);
        at("a").pass(60);
        assertEverywhere("STOPPED");
        assertThat(questions.sum()).isZero();
    }

    @Test
    void a_retirement_reaches_a_node_that_was_cut_off_and_outlasts_a_rolling_restart() {
        at("a").run("1", InstanceStatus.DOWN);
        at("a").pass(70);
        cluster.isolate(cluster.member("c"));
        at("a").pass(15);
        assertThat(CommandRun.at(cluster.node("b"), "retire", "orders")
                        .expect(3)
                        .err())
                .contains("may still report the outage: c;");
        assertThat(at("a").verdict()).isEqualTo("DEGRADED");
        cluster.heal();
        at("a").pass(30);
        assertEverywhere("DEGRADED");
        for (VirtualNode member : cluster.members()) {
            member.stop();
            cluster.start();
            at("a").pass(15);
        }
        assertEverywhere("DEGRADED");
    }

    @Test
    void the_retirement_of_a_node_that_was_cut_off_ends_no_later_outage() {
        at("a").crash("1");
        CommandRun.at(cluster.node("b"), "retire", "orders").expect(0);
        assertEverywhere(Scene.NONE);
        cluster.isolate(cluster.member("c"));
        at("a").pass(1);
        at("a").crash("2");
        cluster.heal();
        at("a").pass(40);
        assertThat(at("a").verdict()).isEqualTo("UNAVAILABLE");
    }

    @Test
    void a_restarted_node_takes_no_optional_job_for_a_stopped_application() {
        at("a").crash(at("a").lasting("ORDERS", "1").withMetadata(Map.of("rollcall.optional", "true")));
        cluster.member("c").stop();
        cluster.start();
        at("a").pass(15);
        assertEverywhere(Scene.NONE);
    }

    @Test
    void a_restarted_node_asks_again_for_the_outages_if_no_peer_answers() {
        at("a").crash("1");
        at("a").pass(120);
        cluster.member("c").stop();
        cluster.isolateAtQuestion(cluster.member("c"), "outages");
        cluster.member("c").start();
        at("a").pass(4);
        assertThat(at("c").verdict()).isEqualTo(Scene.NONE);
        cluster.heal();
        at("a").pass(10);

        assertEverywhere("UNAVAILABLE");
    }

    @Test
    void all_nodes_see_a_crash_loop() {
        at("b").run("steady", UP);
        IntStream.range(0, 4).forEach(run -> at("a").crash("1"));
        assertEverywhere("FLAPPING");
    }

    @Test
    void instances_that_another_node_holds_are_not_living() {
        IntStream.range(0, 10).forEach(number -> cluster.node("a").register("ORDERS", "i" + number));
        at("a").pass(105);
        assertEverywhere("UNAVAILABLE");
        assertThat(at("c").document().path("reason").asText()).contains("held");
        cluster.node("a").renew(new InstanceKey("ORDERS", "i9"));
        at("a").pass(5);
        assertEverywhere("DEGRADED");
    }

    @Test
    void a_node_that_is_cut_off_reports_no_outage() {
        InstanceKey key = cluster.node("a").register("ORDERS", "1");
        at("a").pass(2);
        cluster.isolate(cluster.member("c"));
        renewAtA(key, 1_000);
        assertThat(at("c").verdict()).isEqualTo("DEGRADED");
        cluster.heal();
        renewAtA(key, 60);
        assertEverywhere("HEALTHY");
        assertThat(log.lines()).isEmpty();
    }

    @Test
    void neither_a_paused_nor_a_dead_node_causes_an_outage() {
        InstanceKey key = cluster.node("b").register("ORDERS", "1");
        at("a").pass(2);
        cluster.member("b").kill();
        renewAtA(key, 120);
        cluster.member("c").pause();
        renewAtA(key, 120);
        cluster.member("c").wake();
        renewAtA(key, 30);
        assertEverywhere("HEALTHY");
        assertThat(log.lines()).isEmpty();
    }

    @Test
    void a_node_that_copied_the_remembered_instance_and_was_cut_off_at_its_end_knows_the_outage() {
        InstanceKey key = cluster.node("a").register("ORDERS", "1");
        at("a").pass(20);
        cluster.members().forEach(VirtualNode::kill);
        cluster.member("c").replaceDisk();
        cluster.set("self-preservation.silent-home=100s").start();
        at("a").pass(60);
        assertThat(cluster.node("c").registry.registered(key)).isNotNull();
        cluster.isolate(cluster.member("c"));
        at("a").pass(60);
        cluster.heal();
        at("a").pass(30);
        assertEverywhere("UNAVAILABLE");

        at("a").pass(600);
        LongAdder questions = new LongAdder();
        cluster.observeRequests((kind, request) -> questions.add(kind == PeerRequest.Kind.INQUIRY ? 1 : 0));
        at("a").pass(30);
        assertThat(questions.sum()).isZero();
    }

    @Test
    void a_failover_to_a_remote_is_labelled_remote_and_copied_applications_have_no_metrics() {
        try (LocalNode west = new LocalNode()) {
            west.register("ORDERS", "w");
            west.register("BORROWED", "w");
            VirtualNode a = cluster.member("a");
            a.stop();
            a.set("remotes=west=" + west.url(), "fallback=public=west").linkToRemotes(VirtualNode.Link.OPEN);
            cluster.start();
            at("a").crash("1");

            assertThat(at("a").verdict()).isEqualTo("FAILED_OVER");
            assertThat(at("a").series()).hasSize(3).anyMatch(line -> line.contains("kind=\"remote\",origin=\"west\""));
        }
    }

    @Test
    void renewals_leave_the_loop_asleep() {
        InstanceKey key = cluster.node("a").register("ORDERS", "1");
        renewAtA(key, 30);
        assertThat(cluster.time.timers("held-instances", Duration.ofSeconds(1))).isZero();
    }

    @Test
    void a_job_that_ends_at_a_silent_node_has_stopped_once_that_node_returns() {
        InstanceKey key = cluster.node("c").register("ORDERS", "1");
        at("a").pass(2);
        cluster.isolate(cluster.member("c"));
        cluster.node("c").cancel(key);
        at("a").pass(200);
        assertThat(at("a").verdict()).isEqualTo("UNAVAILABLE");
        cluster.heal();
        at("a").pass(30);
        assertEverywhere("STOPPED");
    }
}
