package io.rollcall.server.conformance.readers;

import static io.rollcall.server.conformance.readers.crashes.OperatorView.State.HELD;
import static io.rollcall.server.conformance.readers.crashes.OperatorView.State.LIVING;
import static io.rollcall.server.conformance.readers.crashes.OperatorView.State.SKIPPED;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.InstanceStatus;
import io.rollcall.server.CommandRun;
import io.rollcall.server.conformance.readers.crashes.OperatorView;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.node.VirtualNode;
import io.rollcall.server.registry.routing.Backends;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Scripts with exact times for the rule that skips held instances. All times are seconds. */
@SuppressWarnings("NullAway.Init")
@Tag("system")
class DeadHostsTest {
    private static final int LEASE = 15;

    /** The documented time after which a dead instance with that lease gets no calls. */
    private static final int BOUND = 30;

    /** More than the five that self-preservation lets go. */
    private static final int MANY = 6;

    @TempDir
    private Path folder;

    @AutoClose
    private Fleet fleet;

    private List<String> atA;
    private List<String> atB;
    private List<String> atC;

    private void start(int lease, String... settings) {
        fleet = new Fleet(folder, lease, settings);
        atA = fleet.add("a", MANY);
        atB = fleet.add("b", MANY);
        atC = fleet.add("c", MANY);
        fleet.age();
    }

    /** The instances of c are half of all, so the group can do without those of a and b. */
    private void startWithHalfAtC(int lease) {
        start(lease);
        atC = both(atC, fleet.add("c", MANY));
        fleet.age();
    }

    private void skipInstancesOfA(String... settings) {
        start(LEASE, settings);
        fleet.kill(atA);
        fleet.pass(BOUND);
        fleet.assertOperatorsSee(SKIPPED, atA);
    }

    private VirtualNode node(String name) {
        return fleet.cluster.member(name);
    }

    private static List<String> both(List<String> some, List<String> more) {
        return Stream.concat(some.stream(), more.stream()).toList();
    }

    @Test
    void operators_see_at_each_node_that_ten_instances_of_one_node_are_held() {
        fleet = new Fleet(folder, LEASE);
        List<String> ten = fleet.add("a", 10);

        fleet.kill(ten);
        fleet.pass(BOUND);

        fleet.assertOperatorsSee(HELD, ten, "b");
        fleet.assertOperatorsSee(HELD, ten, "a", "c");
    }

    @Test
    void operators_see_a_failover_at_a_node_that_has_restarted_since() {
        fleet = new Fleet(folder, LEASE, "fallback=public=standby");
        node("a").local().register(Backends.in("standby", Backends.at("ORDERS", "spare", "10.9.0.1", 80)));
        fleet.kill(fleet.add("a", 1));
        fleet.pass(BOUND);

        node("b").stop();
        fleet.cluster.start();
        fleet.pass(5);

        assertThat(fleet.cluster.members()).map(OperatorView::at).containsOnly(new OperatorView(Map.of(), "standby"));
    }

    @ParameterizedTest(name = "lease {0}, after {1}, with its node: {2}, read in {3}")
    @CsvSource({"90, 140, true, public", "90, 140, false, dev", "15, 30, true, dev", "15, 30, false, public"})
    void a_dead_host_gets_no_calls_after_the_documented_time(int lease, int bound, boolean hasNode, String namespace) {
        start(lease, "fallback=dev=public");
        atA.forEach(address -> node("a").local().renew(Fleet.key(address)));
        fleet.kill(atA);
        if (hasNode) {
            fleet.cutPower("a");
        }
        int beforeSkip = lease * 3 / 2 - 2;
        fleet.pass(beforeSkip - Truth.LAG);
        fleet.read(namespace);

        fleet.pass(Truth.LAG);
        fleet.assertAllOfferedExcept(List.of());
        fleet.assertOperatorsSee(HELD, atA);

        fleet.pass(bound - beforeSkip);
        fleet.assertAllOfferedExcept(atA);
        fleet.assertOperatorsSee(SKIPPED, atA);
    }

