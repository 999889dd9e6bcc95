package io.rollcall.replication.sim.histories;

import static io.rollcall.client.model.InstanceStatus.OUT_OF_SERVICE;
import static io.rollcall.client.model.InstanceStatus.UP;
import static io.rollcall.replication.InstanceFixtures.key;
import static io.rollcall.replication.InstanceFixtures.up;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.Destination;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.replication.record.HoldReason;
import io.rollcall.replication.replica.request.RequestOutcome;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.replication.replica.state.ReplicationCounter;
import io.rollcall.replication.replica.state.RequestOrigin;
import io.rollcall.replication.replica.values.OperatorValue;
import io.rollcall.replication.replica.values.ValueEdit;
import io.rollcall.replication.sim.CallFault;
import io.rollcall.replication.sim.Disk;
import io.rollcall.replication.sim.Machine;
import io.rollcall.replication.wire.PeerRequest;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Two nodes with last lists. A node without a peer answers reads 10 s after its start. */
class RestartHistoriesTest {
    private static final int ALONE_SECONDS = 11;
    private static final int MINUTE = 60;

    private final Story story = Story.withDisks(2);
    private final Machine a = story.machine(0);
    private final Machine b = story.machine(1);

    private void crash(Machine... machines) {
        story.pass(2);
        Stream.of(machines).forEach(Machine::crash);
    }

    private void start(double thenSeconds, Machine... machines) {
        Stream.of(machines).forEach(machine -> machine.start(story.cluster));
        story.pass(thenSeconds);
    }

    private void registerDrained(Machine at, Instance instance) {
        story.register(at, instance);
        at.replica().setOverride(instance.key(), OUT_OF_SERVICE, RequestOrigin.CLIENT);
    }

    private static Instance longLease(String id) {
        return up(id, 30, 10_000);
    }

    private static LiveInstance shown(Machine at, String id) {
        return Objects.requireNonNull(at.replica().get(key(id)), () -> at + " does not list " + id);
    }

    @Test
    void two_rolling_restarts_label_nothing_and_copy_no_whole_registry() {
        story.register(a, longLease("x"));

        for (Machine next : List.of(a, b, a, b)) {
            crash(next);
            start(20, next);

            assertThat(List.of(shown(a, "x"), shown(b, "x"))).noneMatch(LiveInstance::isRemembered);
            assertThat(story.count(next, ReplicationCounter.FULL_SYNC)).isZero();
        }
    }

    @Test
    void a_node_that_returns_late_does_not_extend_the_stay_but_lets_its_client_keep_the_drain() {
        registerDrained(a, up("x"));
        crash(a, b);
        start(ALONE_SECONDS + 60, b);

        start(25, a);
        assertThat(story.shownEverywhere("x")).isTrue();
        assertThat(story.heldForStoppedHome("x")).isFalse();
        story.pass(10);
        assertThat(story.heldForStoppedHome("x")).isTrue();

        assertThat(story.renew(a, "x", Story.START)).isEqualTo(RequestOutcome.DONE);
        story.pass(1);
        assertThat(shown(b, "x").status()).isEqualTo(OUT_OF_SERVICE);
    }

    @Test
    void a_node_that_returns_after_the_stay_lists_an_instance_that_renews_at_its_peer() {
        story.register(a, up("x"));
        crash(a);
        story.passRenewing(MINUTE, b, "x");
        crash(b);
        start(ALONE_SECONDS, a);
        for (int renewal = 0; renewal < 4; renewal++) {
            story.renew(a, "x", Story.START);
            story.pass(30);
        }

        start(0, b);

        for (int step = 0; step < 2_000; step++) {
            story.pass(0.01);
            assertThat(story.shows(b, "x") || !b.replica().isSynced()).isTrue();
        }
        assertThat(story.home(b, "x")).isEqualTo("n0");
    }

    @Test
    void a_hidden_instance_stays_hidden_through_a_restart() {
        story.register(a, up("dead"));
        story.register(a, longLease("long"));
        crash(a);
        story.pass(10 * MINUTE + 10);
        crash(b);

        start(ALONE_SECONDS, b);

        assertThat(story.shows(b, "dead")).isFalse();
        assertThat(story.shows(b, "long")).isTrue();
    }

