package io.rollcall.replication.replica.request;

import static io.rollcall.replication.InstanceFixtures.START;
import static io.rollcall.replication.InstanceFixtures.claiming;
import static io.rollcall.replication.InstanceFixtures.saying;
import static io.rollcall.replication.InstanceFixtures.up;
import static io.rollcall.testkit.Instances.registered;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.ActionType;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.replication.replica.ReadStreams;
import io.rollcall.replication.replica.TestNode;
import io.rollcall.replication.replica.state.ReplicationCounter;
import io.rollcall.replication.replica.state.RequestOrigin;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RegisterTest {
    private static final long DAY = Duration.ofDays(1).toMillis();

    private final TestNode node = new TestNode();

    @Test
    void an_instance_is_shown_as_it_registered() {
        assertThat(node.register(up("a"))).isEqualTo(RequestOutcome.DONE);
        assertThat(node.said("a")).isEqualTo(up("a"));
        assertThat(node.lastChange().action()).isEqualTo(ActionType.ADDED);
        assertThat(node.shown("a").lease().registeredAtMillis()).isEqualTo(START);
        assertThat(node.shown("a").lease().serviceUpAtMillis()).isEqualTo(START);
    }

    @ParameterizedTest
    @ValueSource(longs = {START, START + 1})
    void other_content_with_an_equal_or_newer_dirty_timestamp_replaces_what_is_stored(long dirty) {
        node.register(up("a"));
        Instance other = saying(up("a"), "other").withLastDirtyTimestamp(dirty);
        node.register(other);
        assertThat(node.said("a")).isEqualTo(other);
    }

    @ParameterizedTest(name = "older: {0}")
    @ValueSource(booleans = {false, true})
    void the_same_content_or_an_older_dirty_timestamp_only_renews(boolean isOlder) {
        node.register(up("a"));
        node.passSeconds(60);
        Instance again = isOlder ? saying(up("a"), "older").withLastDirtyTimestamp(START - 1) : up("a");
        assertThat(node.register(again)).isEqualTo(RequestOutcome.DONE);
        assertThat(node.said("a")).isEqualTo(up("a"));
        assertThat(node.changes).hasSize(1);
        assertThat(node.shown("a").lease().registeredAtMillis()).isEqualTo(START);
        node.passSeconds(89);
        assertThat(node.has("a")).isTrue();
    }

    @Test
    void a_new_address_with_an_older_dirty_timestamp_is_ignored_and_counted() {
        Instance before = up("a");
        node.register(before);
        Instance moved =
                Instance.of("ORDERS", "a", "host-a", "10.0.0.2", before.port()).withLastDirtyTimestamp(START - 120_000);
        node.register(moved);
        node.register(before.withLastDirtyTimestamp(START - 1));
        assertThat(node.said("a").ipAddr()).isEqualTo("10.0.0.1");
        assertThat(node.replica.counters().of(ReplicationCounter.ADDRESS_IGNORED))
                .isEqualTo(1);
    }

    @Test
    void when_it_was_first_up_outlives_registering_anew() {
        node.register(up("a").withStatus(InstanceStatus.STARTING));
        assertThat(node.shown("a").lease().serviceUpAtMillis()).isZero();
        node.passSeconds(5);
        node.register(up("a").withLastDirtyTimestamp(START + 5_000));
        node.passSeconds(5);
        node.register(up("a").withStatus(InstanceStatus.DOWN).withLastDirtyTimestamp(START + 10_000));
        node.register(up("a").withLastDirtyTimestamp(START + 10_001));
        assertThat(node.shown("a").lease().serviceUpAtMillis()).isEqualTo(START + 5_000);
    }

    @Test
    void a_cancelled_instance_may_come_back_even_with_an_older_stamp() {
        node.register(up("a"));
        node.cancel("a");
        Instance older = saying(up("a"), "back").withLastDirtyTimestamp(START - 5_000);
        node.register(older);
        assertThat(node.said("a")).isEqualTo(older);
        assertThat(node.renew("a", START - 5_000, RequestOrigin.CLIENT)).isEqualTo(RequestOutcome.DONE);
    }

    /** The tombstone's timestamp must not apply to the new registration: it would block changes for hours. */
    @Test
    void a_client_whose_clock_was_set_back_over_its_own_cancel_can_still_change_itself() {
        node.register(up("a"));
        node.cancel("a");
        node.register(up("a").withLastDirtyTimestamp(START - 5_000));
        Instance down = up("a").withStatus(InstanceStatus.DOWN).withLastDirtyTimestamp(START - 4_000);
        node.register(down);
        assertThat(node.said("a")).isEqualTo(down);
        assertThat(node.renew("a", START - 4_000, RequestOrigin.CLIENT)).isEqualTo(RequestOutcome.DONE);
    }

    @Test
    void a_stamp_from_the_far_future_does_not_win_for_ever() {
        node.register(saying(up("a"), "future").withLastDirtyTimestamp(START + DAY));
        assertThat(node.said("a").lastDirtyTimestamp()).isEqualTo(START + DAY);
        assertThat(node.renew("a", START + DAY, RequestOrigin.CLIENT)).isEqualTo(RequestOutcome.DONE);
        node.passSeconds(1);
        Instance corrected = saying(up("a"), "corrected").withLastDirtyTimestamp(START + 1_000);
        node.register(corrected);
        assertThat(node.said("a")).isEqualTo(corrected);
    }

    @Test
    void of_two_statements_from_the_far_future_the_later_arrival_wins() {
        node.register(saying(up("a"), "one").withLastDirtyTimestamp(START + DAY));
        node.register(saying(up("a"), "two").withLastDirtyTimestamp(START + DAY));
        assertThat(node.said("a").metadata()).containsEntry("says", "two");
    }

    @Test
    void a_stamp_within_the_allowed_skew_is_believed() {
        Instance ahead = saying(up("a"), "ahead").withLastDirtyTimestamp(START + 300_000);
        node.register(ahead);
        node.passSeconds(1);
        node.register(saying(up("a"), "late").withLastDirtyTimestamp(START + 1_000));
        assertThat(node.said("a")).isEqualTo(ahead);
    }

    @Test
    void an_override_that_a_sender_knows_is_stored_where_none_is() {
        node.replica.register(claiming(up("a"), InstanceStatus.OUT_OF_SERVICE), RequestOrigin.EUREKA_PEER);
        assertThat(node.shown("a").overriddenStatus()).isEqualTo(InstanceStatus.OUT_OF_SERVICE);
        assertThat(node.status("a")).isEqualTo(InstanceStatus.OUT_OF_SERVICE);
    }

    @Test
    void an_override_is_neither_replaced_nor_cleared_by_a_registration() {
        node.register(up("a"));
        node.setStatus("a", InstanceStatus.OUT_OF_SERVICE);
        node.replica.register(claiming(up("a"), InstanceStatus.DOWN), RequestOrigin.EUREKA_PEER);
        assertThat(node.shown("a").overriddenStatus()).isEqualTo(InstanceStatus.OUT_OF_SERVICE);
        node.register(up("a").withLastDirtyTimestamp(START + 1));
        assertThat(node.status("a")).isEqualTo(InstanceStatus.OUT_OF_SERVICE);
    }

    @Test
    void every_registration_that_changes_something_makes_a_newer_record() {
        node.register(up("a"));
        node.register(saying(up("a"), "one"));
        node.cancel("a");
        node.register(up("a").withLastDirtyTimestamp(START - 9_000));
        node.register(saying(up("a"), "two").withLastDirtyTimestamp(START - 8_000));
        node.replica.register(registered(saying(up("a"), "three")), RequestOrigin.EUREKA_PEER);
        // Had a record lost against the one before, the table would still hold that.
        assertThat(ReadStreams.instance(node, "a").encoded())
                .isEqualTo(node.shown("a").encoded());
        assertThat(node.said("a").metadata()).containsEntry("says", "three");
    }
}
