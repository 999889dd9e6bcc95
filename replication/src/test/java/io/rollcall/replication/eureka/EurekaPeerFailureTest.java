package io.rollcall.replication.eureka;

import static io.rollcall.replication.InstanceFixtures.key;
import static io.rollcall.replication.InstanceFixtures.up;
import static io.rollcall.replication.eureka.Rig.up;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.LeaseTerms;
import io.rollcall.replication.peer.PeerAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * A Eureka server that is overloaded, unreachable, or refuses batches: which changes are retried, and how the others
 * are repaired.
 */
class EurekaPeerFailureTest {
    private static final EurekaReply BUSY = new EurekaReply.Congested("503");
    private static final EurekaReply AWAY = new EurekaReply.Unreachable("cannot connect");
    private static final EurekaReply REFUSED = new EurekaReply.Refused(500, "broken");

    private final Rig rig = Rig.compared();
    private final ScriptedEureka eureka = rig.eureka;

    private List<Long> gaps() {
        List<Long> times =
                eureka.arrived.stream().map(ScriptedEureka.Arrived::millis).toList();
        return IntStream.range(1, times.size())
                .mapToObj(i -> times.get(i) - times.get(i - 1))
                .toList();
    }

    @Test
    void a_batch_is_repeated_a_second_after_an_overloaded_server_refused_it() {
        eureka.answers(BUSY, 2);
        rig.node.register(up("a", 0));
        rig.pass(4_000);

        assertThat(eureka.items()).containsExactly("Register a", "Register a", "Register a");
        assertThat(gaps()).containsExactly(1_005L, 1_005L);
        assertThat(rig.view().link()).isEqualTo(EurekaPeerView.Link.UP);
        assertThat(rig.view().counters()).containsEntry("congested", 2L);
    }

    @Test
    void an_unreachable_server_is_retried_after_100_ms_and_then_less_often() {
        eureka.answers(AWAY, 12);
        rig.registered("a");
        rig.node.renew("a");
        rig.pass(25_000);

        assertThat(gaps().get(0)).isLessThan(300L);
        assertThat(gaps().get(8)).isBetween(2_400L, 5_100L);
        assertThat(rig.view().link()).isEqualTo(EurekaPeerView.Link.DOWN);
        assertThat(rig.view().detail()).isEqualTo("cannot connect");
    }

    @Test
    void a_newer_change_replaces_the_one_of_a_failed_batch() {
        eureka.answers(BUSY);
        rig.node.register(up("a", 0));
        rig.node.register(up("b", 0));
        rig.pass(600);
        rig.node.cancel("a");
        rig.pass(2_000);

        assertThat(eureka.items()).containsExactly("Register a", "Register b", "Cancel a", "Register b");
    }

    @Test
    void a_heartbeat_does_not_replace_an_earlier_registration_of_a_failed_batch() {
        eureka.answers(BUSY);
        rig.node.register(up("a", 0));
        rig.pass(600);
        rig.node.renew("a");
        rig.pass(2_000);
        assertThat(eureka.items()).containsExactly("Register a", "Register a");
    }

    @Test
    void the_changes_of_a_failed_batch_are_sent_first() {
        eureka.answers(BUSY);
        rig.node.register(up("b", 0));
        rig.pass(600);
        rig.node.register(up("a", 0));
        rig.pass(2_000);
        assertThat(eureka.items()).containsExactly("Register b", "Register b", "Register a");
    }

    @Test
    void a_registration_expires_after_its_renewal_interval_and_a_change_after_thirty_seconds() {
        rig.registered("b");
        eureka.answers(BUSY, 6);
        rig.node.register(up("a", 0).withLease(new LeaseTerms(2, 90)));
        rig.node.setStatus("b", InstanceStatus.DOWN);
        rig.pass(8_000);

        assertThat(eureka.arrived.get(0).items()).hasSize(2);
        assertThat(eureka.last()).hasOnlyElementsOfType(EurekaItem.StatusUpdate.class);
        assertThat(rig.view().counters()).containsEntry("expired", 1L);

        eureka.answers(BUSY, 40);
        rig.node.setStatus("b", InstanceStatus.UP);
        rig.pass(29_000);
        eureka.forget();
        rig.pass(3_000);
        assertThat(eureka.arrived).hasSizeLessThanOrEqualTo(2);
        assertThat(rig.view().counters()).containsEntry("expired", 2L);
    }