    @Test
    void a_last_list_wins_against_a_peer_that_was_cut_off_from_the_home() {
        story.register(a, up("x"));
        story.pass(2);
        story.cutOff(b);
        story.passRenewing(11 * MINUTE, a, "x");
        assertThat(story.shows(b, "x")).isFalse();
        crash(a);
        story.network.heal();

        start(5, a);

        assertThat(story.shownEverywhere("x")).isTrue();
    }

    @Test
    void all_nodes_list_a_running_instance_whose_takeover_loses_against_a_restarted_home() {
        Story three = Story.withDisks(3);
        Machine cutOff = three.machine(0);
        Machine home = three.machine(1);
        three.register(home, up("x"));
        three.pass(2);
        three.cutOff(cutOff);
        three.register(home, "x", Story.START, "later");
        three.pass(2);
        home.crash();
        home.start(three.cluster);
        three.passRenewing(2 * MINUTE + 1, cutOff, "x");

        three.network.heal();
        three.pass(10);

        assertThat(three.shownEverywhere("x")).isTrue();
    }

    @ParameterizedTest(name = "the list is imported: {0}")
    @ValueSource(booleans = {false, true})
    void a_drained_client_keeps_its_drain_when_it_returns_from_beyond_a_partition(boolean isImported) {
        registerDrained(a, up("x"));
        crash(a);
        if (isImported) {
            a.disk().orElseThrow().suffer(Disk.Fault.TOO_LARGE, b.disk().orElseThrow());
        }
        story.cutOff(a);
        start(0, a);
        story.passRenewing(12 * MINUTE, b, "x");

        assertThat(story.renew(a, "x", Story.START)).isEqualTo(RequestOutcome.DONE);

        assertThat(shown(a, "x").status()).isEqualTo(OUT_OF_SERVICE);
    }

    @Test
    void a_drained_client_without_a_timestamp_must_register_after_its_second_renewal() {
        registerDrained(a, up("x"));
        crash(a, b);
        story.pass(2 * MINUTE);
        start(3, a, b);

        assertThat(List.of(story.renew(a, "x"), story.renew(a, "x")))
                .containsExactly(RequestOutcome.DONE, RequestOutcome.NOT_FOUND);
        story.pass(1);
        story.register(b, up("x"));

        assertThat(shown(b, "x").status()).isEqualTo(OUT_OF_SERVICE);
    }

    @ParameterizedTest
    @CsvSource({"false, UP", "true, OUT_OF_SERVICE"})
    void a_registration_during_the_start_is_a_new_process_only_if_no_peer_ran(boolean peerRuns, InstanceStatus status) {
        registerDrained(a, up("x"));
        crash(a);
        if (peerRuns) {
            story.passRenewing(2 * MINUTE, b, "x");
        } else {
            crash(b);
            story.pass(2 * MINUTE);
        }

        a.start(story.cluster);
        story.register(a, up("x"));
        story.pass(ALONE_SECONDS);

        assertThat(shown(a, "x").status()).isEqualTo(status);
    }

    @ParameterizedTest(name = "by Eureka's route: {0}")
    @ValueSource(booleans = {false, true})
    void a_drain_and_a_weight_that_are_repeated_at_an_outdated_node_win_against_their_earlier_removal(
            boolean asAtEureka) {
        ValueEdit weight = new ValueEdit(Map.of(Destination.OPERATOR_WEIGHT, "5"), Set.of(), false);
        registerDrained(a, longLease("x"));
        a.replica().editValues(key("x"), weight);
        crash(b);
        a.replica().clearOverride(key("x"), RequestOrigin.CLIENT);
        a.replica().editValues(key("x"), weight.removing(Set.of(Destination.OPERATOR_WEIGHT)));
        crash(a);
        start(ALONE_SECONDS, b);

        if (asAtEureka) {
            b.replica().setStatus(key("x"), OUT_OF_SERVICE, OptionalLong.empty(), RequestOrigin.CLIENT);
        } else {
            b.replica().setOverride(key("x"), OUT_OF_SERVICE, RequestOrigin.CLIENT);
        }
        b.replica().editValues(key("x"), weight);
        start(5, a);

        assertThat(shown(a, "x").status()).isEqualTo(OUT_OF_SERVICE);
        assertThat(a.replica().values(key("x"))).extracting(OperatorValue::text).containsExactly("5");
    }

