package io.rollcall.replication.sim.histories;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.replication.peer.ClusterView;
import io.rollcall.replication.peer.ClusterView.Life;
import io.rollcall.replication.peer.PeerReply;
import io.rollcall.replication.replica.request.RequestOutcome;
import io.rollcall.replication.sim.CallFault;
import io.rollcall.replication.sim.Machine;
import io.rollcall.replication.sim.SimSettings;
import io.rollcall.replication.wire.PeerRequest;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests nodes that run but cannot call each other. Each node keeps the lease of one instance, which is named after that
 * node.
 */
class FailedCallsHistoriesTest {
    private static final int LEASE = 90;
    private static final int HELD = (int) SimSettings.SILENT_HOME.toSeconds();

    private final Story story = Story.of(3, SimSettings.SILENT_HOMES);
    private final Machine odd = story.machine(0);
    private final Machine one = story.machine(1);
    private final Machine other = story.machine(2);

    @BeforeEach
    void register() {
        story.machines().forEach(home -> story.register(home, home.name(), Story.START, "hello"));
        story.pass(2);
    }

    private void failCallsTo(Machine to, CallFault fault) {
        story.machines().forEach(from -> story.network.failCalls(from, to, fault));
    }

    private void failCallsFrom(Machine from, CallFault fault) {
        story.machines().forEach(to -> story.network.failCalls(from, to, fault));
    }

    private void passAllListed(int seconds) {
        for (int second = 0; second < seconds; second++) {
            story.pass(1);
            for (Machine home : story.machines()) {
                story.renew(home, home.name());
                assertThat(story.shownEverywhere(home.name()))
                        .as("the instance of %s after %d s", home, second)
                        .isTrue();
            }
        }
    }

    private static ClusterView.Peer link(Machine from, Machine to) {
        return from.running().replicator().view().peers().stream()
                .filter(peer -> peer.address().equals(to.address()))
                .findFirst()
                .orElseThrow();
    }

    @ParameterizedTest
    @EnumSource
    void a_node_that_no_peer_can_call_lists_all_instances_until_the_hold_ends(CallFault fault) {
        failCallsTo(odd, fault);
        passAllListed(HELD - 3);

        assertThat(link(odd, one).link()).isEqualTo(ClusterView.Link.ONE_WAY);
        assertThat(link(one, odd).life()).isEqualTo(Life.CALLING);
        story.pass(6);
        assertThat(story.shows(odd, one.name())).isFalse();
    }

    @ParameterizedTest
    @EnumSource
    void a_node_that_cannot_pull_missed_writes_hides_nothing(CallFault fault) {
        story.cutOff(odd);
        story.register(one, "missed", Story.START, "hello");
        passAllListed(20);
        story.network.heal();
        failCallsFrom(odd, fault);

        passAllListed(2 * LEASE);
    }

    @ParameterizedTest
    @EnumSource
    void the_peers_learn_within_six_seconds_of_a_takeover_at_a_node_that_cannot_call_them(CallFault fault) {
        failCallsFrom(odd, fault);
        story.renew(odd, one.name());

        story.pass(6);

        assertThat(story.machines())
                .allMatch(node -> story.home(node, one.name()).equals(odd.name()));
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "REJECTED_BY_FIREWALL")
    void no_instance_is_hidden_while_all_calls_fail(CallFault fault) {
        story.machines().forEach(to -> failCallsTo(to, fault));

        passAllListed(HELD - 3);
        assertThat(link(one, odd).life()).isEqualTo(Life.UNKNOWN);
    }

    @Test
    void refused_connections_to_a_running_node_do_not_later_prove_its_death() {
        failCallsTo(odd, CallFault.REJECTED_BY_FIREWALL);
        passAllListed(20);
        failCallsFrom(odd, CallFault.DROPPED_BY_FIREWALL);

        passAllListed(2 * LEASE);
    }

    @Test
    void a_node_whose_replicator_is_stuck_loses_no_instance_and_hides_none() {
        odd.running().blockLoop();
        passAllListed(LEASE + 10);
        story.cutOff(odd);

        passAllListed(LEASE + 10);
    }

