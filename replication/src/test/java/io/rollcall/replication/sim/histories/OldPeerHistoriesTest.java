package io.rollcall.replication.sim.histories;

import static io.rollcall.replication.InstanceFixtures.key;
import static io.rollcall.replication.InstanceFixtures.up;
import static io.rollcall.testkit.Instances.registered;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.ActionType;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.model.Registration;
import io.rollcall.replication.replica.request.ClientChange;
import io.rollcall.replication.replica.request.EurekaReconciliation;
import io.rollcall.replication.replica.request.RequestOutcome;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.replication.replica.state.ReplicationCounter;
import io.rollcall.replication.replica.state.RequestOrigin;
import io.rollcall.replication.sim.Machine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two Rollcall nodes receive requests from one old Eureka server, but not always the same ones. */
class OldPeerHistoriesTest {
    private final Story story = Story.of(2);
    private final Machine one = story.machine(0);
    private final Machine other = story.machine(1);

    /** The request that the Eureka server sends to a node when a client registers with it. */
    private void registersThroughPeer(Machine at, String id, long stamp) {
        assertThat(at.replica().register(registered(up(id).withLastDirtyTimestamp(stamp)), RequestOrigin.EUREKA_PEER))
                .isEqualTo(RequestOutcome.DONE);
    }

    private void registersThroughPeer(String id, long stamp) {
        registersThroughPeer(one, id, stamp);
        registersThroughPeer(other, id, stamp);
        story.pass(1);
    }

    private RequestOutcome renewsThroughPeer(Machine at, String id, long stamp) {
        return at.replica().renew(key(id), OptionalLong.of(stamp), null, RequestOrigin.EUREKA_PEER);
    }

    private void cancelsThroughPeer(Machine at, String id) {
        at.replica().cancel(key(id), RequestOrigin.EUREKA_PEER);
    }

    private void assertGoneAfterItsLease(String id) {
        story.pass(95);
        assertThat(story.shownNowhere(id)).isTrue();
        story.allAgree();
    }

    private Machine home(String id) {
        return "n0".equals(story.home(one, id)) ? one : other;
    }

    private Machine notHome(String id) {
        return home(id) == one ? other : one;
    }

    /**
     * Lets time pass while an instance renews every 30 s. The renewals reach the sets of machines in {@code heardBy} in
     * turn.
     */
    private void passRenewing(int rounds, String id, List<Set<Machine>> heardBy) {
        for (int round = 0; round < rounds; round++) {
            for (Machine machine : heardBy.get(round % heardBy.size())) {
                assertThat(renewsThroughPeer(machine, id, Story.START)).isEqualTo(RequestOutcome.DONE);
            }
            for (int second = 0; second < 30; second++) {
                story.pass(1);
                assertThat(story.shownEverywhere(id))
                        .as("shown %s s after renewal %s", second + 1, round)
                        .isTrue();
            }
        }
    }

    @Test
    void what_the_home_no_longer_hears_and_the_other_node_does_is_never_dropped() {
        registersThroughPeer("a", Story.START);

        passRenewing(20, "a", List.of(Set.of(notHome("a"))));

        assertThat(story.count(one, ReplicationCounter.EVICTED) + story.count(other, ReplicationCounter.EVICTED))
                .as("the home got the renewal, and needed no refutation")
                .isZero();
        story.allAgree();
    }

    @Test
    void only_every_second_renewal_is_forwarded_to_the_home() {
        registersThroughPeer("a", Story.START);
        Machine heard = notHome("a");

        passRenewing(20, "a", List.of(Set.of(one, other)));

        assertThat(story.count(heard, ReplicationCounter.FORWARDED)).isBetween(9L, 11L);
        assertThat(story.count(heard, ReplicationCounter.HEARD_BESIDE_HOME)).isBetween(9L, 11L);
    }

    @Test
    void what_only_the_home_hears_is_never_dropped() {
        registersThroughPeer("a", Story.START);

        passRenewing(20, "a", List.of(Set.of(home("a"))));

        story.allAgree();
    }

