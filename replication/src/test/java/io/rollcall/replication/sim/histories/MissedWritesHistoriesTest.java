package io.rollcall.replication.sim.histories;

import static io.rollcall.client.model.InstanceStatus.OUT_OF_SERVICE;
import static io.rollcall.client.model.InstanceStatus.UP;
import static io.rollcall.replication.InstanceFixtures.key;
import static io.rollcall.replication.InstanceFixtures.up;
import static io.rollcall.replication.replica.state.RequestOrigin.CLIENT;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.Destination;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.replication.replica.state.GrowthLimits;
import io.rollcall.replication.replica.state.RegistryFullException;
import io.rollcall.replication.replica.state.RequestOrigin;
import io.rollcall.replication.replica.values.OperatorValue;
import io.rollcall.replication.replica.values.ValueEdit;
import io.rollcall.replication.sim.Machine;
import io.rollcall.replication.wire.PeerRequest;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Node b acknowledges a write while it lacks an earlier write of node a. The later write must win at both. */
class MissedWritesHistoriesTest {
    private static final InstanceKey X = key("x");
    private static final String WEIGHT = Destination.OPERATOR_WEIGHT;

    private final Story story = Story.withDisks(2);
    private final Machine a = story.machine(0);
    private final Machine b = story.machine(1);

    /** Why b lacks the write. */
    enum Lag {
        /** Nothing shows b that it is behind. */
        SLOW_LINK,
        PARTITION,
        /** Node b hears its peer, but has not copied its records yet. */
        FIRST_SYNC,
        OUTDATED_LIST
    }

    MissedWritesHistoriesTest() {
        register(a, 0);
    }

    private void register(Machine at, int process) {
        story.register(at, up("x").withLastDirtyTimestamp(Story.START + process));
    }

    private static void drain(Machine at) {
        at.replica().setOverride(X, OUT_OF_SERVICE, CLIENT);
    }

    private static void set(Machine at, String name, String text) {
        at.replica().editValues(X, new ValueEdit(Map.of(name, text), Set.of(), false));
    }

    private void play(Lag lag, Runnable missed, Runnable later) {
        story.pass(2);
        switch (lag) {
            case SLOW_LINK -> story.network.way(Duration.ofMillis(500));
            case PARTITION -> story.cutOff(b);
            case FIRST_SYNC, OUTDATED_LIST -> b.crash();
        }
        missed.run();
        story.pass(lag == Lag.SLOW_LINK ? 0.1 : 15);
        HandNetwork.Hold toB = story.network.hold(letter -> lag == Lag.FIRST_SYNC
                && (letter.kind() == PeerRequest.Kind.PULL || (letter.is(a, b) && letter.names("x"))));
        if (lag == Lag.OUTDATED_LIST) {
            a.crash();
        }
        if (b.life() == null) {
            b.start(story.cluster);
            story.pass(lag == Lag.FIRST_SYNC ? 2 : 11);
        }
        later.run();
        toB.deliver();
        story.network.heal();
        if (a.life() == null) {
            a.start(story.cluster);
        }
        story.pass(10);
        story.allAgree();
    }

    private void assertEverywhere(InstanceStatus status, String... values) {
        for (Machine each : story.machines()) {
            assertThat(Objects.requireNonNull(each.replica().own(X)).status()).isEqualTo(status);
            assertThat(each.replica().values(X)).map(OperatorValue::text).containsExactly(values);
        }
    }

    @ParameterizedTest
    @EnumSource
    void an_undrain_ends_a_missed_drain(Lag lag) {
        play(lag, () -> drain(a), () -> b.replica().clearOverride(X, CLIENT));

        assertEverywhere(UP);
    }

    @ParameterizedTest
    @EnumSource
    void eurekas_request_for_up_ends_a_missed_drain(Lag lag) {
        play(lag, () -> drain(a), () -> b.replica().setStatus(X, UP, OptionalLong.empty(), CLIENT));

        assertEverywhere(UP);
    }

    @ParameterizedTest
    @EnumSource
    void a_repeated_drain_wins_against_a_missed_undrain(Lag lag) {
        drain(a);
        play(lag, () -> a.replica().clearOverride(X, CLIENT), () -> drain(b));

        assertEverywhere(OUT_OF_SERVICE);
    }

    @ParameterizedTest
    @EnumSource
    void a_repeated_weight_wins_against_a_missed_one(Lag lag) {
        set(a, WEIGHT, "2");
        play(lag, () -> set(a, WEIGHT, "0"), () -> set(b, WEIGHT, "2"));

        assertEverywhere(UP, "2");
    }

