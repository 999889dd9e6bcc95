package io.rollcall.server.maintenance.rounds;

import static io.rollcall.server.maintenance.rounds.Deployments.up;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.Port;
import io.rollcall.server.maintenance.rules.Baseline;
import io.rollcall.server.maintenance.rules.Rulebook;
import io.rollcall.server.maintenance.rules.TableFullException;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.node.VirtualCluster;
import io.rollcall.server.node.VirtualNode;
import io.rollcall.server.registry.selectors.RuleTarget;
import io.rollcall.testkit.Eventually;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("system")
class MaintenanceInClusterTest {
    private static final String ON = "on app=orders host=web-1";
    private static final String OFF = "off app=orders host=web-1";

    @AutoClose
    private final VirtualCluster cluster;

    private final Deployments deployments;

    MaintenanceInClusterTest(@TempDir Path folder) {
        cluster = new VirtualCluster(folder, 3).set("maintenance.delay=30s").start();
        deployments = new Deployments(cluster.time, () -> Deployments.renewAll(cluster.node("b")));
        start(1);
        start(2);
    }

    private void start(int host) {
        cluster.node("b").register(deployments.process("ORDERS", Integer.toString(host), host));
        cluster.passSecond();
    }

    private String at(String node, String line) {
        return deployments.run(cluster.node(node), line);
    }

    private void assertAllOffer(String... ids) {
        cluster.nodes().forEach(node -> assertThat(up(node)).containsExactly(ids));
    }

    /** One request waits for 20 s, so a whole delay takes two. */
    private void assertWholeDelay(String node, String line) {
        assertThat(at(node, line)).startsWith("DELAY");
        assertThat(at(node, line)).startsWith("DONE");
    }

    @Test
    void a_repetition_resumes_the_delay_only_at_the_same_node() {
        assertThat(at("a", ON)).startsWith("DELAY");
        cluster.member("a").kill();
        assertAllOffer("2");
        cluster.time.pass(Duration.ofSeconds(10));

        assertWholeDelay("c", ON + " resume");
        assertThat(at("b", OFF)).startsWith("INSTANCES");
        start(1);
        assertThat(at("b", OFF)).startsWith("DONE");
        assertThat(at("c", OFF)).startsWith("DONE");
        cluster.start();
        assertAllOffer("1", "2");
    }

    @Test
    void a_peer_that_restarts_has_the_rule_before_its_first_read_and_costs_no_time() {
        assertThat(at("a", ON)).startsWith("DELAY");
        cluster.member("c").kill();
        cluster.member("c").replaceDisk();
        cluster.time.passUntil(cluster.member("c").start().node::mayBeRead);

        assertAllOffer("2");
        assertThat(at("a", ON)).startsWith("DONE");
    }

