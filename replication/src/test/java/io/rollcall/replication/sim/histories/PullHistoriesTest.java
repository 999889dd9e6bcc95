package io.rollcall.replication.sim.histories;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.replication.record.Dot;
import io.rollcall.replication.replica.Replica;
import io.rollcall.replication.replica.state.ReplicationCounter;
import io.rollcall.replication.sim.Bias;
import io.rollcall.replication.sim.Machine;
import io.rollcall.replication.sim.SimSettings;
import io.rollcall.replication.wire.PeerRequest.Kind;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Pulls and full syncs that are interrupted by other events. */
class PullHistoriesTest {
    private static final String[] OTHERS =
            IntStream.range(0, 12).mapToObj(number -> "other" + number).toArray(String[]::new);
    /** Small enough that a full sync of the other instances has many parts. */
    private static final SimSettings SMALL_PARTS = SimSettings.of(Bias.NONE, false, 600, Duration.ZERO);

    @Test
    void a_pull_crossed_by_an_overwrite_of_another_writer_loses_nothing() {
        Story story = Story.of(4);
        Machine writer = story.machine(0);
        Machine between = story.machine(1);
        Machine overwriting = story.machine(2);
        Machine pulling = story.machine(3);
        HandNetwork.Hold pulls = story.network.hold(letter -> letter.kind() == Kind.PULL);
        HandNetwork.Hold fromWriter = story.network.hold(letter ->
                letter.from() == writer && letter.to() != between && letter.kind() == Kind.BATCH && letter.names("k"));
        HandNetwork.Hold overwrite =
                story.network.hold(letter -> letter.is(overwriting, pulling, Kind.BATCH) && letter.names("k"));
        // Only one node receives the registration, and reports it in its summaries.
        story.register(writer, "k", Story.START + 100, "old");
        story.pass(1.5);
        HandNetwork.Letter pull = pulls.letters().stream()
                .filter(letter -> letter.is(pulling, between))
                .findFirst()
                .orElseThrow();
        // Before that node answers the pull, a newer write of another node replaces the registration there.
        story.register(overwriting, "k", Story.START + 200, "new");
        story.pass(0.2);
        assertThat(story.said(between, "k")).isEqualTo("new");

        pulls.letters().remove(pull);
        pull.deliver();
        story.pass(0.2);

        Dot first = new Dot(writer.replica().self(), 1);
        assertThat(pulling.replica().peering().vector().covers(first)).isTrue();
        assertThat(story.said(pulling, "k"))
                .as("the records that the puller's vector covers")
                .isEqualTo("new");
        story.referee.vectorsAreSound();
        pulls.lose();
        fromWriter.lose();
        overwrite.lose();
        story.pass(15);
        assertThat(story.machines()).allMatch(machine -> "new".equals(story.said(machine, "k")));
        story.allAgree();
    }

    @ParameterizedTest(name = "a second peer continues the sync: {0}")
    @ValueSource(booleans = {false, true})
    void a_late_push_revives_nothing_whichever_part_of_a_full_sync_it_follows(boolean interrupted) {
        int parts = fullSyncWithLatePush(Integer.MAX_VALUE, interrupted);
        assertThat(parts).as("parts of the full sync").isGreaterThan(4);
        for (int part = 0; part <= parts; part++) {
            fullSyncWithLatePush(part, interrupted);
        }
    }

    /**
     * A registration is in flight to a node that is cut off. Meanwhile it is cancelled, and the tombstone is collected.
     * The node returns and needs a full sync, which arrives in parts. After one of these parts, the registration
     * arrives.
     *
     * @param latePart the part after which it arrives
     * @param interrupted whether the first node that sends parts disappears after two of them
     * @return the number of parts
     */
    private static int fullSyncWithLatePush(int latePart, boolean interrupted) {
        Story story = Story.of(3, SMALL_PARTS);
        Machine writer = story.machine(0);
        Machine other = story.machine(1);
        Machine receiver = story.machine(2);
        for (String id : OTHERS) {
            story.register(other, id, Story.START, id);
        }
        story.pass(1);
        HandNetwork.Hold late =
                story.network.hold(letter -> letter.is(writer, receiver, Kind.BATCH) && letter.names("dead"));
        story.register(writer, "dead", Story.START + 100, "once");
        story.pass(0.2);
        late.release();
        HandNetwork.Letter push = late.take();
        story.cutOff(receiver);
        push.fail();
        story.cancel(writer, "dead");
        story.passRenewing(220, other, OTHERS);
        assertThat(story.count(writer, ReplicationCounter.COLLECTED)).isPositive();
        long syncs = story.count(receiver, ReplicationCounter.FULL_SYNC);

        story.network.heal();
        HandNetwork.Hold pulls = story.network.hold(letter -> letter.kind() == Kind.PULL);
        int parts = 0;
        for (int tries = 0; tries < 60; tries++) {
            story.pass(0.1);
            if (parts == latePart) {
                push.handle();
            }
            if (!pulls.letters().isEmpty()) {
                HandNetwork.Letter pull = pulls.letters().remove(0);
                if (interrupted && parts >= 2 && pull.to() == other) {
                    pull.fail();
                } else {
                    pull.deliver();
                    parts++;
                }
            }
        }
        pulls.deliver();
        assertThat(story.count(receiver, ReplicationCounter.FULL_SYNC)).isGreaterThan(syncs);
        story.pass(10);
        assertThat(story.shownNowhere("dead"))
                .as("the cancelled instance stays gone, arriving after part %d", latePart)
                .isTrue();
        assertThat(story.shownEverywhere(OTHERS[0])).isTrue();
        story.allAgree();
        return parts;
    }

