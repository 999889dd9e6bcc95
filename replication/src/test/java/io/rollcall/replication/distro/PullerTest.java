package io.rollcall.replication.distro;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.replication.record.DigestKey;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.record.Vector;
import io.rollcall.replication.replica.TestNode;
import io.rollcall.replication.wire.Cursor;
import io.rollcall.replication.wire.HomeReport;
import io.rollcall.replication.wire.PeerAnswer;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class PullerTest {
    private static final NodeId PEER = new NodeId("b", 1);
    private static final DigestKey KEY = new DigestKey(1, 2);

    private final List<Puller.End> ends = new ArrayList<>();
    private final Puller puller = new Puller(new TestNode().replica);

    private static PeerAnswer.Part part(@Nullable Cursor next) {
        return new PeerAnswer.Part(
                true,
                true,
                Vector.EMPTY,
                Vector.EMPTY,
                new TreeMap<>(),
                List.of(),
                KEY,
                List.of(),
                next,
                new HomeReport(Vector.EMPTY, List.of()));
    }

    /** Starts a pull whose first part ends there, and returns the ranges that it requests next. */
    private static List<PullRange> begun(Puller.Pull pull, Cursor end) {
        return taken(pull, pull.toRequest().get(0), end);
    }

    private static List<PullRange> taken(Puller.Pull pull, PullRange range, @Nullable Cursor end) {
        List<PullRange> requested = new ArrayList<>();
        pull.take(range, PEER, part(end), () -> requested.addAll(pull.toRequest()));
        return requested;
    }

    @Test
    void a_peer_whose_parts_do_not_advance_ends_the_pull() {
        Cursor somewhere = new Cursor(5, new InstanceKey("ORDERS", "m"));
        List<Cursor> nowhere = List.of(
                somewhere,
                new Cursor(5, new InstanceKey("ORDERS", "a")),
                new Cursor(5, null),
                new Cursor(4, new InstanceKey("ORDERS", "z")));
        for (Cursor cursor : nowhere) {
            ends.clear();
            Puller.Pull pull = puller.begin(ends::add);
            List<PullRange> ranges = begun(pull, somewhere);
            assertThat(pull.request(ranges.get(0)).after()).isEqualTo(somewhere);

            assertThat(taken(pull, ranges.get(0), cursor)).isEmpty();
            ranges.subList(1, ranges.size()).forEach(pull::failed);
            assertThat(ends).as("after %s", cursor).containsExactly(Puller.End.FAILED);
            puller.abandon();
        }
    }

    @Test
    void a_part_may_end_within_a_bucket() {
        Puller.Pull pull = puller.begin(ends::add);
        PullRange first = begun(pull, new Cursor(5, null)).get(0);
        assertThat(taken(pull, first, new Cursor(5, new InstanceKey("ORDERS", "a"))))
                .containsExactly(first);
        assertThat(taken(pull, first, new Cursor(5, new InstanceKey("ORDERS", "b"))))
                .containsExactly(first);
        assertThat(ends).isEmpty();
    }

    @Test
    void after_the_first_part_the_rest_is_requested_in_four_ranges_and_the_last_of_them_ends_the_pull() {
        Puller.Pull pull = puller.begin(ends::add);
        List<PullRange> ranges = begun(pull, new Cursor(24, null));
        assertThat(ranges)
                .extracting(range -> pull.request(range).after())
                .containsExactly(
                        new Cursor(24, null), new Cursor(274, null), new Cursor(524, null), new Cursor(774, null));

        assertThat(taken(pull, ranges.get(3), null)).isEmpty();
        assertThat(taken(pull, ranges.get(0), new Cursor(280, null))).isEmpty();
        assertThat(taken(pull, ranges.get(1), new Cursor(524, null))).isEmpty();
        assertThat(ends).isEmpty();
        assertThat(taken(pull, ranges.get(2), new Cursor(773, null))).containsExactly(ranges.get(2));
        assertThat(taken(pull, ranges.get(2), new Cursor(774, null))).isEmpty();
        assertThat(ends).containsExactly(Puller.End.COMPLETE);
        assertThat(puller.isRunning()).isFalse();
    }

    @Test
    void a_pull_that_failed_ends_after_its_last_answer_and_goes_on_where_each_range_was() {
        Puller.Pull pull = puller.begin(ends::add);
        List<PullRange> ranges = begun(pull, new Cursor(24, null));
        pull.failed(ranges.get(0));
        assertThat(taken(pull, ranges.get(1), new Cursor(300, null))).isEmpty();
        pull.failed(ranges.get(2));
        assertThat(ends).isEmpty();
        assertThat(taken(pull, ranges.get(3), null)).isEmpty();
        assertThat(ends).containsExactly(Puller.End.FAILED);

        assertThat(puller.begin(ends::add)).isSameAs(pull);
        assertThat(pull.toRequest())
                .extracting(range -> pull.request(range).after())
                .containsExactly(new Cursor(24, null), new Cursor(300, null), new Cursor(524, null));
    }

    @Test
    void a_pull_that_fails_before_its_first_part_is_forgotten() {
        Puller.Pull pull = puller.begin(ends::add);
        pull.failed(pull.toRequest().get(0));
        assertThat(ends).containsExactly(Puller.End.FAILED);
        assertThat(puller.isRunning()).isFalse();
    }
}
