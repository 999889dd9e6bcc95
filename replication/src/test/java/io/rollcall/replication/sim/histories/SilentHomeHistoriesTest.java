package io.rollcall.replication.sim.histories;

import static io.rollcall.replication.InstanceFixtures.key;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.lease.Protection;
import io.rollcall.replication.replica.MissedChanges;
import io.rollcall.replication.replica.ReaderPosition;
import io.rollcall.replication.replica.request.RequestOutcome;
import io.rollcall.replication.replica.state.ReplicationCounter;
import io.rollcall.replication.sim.Machine;
import io.rollcall.replication.sim.SimSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Hosts that hang or lose power. They refuse no connections, and their clients wait before they use another node. */
class SilentHomeHistoriesTest {
    private static final int LEASE = 90;
    private static final int HELD = (int) SimSettings.SILENT_HOME.toSeconds();

    private final Story story = Story.of(3, SimSettings.SILENT_HOMES);
    private final Machine home = story.machine(0);
    private final Machine one = story.machine(1);
    private final Machine other = story.machine(2);

    private void register(String... ids) {
        for (String id : ids) {
            story.register(home, id, Story.START, "hello");
        }
        story.pass(5);
    }

    /** Lets time pass, and requires at every moment that both other nodes list the instance. */
    private void passListed(double seconds, String id) {
        for (double passed = 0; passed < seconds; passed += 0.25) {
            story.pass(0.25);
            for (Machine machine : List.of(one, other)) {
                if (machine.life() != null && machine.replica().isSynced()) {
                    assertThat(story.shows(machine, id))
                            .as("%s shows it %s s later", machine, passed)
                            .isTrue();
                }
            }
        }
    }

    private void assertGoneAfter(int seconds, String id) {
        story.pass(seconds);
        assertThat(story.shownNowhere(id)).isTrue();
    }

    private void restart(Machine machine) {
        machine.crash();
        story.pass(2);
        machine.start(story.cluster);
    }

    /** Leaves a node with a link to only one peer. */
    private static void linkOnly(Machine from, Machine to) {
        from.running().peers(Set.of(to.address()));
    }

    @ParameterizedTest(name = "a node has no link to the home: {0}")
    @ValueSource(booleans = {false, true})
    void instances_of_a_host_that_lost_power_stay_listed_for_the_set_time(boolean lacksLink) {
        if (lacksLink) {
            linkOnly(other, one);
        }
        register("k");
        home.goDark();

        passListed(HELD - 2, "k");
        assertGoneAfter(5, "k");
        assertThat(story.count(one, ReplicationCounter.HOME_HELD)).isOne();
    }

    @Test
    void a_suspended_process_that_is_killed_and_started_again_does_not_shorten_that() {
        register("k");
        home.standStill(Duration.ofSeconds(1_000));
        passListed(30, "k");
        home.crash();
        passListed(30, "k");
        home.start(story.cluster);

        passListed(HELD - 62, "k");
        assertThat(story.shows(home, "k")).as("the new life lists it too").isTrue();
        assertGoneAfter(5, "k");
    }

    @Test
    void a_process_that_ends_after_it_has_answered_again_was_not_silent() {
        register("k");
        home.standStill(Duration.ofSeconds(5));
        story.pass(7);
        home.crash();

        story.pass(LEASE + 3);
        assertThat(story.heldForStoppedHome("k")).isTrue();
    }

    @Test
    void a_client_that_waited_keeps_its_instance_when_it_renews_at_another_node() {
        register("k", "dead", "cancelled");
        home.goDark();
        passListed(180, "k");

        assertThat(story.renew(one, "k")).isEqualTo(RequestOutcome.DONE);
        assertThat(story.cancel(other, "cancelled")).isEqualTo(RequestOutcome.DONE);
        story.pass(1);
        assertThat(story.shownNowhere("cancelled")).isTrue();
        assertThat(story.shownEverywhere("dead")).isTrue();
        assertThat(story.home(other, "k")).isEqualTo("n1");
        story.passRenewing(HELD - 180 + 5, one, "k");

        assertThat(story.shownEverywhere("k")).isTrue();
        assertThat(story.shownNowhere("dead")).isTrue();
    }

    @Test
    void an_instance_that_renewed_last_through_the_silent_node_is_not_evicted_by_its_home() {
        story.register(one, "k", Story.START, "hello");
        story.register(one, "dead", Story.START, "hello");
        story.pass(30);
        assertThat(story.renew(home, "k")).isEqualTo(RequestOutcome.DONE);
        story.pass(2);
        assertThat(story.home(other, "k")).isEqualTo("n1");
        home.goDark();

        passListed(180, "k");
        assertThat(story.shownNowhere("dead")).isTrue();
        assertThat(one.replica().expiry().heldHere()).containsExactly(key("k"));
        assertThat(one.replica().expiry().protection(Namespace.PUBLIC).held()).containsExactly(key("k"));
        assertThat(one.replica().expiry().protection().active()).isFalse();
        assertThat(story.renew(one, "k")).isEqualTo(RequestOutcome.DONE);
        story.pass(LEASE - 3);
        assertThat(story.shownEverywhere("k")).isTrue();
        assertGoneAfter(6, "k");
    }