    @Test
    void a_first_sync_takes_its_time_as_long_as_something_comes() {
        Story story = Story.of(2, SMALL_PARTS);
        Machine holding = story.machine(0);
        Machine starting = story.machine(1);
        String[] many =
                IntStream.range(0, 60).mapToObj(number -> "one" + number).toArray(String[]::new);
        for (String id : many) {
            story.register(holding, id, Story.START, id);
        }
        story.pass(1);
        starting.crash();
        HandNetwork.Hold pulls = story.network.hold(letter -> letter.kind() == Kind.PULL);
        Replica replica = starting.start(story.cluster).replica();
        int seconds = 0;
        while (!replica.isSynced()) {
            story.passRenewing(8, holding, many);
            seconds += 8;
            List.copyOf(pulls.letters()).forEach(HandNetwork.Letter::deliver);
            pulls.letters().clear();
            story.pass(0.1);
        }
        assertThat(many).allMatch(id -> story.shows(starting, id));
        assertThat(seconds).as("seconds that it took").isGreaterThan(40);
    }

    @Test
    void a_push_that_comes_twice_does_not_raise_what_was_cancelled_and_forgotten() {
        Story story = Story.of(2);
        Machine writer = story.machine(0);
        Machine receiver = story.machine(1);
        HandNetwork.Hold pushes =
                story.network.hold(letter -> letter.is(writer, receiver, Kind.BATCH) && letter.names("k"));
        story.register(writer, "k", Story.START + 100, "once");
        story.pass(0.2);
        HandNetwork.Letter push = pushes.take();
        pushes.release();
        push.deliver();
        story.pass(1);
        assertThat(story.shows(receiver, "k")).isTrue();
        story.cancel(writer, "k");
        story.pass(220);
        assertThat(receiver.replica().records()).isEmpty();

        push.handle();
        story.pass(10);

        assertThat(story.shownNowhere("k")).isTrue();
        story.allAgree();
    }

    @Test
    void a_crash_between_two_batches_of_an_outbox_leaves_no_hole() {
        Story story = Story.of(3);
        Machine writer = story.machine(0);
        Machine cutShort = story.machine(1);
        HandNetwork.Hold outbox = story.network.hold(letter -> letter.is(writer, cutShort, Kind.BATCH));
        story.pass(1.1);
        for (int number = 0; number < 1_500; number++) {
            story.register(writer, "i" + number, Story.START, "first");
        }
        // These replace older writes at both ends of the queue.
        for (int number : new int[] {0, 1, 700, 1_200, 1_499}) {
            story.register(writer, "i" + number, Story.START + 100, "second");
        }
        HandNetwork.Letter before = outbox.letters().remove(0);
        before.deliver();
        story.pass(0.1);
        HandNetwork.Letter firstBatch = outbox.take();
        firstBatch.deliver();
        story.pass(0.1);
        assertThat(outbox.letters()).as("the second batch").hasSize(1);
        assertThat(story.said(cutShort, "i0")).isEqualTo("second");
        assertThat(story.shows(cutShort, "i1499")).isFalse();
        story.referee.vectorsAreSound();

        writer.crash();
        outbox.release();
        story.pass(5);

        assertThat(story.said(cutShort, "i1499")).isEqualTo("second");
        assertThat(story.said(cutShort, "i1200")).isEqualTo("second");
        assertThat(cutShort.replica().size()).isEqualTo(1_500);
        story.allAgree();
    }
}