    @Test
    void the_delay_restarts_if_a_peer_has_served_without_the_rule() {
        assertThat(at("a", ON)).startsWith("DELAY");
        VirtualNode c = cluster.member("c");
        c.kill();
        c.set("proxies.restart-grace=0s").replaceDisk();
        cluster.isolate(c);
        cluster.time.passUntil(c.start().node::mayBeRead);
        cluster.heal();
        cluster.start();

        assertWholeDelay("a", ON);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "c"})
    void a_paused_node_restarts_only_an_unfinished_delay(String paused) {
        assertThat(at("a", ON + " wait=0s")).startsWith("DELAY");
        pause(paused);
        assertWholeDelay("a", ON);

        pause(paused);
        assertThat(at("a", ON)).startsWith("DONE");
    }

    private void pause(String node) {
        cluster.member(node).pause();
        cluster.time.pass(Duration.ofSeconds(30));
        cluster.member(node).wake();
    }

    @Test
    void the_delay_restarts_if_the_rule_was_ended_meanwhile() {
        assertThat(at("a", ON)).startsWith("DELAY");
        assertThat(at("b", OFF + " force")).startsWith("DONE");
        assertThat(at("b", ON + " wait=0s")).startsWith("DELAY");

        assertWholeDelay("a", ON);
    }

    @Test
    void a_node_that_falls_silent_blocks_both_sides_until_it_is_ignored() {
        assertThat(at("a", ON)).startsWith("DELAY");
        cluster.isolate(cluster.member("c"));

        assertThat(at("a", ON)).startsWith("NODES").endsWith("--ignore-node c");
        assertThat(at("c", ON + " delay=0s")).startsWith("NODES");
        assertWholeDelay("a", ON + " ignore-node=c");
        start(1);
        assertThat(at("a", OFF + " weight=2")).startsWith("NODES");
        assertAllOffer("2");
        assertThat(at("a", OFF)).startsWith("NODES: the rule has ended");
        assertThat(at("b", OFF + " ignore-node=c")).startsWith("DONE");
    }

    @Test
    void a_one_way_link_gets_the_advice_to_use_another_node() {
        cluster.blockCalls(cluster.member("a"), cluster.member("c"));

        assertThat(at("a", ON)).startsWith("NODES").endsWith("another node with --at");
        assertWholeDelay("b", ON);
    }

    @Test
    void a_survivor_whose_node_is_ignored_must_show_that_it_lives() {
        cluster.isolate(cluster.member("b"));
        assertThat(at("a", ON + " ignore-node=b delay=0s")).startsWith("INSTANCES");

        cluster.node("c").renew(new InstanceKey("ORDERS", "2"));
        assertThat(at("a", ON + " ignore-node=b delay=0s")).startsWith("DONE");
    }

    @Test
    void an_entry_must_pass_its_health_check_after_the_command_began_at_any_node() {
        cluster.members().forEach(VirtualNode::stop);
        LocalNode a = cluster.set("health.enabled=true", "health.ephemeral=false")
                .start()
                .node("a");
        a.persist(Instance.of("DB", "1", "127.0.0.1", "127.0.0.1", new Port(a.port(), true))
                .withMetadata(Map.of("rollcall.check", "tcp")));
        cluster.passSecond();
        cluster.passSecond();

        for (String node : List.of("a", "b")) {
            assertThat(at(node, "on app=db take-last delay=0s")).startsWith("DONE");
            assertThat(at(node, "off app=db wait=0s")).startsWith("INSTANCES").contains("health check");
            Eventually.asserted(() -> assertThat(at(node, "off app=db wait=1s")).startsWith("DONE"));
        }
    }

    @Test
    void a_delay_without_a_node_does_not_count_once_that_node_is_back() {
        cluster.isolate(cluster.member("c"));
        cluster.time.pass(Duration.ofSeconds(10));
        assertWholeDelay("a", ON + " ignore-node=c");
        cluster.heal();
        cluster.start();

        assertWholeDelay("a", ON);
    }

    @ParameterizedTest
    @ValueSource(strings = {"on app=orders host=web-2", "on host=web-2"})
    void racing_pipelines_cannot_both_proceed(String rival) {
        cluster.isolate(cluster.member("c"));
        assertThat(List.of(at("a", ON + " wait=0s"), at("c", rival + " wait=0s")))
                .allMatch(answer -> answer.startsWith("NODES"));
        var one = deployments.start(cluster.node("a"), ON + " delay=0s", () -> false);
        var other = deployments.start(cluster.node("c"), rival + " delay=0s", () -> false);
        cluster.heal();
        cluster.time.passUntil(() -> one.isDone() && other.isDone());
        cluster.time.pass(Duration.ofSeconds(6));

        assertThat(List.of(one.join(), other.join())).anyMatch(answer -> answer.contains("withdrawn"));
        cluster.nodes().forEach(node -> assertThat(up(node)).isNotEmpty());
    }

    @Test
    void after_a_crash_of_all_nodes_only_instances_that_have_returned_count() {
        assertThat(at("a", ON)).startsWith("DELAY");
        cluster.members().forEach(VirtualNode::kill);
        cluster.start();

        assertAllOffer("2");
        assertThat(at("c", ON + " resume delay=0s wait=1s")).startsWith("INSTANCES");
        start(2);
        assertThat(at("c", ON + " resume delay=0s")).startsWith("DONE");
        assertThat(at("a", OFF + " no-restart wait=0s")).contains("0 of 1", "heartbeat");
    }

    @Test
    void only_a_node_that_reaches_all_peers_ends_the_rule_of_a_missing_id() throws TableFullException {
        Rulebook rules = cluster.node("a").node.maintenance().rules();
        long weekAgo = cluster.time.millis() - Duration.ofDays(7).toMillis();
        cluster.isolate(cluster.member("c"));
        rules.begin(
                List.of(new RuleTarget(Map.of(RuleTarget.APP, "ORDERS", RuleTarget.ID, "gone"), "public")),
                new Rulebook.Terms("", null),
                "",
                Baseline.EMPTY,
                1);
        rules.endUnused(key -> false, weekAgo);

        cluster.time.pass(Duration.ofSeconds(20));
        assertThat(rules.active().all()).hasSize(1);
        cluster.heal();
        cluster.time.passUntil(() -> rules.active().all().isEmpty());
    }
}
