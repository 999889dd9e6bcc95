package io.rollcall.replication.sim.histories;

import static io.rollcall.client.model.InstanceStatus.OUT_OF_SERVICE;
import static io.rollcall.replication.InstanceFixtures.key;
import static io.rollcall.replication.InstanceFixtures.up;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.Destination;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.lease.Protection;
import io.rollcall.replication.replica.Expiry;
import io.rollcall.replication.replica.LastList;
import io.rollcall.replication.replica.request.RequestOutcome;
import io.rollcall.replication.replica.restart.SavedKey;
import io.rollcall.replication.replica.state.ReplicationCounter;
import io.rollcall.replication.replica.state.RequestOrigin;
import io.rollcall.replication.sim.CallFault;
import io.rollcall.replication.sim.Disk;
import io.rollcall.replication.sim.Machine;
import io.rollcall.replication.sim.SimSettings;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The home of the drained instance x stops. Both nodes have last lists, and the settings of production. */
class StoppedHomeHistoriesTest {
    private static final int LEASE = 90;
    private static final int HELD = 600;

    private final Story story = Story.withDisks(2);
    private final Machine home = story.machine(0);
    private final Machine peer = story.machine(1);

    @BeforeEach
    void register() {
        story.register(home, "x", Story.START, "hello");
        home.replica().setOverride(key("x"), OUT_OF_SERVICE, RequestOrigin.CLIENT);
        story.pass(2);
    }

    private void restart(Machine... machines) {
        Stream.of(machines).forEach(Machine::crash);
        Stream.of(machines).forEach(machine -> machine.start(story.cluster));
    }

    private void stop(String how) {
        switch (how) {
            case "crash" -> home.crash();
            case "restart" -> restart(home);
            case "restart of all" -> restart(home, peer);
            default -> throw new IllegalArgumentException(how);
        }
    }

    private static Expiry expiry(Machine at) {
        return at.replica().expiry();
    }

    private InstanceStatus status() {
        return Objects.requireNonNull(peer.replica().get(key("x"))).status();
    }

    private void passUnlisted(int seconds) {
        for (int step = 0; step < 20 * seconds; step++) {
            story.pass(0.05);
            assertThat(story.shownNowhere("x")).isTrue();
        }
    }

    @ParameterizedTest
    @CsvSource({"crash, n0 stopped at", "restart, n0 stopped at", "restart of all, have not returned"})
    void an_instance_is_held_from_the_end_of_its_lease_until_the_limit(String how, String reason) {
        stop(how);
        story.pass(LEASE - 3);
        assertThat(expiry(peer).protection()).isEqualTo(Protection.NONE);

        story.pass(6);
        assertThat(story.heldForStoppedHome("x")).isTrue();
        assertThat(expiry(peer).isOnlyRemembered(key("x"))).isEqualTo(how.equals("restart of all"));
        assertThat(expiry(peer).protection().silentHomes().get(0).reason()).contains(reason);

        story.pass(HELD - LEASE - 6);
        assertThat(story.heldForStoppedHome("x")).isTrue();
        story.pass(6);
        assertThat(story.shownNowhere("x")).isTrue();
        assertThat(expiry(peer).silences()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"crash", "restart of all"})
    void a_nacos_instance_goes_after_its_lease(String how) {
        story.register(home, up("nacos").withMoreMetadata(Map.of(Destination.PROTOCOL, "nacos")));
        story.pass(2);
        stop(how);

        story.pass(LEASE + 3);

        assertThat(story.shownNowhere("nacos")).isTrue();
    }

    @Test
    void a_remembered_instance_goes_after_its_stay_where_nodes_cannot_skip_it() {
        restart(home, peer);
        story.machines().forEach(machine -> expiry(machine).holdRememberedIn(namespace -> false));

        story.pass(LEASE + 3);

        assertThat(story.shownNowhere("x")).isTrue();
    }

    @Test
    void the_instance_of_an_imported_list_goes_after_its_stay() {
        story.machines().forEach(Machine::crash);
        home.disk().orElseThrow().suffer(Disk.Fault.TOO_LARGE, peer.disk().orElseThrow());
        home.start(story.cluster);
        story.pass(LEASE);
        assertThat(story.shows(home, "x")).isTrue();

        story.pass(15);

        assertThat(story.shows(home, "x")).isFalse();
    }

