package io.rollcall.server.conformance.readers;

import static io.rollcall.server.conformance.readers.crashes.OperatorView.State.HELD;
import static io.rollcall.server.conformance.readers.crashes.OperatorView.State.LIVING;
import static io.rollcall.server.conformance.readers.crashes.OperatorView.State.SKIPPED;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.replication.record.HoldReason;
import io.rollcall.server.CommandRun;
import io.rollcall.server.conformance.readers.crashes.OperatorView;
import io.rollcall.server.liveness.ClusterHolds;
import io.rollcall.server.node.VirtualNode;
import io.rollcall.server.registry.holds.PortFindings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Only its client ends the skip of an instance, whatever happens to the nodes. All times are seconds. */
@SuppressWarnings("NullAway.Init")
@Tag("system")
class LastingSkipsTest {
    private static final int LEASE = 15;

    @TempDir
    private Path folder;

    @AutoClose
    private Fleet fleet;

    /** Their home is a. */
    private List<String> dead;

    private List<String> living;

    @BeforeEach
    void start() {
        fleet = new Fleet(folder, LEASE);
        living = fleet.add("b", 6);
        dead = fleet.add("a", 6);
        fleet.pass(Truth.LAG);
    }

    private VirtualNode node(String name) {
        return fleet.cluster.member(name);
    }

    private void skipDead() {
        fleet.kill(dead);
        fleet.pass(2 * LEASE);
        fleet.assertOperatorsSee(SKIPPED, dead);
    }

    private void findAt(String home, Map<InstanceKey, HoldReason> held) {
        node(home).local().node.liveness().holds().found(new PortFindings(held, Set.of()));
    }

    private void startAloneWithNewDisk(String name) {
        fleet.cluster.members().forEach(VirtualNode::kill);
        node(name).set("proxies.restart-grace=0s").replaceDisk();
        fleet.cluster.time.passUntil(node(name).start().node::mayBeRead);
    }

    private InstanceKey crashOne() {
        InstanceKey crashed = Fleet.key(dead.get(0));
        fleet.kill(dead.subList(0, 1));
        findAt("a", Map.of(crashed, HoldReason.CRASHED));
        fleet.pass(Truth.LAG);
        return crashed;
    }

    private void startAndAssertFirstList(String name, List<String> skipped) {
        fleet.cluster.time.passUntil(node(name).start().node::mayBeRead);
        fleet.assertOperatorsSee(SKIPPED, skipped, name);
    }

    private void assertSkippedFor(int seconds, String... nodes) {
        for (int second = 0; second < seconds; second++) {
            fleet.pass(1);
            fleet.assertOperatorsSee(SKIPPED, dead, nodes);
        }
    }

    @Test
    void an_evicted_instance_gets_no_calls_at_a_node_that_learns_of_the_eviction_late() {
        skipDead();
        Stream.of("a", "b").forEach(name -> fleet.cluster.blockCalls(node(name), node("c")));

        node("a").evictHeld();

        for (int tenth = 0; tenth < 30; tenth++) {
            fleet.cluster.time.pass(Duration.ofMillis(100));
            fleet.assertOperatorsSee(LIVING, living, "c");
        }
        fleet.assertOperatorsSee(SKIPPED, List.of(), "a");
    }

    @Test
    void instances_that_an_eviction_has_hidden_get_their_skips_back_when_their_home_returns() {
        skipDead();
        fleet.cluster.isolate(node("a"));
        fleet.pass(2 * LEASE);
        node("b").send("POST /api/v1/eviction");
        fleet.pass(LEASE);
        assertThat(OperatorView.at(node("c")).states()).containsOnlyKeys(living);

        fleet.cluster.heal();
        fleet.cluster.time.passUntil(() -> OperatorView.at(node("c")).states().containsKey(dead.get(0)));

        fleet.assertOperatorsSee(SKIPPED, dead, "c");
        fleet.pass(Truth.LAG);
        assertSkippedFor(3);
    }

    @Test
    void a_move_in_an_outdated_last_list_does_not_hold_an_instance_that_has_settled_elsewhere() {
        List<String> moving = dead.subList(0, 1);
        node("b").stop();
        node("a").stop();
        fleet.renewAt("c", moving);
        fleet.pass(LEASE);
        node("c").stop();
        node("b").start();
        fleet.renewAt("b", dead);
        fleet.pass(2 * LEASE);
        node("c").start();
        fleet.pass(Truth.LAG);

        fleet.kill(moving);
        fleet.pass(LEASE + Truth.LAG);

        assertThat(OperatorView.at(node("b")).states()).hasSize(11).doesNotContainKey(moving.get(0));
    }

    @Test
    void skips_survive_a_crash_of_all_nodes_until_a_renewal() {
        skipDead();
        fleet.cluster.members().forEach(VirtualNode::kill);

        Stream.of("c", "b", "a").forEach(name -> startAndAssertFirstList(name, dead));
        assertSkippedFor(3);
        assertThat(CommandRun.at(node("c").local(), "ls", "orders").out())
                .contains("held by node a")
                .doesNotContain("ago, held");

        node("c").local().renew(Fleet.key(dead.get(0)));
        fleet.pass(Truth.LAG);
        fleet.assertOperatorsSee(SKIPPED, dead.subList(1, 6));
    }

    @Test
    void an_outdated_node_takes_the_skips_from_the_lists_of_peers_that_start_with_it() {
        node("c").stop();
        skipDead();
        node("a").kill();
        node("b").kill();

        fleet.cluster.start();

        fleet.assertOperatorsSee(SKIPPED, dead);
    }

