package io.rollcall.replication.eureka;

import static io.rollcall.replication.InstanceFixtures.START;
import static io.rollcall.replication.InstanceFixtures.claiming;
import static io.rollcall.replication.InstanceFixtures.key;
import static io.rollcall.replication.InstanceFixtures.up;
import static io.rollcall.replication.eureka.Rig.OLD;
import static io.rollcall.replication.eureka.Rig.up;
import static io.rollcall.testkit.Instances.registered;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.ActionType;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.LeaseTerms;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.model.Registration;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.peer.PeerAddress;
import io.rollcall.replication.replica.request.RequestOutcome;
import io.rollcall.replication.replica.state.RequestOrigin;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The full comparison of a node with a Eureka server, at the first contact and later. */
class FullComparisonTest {
    private final Rig rig = new Rig();
    private final ScriptedEureka eureka = rig.eureka;

    private void compare() {
        rig.peers.peers(Set.of(OLD));
        rig.peers.start();
        rig.pass(100);
    }

    private boolean onlyThroughPeers(String id) {
        return rig.replica
                .leases()
                .isRenewedOnlyByEurekaPeers(rig.node.shown(id).lease());
    }

    @Test
    void instances_of_the_server_are_learned_with_their_origin() {
        eureka.stored.put(
                OLD,
                List.of(claiming(
                        up("theirs", 0).withStatus(InstanceStatus.OUT_OF_SERVICE), InstanceStatus.OUT_OF_SERVICE)));
        assertThat(rig.peers.haveCompared()).isFalse();
        compare();

        assertThat(rig.node.shown("theirs").overriddenStatus()).isEqualTo(InstanceStatus.OUT_OF_SERVICE);
        assertThat(onlyThroughPeers("theirs")).isTrue();
        rig.pass(2_000);
        assertThat(eureka.items()).isEmpty();
        assertThat(rig.peers.haveCompared()).isTrue();
        assertThat(rig.view().comparison().learned()).isEqualTo(1);
    }

    @Test
    void instances_that_the_server_lacks_are_sent_in_batches() {
        rig.many(600);
        eureka.stored.put(OLD, List.of(registered(up("i0", 0))));
        compare();

        assertThat(eureka.items()).hasSize(599).doesNotContain("Register i0").doesNotHaveDuplicates();
        assertThat(eureka.arrived).hasSize(3);
    }

    @Test
    void instances_outside_public_are_sent_neither_by_a_comparison_nor_as_a_change() {
        Namespace dev = new Namespace("dev");
        rig.node.register(dev.stored(up("before", 0)));
        rig.node.register(up("public", 0));
        compare();
        rig.node.register(dev.stored(up("after", 0)));
        rig.pass(2_000);

        assertThat(eureka.items()).containsExactly("Register public");
    }

    @Test
    void the_newer_registration_wins_in_both_directions() {
        rig.node.register(up("ours", 9));
        rig.node.register(up("theirs", 0));
        eureka.stored.put(OLD, List.of(registered(up("ours", 0)), registered(up("theirs", 9))));
        compare();

        assertThat(rig.node.shown("theirs").encoded().lastDirtyTimestamp()).isEqualTo(START + 9);
        assertThat(eureka.items()).contains("Register ours").doesNotContain("Register theirs");
    }

    @Test
    void an_instance_replaced_by_a_persistent_entry_is_not_cancelled_there_and_does_not_return() {
        rig.node.register(up("moved", 0));
        rig.replica.entryKeys().supersede(key("moved"));
        eureka.stored.put(OLD, List.of(registered(up("moved", 0))));
        compare();

        assertThat(rig.replica.get(key("moved"))).isNull();
        assertThat(eureka.items()).isEmpty();
    }

    @Test
    void an_instance_cancelled_here_is_cancelled_there_and_does_not_return() {
        rig.node.register(up("gone", 0));
        rig.node.cancel("gone");
        eureka.stored.put(OLD, List.of(registered(up("gone", 0))));
        compare();

        assertThat(rig.replica.get(key("gone"))).isNull();
        assertThat(eureka.items()).containsExactly("Cancel gone");
    }