    @Test
    void a_rolling_restart_leaves_no_hold_and_no_work() {
        for (Machine next : List.of(home, peer)) {
            restart(next);
            story.pass(20);
            story.passRenewing(5, next, "x");
        }

        for (Machine machine : story.machines()) {
            assertThat(expiry(machine).silences()).isEmpty();
            assertThat(expiry(machine).untilDue()).isPositive();
            assertThat(story.count(machine, ReplicationCounter.HOME_HELD)).isZero();
        }
    }

    @Tag("system")
    @ParameterizedTest(name = "{0} every {1} s")
    @CsvSource({"restart, 62", "restart of all, 62", "restart of all, 125", "restart of all, 20"})
    void further_restarts_do_not_extend_the_hold(String how, int interval) {
        for (int passed = 0; passed < HELD + 2 * LEASE; passed += interval) {
            assertThat(story.shownEverywhere("x") || passed >= HELD).isTrue();
            stop(how);
            story.pass(interval - 1);
            // A change saves the list, as a clean stop does.
            story.register(home, up("new-" + passed));
            story.pass(1);
        }

        assertThat(story.shownNowhere("x")).isTrue();
    }

    @ParameterizedTest(name = "{0}, and a registration after {1} s")
    @CsvSource({"crash, 80, OUT_OF_SERVICE", "crash, 100, UP", "restart, 100, UP", "restart of all, 100, UP"})
    void a_new_process_under_a_held_id_loses_the_drain(String how, int seconds, InstanceStatus expected) {
        stop(how);
        story.pass(seconds);

        story.register(peer, "x", Story.START + 1, "next");

        assertThat(status()).isEqualTo(expected);
    }

    @ParameterizedTest(name = "a hanging renewal arrives: {0}")
    @ValueSource(booleans = {false, true})
    void a_client_that_backs_off_after_an_outage_keeps_its_drain(boolean arrives) {
        story.machines().forEach(Machine::crash);
        story.pass(300);
        restart(home, peer);
        story.pass(5);
        if (arrives) {
            story.renew(home, "x", Story.START);
        }
        story.pass(300);

        assertThat(story.shownEverywhere("x")).isTrue();
        assertThat(story.renew(home, "x", Story.START)).isEqualTo(RequestOutcome.DONE);
        story.pass(1);
        assertThat(status()).isEqualTo(OUT_OF_SERVICE);
    }

    @ParameterizedTest(name = "it renews there for {0} s")
    @CsvSource({"0, true", "60, true", "120, false"})
    void a_new_home_holds_an_instance_that_has_renewed_for_less_than_a_lease(int seconds, boolean isHeld) {
        home.crash();
        story.passRenewing(seconds + 1, peer, "x");
        story.pass(LEASE + 3);

        assertThat(story.shows(peer, "x")).isEqualTo(isHeld);
        assertThat(expiry(peer).heldHere().contains(key("x"))).isEqualTo(isHeld);
        assertThat(expiry(peer).protection().active()).isFalse();
        story.pass(HELD - LEASE - seconds);
        assertThat(story.shows(peer, "x")).isFalse();
    }

    @Test
    void a_former_home_that_stops_after_the_lease_has_ended_does_not_extend_the_hold() {
        story.renew(peer, "x");
        story.pass(2);
        story.cutOff(home);
        story.passRenewing(31, peer, "x");
        assertThat(story.home(peer, "x")).isEqualTo("n1");
        story.pass(LEASE + 200);
        story.network.heal();
        story.pass(15);
        assertThat(story.shows(peer, "x")).isTrue();

        home.crash();
        story.pass(HELD - 210);

        assertThat(story.shows(peer, "x")).isFalse();
    }

    @Test
    void a_node_without_a_list_that_cannot_call_its_peers_ends_the_hold_with_them() {
        Story three = Story.of(3, SimSettings.PRODUCTION);
        Machine late = three.machine(2);
        three.register(three.machine(0), up("x"));
        three.pass(2);
        three.machine(0).crash();
        three.pass(300);
        late.crash();
        three.network.failCalls(late, three.machine(1), CallFault.DROPPED_BY_FIREWALL);
        late.start(three.cluster);
        three.pass(HELD - 310);
        assertThat(three.shows(late, "x")).isTrue();

        three.pass(15);

        assertThat(three.shownNowhere("x")).isTrue();
    }

