package io.rollcall.server.liveness.crashes;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.InstanceStatus;
import io.rollcall.replication.record.HoldReason;
import io.rollcall.server.CommandRun;
import io.rollcall.server.liveness.crashes.Workload.Program;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.node.VirtualCluster;
import io.rollcall.server.node.VirtualNode;
import io.rollcall.server.outages.VerdictKind;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.platform.network.PortConnector.Result;
import io.rollcall.server.registry.holds.PortFindings;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Crash detection when requests reach other nodes, and when nodes restart. */
@Tag("system")
class CrashesInClusterTest {
    @AutoClose
    private final VirtualCluster cluster;

    private final Workload fleet;
    private final Program shop;

    CrashesInClusterTest(@TempDir Path folder) {
        cluster = new VirtualCluster(folder, 3).set("health.ephemeral=true").start();
        fleet = new Workload(cluster.time);
        shop = fleet.start(cluster.node("a"), "SHOP", "10.0.0.9");
        fleet.pass(3);
    }

    private void assertListedAs(String status) {
        assertThat(cluster.nodes())
                .extracting(node -> node.json("/eureka/apps/" + shop.key)
                        .at("/instance/status")
                        .asText())
                .containsOnly(status);
    }

    private PortFindings findings() {
        return cluster.node("a").node.liveness().crashes().findings();
    }

    @ParameterizedTest(name = "keeps its connection: {0}")
    @CsvSource({"true, 5", "false, 40"})
    void a_killed_process_is_skipped_at_all_nodes_in_the_promised_time(boolean keepsConnection, int seconds) {
        fleet.startWitness(cluster.node("a"));
        shop.keepsConnection = keepsConnection;
        shop.renew();
        shop.kill();
        fleet.pass(seconds);
        assertListedAs("UNKNOWN");
    }

    @Test
    void an_instance_whose_address_is_reused_is_skipped_at_all_nodes_within_40_s() {
        fleet.startWitness(cluster.node("a"));
        shop.renew();
        shop.fallSilent(Result.ACCEPTED);
        fleet.pass(1);
        fleet.start(cluster.node("b"), "BILLING", "10.0.0.9");
        fleet.pass(39);
        assertListedAs("UNKNOWN");
    }

    @Test
    void a_dead_host_is_skipped_at_all_nodes_within_15_s_and_until_3_s_after_its_repair() {
        fleet.start(cluster.node("a"), "SHOP", "10.0.0.2");
        fleet.pass(3);
        shop.losePower();
        fleet.pass(15);
        assertListedAs("UNKNOWN");

        shop.setPort(Result.ACCEPTED);
        fleet.pass(3);
        assertListedAs("UP");
    }

    /** Starts an instance of SHOP at node b, whose port all nodes reach. */
    private void startSiblingElsewhere() {
        fleet.start(cluster.node("b"), "SHOP", "10.0.0.2");
        cluster.nodes().forEach(node -> node.ports.set("10.0.0.2", 8_080, Result.ACCEPTED));
        fleet.pass(3);
    }

    @Test
    void a_home_without_another_instance_takes_its_witness_from_another_home() {
        startSiblingElsewhere();
        shop.losePower();
        fleet.pass(15);
        assertListedAs("UNKNOWN");
    }

    @Test
    void a_restarted_home_skips_an_instance_that_died_while_it_was_down() {
        startSiblingElsewhere();
        cluster.nodes().forEach(node -> node.ports.set("10.0.0.9", 8_080, Result.REFUSED));
        shop.renews = false;
        cluster.member("a").stop();
        fleet.pass(15);
        assertListedAs("UNKNOWN");

        LocalNode restarted = cluster.member("a").start();
        restarted.ports.set("10.0.0.9", 8_080, Result.REFUSED);
        restarted.ports.set("10.0.0.2", 8_080, Result.ACCEPTED);
        fleet.pass(15);
        assertListedAs("UNKNOWN");
    }

    /** The living sibling has lost its home too, so only its port can show that half of the group runs. */
    @ParameterizedTest(name = "the node loses power: {0}")
    @CsvSource({"false, REFUSED, 15", "true, UNANSWERED, 20"})
    void a_dead_host_with_the_home_is_skipped_in_the_promised_time(boolean losesPower, Result port, int seconds) {
        Program sibling = endHome(
                losesPower
                        ? member -> {
                            cluster.isolate(member);
                            member.kill();
                        }
                        : VirtualNode::stop,
                port);
        fleet.pass(seconds);
        assertListedAs("UNKNOWN");
        assertThat(cluster.node("b")
                        .json("/eureka/apps/" + sibling.key)
                        .at("/instance/status")
                        .asText())
                .isEqualTo("UP");

        cluster.nodes().forEach(node -> node.ports.set("10.0.0.9", 8_080, Result.ACCEPTED));
        fleet.pass(3);
        assertListedAs("UP");
    }