    @Test
    void a_node_that_refuses_connections_is_dead_only_when_no_other_node_hears_it() {
        story.network.failCalls(one, odd, CallFault.REJECTED_BY_FIREWALL);
        story.network.failCalls(odd, one, CallFault.REJECTED_BY_FIREWALL);
        passAllListed(LEASE + 10);
        assertThat(link(one, odd).life()).isEqualTo(Life.UNKNOWN);

        odd.crash();
        story.pass(7);
        assertThat(link(one, odd).life()).isEqualTo(Life.DEAD);
        story.pass(LEASE - 3);
        assertThat(story.heldForStoppedHome(odd.name())).isTrue();
    }

    @Test
    void a_node_that_starts_after_the_death_of_a_peer_knows_of_it() {
        odd.crash();
        story.pass(20);
        one.crash();
        one.start(story.cluster);
        story.pass(LEASE - 17);

        assertThat(link(one, odd).life()).isEqualTo(Life.DEAD);
        assertThat(story.heldForStoppedHome(odd.name())).isTrue();
    }

    @Test
    void a_starting_node_that_can_call_no_peer_also_refuses_the_renewals_of_its_first_clients() {
        odd.crash();
        failCallsFrom(odd, CallFault.DROPPED_BY_FIREWALL);
        odd.start(story.cluster);
        assertThat(story.register(odd, "early", Story.START, "hello")).isEqualTo(RequestOutcome.DONE);

        story.pass(15);

        assertThat(story.renew(odd, "early")).isInstanceOf(RequestOutcome.NotReady.class);
    }

    @Test
    void a_quick_restart_is_evidence_of_death_behind_a_proxy() {
        failCallsTo(odd, CallFault.CLOSED_BY_PROXY);
        odd.crash();
        story.pass(6);
        story.network.heal();
        odd.start(story.cluster);
        story.pass(LEASE - 3);

        assertThat(story.heldForStoppedHome(odd.name())).isTrue();
    }

    @Test
    void a_link_reports_that_only_large_messages_time_out_until_one_passes() {
        HandNetwork.Hold large = story.network.hold(letter -> letter.to() == odd
                ? letter.length() > 1_400
                : letter.kind() == PeerRequest.Kind.PULL || letter.kind() == PeerRequest.Kind.BUCKETS);
        odd.running().peers(Set.of(one.address()));
        story.register(one, "large", Story.START, "x".repeat(2_000));
        for (int round = 0; round < 10; round++) {
            passAllListed(3);
            large.letters().forEach(HandNetwork.Letter::fail);
        }
        assertThat(link(odd, one).cause()).isEqualTo(PeerReply.Cause.LARGE_MESSAGES_LOST);
        assertThat(link(one, other).cause()).isEqualTo(PeerReply.Cause.OTHER);

        large.lose();
        story.pass(4);
        assertThat(link(odd, one).detail()).isEmpty();
    }

    @Test
    void an_outage_is_not_reported_as_a_loss_of_large_messages() {
        story.cutOff(odd);
        story.register(one, "large", Story.START, "x".repeat(2_000));
        story.pass(20);

        assertThat(link(one, odd).cause()).isEqualTo(PeerReply.Cause.ANSWER_TIMEOUT);
    }

    private void restartWithoutDns(int downSeconds) {
        odd.crash();
        story.pass(downSeconds);
        failCallsFrom(odd, CallFault.HANGING_LOOKUP);
        odd.start(story.cluster);
        story.pass(60 - downSeconds);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 20})
    void a_node_that_restarts_without_dns_leaves_the_clients_to_its_peers(int downSeconds) {
        restartWithoutDns(downSeconds);
        assertThat(odd.replica().isSynced()).isFalse();
        assertThat(story.register(odd, "new", Story.START, "hello")).isInstanceOf(RequestOutcome.NotReady.class);

        story.network.heal();
        story.pass(5);
        assertThat(odd.running().replicator().copiedFrom()).isPresent();
        story.pass(LEASE - 62);
        assertThat(story.heldForStoppedHome(odd.name()))
                .as("the instance that died with it is held")
                .isTrue();
    }

    @Test
    void a_node_without_dns_stops_waiting_when_only_one_peer_is_left() {
        restartWithoutDns(0);
        other.crash();
        story.pass(20);

        assertThat(odd.replica().isSynced()).isTrue();
    }
}