    @ParameterizedTest
    @EnumSource
    void a_removal_ends_only_the_missed_values_that_it_names(Lag lag) {
        set(a, WEIGHT, "2");
        play(
                lag,
                () -> Map.of(WEIGHT, "0", "canary", "true", "team", "blue").forEach((name, text) -> set(a, name, text)),
                () -> b.replica().editValues(X, new ValueEdit(Map.of(), Set.of(WEIGHT, "canary"), false)));

        assertEverywhere(UP, "blue");
        story.renew(a, "x", Story.START);
        story.passRenewing(20 * 60, a, "x");
        assertEverywhere(UP, "blue");
    }

    @ParameterizedTest
    @EnumSource
    void a_cancel_removes_a_missed_registration(Lag lag) {
        drain(a);
        play(lag, () -> register(a, 1), () -> story.cancel(b, "x"));

        assertThat(story.shownNowhere("x")).isTrue();
    }

    @ParameterizedTest
    @EnumSource
    void a_registration_wins_against_a_missed_cancel(Lag lag) {
        play(lag, () -> story.cancel(a, "x"), () -> register(b, 1));

        assertEverywhere(UP);
    }

    @ParameterizedTest
    @EnumSource
    void a_registration_at_a_node_with_a_slow_clock_wins_against_a_missed_cancel(Lag lag) {
        play(lag, () -> story.cancel(a, "x"), () -> {
            long clientClock = b.millis();
            b.setWallAhead(Duration.ofMinutes(-1));
            story.register(b, up("x").withLastDirtyTimestamp(clientClock));
        });

        assertEverywhere(UP);
    }

    @ParameterizedTest
    @EnumSource(names = "SLOW_LINK", mode = EnumSource.Mode.EXCLUDE)
    void an_unchanged_registration_at_its_home_wins_against_a_missed_cancel(Lag lag) {
        register(b, 1);
        play(lag, () -> story.cancel(a, "x"), () -> register(b, 1));

        assertEverywhere(UP);
    }

    @ParameterizedTest
    @EnumSource(names = "SLOW_LINK", mode = EnumSource.Mode.EXCLUDE)
    void a_cancel_removes_an_instance_that_its_node_has_never_seen(Lag lag) {
        play(lag, () -> story.register(a, up("new")), () -> story.cancel(b, "new"));

        assertThat(story.shownNowhere("new")).isTrue();
    }

    @Test
    void the_cancel_of_an_id_that_could_not_register_writes_nothing() {
        story.cutOff(b);
        story.pass(15);
        for (String id : Set.of("x".repeat(256), "a/b", "a\nb", "rollcall.value:1")) {
            story.cancel(b, id);
        }
        b.replica().limitBy(new GrowthLimits() {
            @Override
            public void admit(InstanceKey key, long bytes, boolean isNew, RequestOrigin origin) {
                throw new RegistryFullException(RegistryFullException.Limit.HEAP, "full");
            }
        });
        story.cancel(b, "new");

        assertThat(b.replica().peering().lastSeq()).isZero();
    }

    private void setAllAtA() {
        drain(a);
        set(a, WEIGHT, "0");
        a.replica().editValues(X, new ValueEdit(Map.of("nacos", "lingers"), Set.of(), true));
    }

    @ParameterizedTest
    @EnumSource
    void a_cancel_ends_a_missed_drain_and_weight_for_the_next_process(Lag lag) {
        play(lag, this::setAllAtA, () -> story.cancel(b, "x"));
        register(a, 1);
        story.pass(3);

        assertEverywhere(UP, "lingers");
    }

    @ParameterizedTest
    @EnumSource(names = "SLOW_LINK", mode = EnumSource.Mode.EXCLUDE)
    void a_cancel_also_ends_them_if_the_next_process_registers_before_the_nodes_meet(Lag lag) {
        play(lag, this::setAllAtA, () -> {
            story.cancel(b, "x");
            register(b, 1);
            set(b, "team", "green");
        });

        assertEverywhere(UP, "lingers", "green");
    }

    @Test
    void a_nacos_value_stays_until_the_registration_from_beyond_a_partition_has_arrived() {
        setAllAtA();
        story.cancel(a, "x");
        story.pass(2);
        story.cutOff(b);
        register(b, 1);
        story.passRenewing(90, b, "x");
        HandNetwork.Hold records = story.network.hold(letter -> letter.kind() != PeerRequest.Kind.BATCH);
        story.network.heal();
        story.pass(8);
        assertThat(story.shows(a, "x")).isFalse();

        records.deliver();
        story.pass(15);

        assertEverywhere(UP, "lingers");
    }
}
