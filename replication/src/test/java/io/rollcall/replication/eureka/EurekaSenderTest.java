package io.rollcall.replication.eureka;

import static io.rollcall.replication.InstanceFixtures.START;
import static io.rollcall.replication.InstanceFixtures.claiming;
import static io.rollcall.replication.InstanceFixtures.key;
import static io.rollcall.replication.InstanceFixtures.up;
import static io.rollcall.replication.eureka.Rig.up;
import static io.rollcall.testkit.Instances.registered;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.InstanceStatus;
import io.rollcall.replication.replica.state.RequestOrigin;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Which items a Eureka server receives after changes by clients, and in which order. */
class EurekaSenderTest {
    private final Rig rig = Rig.compared();
    private final ScriptedEureka eureka = rig.eureka;

    private EurekaItem.Register register(int item) {
        return (EurekaItem.Register) eureka.last().get(item);
    }

    @Test
    void a_batch_is_sent_when_its_oldest_change_is_half_a_second_old() {
        long began = rig.millis();
        rig.node.register(up("a", 0));
        rig.pass(300);
        rig.node.register(up("b", 0));
        rig.pass(199);
        assertThat(eureka.arrived).isEmpty();
        rig.pass(1);

        assertThat(eureka.items()).containsExactly("Register a", "Register b");
        assertThat(eureka.arrived.get(0).millis()).isEqualTo(began + 500);
    }

    @Test
    void a_full_batch_of_250_items_is_sent_at_once() {
        rig.many(600);
        rig.pass(100);

        assertThat(eureka.arrived).hasSize(2);
        assertThat(eureka.arrived).allMatch(batch -> batch.items().size() <= 250);
        rig.pass(500);
        assertThat(eureka.items()).hasSize(600).doesNotHaveDuplicates();
    }

    @Test
    void a_registration_contains_the_instance_and_a_renewal_its_timestamp_and_override() {
        rig.node.register(up("a", 5));
        rig.pass(600);
        assertThat(register(0).instance().encoded().instance()).isEqualTo(up("a", 5));

        rig.node.setStatus("a", InstanceStatus.OUT_OF_SERVICE);
        rig.pass(600);
        assertThat(eureka.last())
                .containsExactly(new EurekaItem.StatusUpdate(key("a"), START + 5, InstanceStatus.OUT_OF_SERVICE));

        rig.node.renew("a");
        rig.pass(600);
        assertThat(eureka.last())
                .containsExactly(new EurekaItem.Heartbeat(
                        key("a"),
                        START + 5,
                        InstanceStatus.OUT_OF_SERVICE,
                        Optional.of(InstanceStatus.OUT_OF_SERVICE)));

        rig.node.clearStatus("a", InstanceStatus.UP);
        rig.pass(600);
        assertThat(eureka.last())
                .containsExactly(new EurekaItem.DeleteStatusOverride(key("a"), START + 5, InstanceStatus.UP));

        rig.node.cancel("a");
        rig.pass(600);
        assertThat(eureka.last()).containsExactly(new EurekaItem.Cancel(key("a")));
    }

    @Test
    void register_cancel_register_ends_registered() {
        rig.node.register(up("a", 0));
        rig.node.cancel("a");
        rig.node.register(up("a", 7));
        rig.pass(600);

        assertThat(eureka.items()).containsExactly("Register a");
        assertThat(register(0).instance().encoded().lastDirtyTimestamp()).isEqualTo(START + 7);
    }

    @Test
    void register_and_cancel_ends_cancelled() {
        rig.node.register(up("a", 0));
        rig.node.renew("a");
        rig.node.cancel("a");
        rig.pass(600);

        assertThat(eureka.items()).containsExactly("Cancel a");
    }

    @Test
    void an_instance_that_returns_without_its_override_loses_it_at_the_server_too() {
        rig.registered("a");
        rig.node.setStatus("a", InstanceStatus.OUT_OF_SERVICE);
        rig.pass(600);
        eureka.forget();
        rig.node.cancel("a");
        rig.node.register(up("a", 7));
        rig.pass(600);

        assertThat(eureka.items()).containsExactly("DeleteStatusOverride a", "Register a");
        assertThat(register(1).instance().overriddenStatus()).isEqualTo(InstanceStatus.UNKNOWN);
    }

    @Test
    void an_older_override_does_not_hide_a_newer_status_of_the_client() {
        rig.node.register(up("a", 0));
        rig.node.setStatus("a", InstanceStatus.OUT_OF_SERVICE);
        rig.node.renew("a");
        rig.node.register(up("a", 5).withStatus(InstanceStatus.DOWN));
        rig.pass(600);

        // After these items in this order, a Eureka server shows DOWN and keeps the override.
        assertThat(eureka.items()).containsExactly("StatusUpdate a", "Register a");
        assertThat(register(1).instance().status()).isEqualTo(InstanceStatus.DOWN);
        assertThat(register(1).instance().overriddenStatus()).isEqualTo(InstanceStatus.OUT_OF_SERVICE);
    }

    @Test
    void many_renewals_of_one_instance_are_one_heartbeat() {
        rig.registered("a");
        for (int i = 0; i < 10; i++) {
            rig.node.renew("a");
        }
        rig.pass(600);
        assertThat(eureka.items()).containsExactly("Heartbeat a");
    }