    @Test
    void without_skip_held_all_readers_get_held_instances() {
        start(LEASE, "self-preservation.skip-held=false");
        fleet.stopRenewing(atA);
        fleet.pass(BOUND);

        fleet.read("public");
        fleet.pass(Truth.LAG);

        fleet.assertAllOfferedExcept(List.of());
        fleet.assertOperatorsSee(HELD, atA);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "b"})
    void a_skipped_instance_gets_calls_after_one_renewal_at_any_node(String name) {
        skipInstancesOfA();
        fleet.read("public");
        fleet.pass(Truth.LAG);

        node(name).local().renew(Fleet.key(atA.get(0)));
        fleet.pass(Truth.LAG);

        fleet.assertAllOfferedExcept(atA.subList(1, MANY));
    }

    @Test
    void nothing_is_skipped_if_all_clients_lose_the_registry_and_return() {
        start(LEASE);
        List<String> all = both(atA, both(atB, atC));
        fleet.read("public");

        fleet.stopRenewing(all);
        fleet.pass(BOUND);
        fleet.assertOperatorsSee(HELD, all);
        fleet.renewAt("b", all);
        fleet.pass(LEASE);

        fleet.assertOperatorsSee(LIVING, all);
    }

    @Test
    void nothing_is_skipped_if_all_clients_wait_at_a_hung_node_and_then_move() {
        fleet = new Fleet(folder, LEASE);
        List<String> all = fleet.add("a", 10);
        fleet.age();
        fleet.read("public");

        node("a").pause();
        fleet.pass(BOUND);
        fleet.assertOperatorsSee(HELD, all);
        fleet.renewAt("b", all);
        fleet.pass(LEASE);

        fleet.assertOperatorsSee(LIVING, all);
    }

    @ParameterizedTest
    @ValueSource(strings = {"public", "dev"})
    void only_the_drain_of_the_last_living_instance_suspends_the_skips(String namespace) {
        skipInstancesOfA("fallback=dev=public");
        fleet.read(namespace);
        List<String> allButOne = both(atB, atC.subList(1, MANY));
        drain(allButOne);
        fleet.assertAllOfferedExcept(both(atA, allButOne));

        drain(atC.subList(0, 1));

        fleet.assertAllOfferedExcept(both(atB, atC));
        fleet.assertOperatorsSee(HELD, atA);
    }

    private void drain(List<String> some) {
        fleet.mayLoseCalls.addAll(some);
        some.forEach(address -> node("b").local().override(Fleet.key(address), InstanceStatus.OUT_OF_SERVICE));
        fleet.pass(Truth.LAG);
    }

    @Test
    void a_cut_off_node_skips_nothing_and_its_peers_skip_its_instances_until_it_returns() {
        fleet = new Fleet(folder, LEASE);
        atA = fleet.add("a", MANY);
        atB = fleet.add("b", MANY);
        fleet.age();
        fleet.mayLoseCalls.addAll(atA);

        fleet.cluster.isolate(node("a"));
        fleet.pass(BOUND);
        fleet.assertOperatorsSee(HELD, atB, "a");
        fleet.assertOperatorsSee(SKIPPED, atA, "b", "c");

        fleet.read("public");
        for (int second = 0; second < 6; second++) {
            fleet.pass(second == 0 ? Truth.LAG : 1);
            fleet.assertAllOfferedExcept(List.of(), node("a")::equals);
            fleet.assertAllOfferedExcept(atA, node -> !node.equals(node("a")));
        }

        fleet.cluster.heal();
        fleet.pass(2 * Truth.LAG);
        fleet.assertAllOfferedExcept(List.of());
        fleet.assertOperatorsSee(LIVING, both(atA, atB));
    }

    @Test
    void a_node_that_restarts_during_the_wait_does_not_skip_before_its_peers() {
        startWithHalfAtC(90);
        fleet.kill(atA);
        fleet.pass(93);

        node("b").stop();
        node("b").start();
        fleet.pass(4);

        fleet.assertOperatorsSee(HELD, atA);
    }

    @Test
    void a_restarted_node_skips_from_its_first_list_although_its_peers_answer_late() {
        startWithHalfAtC(90);
        fleet.kill(atA);
        fleet.pass(140);
        node("b").stop();
        fleet.cluster.isolateAtQuestion(node("b"), "knows-registry");
        LocalNode b = node("b").start();
        fleet.pass(3);
        fleet.cluster.heal();
        fleet.cluster.time.passUntil(b.node::mayBeRead);

        fleet.assertOperatorsSee(SKIPPED, atA, "b");
    }

    @Test
    void a_restarted_node_has_one_metric_for_itself_and_its_silent_earlier_run() {
        start(LEASE);
        fleet.kill(atA);
        fleet.cutPower("a");
        fleet.pass(BOUND);

        node("a").start();
        fleet.cluster.heal();
        fleet.pass(LEASE);

        assertThat(node("a").send("GET /metrics").expect(200).text()).contains("registry_instances_held{home=\"a\"} 6");
    }

    @Test
    void remembered_instances_that_stay_listed_for_a_silent_home_are_skipped() {
        start(LEASE);
        fleet.cluster.isolate(node("a"));
        fleet.kill(atA);
        fleet.pass(LEASE);
        node("a").stop();
        node("a").start();
        fleet.pass(LEASE);

        fleet.cluster.heal();
        fleet.pass(BOUND);

        fleet.assertOperatorsSee(SKIPPED, atA);
        assertThat(node("a").local().json("/api/v1/instances?app=ORDERS").findValuesAsText("remembered"))
                .doesNotContain("true");
    }

    @Test
    void nodes_follow_the_holds_of_a_home_that_none_can_call() {
        skipInstancesOfA();

        fleet.cluster.blockCalls(node("b"), node("a"));
        fleet.cluster.blockCalls(node("c"), node("a"));
        fleet.renewAt("a", atA.subList(0, 1));
        fleet.pass(7);

        fleet.assertOperatorsSee(SKIPPED, atA.subList(1, MANY));
    }

    @Test
    void a_node_that_cannot_call_a_home_skips_nothing_if_all_clients_lose_the_registry() {
        fleet = new Fleet(folder, LEASE);
        atA = fleet.add("a", MANY);
        atB = fleet.add("b", MANY);
        fleet.cluster.blockCalls(node("b"), node("a"));
        fleet.age();

        fleet.stopRenewing(both(atA, atB));
        fleet.pass(LEASE);
        fleet.read("public");
        fleet.pass(LEASE);

        fleet.assertOperatorsSee(HELD, both(atA, atB), "a", "c");
    }

    @ParameterizedTest(name = "the dead host has a node: {0}, {1} restarts")
    @CsvSource({"false, b", "true, b", "false, a"})
    void a_restarted_node_skips_from_its_first_list(boolean hasNode, String restarted) {
        startWithHalfAtC(LEASE);
        fleet.kill(atA);
        if (hasNode) {
            fleet.cutPower("a");
        }
        fleet.pass(BOUND);
        fleet.read("public");
        fleet.pass(Truth.LAG);

        node(restarted).stop();
        node(restarted).start();

        for (int second = 0; second < LEASE + Truth.LAG; second++) {
            fleet.pass(1);
            fleet.assertAllOfferedExcept(atA);
        }
        fleet.assertOperatorsSee(LIVING, both(atB, atC));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void skips_go_on_when_the_node_that_holds_the_instances_ends(boolean losesPower) {
        skipInstancesOfA();

        if (losesPower) {
            fleet.cutPower("a");
        } else {
            node("a").kill();
        }

        for (int i = 0; i < 3; i++) {
            fleet.pass(4);
            fleet.assertOperatorsSee(SKIPPED, atA);
        }
    }

    @Test
    void a_node_that_restarts_during_the_wait_keeps_the_documented_time() {
        startWithHalfAtC(90);
        fleet.kill(atA);
        fleet.pass(100);

        node("b").stop();
        node("b").start();
        fleet.pass(40);

        fleet.assertOperatorsSee(SKIPPED, atA);
    }

    @Test
    void skips_go_on_while_the_instances_that_make_up_the_half_have_no_home() {
        skipInstancesOfA();

        node("b").stop();
        fleet.pass(9);

        fleet.assertOperatorsSee(SKIPPED, atA);
    }

    @Test
    void a_last_list_has_the_registered_status_of_a_skipped_instance() {
        skipInstancesOfA();

        fleet.cluster.members().forEach(VirtualNode::stop);
        fleet.cluster.start();

        fleet.cluster.nodes().forEach(this::assertStoresUp);
    }

    @Test
    void an_import_gets_the_registered_status_of_a_skipped_instance() {
        skipInstancesOfA();
        try (LocalNode target = LocalNode.with().on(fleet.cluster.time).start()) {
            CommandRun.of("import", "--from", node("b").url(), "--to", target.url())
                    .expect(0);

            assertStoresUp(target);
        }
    }

    @Test
    void a_backup_has_the_registered_status_of_a_skipped_instance_that_became_persistent() throws IOException {
        skipInstancesOfA();

        node("b")
                .send("POST /api/v1/instances/" + Fleet.key(atA.get(0)) + "/mode?ephemeral=false")
                .expect(200);

        byte[] file = node("b").local().get("/api/v1/raft/entries").expect(200).body();
        try (InputStream backup = new GZIPInputStream(new ByteArrayInputStream(file))) {
            assertThat(new String(backup.readAllBytes(), UTF_8))
                    .contains("\"status\":\"UP\"")
                    .doesNotContain("\"status\":\"UNKNOWN\"");
        }
    }

    @Test
    void a_starting_eureka_peer_gets_the_registered_status_of_a_skipped_instance() throws IOException {
        skipInstancesOfA("eureka-peers=file:" + Files.writeString(folder.resolve("eureka-peers"), "# none yet\n"));
        try (LocalNode peer = LocalNode.with("eureka-peers=" + node("b").local().serviceUrl())
                .on(fleet.cluster.time)
                .start()) {
            fleet.cluster.time.passUntil(() -> peer.get("/health/ready").isGood());

            assertStoresUp(peer);
        }
    }

    private void assertStoresUp(LocalNode node) {
        assertThat(atA).map(address -> node.stored(Fleet.key(address)).status()).containsOnly(InstanceStatus.UP);
    }
}