    @Test
    void what_both_hear_with_gaps_is_never_dropped_whatever_the_gaps() {
        registersThroughPeer("a", Story.START);

        passRenewing(12, "a", List.of(Set.of(one), Set.of(other)));
        passRenewing(12, "a", List.of(Set.of(one), Set.of(one), Set.of(one), Set.of(one), Set.of(other)));
        passRenewing(12, "a", List.of(Set.of(other), Set.of(one, other), Set.of(other), Set.of(other), Set.of(other)));

        story.allAgree();
    }

    @Test
    void who_falls_silent_at_an_old_server_that_both_hear_is_gone_a_lease_later() {
        registersThroughPeer("a", Story.START);
        passRenewing(4, "a", List.of(Set.of(one, other)));
        assertGoneAfterItsLease("a");
    }

    @Test
    void a_cancel_that_both_nodes_hear_takes_it_out_in_either_order() {
        registersThroughPeer("a", Story.START);
        registersThroughPeer("b", Story.START);

        cancelsThroughPeer(home("a"), "a");
        cancelsThroughPeer(notHome("b"), "b");
        story.pass(0.5);
        cancelsThroughPeer(one, "a");
        cancelsThroughPeer(other, "a");
        cancelsThroughPeer(one, "b");
        cancelsThroughPeer(other, "b");
        story.pass(1);

        assertThat(story.shownNowhere("a")).isTrue();
        assertThat(story.shownNowhere("b")).isTrue();
        story.allAgree();
    }

    @Test
    void a_cancel_that_one_node_never_hears_of_leaves_it_for_a_lease_at_most() {
        registersThroughPeer("a", Story.START);

        cancelsThroughPeer(one, "a");
        assertGoneAfterItsLease("a");
    }

    @Test
    void a_cancel_that_comes_late_to_one_node_does_not_take_out_what_is_back_at_the_other() {
        registersThroughPeer("a", Story.START);
        cancelsThroughPeer(other, "a");
        registersThroughPeer(other, "a", Story.START + 2_000);
        story.pass(1);

        cancelsThroughPeer(one, "a");
        story.pass(1);

        assertThat(story.shownEverywhere("a")).isTrue();
        assertThat(renewsThroughPeer(other, "a", Story.START + 2_000)).isEqualTo(RequestOutcome.DONE);
        story.allAgree();
    }

    @Test
    void a_client_that_moved_to_an_old_server_and_left_there_is_gone() {
        story.register(one, "a", Story.START, "here");
        story.pass(1);
        registersThroughPeer("a", Story.START + 5_000);

        cancelsThroughPeer(one, "a");
        cancelsThroughPeer(other, "a");
        story.pass(1);

        assertThat(story.shownNowhere("a")).isTrue();
    }

    @Test
    void a_registration_from_an_old_server_over_a_tombstone_is_taken_and_its_lease_bounds_the_harm() {
        story.register(one, "a", Story.START, "here");
        story.pass(1);
        story.cancel(one, "a");
        story.pass(1);
        assertThat(story.shownNowhere("a")).isTrue();

        registersThroughPeer(other, "a", Story.START);
        story.pass(1);
        assertThat(story.shownEverywhere("a")).isTrue();
        assertGoneAfterItsLease("a");
    }

    private boolean isHeardOnlyThroughIt(Machine at) {
        LiveInstance shown = Objects.requireNonNull(at.replica().get(key("k")));
        return at.replica().leases().isRenewedOnlyByEurekaPeers(shown.lease());
    }

