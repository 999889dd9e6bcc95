package io.rollcall.replication.sim.histories;

import static io.rollcall.replication.InstanceFixtures.up;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.settings.Settings;
import io.rollcall.replication.replica.request.RequestOutcome;
import io.rollcall.replication.sim.Machine;
import io.rollcall.replication.sim.SimSettings;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** An instance with a lease that outlasts tombstones and orphans, and that does not renew. */
class LongLeaseHistoriesTest {
    private static final int LEASE = 900;
    private static final int TOMBSTONE = (int) SimSettings.TOMBSTONE_TTL.toSeconds();

    private final Story story = Story.of(
            3,
            new SimSettings(
                    Settings.with(SimSettings.SHORT_AGES.replica(), "longestLease", Duration.ofDays(1)),
                    SimSettings.SHORT_AGES.replicator()));
    private final Machine home = story.machine(0);
    private final Machine second = story.machine(1);
    private final Machine third = story.machine(2);

    private void register() {
        story.register(home, up("stork", LEASE, LEASE));
        story.pass(2);
    }

    private void restart(Machine machine) {
        machine.crash();
        machine.start(story.cluster);
        story.pass(20);
    }

    private void assertListedFor(int seconds) {
        for (int passed = 0; passed < seconds; passed += 10) {
            story.pass(10);
            assertThat(story.shownEverywhere("stork")).as("after %d s", passed).isTrue();
        }
    }

    @Test
    void it_lasts_its_lease_when_its_home_dies() {
        register();
        home.crash();

        assertListedFor(LEASE - 10);

        story.pass(20);
        assertThat(story.shownNowhere("stork")).isTrue();
    }

    @Test
    void restarts_of_all_nodes_neither_end_nor_extend_its_lease() {
        register();
        story.machines().forEach(this::restart);
        assertListedFor(660);
        story.machines().forEach(this::restart);

        assertListedFor(LEASE - 660 - 6 * 20 - 10);

        story.pass(20);
        assertThat(story.shownNowhere("stork")).isTrue();
        story.allAgree();
    }

    @Test
    void a_home_that_missed_the_cancel_does_not_bring_it_back() {
        register();
        story.cutOff(home);
        story.cancel(second, "stork");
        story.pass(3 * TOMBSTONE);

        story.network.heal();

        assertStaysGone();
    }

    @Test
    void a_take_over_does_not_bring_it_back_after_all_nodes_that_knew_the_lease_have_restarted() {
        register();
        story.cutOff(third);
        story.pass(10);
        assertThat(story.renew(third, "stork")).isEqualTo(RequestOutcome.DONE);
        story.cancel(home, "stork");
        story.pass(2);
        restart(home);
        restart(second);
        story.pass(3 * TOMBSTONE);

        story.network.heal();

        assertStaysGone();
    }

    @Test
    void a_home_that_missed_the_cancel_does_not_bring_it_back_after_the_tombstone_is_gone() {
        register();
        story.cutOff(home);
        // The cancel of a short lease has a short tombstone.
        story.register(second, "stork", Story.START + 1, "short");
        story.cancel(second, "stork");
        story.pass(2 * TOMBSTONE);
        assertThat(second.replica().records()).isEmpty();

        story.network.heal();

        assertStaysGone();
    }

    private void assertStaysGone() {
        for (int tenths = 0; tenths < 300; tenths++) {
            story.pass(0.1);
            assertThat(story.shows(second, "stork")).isFalse();
        }
        assertThat(story.shownNowhere("stork")).isTrue();
        story.allAgree();
    }
}