    @Test
    void a_possibly_outdated_answer_does_not_restore_an_evicted_instance() {
        rig.node.register(up("silent", 0));
        rig.pass(100_000);
        eureka.stored.put(OLD, List.of(registered(up("silent", 0))));
        compare();
        assertThat(rig.replica.get(key("silent"))).isNull();

        // Its renewals, which the Eureka server replicates, bring it back.
        assertThat(rig.replica.renew(key("silent"), OptionalLong.of(START), null, RequestOrigin.EUREKA_PEER))
                .isEqualTo(RequestOutcome.NOT_FOUND);
        rig.replica.register(registered(up("silent", 0)), RequestOrigin.EUREKA_PEER);
        assertThat(rig.replica.get(key("silent"))).isNotNull();
    }

    @Test
    void an_override_that_differs_is_sent_again() {
        rig.node.register(up("a", 0));
        rig.node.setStatus("a", InstanceStatus.OUT_OF_SERVICE);
        rig.node.register(up("b", 0));
        eureka.stored.put(
                OLD,
                List.of(
                        registered(up("a", 0)),
                        claiming(up("b", 0).withStatus(InstanceStatus.OUT_OF_SERVICE), InstanceStatus.OUT_OF_SERVICE)));
        compare();
        assertThat(eureka.items())
                .containsExactly("StatusUpdate a", "Register a", "DeleteStatusOverride b", "Register b");
    }

    @Test
    void instances_learned_from_one_server_are_not_sent_to_another() {
        eureka.stored.put(OLD, List.of(registered(up("theirs", 0))));
        compare();
        rig.peers.peers(Set.of(OLD, new PeerAddress("http://old-2:8761/eureka/")));
        rig.pass(2_000);
        assertThat(eureka.reads).isEqualTo(2);
        assertThat(eureka.items()).isEmpty();
    }

    @Test
    void a_failed_comparison_is_repeated() {
        eureka.unreadable = "403: not ready";
        compare();
        assertThat(rig.view().comparison().failure()).isEqualTo("403: not ready");
        eureka.unreadable = "";
        eureka.stored.put(OLD, List.of(registered(up("theirs", 0))));
        rig.pass(2_000);
        assertThat(rig.replica.get(key("theirs"))).isNotNull();
    }

    @Test
    void a_server_is_compared_again_after_a_long_outage() {
        rig.node.register(up("gone", 0));
        rig.node.register(up("kept", 0));
        compare();
        eureka.answers(new EurekaReply.Unreachable("down"), 200);
        rig.node.cancel("gone");
        for (int i = 0; i < 5; i++) {
            rig.node.renew("kept");
            rig.pass(20_000);
        }
        eureka.stored.put(OLD, List.of(registered(up("gone", 0)), registered(up("kept", 0))));
        eureka.backOnline();
        eureka.forget();
        rig.node.renew("kept");
        rig.pass(40_000);

        assertThat(eureka.items()).contains("Cancel gone");
    }

    @Test
    void an_instance_is_known_only_through_eureka_servers_while_its_client_renews_there() {
        eureka.stored.put(OLD, List.of(registered(up("mover", 0))));
        compare();
        assertThat(onlyThroughPeers("mover")).isTrue();
        rig.node.renew("mover");
        assertThat(onlyThroughPeers("mover")).isFalse();

        IntStream.range(0, 4).forEach(i -> {
            rig.pass(30_000);
            rig.replica.renew(key("mover"), OptionalLong.of(START), null, RequestOrigin.EUREKA_PEER);
        });
        assertThat(onlyThroughPeers("mover")).isTrue();
    }

    /** Returns the entry of a list that shows a renewal at this moment. */
    private RegisteredInstance renewing(Instance instance, InstanceStatus override) {
        return new RegisteredInstance(
                instance, new Registration(override, 0, START + rig.millis(), 0, 0, 0, ActionType.ADDED, false));
    }

    private void renewAtServer(int seconds, Instance instance, InstanceStatus override) {
        for (int second = 0; second < seconds; second++) {
            eureka.stored.put(OLD, List.of(renewing(instance, override)));
            rig.pass(1_000);
        }
    }

    private void copy(Instance instance) {
        renewAtServer(1, instance, InstanceStatus.UNKNOWN);
        compare();
    }