    @Test
    void a_node_with_a_new_disk_takes_the_skips_of_a_peer_that_it_hears_before_it_has_the_instances() {
        skipDead();
        startAloneWithNewDisk("b");
        fleet.cluster.blockCalls(node("b"), node("c"));
        node("c").start();
        fleet.pass(2);

        fleet.cluster.heal();
        fleet.pass(2 * Truth.LAG);

        assertSkippedFor(3, "b", "c");
    }

    @Test
    void later_holds_of_a_node_with_a_new_disk_do_not_outdate_the_list_of_a_peer() {
        skipDead();
        startAloneWithNewDisk("b");
        List<String> crashed = fleet.add("b", 1);
        fleet.kill(crashed);
        findAt("b", Map.of(Fleet.key(crashed.get(0)), HoldReason.CRASHED));
        fleet.pass(1);

        startAndAssertFirstList(
                "c", Stream.concat(dead.stream(), crashed.stream()).toList());
    }

    @Test
    void evicted_instances_get_no_calls_after_a_crash_of_all_nodes_just_after_the_eviction() {
        String other = fleet.add("a", 1).get(0);
        skipDead();
        node("a").evictHeld();
        fleet.cluster.time.passUntil(() -> node("a").local().registry.registered(Fleet.key(dead.get(0))) == null);
        fleet.cluster.time.pass(Duration.ofMillis(100));
        fleet.cluster.members().forEach(VirtualNode::kill);

        fleet.cluster.time.passUntil(node("a").start().node::mayBeRead);

        Map<String, OperatorView.State> states = OperatorView.at(node("a")).states();
        assertThat(states).containsKey(other);
        assertThat(dead).allMatch(each -> states.getOrDefault(each, SKIPPED) == SKIPPED);
    }

    @Test
    void an_outdated_node_that_has_started_alone_takes_the_skips_when_a_peer_starts() {
        node("c").stop();
        skipDead();
        node("a").kill();
        node("b").kill();
        startAndAssertFirstList("c", List.of());

        startAndAssertFirstList("b", dead);
        fleet.pass(Truth.LAG);

        fleet.assertOperatorsSee(SKIPPED, dead);
    }

    @Test
    void an_outdated_list_hides_no_instance_that_has_renewed_since() {
        skipDead();
        node("c").stop();
        fleet.renewAt("a", dead);
        fleet.pass(LEASE);
        node("a").kill();
        node("b").kill();

        Stream.of("a", "c").forEach(name -> startAndAssertFirstList(name, List.of()));
    }

    @Test
    void a_node_with_a_damaged_file_of_release_8_starts_and_takes_the_skips_of_its_peers() throws IOException {
        skipDead();
        Path file = node("c").local().node.config().nodeFile("holds");
        node("c").stop();
        Files.writeString(file, "{\"saved\":[\"ORD");

        startAndAssertFirstList("c", dead);
    }

    @Test
    void skips_survive_a_rolling_restart_while_less_than_half_renews() {
        skipDead();
        living.subList(1, 6)
                .forEach(each -> node("b").local().override(Fleet.key(each), InstanceStatus.OUT_OF_SERVICE));

        for (String name : List.of("a", "b", "c")) {
            node(name).stop();
            startAndAssertFirstList(name, dead);
            assertSkippedFor(LEASE);
        }
    }

    @ParameterizedTest(name = "it has restarted: {0}")
    @ValueSource(booleans = {false, true})
    void a_node_that_returns_from_a_partition_revives_no_instance(boolean restarts) {
        fleet.cluster.isolate(node("a"));
        fleet.kill(dead);
        fleet.pass(2 * LEASE);

        if (restarts) {
            node("a").kill();
            node("a").start();
        }
        fleet.cluster.heal();

        assertSkippedFor(6, "b", "c");
        fleet.assertOperatorsSee(SKIPPED, dead, "a");
    }

    @Test
    void peers_skip_what_a_home_has_found_until_it_withdraws_the_finding() {
        ClusterHolds home = node("a").local().node.liveness().holds();

        home.found(new PortFindings(
                Map.of(Fleet.key(dead.get(0)), HoldReason.CRASHED, Fleet.key(dead.get(1)), HoldReason.UNREACHABLE),
                Set.of()));
        fleet.pass(Truth.LAG);
        fleet.assertOperatorsSee(SKIPPED, dead.subList(0, 1));
        fleet.assertOperatorsSee(HELD, dead.subList(1, 2));

        home.found(PortFindings.NONE);
        fleet.pass(2);
        fleet.assertOperatorsSee(SKIPPED, List.of());
        fleet.assertOperatorsSee(HELD, List.of());
    }

    @Test
    void commands_at_a_peer_give_the_reason_and_the_home_does_not_look_silent() {
        InstanceKey crashed = crashOne();
        String at = node("b").url();

        assertThat(CommandRun.of("why", "orders", crashed.id(), "--at", at).out())
                .containsIgnoringWhitespaces("is held and skipped (no traffic), because it has crashed")
                .doesNotContain("expired");
        assertThat(CommandRun.of("why", "orders", "--at", at).out()).containsIgnoringWhitespaces("its port refuses");
        node("b").local().override(crashed, InstanceStatus.OUT_OF_SERVICE);
        assertThat(CommandRun.of("undrain", "orders", crashed.id(), "--at", at).out())
                .contains("it is held and seems dead");
        assertThat(CommandRun.of("cluster", "--at", at).out())
                .contains("up to date")
                .doesNotContain("silent");
    }

    @Test
    void evict_removes_a_crashed_instance_before_its_lease_ends() {
        InstanceKey crashed = crashOne();

        node("b").send("POST /api/v1/eviction").expect(200);
        fleet.pass(1);

        assertThat(fleet.cluster.nodes()).allMatch(each -> each.node.registry().registered(crashed) == null);
    }
}