    @Test
    void a_former_home_in_an_outdated_last_list_does_not_revive_a_hidden_instance() {
        Machine third = story.add("n2", "n2");
        third.start(story.cluster);
        story.pass(5);
        restart(third);
        home.crash();
        story.passRenewing(60, peer, "x");
        assertThat(story.home(third, "x")).isEqualTo("n1");
        peer.crash();
        story.pass(HELD + 10);

        home.start(story.cluster);
        story.pass(5);

        passUnlisted(10);
    }

    @Test
    void instances_from_a_stopped_home_count_for_self_preservation_and_are_released_with_their_namespace() {
        String[] moved = {"m1", "m2", "m3", "m4", "m5"};
        Stream.of(moved).forEach(id -> story.register(home, up(id)));
        story.pass(2);
        home.crash();
        story.passRenewing(30, peer, moved);
        story.register(peer, up("own"));
        story.pass(LEASE + 3);
        assertThat(expiry(peer).heldHere()).hasSize(6);
        story.cancel(peer, "own");
        story.pass(60);
        assertThat(expiry(peer).heldHere()).hasSize(5);

        expiry(peer).releaseProtection(Namespace.PUBLIC);
        story.pass(1);

        assertThat(moved).allMatch(story::shownNowhere);
    }

    @ParameterizedTest
    @ValueSource(strings = {"restart", "restart of all"})
    void a_release_at_one_node_applies_at_all_and_survives_restarts(String how) {
        stop(how);
        story.pass(20);
        expiry(home).releaseSilentHomes();
        story.pass(LEASE);
        assertThat(story.heldForStoppedHome("x"))
                .as("nothing was held at the release")
                .isTrue();

        expiry(home).releaseSilentHomes();
        story.pass(4);
        passUnlisted(1);
        restart(peer);
        passUnlisted(10);
        restart(home, peer);
        passUnlisted(20);
    }

    @Test
    void a_node_that_saves_during_its_start_keeps_a_released_instance_hidden() {
        home.crash();
        story.pass(2 * LEASE);
        expiry(peer).releaseSilentHomes();
        story.pass(2);

        restart(peer);

        LastList list = peer.replica().lastList();
        assertThat(list.takeAll())
                .extracting(list::saved)
                .extracting(SavedKey::isListed)
                .containsExactly(false);
    }

    @Test
    void the_end_of_a_start_saves_that_an_instance_has_stayed_hidden() {
        peer.crash();
        restart(home);
        story.pass(2 * LEASE);
        expiry(home).releaseSilentHomes();
        peer.start(story.cluster);
        LastList list = peer.replica().lastList();
        assertThat(list.takeAll())
                .extracting(list::saved)
                .extracting(SavedKey::isListed)
                .containsExactly(true);
        story.pass(0.1);

        list.settle(Set.of());

        assertThat(list.takeChanges().orElseThrow().keys())
                .extracting(list::saved)
                .extracting(SavedKey::isListed)
                .containsExactly(false);
    }

    @Test
    void a_returning_node_gives_no_stay_to_instances_that_its_peer_had_hidden() {
        story.cutOff(home);
        story.passRenewing(HELD + 70, home, "x");
        restart(home);
        story.network.heal();

        for (int step = 0; step < 400; step++) {
            story.pass(0.05);
            for (Machine machine : story.machines()) {
                assertThat(expiry(machine).protection().silentHomes()).hasSize(story.shows(machine, "x") ? 1 : 0);
            }
        }
        assertThat(story.machines()).allMatch(machine -> expiry(machine).isOnlyRemembered(key("x")));
    }

    @Test
    void released_instances_of_a_returning_node_stay_hidden_until_they_renew() {
        story.cutOff(home);
        story.passRenewing(2 * LEASE, home, "x");
        expiry(peer).releaseSilentHomes();
        story.pass(2);
        restart(home);
        story.network.heal();
        passUnlisted(30);

        assertThat(story.renew(home, "x", Story.START)).isEqualTo(RequestOutcome.DONE);
        story.pass(1);
        assertThat(status()).isEqualTo(OUT_OF_SERVICE);
    }
}