    @Test
    void each_node_knows_that_it_hears_an_instance_only_through_the_server_whoever_tells_whom_of_it() {
        registersThroughPeer(one, "k", Story.START);
        story.pass(0.5);
        registersThroughPeer(other, "k", Story.START);
        for (int renewals = 0; renewals < 10; renewals++) {
            story.pass(30);
            assertThat(renewsThroughPeer(one, "k", Story.START)).isEqualTo(RequestOutcome.DONE);
            assertThat(renewsThroughPeer(other, "k", Story.START)).isEqualTo(RequestOutcome.DONE);
            story.pass(1);
            assertThat(isHeardOnlyThroughIt(one)).isTrue();
            assertThat(isHeardOnlyThroughIt(other)).isTrue();
        }
        assertThat(story.renew(one, "k")).isEqualTo(RequestOutcome.DONE);
        assertThat(isHeardOnlyThroughIt(one)).isFalse();
        story.allAgree();
    }

    /** What a starting node does with an instance in the server's list. */
    private void copiesFromList(Machine at) {
        registersThroughPeer(at, "k", Story.START);
        Objects.requireNonNull(at.replica().get(key("k"))).lease().markCopied();
        story.pass(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 3, 15})
    void the_polls_of_one_node_keep_an_instance_that_both_copied_before_they_met(int secondsApart) {
        story.cutOff(other);
        copiesFromList(one);
        story.pass(secondsApart);
        copiesFromList(other);
        story.network.heal();
        story.pass(15);

        for (int polls = 0; polls < 12; polls++) {
            RegisteredInstance listed = renewingAtServer();
            List<Machine> renewing = story.machines().stream()
                    .filter(at -> at.replica().peering().compare(listed) == EurekaReconciliation.Result.COPIED)
                    .toList();
            assertThat(renewing).containsExactly(other);
            copiesFromList(other);
            story.pass(29);
            assertThat(story.shownEverywhere("k")).isTrue();
        }
    }

    /** The instance in a list of the server. Its renewal is recent during the whole test. */
    private static RegisteredInstance renewingAtServer() {
        long renewedAt = Story.START + Duration.ofHours(1).toMillis();
        return new RegisteredInstance(
                up("k").withLastDirtyTimestamp(Story.START),
                new Registration(InstanceStatus.UNKNOWN, 0, renewedAt, 0, 0, 0, ActionType.ADDED, false));
    }

    @Test
    void a_copy_stops_counting_as_a_client_of_the_server_when_it_renews_at_another_node() {
        copiesFromList(one);
        assertThat(isHeardOnlyThroughIt(one)).isTrue();

        for (int renewals = 0; renewals < 8; renewals++) {
            assertThat(story.renew(other, "k")).isEqualTo(RequestOutcome.DONE);
            story.pass(1);
            assertThat(one.replica().leases().renewedOnlyByEurekaPeers()).isZero();
            assertThat(other.replica().leases().renewedOnlyByEurekaPeers()).isZero();
            story.pass(29);
        }
    }

    @Test
    void a_copy_still_counts_as_a_client_of_the_server_when_the_server_forwards_its_renewal() {
        copiesFromList(one);

        renewsThroughPeer(other, "k", Story.START);
        story.pass(1);
        renewsThroughPeer(one, "k", Story.START);

        assertThat(isHeardOnlyThroughIt(one)).isTrue();
        assertThat(isHeardOnlyThroughIt(other)).isTrue();
    }

    @Test
    void a_renewal_away_from_home_is_news_from_the_node_that_the_client_asked_and_from_no_other() {
        List<ClientChange.Kind> atHome = new ArrayList<>();
        List<ClientChange.Kind> away = new ArrayList<>();
        one.replica().onClientChange(word -> atHome.add(word.kind()));
        other.replica().onClientChange(word -> away.add(word.kind()));
        story.register(one, "k", Story.START, "hello");
        story.pass(1);
        for (int renewals = 0; renewals < 12; renewals++) {
            assertThat(story.renew(other, "k")).isEqualTo(RequestOutcome.DONE);
            story.pass(30);
        }

        assertThat(story.count(other, ReplicationCounter.FORWARDED)).isPositive();
        assertThat(story.count(other, ReplicationCounter.TAKEOVER_SETTLED)).isOne();
        assertThat(atHome).containsExactly(ClientChange.Kind.REGISTERED);
        assertThat(away).hasSize(12).containsOnly(ClientChange.Kind.RENEWED);
    }
}