    @Test
    void a_refused_batch_is_dropped_and_counted_and_a_heartbeat_repairs_the_loss() {
        eureka.answers(REFUSED);
        rig.node.register(up("a", 0));
        rig.pass(5_000);
        assertThat(eureka.items()).containsExactly("Register a");
        assertThat(rig.view().refusals()).containsEntry(500, 1L);
        assertThat(rig.view().link()).isEqualTo(EurekaPeerView.Link.REFUSING);

        eureka.answersItem(404);
        rig.node.renew("a");
        rig.pass(1_100);
        assertThat(eureka.items()).containsExactly("Register a", "Heartbeat a", "Register a");
        assertThat(rig.view().link()).isEqualTo(EurekaPeerView.Link.UP);
    }

    @Test
    void a_lost_change_that_heartbeats_cannot_repair_is_sent_with_the_next_renewal() {
        rig.registered("a");
        eureka.answers(REFUSED);
        rig.node.setStatus("a", InstanceStatus.OUT_OF_SERVICE);
        rig.pass(5_000);
        eureka.forget();

        rig.node.renew("a");
        rig.pass(600);
        assertThat(eureka.items()).containsExactly("StatusUpdate a", "Register a");
        rig.node.renew("a");
        rig.pass(600);
        assertThat(eureka.last()).hasOnlyElementsOfType(EurekaItem.Heartbeat.class);
    }

    @Test
    void a_reply_with_the_wrong_number_of_results_is_ignored() {
        rig.registered("a", "b");
        eureka.answers(new EurekaReply.Accepted(List.of(new EurekaReply.Result(404, Optional.empty()))));
        rig.node.renew("a");
        rig.node.renew("b");
        rig.pass(3_000);

        assertThat(eureka.items()).containsExactly("Heartbeat a", "Heartbeat b");
        assertThat(rig.view().counters())
                .containsEntry("wrongLengthReplies", 1L)
                .doesNotContainKey("registeredAnew");
    }

    @Test
    void after_a_malformed_reply_the_batch_is_counted_and_not_repeated() {
        eureka.answers(new EurekaReply.Garbled("no JSON"));
        rig.node.register(up("a", 0));
        rig.pass(3_000);
        assertThat(eureka.items()).containsExactly("Register a");
        assertThat(rig.view().counters()).containsEntry("unreadableReplies", 1L);
    }

    @Test
    void a_full_queue_drops_and_counts_the_oldest_change() {
        Rig small = Rig.compared(new EurekaPeerSettings(Duration.ofMillis(500), 10, 1_000_000));
        List<String> ids = small.many(15);
        small.pass(600);

        assertThat(small.eureka.items())
                .containsExactlyElementsOf(
                        ids.subList(5, 15).stream().map(id -> "Register " + id).toList());
        assertThat(small.view().counters()).containsEntry("dropped", 5L);

        // The next heartbeats repair the dropped changes.
        small.eureka.forget();
        small.eureka.answersItem(404);
        small.node.renew("i0");
        small.pass(1_100);
        assertThat(small.eureka.items()).containsExactly("Heartbeat i0", "Register i0");
    }

    @Test
    void an_unreachable_server_does_not_delay_another() {
        var second = new PeerAddress("http://old-2:8761/eureka/");
        rig.peers.peers(Set.of(Rig.OLD, second));
        rig.pass(10);
        eureka.answers(AWAY);
        rig.node.register(up("a", 0));
        rig.pass(505);
        assertThat(eureka.arrived).hasSize(2);
        assertThat(rig.peers.views().stream().map(EurekaPeerView::queued).toList())
                .hasSize(2);
    }

    @Test
    void a_removed_server_receives_nothing_more_and_an_added_one_receives_everything() {
        rig.registered("a");
        rig.peers.peers(Set.of());
        rig.node.register(up("b", 0));
        rig.pass(2_000);
        assertThat(eureka.items()).isEmpty();

        rig.peers.peers(Set.of(Rig.OLD));
        rig.pass(1_000);
        assertThat(eureka.items()).containsExactly("Register a", "Register b");
    }

    @Test
    void a_node_that_stops_sends_its_last_changes_without_delay() {
        rig.registered("a");
        rig.node.cancel("a");
        boolean[] done = {false};
        rig.peers.finish(() -> done[0] = true);
        rig.pass(50);
        assertThat(eureka.items()).containsExactly("Cancel a");
        assertThat(done[0]).isTrue();
    }

    @Test
    void the_batch_delay_is_configurable() {
        Rig quick = Rig.compared(new EurekaPeerSettings(Duration.ofMillis(20), 10_000, 1_000_000));
        quick.node.register(up("a", 0));
        quick.pass(20);
        assertThat(quick.eureka.items()).containsExactly("Register a");
        assertThat(quick.replica.get(key("a"))).isNotNull();
    }
}
