package io.rollcall.replication.sim.histories;

import static io.rollcall.replication.InstanceFixtures.key;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.InstanceStatus;
import io.rollcall.replication.replica.request.RequestOutcome;
import io.rollcall.replication.replica.state.ReplicationCounter;
import io.rollcall.replication.sim.Machine;
import io.rollcall.replication.sim.SimSettings;
import io.rollcall.replication.wire.PeerRequest.Kind;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Keys whose entry moves to another store, nodes that learn this late, and the notes of such keys. */
class PersistentKeysHistoriesTest {
    private static void isSuperseded(Story story, String id) {
        assertThat(story.shownNowhere(id)).isTrue();
        for (Machine machine : story.machines()) {
            assertThat(machine.replica().records())
                    .noneMatch(record -> record.isLive() && record.key().equals(key(id)));
            assertThat(story.count(machine, ReplicationCounter.REFUTED)).isZero();
        }
        story.allAgree();
    }

    private static void isNotedEverywhere(Story story, String id, @Nullable InstanceStatus status) {
        for (Machine machine : story.machines()) {
            assertThat(machine.replica().entryKeys().noted(key(id))).isEqualTo(status);
        }
    }

    private static long superseded(Story story) {
        return story.machines().stream()
                .filter(machine -> machine.life() != null)
                .mapToLong(machine -> story.count(machine, ReplicationCounter.SUPERSEDED))
                .sum();
    }

    @Test
    void a_registration_at_a_node_that_learns_late_ends_everywhere_without_refutation() {
        Story story = Story.of(3);
        Machine late = story.machine(2);
        story.register(late, "k", Story.START, "before");
        story.pass(1);
        assertThat(story.shownEverywhere("k")).isTrue();
        story.machine(0).keep(key("k"));
        story.machine(1).keep(key("k"));
        story.pass(1);
        isSuperseded(story, "k");

        // The node that does not know this yet answers 404 to the client, which then registers again.
        assertThat(story.renew(late, "k")).isEqualTo(RequestOutcome.NOT_FOUND);
        assertThat(story.register(late, "k", Story.START, "again")).isEqualTo(RequestOutcome.DONE);
        assertThat(story.shows(late, "k")).isTrue();
        story.pass(1);
        isSuperseded(story, "k");
        assertThat(superseded(story)).isGreaterThanOrEqualTo(2);

        story.register(late, "k", Story.START, "and again");
        late.keep(key("k"));
        story.pass(60);
        isSuperseded(story, "k");
        long all = superseded(story);
        story.pass(600);
        assertThat(superseded(story)).as("it comes to rest").isEqualTo(all);
    }

    @Test
    void an_isolated_home_gives_up_a_renewing_instance_once_it_learns_of_the_entry() {
        Story story = Story.of(3);
        Machine cut = story.machine(2);
        story.register(cut, "k", Story.START, "hello");
        story.pass(1);
        story.cutOff(cut);
        story.machine(0).keep(key("k"));
        story.machine(1).keep(key("k"));
        story.passRenewing(120, cut, "k");
        assertThat(story.shows(cut, "k")).isTrue();

        story.network.heal();
        story.pass(15);
        isSuperseded(story, "k");
    }

    @Test
    void a_take_over_that_crosses_it_is_no_newer() {
        Story story = Story.of(3);
        Machine home = story.machine(0);
        Machine taking = story.machine(1);
        Machine knowing = story.machine(2);
        story.register(home, "k", Story.START, "hello");
        story.pass(1);
        home.crash();
        story.pass(8);
        HandNetwork.Hold tombstone =
                story.network.hold(letter -> letter.is(knowing, taking, Kind.BATCH) && letter.names("k"));
        knowing.keep(key("k"));
        assertThat(story.renew(taking, "k")).isEqualTo(RequestOutcome.DONE);
        assertThat(story.count(taking, ReplicationCounter.TAKEOVER_DEAD)).isOne();
        story.pass(0.5);
        assertThat(story.shows(knowing, "k")).isFalse();
        tombstone.deliver();
        story.pass(5);

        assertThat(superseded(story)).isOne();
        home.start(story.cluster);
        story.pass(20);
        isSuperseded(story, "k");
    }

    @Test
    void a_note_reaches_all_nodes_and_stays_as_long_as_its_entry() {
        int orphaned = (int) SimSettings.ORPHAN_TTL.toSeconds() + 60;
        Story story = Story.of(3);
        story.machines().forEach(machine -> machine.keep(key("k")));
        story.machine(1).replica().entryKeys().note(key("k"), InstanceStatus.DOWN);
        story.pass(1);
        isNotedEverywhere(story, "k", InstanceStatus.DOWN);

        story.pass(orphaned);
        isNotedEverywhere(story, "k", InstanceStatus.DOWN);
        story.machine(2).crash();
        story.pass(5);
        story.machine(2).start(story.cluster);
        story.pass(20);
        isNotedEverywhere(story, "k", InstanceStatus.DOWN);
        assertThat(story.machine(2).running().notes()).containsEntry(key("k"), InstanceStatus.DOWN);
        story.allAgree();

        story.machines().forEach(machine -> machine.keepNoMore(key("k")));
        story.pass(orphaned);
        isNotedEverywhere(story, "k", null);
        story.pass((int) SimSettings.TOMBSTONE_TTL.toSeconds());
        assertThat(story.machine(0).replica().records()).isEmpty();
        story.allAgree();
    }

    @Test
    void a_note_that_all_remove_at_once_is_gone_and_one_that_another_check_made_meanwhile_stays() {
        Story story = Story.of(3);
        List<Machine> machines = story.machines();
        machines.forEach(machine -> machine.keep(key("k")));
        story.machine(0).replica().entryKeys().note(key("k"), InstanceStatus.DOWN);
        story.pass(1);
        machines.forEach(machine -> machine.replica().entryKeys().note(key("k"), null));
        story.pass(1);
        isNotedEverywhere(story, "k", null);
        story.allAgree();

        story.machine(0).replica().entryKeys().note(key("k"), InstanceStatus.DOWN);
        story.pass(1);
        story.cutOff(story.machine(2));
        story.machine(2).replica().entryKeys().note(key("k"), InstanceStatus.OUT_OF_SERVICE);
        story.pass(2);
        story.machine(0).replica().entryKeys().note(key("k"), null);
        story.machine(1).replica().entryKeys().note(key("k"), null);
        story.pass(2);
        story.network.heal();
        story.pass(15);
        isNotedEverywhere(story, "k", InstanceStatus.OUT_OF_SERVICE);
        story.allAgree();
    }
}