    @Test
    void changed_metadata_is_sent_as_a_registration() {
        rig.registered("a");
        rig.putMetadata("a", "colour", "blue");
        rig.pass(600);

        assertThat(eureka.items()).containsExactly("Register a");
        assertThat(register(0).instance().encoded().instance().metadata()).containsEntry("colour", "blue");
    }

    @Test
    void changes_from_a_eureka_server_are_not_forwarded() {
        rig.replica.register(registered(up("a", 0)), RequestOrigin.EUREKA_PEER);
        rig.replica.renew(key("a"), OptionalLong.of(START), null, RequestOrigin.EUREKA_PEER);
        rig.replica.setStatus(key("a"), InstanceStatus.DOWN, OptionalLong.of(START), RequestOrigin.EUREKA_PEER);
        rig.replica.clearStatus(key("a"), InstanceStatus.UP, OptionalLong.of(START), RequestOrigin.EUREKA_PEER);
        rig.replica.cancel(key("a"), RequestOrigin.EUREKA_PEER);
        rig.pass(2_000);
        assertThat(eureka.items()).isEmpty();
    }

    @Test
    void an_eviction_is_not_sent() {
        rig.registered("a");
        rig.pass(100_000);
        assertThat(rig.replica.get(key("a"))).isNull();
        assertThat(eureka.items()).isEmpty();
    }

    @Test
    void an_instance_that_is_gone_before_its_batch_is_sent_needs_no_item() {
        rig.node.register(up("a", 0));
        // The change arrives through another node, which informs the server itself.
        rig.replica.cancel(key("a"), RequestOrigin.EUREKA_PEER);
        rig.pass(600);
        assertThat(eureka.items()).isEmpty();
    }

    @Test
    void a_cancel_is_not_sent_if_the_instance_has_returned_through_another_node() {
        rig.registered("a");
        rig.node.cancel("a");
        rig.replica.register(registered(up("a", 9)), RequestOrigin.EUREKA_PEER);
        rig.pass(600);
        assertThat(eureka.items()).isEmpty();
    }

    @Test
    void a_renewal_that_the_server_answers_404_is_followed_by_the_registration() {
        rig.registered("a");
        eureka.answersItem(404);
        rig.node.renew("a");
        rig.pass(1_100);

        assertThat(eureka.items()).containsExactly("Heartbeat a", "Register a");
        assertThat(rig.view().counters()).containsEntry("registeredAnew", 1L);
    }

    @Test
    void a_newer_copy_of_a_conflict_is_pulled_back_with_its_override() {
        rig.registered("a");
        eureka.answersConflict(
                claiming(up("a", 9).withStatus(InstanceStatus.OUT_OF_SERVICE), InstanceStatus.OUT_OF_SERVICE));
        rig.node.renew("a");
        rig.pass(600);

        var stored = rig.node.shown("a");
        assertThat(stored.encoded().lastDirtyTimestamp()).isEqualTo(START + 9);
        assertThat(stored.overriddenStatus()).isEqualTo(InstanceStatus.OUT_OF_SERVICE);
        rig.pass(2_000);
        assertThat(eureka.items()).as("not sent back").containsExactly("Heartbeat a");
        assertThat(rig.view().counters()).containsEntry("pulledBack", 1L);
    }

    @Test
    void an_equal_or_older_copy_of_a_conflict_is_ignored() {
        rig.node.register(up("a", 5));
        rig.pass(600);
        for (long dirty : new long[] {5, 4}) {
            eureka.answersConflict(registered(up("a", dirty).withStatus(InstanceStatus.DOWN)));
            rig.node.renew("a");
            rig.pass(600);
        }
        assertThat(rig.node.shown("a").status()).isEqualTo(InstanceStatus.UP);
        assertThat(rig.view().counters()).containsEntry("conflictsIgnored", 2L);
    }

    @Test
    void a_conflict_about_another_instance_or_without_a_copy_is_ignored() {
        rig.registered("a", "b");
        eureka.answersConflict(registered(up("b", 9)));
        rig.node.renew("a");
        rig.pass(600);
        eureka.answersItem(409);
        rig.node.renew("a");
        rig.pass(600);

        assertThat(rig.node.shown("b").encoded().lastDirtyTimestamp()).isEqualTo(START);
        assertThat(rig.view().counters()).containsEntry("conflictsIgnored", 2L);
    }

    @Test
    void failures_of_other_items_are_counted_and_not_retried() {
        rig.registered("a");
        eureka.answersItem(404);
        rig.node.setStatus("a", InstanceStatus.OUT_OF_SERVICE);
        rig.pass(600);
        eureka.answersItem(500);
        rig.node.cancel("a");
        rig.pass(2_000);

        assertThat(eureka.items()).containsExactly("StatusUpdate a", "Cancel a");
        assertThat(rig.view().itemFailures())
                .containsEntry("StatusUpdate 404", 1L)
                .containsEntry("Cancel 500", 1L);
    }

    @Test
    void a_node_without_eureka_servers_queues_nothing() {
        rig.peers.peers(Set.of());
        rig.node.register(up("a", 0));
        rig.pass(600);
        assertThat(eureka.items()).isEmpty();
        assertThat(rig.peers.views()).isEqualTo(List.of());
    }
}
