package io.rollcall.replication.sim.histories;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.replication.replica.request.RequestOutcome;
import io.rollcall.replication.replica.state.ReplicationCounter;
import io.rollcall.replication.sim.FleetClient;
import io.rollcall.replication.sim.Machine;
import io.rollcall.replication.sim.SimSettings;
import io.rollcall.replication.wire.PeerRequest.Kind;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Nodes that are cut off from each other for long, in one or both directions. */
class PartitionHistoriesTest {
    private static final int ORPHANED_AFTER =
            (int) FleetClient.LEASE.plus(SimSettings.ORPHAN_TTL).plusSeconds(20).toSeconds();
    private static final int RETIRED_AFTER = ORPHANED_AFTER + (int) SimSettings.TOMBSTONE_TTL.toSeconds() + 60;

    private static final String[] IDS =
            IntStream.range(0, 10).mapToObj(number -> "i" + number).toArray(String[]::new);

    /** Returns a node with ten clients that renew, and another that has been cut off from it for {@code seconds}. */
    private static Story apart(int seconds) {
        Story story = Story.of(2);
        for (String id : IDS) {
            story.register(story.machine(0), id, Story.START, id);
        }
        story.pass(2);
        story.network.cutBothWays(story.machine(0), story.machine(1));
        story.passRenewing(seconds, story.machine(0), IDS);
        assertThat(story.count(story.machine(1), ReplicationCounter.ORPHANED)).isEqualTo(IDS.length);
        story.network.heal();
        return story;
    }

    private static void assertHealsWithoutLoss(Story story, int seconds) {
        for (int tenths = 0; tenths < 10 * seconds; tenths++) {
            story.pass(0.1);
            assertThat(story.machine(0).replica().size()).isEqualTo(IDS.length);
        }
        assertThat(story.machine(1).replica().size()).isEqualTo(IDS.length);
        story.allAgree();
    }

    @Test
    void a_partition_longer_than_orphans_are_kept_ends_without_a_loss() {
        Story story = apart(ORPHANED_AFTER);
        assertHealsWithoutLoss(story, 15);
        assertThat(story.count(story.machine(0), ReplicationCounter.REFUTED)).isEqualTo(IDS.length);
    }

    @Test
    void a_partition_longer_than_the_tombstones_of_orphans_are_kept_ends_without_a_loss() {
        Story story = apart(RETIRED_AFTER);
        assertThat(story.machine(1).replica().records()).isEmpty();
        assertHealsWithoutLoss(story, 25);
    }

    @Test
    void a_client_is_shown_where_it_renews_though_its_home_cannot_be_reached_from_there() {
        Story story = Story.of(2);
        Machine home = story.machine(0);
        Machine here = story.machine(1);
        story.register(home, "k", Story.START, "hello");
        story.pass(1);
        story.network.cut(here, home);

        for (int second = 1; second <= 200; second++) {
            if (second % 30 == 0 && story.renew(here, "k").equals(RequestOutcome.NOT_FOUND)) {
                story.register(here, "k", Story.START + second, "hello");
            }
            story.pass(1);
            assertThat(story.shows(here, "k")).as("after %d s", second).isTrue();
        }

        assertThat(story.count(here, ReplicationCounter.TAKEOVER_UNANSWERED)).isPositive();
        story.network.heal();
        story.pass(10);
        assertThat(story.shows(home, "k")).isTrue();
        story.allAgree();
    }

    @Test
    void a_node_that_stood_still_until_it_was_forgotten_takes_part_again() {
        Story story = Story.of(3);
        Machine frozen = story.machine(2);
        story.register(frozen, "k", Story.START, "before");
        story.register(story.machine(0), "other", Story.START, "other");
        story.pass(2);
        // Its client uses another node, so that no record refers to the frozen node any more. After both retention
        // times, the frozen node is retired.
        frozen.standStill(Duration.ofSeconds(RETIRED_AFTER));
        story.pass(10);
        assertThat(story.renew(story.machine(0), "k")).isEqualTo(RequestOutcome.DONE);
        story.passRenewing(RETIRED_AFTER - 20, story.machine(0), "k", "other");
        assertThat(story.count(story.machine(0), ReplicationCounter.RETIRED)).isPositive();
        assertThat(story.count(story.machine(1), ReplicationCounter.RETIRED)).isPositive();

        story.passRenewing(20, story.machine(0), "k", "other");
        story.register(frozen, "new", Story.START + 2_000_000, "after");
        story.passRenewing(15, story.machine(0), "k", "other");

        assertThat(story.shownEverywhere("new")).as("its writes arrive").isTrue();
        assertThat(story.shownEverywhere("k")).isTrue();
        assertThat(story.home(frozen, "k")).isEqualTo("n0");
        story.allAgree();
    }

    @Test
    void a_push_of_a_forgotten_life_that_comes_late_raises_nothing() {
        Story story = Story.of(3);
        Machine dying = story.machine(2);
        HandNetwork.Hold held =
                story.network.hold(letter -> letter.is(dying, story.machine(1), Kind.BATCH) && letter.names("k"));
        story.register(dying, "k", Story.START, "before");
        story.pass(1);
        HandNetwork.Letter late = held.take();
        held.release();
        story.network.cutBothWays(dying, story.machine(1));
        late.fail();
        dying.crash();
        story.network.heal();
        story.pass(RETIRED_AFTER);
        assertThat(story.count(story.machine(1), ReplicationCounter.RETIRED)).isPositive();
        assertThat(story.shownNowhere("k")).isTrue();

        late.handle();
        story.pass(10);

        assertThat(story.shownNowhere("k")).isTrue();
        story.allAgree();
    }
}
