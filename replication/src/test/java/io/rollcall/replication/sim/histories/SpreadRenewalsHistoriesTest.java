package io.rollcall.replication.sim.histories;

import static io.rollcall.replication.InstanceFixtures.up;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.LeaseTerms;
import io.rollcall.replication.replica.request.RequestOutcome;
import io.rollcall.replication.sim.SimSettings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Splits in which a client reaches both sides. A digit names the node that gets a renewal; node 0 is the first home. */
class SpreadRenewalsHistoriesTest {
    private static final int INTERVAL = 30;
    private static final int HELD = (int) SimSettings.SILENT_HOME.toSeconds();

    private final Story story = Story.of(3, SimSettings.SILENT_HOMES);

    private void register(int interval) {
        story.register(story.machine(0), up("k").withLease(new LeaseTerms(interval, 3 * interval)));
        story.pass(2);
    }

    /** Requires at every moment that all nodes list the instance. */
    private void renewAt(String nodes, int interval) {
        for (int node : nodes.chars().toArray()) {
            assertThat(story.renew(story.machine(node - '0'), "k")).isEqualTo(RequestOutcome.DONE);
            passListed(interval);
        }
    }

    private void passListed(int seconds) {
        for (int step = 0; step < 20 * seconds; step++) {
            story.pass(0.05);
            assertThat(story.shownEverywhere("k")).isTrue();
        }
    }

    @ParameterizedTest(name = "{0} before, node {1} is cut off, {2} meanwhile")
    @CsvSource({
        "01, 0, 1012120",
        "01, 0, 11110111101111",
        "1, 0, 2000020",
        "12, 0, 1111111111111111111100000",
        "2010, 2, 0122221",
        "2010, 2, 2010101012"
    })
    void an_instance_that_renews_at_both_sides_stays_listed(String before, int cutOff, String meanwhile) {
        register(5);
        renewAt(before, 5);
        story.cutOff(story.machine(cutOff));
        renewAt(meanwhile, 5);
        story.network.heal();

        renewAt("012012", 5);
        story.allAgree();
    }

    @ParameterizedTest(name = "the first home has crashed: {0}")
    @ValueSource(booleans = {false, true})
    void a_new_home_keeps_an_instance_although_only_the_first_home_knew_its_route(boolean hasCrashed) {
        register(5);
        renewAt("1020", 5);
        story.cutOff(story.machine(2));
        if (hasCrashed) {
            story.machine(0).crash();
            renewAt("1", 5);
        } else {
            story.register(story.machine(1), up("k").withLease(new LeaseTerms(5, 15)));
        }

        renewAt("22222", 5);
    }

    @Test
    void a_new_home_keeps_the_routes_of_the_first_home_when_that_has_restarted_and_forwards_a_renewal() {
        register(5);
        renewAt("1020", 5);
        story.cutOff(story.machine(2));
        story.machine(0).crash();
        renewAt("1", 5);
        story.machine(0).start(story.cluster);
        story.passRenewing(10, story.machine(1), "k");
        renewAt("0", 5);

        renewAt("22222", 5);
    }

    @ParameterizedTest(name = "the client registers again: {0}")
    @ValueSource(booleans = {false, true})
    void a_home_that_restarts_during_a_split_keeps_an_instance_whose_routes_it_has_forgotten(boolean registers) {
        register(5);
        renewAt("1020", 5);
        story.cutOff(story.machine(2));
        renewAt("00", 5);
        story.machine(0).crash();
        story.machine(0).start(story.cluster);
        story.pass(3);
        if (registers) {
            register(5);
        }

        renewAt("0000000022222", 5);
    }

    @Test
    void the_end_of_a_split_leaves_time_for_the_next_renewal() {
        register(INTERVAL);
        renewAt("10", INTERVAL);
        story.cutOff(story.machine(0));
        renewAt("1000", INTERVAL);
        renewAt("0", 1);
        story.network.heal();
        passListed(INTERVAL - 1);

        renewAt("012", INTERVAL);
        story.allAgree();
    }

    @Test
    void a_dead_instance_goes_when_the_time_for_a_silent_node_is_over() {
        register(5);
        renewAt("10", 5);
        story.machine(1).goDark();
        story.pass(HELD - 2);
        assertThat(story.shows(story.machine(0), "k")).isTrue();

        story.pass(5);
        assertThat(story.shows(story.machine(0), "k")).isFalse();
    }

    @Test
    void a_dead_instance_goes_soon_after_the_split() {
        register(5);
        renewAt("10", 5);
        story.cutOff(story.machine(0));
        passListed(60);
        story.network.heal();

        story.pass(25);
        assertThat(story.shownNowhere("k")).isTrue();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({"never used the silent node, 1010", "used it long ago, 2000000000000000000000000000000000"})
    void a_dead_instance_goes_after_its_lease(String because, String before) {
        register(5);
        renewAt(before, 5);
        story.machine(2).goDark();

        story.pass(12);
        assertThat(story.shows(story.machine(0), "k")).isFalse();
    }

    @Test
    void an_instance_that_has_moved_away_from_a_silent_node_goes_after_its_lease() {
        register(5);
        story.machine(0).goDark();
        story.pass(5);
        renewAt("11111111", 5);

        story.pass(12);
        assertThat(story.shows(story.machine(1), "k")).isFalse();
    }
}