    @ParameterizedTest
    @ValueSource(ints = {15, 90})
    void polls_keep_a_copied_instance_until_its_renewals_arrive(int leaseSeconds) {
        Instance theirs = up("theirs", 0).withLease(new LeaseTerms(leaseSeconds / 3, leaseSeconds));
        copy(theirs);

        renewAtServer(900, theirs, InstanceStatus.UNKNOWN);

        assertThat(onlyThroughPeers("theirs")).isTrue();
        assertThat(rig.view().comparison().copied()).isEqualTo(1);
        rig.replica.renew(key("theirs"), OptionalLong.of(START), null, RequestOrigin.EUREKA_PEER);
        renewAtServer(leaseSeconds + 10, theirs, InstanceStatus.UNKNOWN);
        assertThat(rig.replica.get(key("theirs"))).isNull();
        assertThat(rig.view().comparison().copied()).isZero();
    }

    @Test
    void a_server_that_was_empty_is_polled_every_30_seconds() {
        compare();
        rig.pass(310_000);
        assertThat(eureka.reads).isEqualTo(11);

        renewAtServer(31, up("late", 0), InstanceStatus.UNKNOWN);

        assertThat(onlyThroughPeers("late")).isTrue();
    }

    @Test
    void a_list_of_4000_replicated_instances_is_polled_once_a_minute() {
        List<Instance> fleet = IntStream.range(0, 4_000)
                .mapToObj(number -> up("i-" + number, 0).withLease(new LeaseTerms(300, 900)))
                .toList();
        fleet.forEach(each -> rig.replica.register(registered(each), RequestOrigin.EUREKA_PEER));
        eureka.stored.put(OLD, fleet.stream().map(each -> registered(each)).toList());
        compare();

        rig.pass(310_000);

        assertThat(eureka.reads).isEqualTo(6);
    }

    @Test
    void a_poll_finds_a_new_instance_while_another_server_replicates_all_known_ones() {
        copy(up("known", 0));
        for (int beat = 0; beat < 4; beat++) {
            rig.replica.renew(key("known"), OptionalLong.of(START), null, RequestOrigin.EUREKA_PEER);
            renewAtServer(30, up("known", 0), InstanceStatus.UNKNOWN);
        }

        renewAtServer(31, up("late", 0), InstanceStatus.UNKNOWN);

        assertThat(onlyThroughPeers("late")).isTrue();
    }

    @Test
    void polls_keep_an_imported_instance_that_renews_at_the_server() {
        compare();
        rig.node.register(up("imported", 0));
        rig.node.shown("imported").lease().markUnconfirmed();

        renewAtServer(200, up("imported", 0), InstanceStatus.UNKNOWN);

        assertThat(onlyThroughPeers("imported")).isTrue();
    }

    @Test
    void polls_follow_a_drain_and_its_end_and_send_nothing() {
        rig.node.register(up("ours", 0));
        copy(up("theirs", 0));
        eureka.forget();

        renewAtServer(35, up("theirs", 0).withStatus(InstanceStatus.OUT_OF_SERVICE), InstanceStatus.OUT_OF_SERVICE);
        assertThat(rig.node.shown("theirs").status()).isEqualTo(InstanceStatus.OUT_OF_SERVICE);
        renewAtServer(35, up("theirs", 0), InstanceStatus.UNKNOWN);

        assertThat(rig.node.shown("theirs").status()).isEqualTo(InstanceStatus.UP);
        assertThat(eureka.items()).isEmpty();
    }

    @Test
    void an_outdated_list_does_not_undo_a_drain_at_this_node() {
        copy(up("theirs", 0));

        rig.node.setStatus("theirs", InstanceStatus.OUT_OF_SERVICE);
        renewAtServer(35, up("theirs", 0), InstanceStatus.UNKNOWN);

        assertThat(rig.node.shown("theirs").status()).isEqualTo(InstanceStatus.OUT_OF_SERVICE);
    }

    @Test
    void polls_go_on_after_a_failure() {
        copy(up("theirs", 0));
        eureka.unreadable = "403: not ready";
        rig.pass(50_000);
        assertThat(eureka.reads).isLessThan(10);
        eureka.unreadable = "";

        renewAtServer(200, up("theirs", 0), InstanceStatus.UNKNOWN);

        assertThat(onlyThroughPeers("theirs")).isTrue();
    }

    @Test
    void polls_do_not_keep_a_dead_instance_that_the_server_still_lists() {
        copy(up("dead", 0));

        rig.pass(450_000);

        assertThat(rig.replica.get(key("dead"))).isNull();
        rig.pass(3_600_000);
        assertThat(rig.replica.get(key("dead"))).isNull();
        assertThat(eureka.items()).as("what could renew it at the server").isEmpty();
    }
}