    @Test
    void a_drained_client_has_a_whole_stay_to_return_after_the_last_node_has() {
        registerDrained(a, up("x"));
        crash(a, b);
        start(12 * MINUTE, a);
        start(MINUTE, b);

        assertThat(story.renew(b, "x", Story.START)).isEqualTo(RequestOutcome.DONE);

        assertThat(shown(b, "x").status()).isEqualTo(OUT_OF_SERVICE);
    }

    @Test
    void an_imported_instance_replaces_an_older_one_that_a_peer_remembers() {
        story.register(a, "x", Story.START, "old");
        crash(b);
        story.register(a, "x", Story.START + 1, "new");
        crash(a);
        a.disk().orElseThrow().suffer(Disk.Fault.TOO_LARGE, b.disk().orElseThrow());
        start(ALONE_SECONDS, b);

        start(5, a);

        assertThat(story.said(b, "x")).isEqualTo("new");
    }

    @Test
    void an_older_registration_replaces_a_remembered_instance() {
        story.register(a, "x", Story.START, "saved");
        crash(a, b);
        start(3, a, b);

        story.register(b, "x", Story.START - 1_000, "after the reboot");
        story.pass(1);

        assertThat(story.said(a, "x")).isEqualTo("after the reboot");
    }

    @Test
    void a_list_revives_nothing_after_a_peer_has_retired_its_writer() {
        registerDrained(a, longLease("x"));
        story.register(a, up("cancelled"));
        crash(a);
        story.register(b, longLease("x"));
        b.replica().clearOverride(key("x"), RequestOrigin.CLIENT);
        story.cancel(b, "cancelled");
        story.pass(46 * MINUTE);
        assertThat(story.count(b, ReplicationCounter.RETIRED)).isOne();
        story.network.failCalls(a, b, CallFault.DROPPED_BY_FIREWALL);

        start(MINUTE, a);
        story.network.heal();
        story.pass(10);

        assertThat(story.shownNowhere("cancelled")).isTrue();
        assertThat(List.of(shown(a, "x").status(), shown(b, "x").status())).containsOnly(UP);
    }

    @Test
    void a_drain_that_only_one_node_has_saved_survives_that_node_s_absence_of_55_minutes() {
        story.register(b, longLease("x"));
        crash(b);
        a.replica().setOverride(key("x"), OUT_OF_SERVICE, RequestOrigin.CLIENT);
        crash(a);
        start(55 * MINUTE, b);

        start(5, a);

        assertThat(List.of(shown(a, "x").status(), shown(b, "x").status())).containsOnly(OUT_OF_SERVICE);
    }

    @ParameterizedTest(name = "the write is a hold: {0}")
    @ValueSource(booleans = {true, false})
    void a_pushed_write_does_not_bring_a_remembered_instance_without_its_stay(boolean isHold) {
        crash(a, b);
        start(ALONE_SECONDS, a);
        story.register(a, up("x"));
        crash(a);
        start(ALONE_SECONDS, a);
        HandNetwork.Hold allButPushes = story.network.hold(letter -> letter.kind() != PeerRequest.Kind.BATCH);
        start(MINUTE, b);

        if (isHold) {
            a.replica().holds().found(Map.of(key("x"), HoldReason.CRASHED), Set.of());
        } else {
            a.replica().putMetadata(key("x"), Map.of("owner", "anna"), RequestOrigin.CLIENT);
        }
        story.pass(2);
        assertThat(story.shows(b, "x")).isFalse();

        allButPushes.lose();
        story.pass(5);
        assertThat(shown(b, "x").isRemembered()).isTrue();
        story.allAgree();
    }

    @Test
    void a_node_that_restarts_every_ten_minutes_collects_its_tombstones() {
        story.register(a, up("x"));
        story.cancel(a, "x");
        crash(b);

        for (int run = 0; run < 7; run++) {
            crash(a);
            start(10 * MINUTE, a);
        }

        assertThat(a.replica().records()).isEmpty();
    }
}