    @Test
    void nodes_that_start_while_the_home_is_silent_list_its_instances_from_the_beginning() {
        register("k");
        home.goDark();
        passListed(100, "k");

        restart(one);
        passListed(20, "k");
        restart(other);
        passListed(20, "k");

        assertThat(story.shownEverywhere("k")).isTrue();
        assertGoneAfter(HELD - 140, "k");
    }

    @Test
    void where_no_node_has_a_link_to_the_home_its_instances_go_after_their_lease() {
        linkOnly(other, one);
        linkOnly(one, other);
        register("k");
        home.goDark();

        assertGoneAfter(LEASE + 3, "k");
    }

    @Test
    void a_node_whose_link_to_the_home_was_broken_before_does_not_take_its_end_for_silence() {
        register("k");
        story.network.cut(one, home);
        story.pass(40);
        home.crash();

        story.pass(LEASE + 3);
        assertThat(story.heldForStoppedHome("k")).isTrue();
    }

    @Test
    void a_side_of_a_partition_lists_the_instances_of_the_other_side() {
        register("k");
        story.register(one, "m", Story.START, "hello");
        story.pass(2);
        story.cutOff(home);

        for (int round = 0; round < 5; round++) {
            story.passRenewing(30, home, "k");
            assertThat(story.renew(one, "m")).isEqualTo(RequestOutcome.DONE);
            assertThat(story.shownEverywhere("k")).isTrue();
            assertThat(story.shownEverywhere("m")).isTrue();
        }
        story.network.heal();
        story.passRenewing(20, home, "k");

        assertThat(one.replica().expiry().protection()).isEqualTo(Protection.NONE);
        story.allAgree();
    }

    @Test
    void a_node_that_returns_from_a_partition_does_not_bring_back_what_is_gone() {
        register("k");
        story.cutOff(other);
        story.pass(40);
        home.crash();
        story.pass(LEASE + 3);
        one.replica().expiry().releaseSilentHomes();
        story.pass(1);
        assertThat(story.shows(one, "k")).isFalse();
        assertThat(story.shows(other, "k")).isTrue();

        story.network.heal();
        story.pass(20);

        assertThat(story.shows(one, "k")).isFalse();
        assertGoneAfter(HELD - LEASE, "k");
    }

    @Test
    void two_silent_homes_are_held_each_for_its_own_time() {
        register("k");
        story.register(one, "m", Story.START, "hello");
        story.pass(2);
        home.goDark();
        story.pass(60);
        one.goDark();

        story.pass(HELD - 62);
        assertThat(story.shows(other, "k")).isTrue();
        story.pass(5);
        assertThat(story.shows(other, "k")).isFalse();
        assertThat(story.shows(other, "m")).isTrue();
        story.pass(60);
        assertThat(story.shows(other, "m")).isFalse();
    }

    @Test
    void an_operator_hides_at_one_node_what_all_hold_and_it_stays_hidden() {
        register("k");
        home.goDark();
        passListed(100, "k");
        List<Protection.SilentHome> held = other.replica().expiry().protection().silentHomes();
        assertThat(held).singleElement().satisfies(silent -> {
            assertThat(silent.node()).isEqualTo("n0");
            assertThat(silent.held()).containsExactly(key("k"));
            assertThat(silent.until()).isEqualTo(silent.since().plus(SimSettings.SILENT_HOME));
        });

        one.replica().expiry().releaseSilentHomes();
        assertGoneAfter(3, "k");
        assertThat(other.replica().expiry().protection()).isEqualTo(Protection.NONE);
        restart(one);
        for (int second = 0; second < HELD; second++) {
            assertGoneAfter(1, "k");
        }
    }

    @Test
    void a_release_ends_when_the_home_speaks_again() {
        register("k");
        story.cutOff(home);
        story.passRenewing(100, home, "k");
        one.replica().expiry().releaseSilentHomes();
        story.passRenewing(5, home, "k");
        assertThat(story.shows(one, "k")).isFalse();

        story.network.heal();
        story.passRenewing(20, home, "k");
        assertThat(story.shownEverywhere("k")).isTrue();

        home.goDark();
        passListed(HELD - 2, "k");
    }

    @Test
    void a_watcher_of_a_held_instance_is_notified_at_any_node_when_it_is_hidden() {
        register("k");
        home.goDark();
        story.pass(100);
        List<ReaderPosition> standing = new ArrayList<>();
        one.replica().readLocked(moment -> standing.add(moment.position()));
        assertThat(missed(other, standing.get(0))).isEqualTo(new MissedChanges.These(Set.of()));

        story.pass(HELD - 95);

        MissedChanges expected = new MissedChanges.These(Set.of(key("k")));
        assertThat(missed(one, standing.get(0))).isEqualTo(expected);
        assertThat(missed(other, standing.get(0))).isEqualTo(expected);
    }

    private MissedChanges missed(Machine machine, ReaderPosition past) {
        List<MissedChanges> missed = new ArrayList<>();
        machine.replica().readLocked(moment -> missed.add(moment.since(past, 100)));
        return missed.get(0);
    }

    @Test
    void a_held_instance_is_removed_as_an_orphan_only_after_the_hold() {
        InstanceKey key = key("k");
        register("k");
        home.goDark();
        int orphaned = HELD + (int) SimSettings.ORPHAN_TTL.toSeconds();

        story.pass(orphaned - 5);
        assertThat(one.replica().has(key)).isTrue();
        story.pass(15);
        assertThat(one.replica().has(key)).isFalse();
        assertThat(other.replica().has(key)).isFalse();
    }
}