    @Test
    void a_skip_by_a_home_that_has_stopped_ends_3_s_after_the_repair() {
        startSiblingElsewhere();
        shop.losePower();
        fleet.pass(15);
        cluster.member("a").stop();
        fleet.passChecking(15, () -> assertListedAs("UNKNOWN"));

        cluster.nodes().forEach(node -> node.ports.set("10.0.0.9", 8_080, Result.ACCEPTED));
        fleet.pass(3);
        fleet.passChecking(10, () -> assertListedAs("UP"));
    }

    @Test
    void a_skip_without_the_home_outlasts_a_restart_of_all_nodes() {
        Program sibling = endHome(VirtualNode::stop, Result.UNANSWERED);
        fleet.pass(20);
        assertListedAs("UNKNOWN");

        Stream.of("b", "c").map(cluster::member).forEach(VirtualNode::kill);
        sibling.node = cluster.start().node("b");
        sibling.renew();
        fleet.passChecking(10, () -> assertListedAs("UNKNOWN"));
    }

    @Test
    void why_counts_a_pause_of_the_home_in_the_time_since_a_renewal() {
        shop.renew();
        shop.renews = false;
        fleet.pass(2);
        cluster.member("a").pause();
        fleet.pass(20);
        cluster.member("a").wake();
        fleet.pass(3);
        assertThat(CommandRun.at(cluster.node("a"), "why", "SHOP", "10.0.0.9").out())
                .contains("sent a heartbeat 25 s ago");
    }

    @Test
    void the_instances_of_a_paused_home_get_no_probe() {
        endHome(VirtualNode::pause, Result.UNANSWERED);
        fleet.pass(25);
        assertThat(cluster.node("b").ports.connects()).isZero();
    }

    private Program endHome(Consumer<VirtualNode> end, Result port) {
        Program sibling = fleet.start(cluster.node("a"), "SHOP", "10.0.0.2");
        fleet.pass(3);
        for (LocalNode node : cluster.nodes()) {
            node.ports.set("10.0.0.2", 8_080, Result.ACCEPTED);
            node.ports.set("10.0.0.9", 8_080, port);
        }
        shop.renews = false;
        sibling.renews = false;
        end.accept(cluster.member("a"));
        return sibling;
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "b"})
    void three_restarts_within_the_lease_are_flapping_at_all_nodes(String nextHome) {
        Program running = shop;
        for (int restart = 1; restart <= 3; restart++) {
            running.kill();
            fleet.pass(6);
            running = fleet.start(cluster.node(nextHome), "SHOP", "10.0.0.9");
            fleet.pass(6);
            assertThat(cluster.nodes())
                    .extracting(node -> node.node
                            .outages()
                            .verdicts()
                            .of(StoredName.of(shop.key))
                            .orElseThrow()
                            .verdict())
                    .containsOnly(restart < 3 ? VerdictKind.HEALTHY : VerdictKind.FLAPPING);
        }
    }

    @Test
    void a_change_at_another_node_keeps_the_hold_and_a_registration_there_ends_it() {
        shop.kill();
        fleet.pass(2);
        cluster.node("b").override(shop.key, InstanceStatus.OUT_OF_SERVICE);
        cluster.node("b").clearOverride(shop.key, InstanceStatus.UP);
        fleet.pass(2);
        assertThat(shop.hold()).isEqualTo(HoldReason.CRASHED);
        assertThat(CommandRun.at(cluster.node("b"), "why", "SHOP", "10.0.0.9").out())
                .contains("at a: closed its connection; a probe of 10.0.0.9:8080 was refused");

        fleet.start(cluster.node("b"), "SHOP", "10.0.0.9");
        fleet.pass(1);
        assertThat(findings().held()).isEmpty();
    }

    @Test
    void forwarded_renewals_end_a_hold_and_the_next_home_detects_a_crash() {
        fleet.startWitness(cluster.node("a"));
        shop.kill();
        fleet.pass(2);
        shop.node = cluster.node("b");
        shop.setPort(Result.ACCEPTED);
        shop.renews = true;
        shop.renew();
        fleet.passChecking(250, () -> assertThat(findings().held()).isEmpty());
        assertThat(shop.connects()).isOne();

        shop.kill();
        fleet.pass(2);
        assertThat(shop.hold()).isEqualTo(HoldReason.CRASHED);
    }

    @Test
    void an_expired_instance_loses_its_address_to_a_registration_at_another_node() {
        shop.renews = false;
        cluster.node("a").holdTen();
        assertThat(shop.hold()).isNull();

        fleet.start(cluster.node("b"), "BILLING", "10.0.0.9");
        fleet.pass(2);

        assertThat(shop.hold()).isEqualTo(HoldReason.ADDRESS_REUSED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "a b c"})
    void an_instance_that_dies_with_its_home_loses_its_address_after_one_interval(String stopped) {
        shop.renews = false;
        fleet.pass(6);
        Stream.of(stopped.split(" ")).map(cluster::member).forEach(VirtualNode::kill);
        cluster.start();
        fleet.start(cluster.node("b"), "BILLING", "10.0.0.9");

        fleet.pass(25);
        assertListedAs("UP");
        fleet.pass(12);
        assertListedAs("UNKNOWN");
    }

    @ParameterizedTest(name = "{0} cannot call {1}")
    @CsvSource({"a, b", "b, a"})
    void a_third_node_passes_a_crash_and_a_return_around_a_broken_link(String from, String to) {
        cluster.blockCalls(cluster.member(from), cluster.member(to));
        fleet.pass(10);

        shop.kill();
        fleet.pass(7);
        fleet.passChecking(6, () -> assertListedAs("UNKNOWN"));

        shop.renew();
        fleet.pass(3);
        assertListedAs("UP");
    }

    @Test
    void a_restarted_home_connects_once_to_its_remembered_instances() {
        shop.renews = false;
        fleet.start(cluster.node("a"), "DEAD", "10.0.0.2").renews = false;
        fleet.start(cluster.node("a"), "REUSED", "10.0.0.3").renews = false;
        fleet.start(cluster.node("a"), Workload.instance("NAT", "10.0.0.4"), "10.0.0.7").renews = false;
        for (int restarts = 0; restarts < 2; restarts++) {
            fleet.pass(10);
            cluster.members().forEach(VirtualNode::kill);
            cluster.start();
        }
        shop.node = cluster.node("a");
        shop.setPort(Result.ACCEPTED);
        shop.node.ports.set("10.0.0.3", 8_080, Result.ACCEPTED);
        fleet.start(cluster.node("b"), "BILLING", "10.0.0.3");
        fleet.pass(60);
        assertThat(shop.node.ports.connects()).isZero();

        fleet.pass(25);
        assertThat(findings().accepting()).containsExactly(shop.key);
        fleet.pass(60);
        assertThat(shop.node.ports.connects()).isEqualTo(2);
        assertListedAs("UP");

        shop.renew();
        fleet.pass(2);
        assertThat(findings().accepting()).isEmpty();
    }

    @ParameterizedTest(name = "after a silence: {0}")
    @ValueSource(booleans = {false, true})
    void a_crashed_process_stays_skipped_while_no_peer_can_ask_its_home(boolean wasSilent) {
        // With this further hold, the summaries of the home do not show that the first one has ended.
        Program other = fleet.start(cluster.node("a"), "OTHER", "10.0.0.3");
        fleet.pass(3);
        other.kill();
        shop.kill();
        fleet.pass(5);
        if (wasSilent) {
            cluster.isolate(cluster.member("a"));
            fleet.pass(10);
            cluster.heal();
        }
        Stream.of("b", "c").forEach(peer -> cluster.blockCalls(cluster.member(peer), cluster.member("a")));
        fleet.passChecking(30, () -> assertListedAs("UNKNOWN"));

        fleet.start(cluster.node("a"), "SHOP", "10.0.0.9");
        fleet.pass(3);
        assertListedAs("UP");
    }

    private void restartAllWithoutRenewals(Result port) {
        shop.renews = false;
        fleet.pass(10);
        restartAll(VirtualNode::kill, port);
    }

    private void restartAll(Consumer<VirtualNode> end, Result port) {
        cluster.members().forEach(end);
        shop.node = cluster.member("a").start();
        shop.setPort(port);
        cluster.start();
    }

    @Test
    void a_remembered_instance_gets_calls_while_its_home_is_too_busy_to_connect() {
        restartAllWithoutRenewals(Result.LOCAL_FAILURE);
        fleet.pass(100);
        assertListedAs("UP");

        shop.setPort(Result.REFUSED);
        fleet.pass(5);
        assertListedAs("UNKNOWN");

        restartAllWithoutRenewals(Result.LOCAL_FAILURE);
        fleet.pass(100);
        assertListedAs("UNKNOWN");
    }

    @Test
    void a_remembered_instance_gets_calls_after_one_lost_connect() {
        restartAllWithoutRenewals(Result.UNANSWERED);
        fleet.pass(70);
        cluster.time.passUntil(() -> shop.connects() == 1);
        shop.setPort(Result.ACCEPTED);
        fleet.passChecking(20, () -> assertListedAs("UP"));
    }

    @Test
    void a_remembered_instance_gets_calls_while_its_restarted_home_is_silent() {
        restartAllWithoutRenewals(Result.ACCEPTED);
        fleet.pass(60);
        cluster.isolate(cluster.member("a"));
        fleet.pass(45);
        assertListedAs("UP");
    }

    @Test
    void a_held_instance_keeps_its_calls_through_a_second_restart_until_its_port_refuses() {
        restartAllWithoutRenewals(Result.ACCEPTED);
        fleet.pass(100);
        // A clean stop saves that the stay is over.
        restartAll(VirtualNode::stop, Result.LOCAL_FAILURE);
        assertListedAs("UP");
        fleet.passChecking(10, () -> assertListedAs("UP"));

        shop.setPort(Result.REFUSED);
        fleet.pass(5);
        assertListedAs("UNKNOWN");
    }

    @Test
    void an_instance_that_returns_just_before_a_second_restart_keeps_its_calls() {
        restartAllWithoutRenewals(Result.UNANSWERED);
        fleet.pass(3);
        shop.renew();
        fleet.pass(2);
        restartAll(VirtualNode::stop, Result.ACCEPTED);
        fleet.pass(100);
        assertListedAs("UP");
    }
}
