package io.rollcall.replication.replica.cluster;

import static io.rollcall.replication.InstanceFixtures.up;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.replication.distro.PullSource;
import io.rollcall.replication.distro.Reconciler;
import io.rollcall.replication.record.Vector;
import io.rollcall.replication.replica.TestNode;
import io.rollcall.replication.replica.state.GrowthLimits;
import io.rollcall.replication.wire.Cursor;
import io.rollcall.replication.wire.OutboxItem;
import io.rollcall.replication.wire.PeerAnswer;
import io.rollcall.replication.wire.PeerRequest;
import java.util.List;
import org.junit.jupiter.api.Test;

class ShortfallTest {
    private final TestNode large = new TestNode("a");
    private final TestNode small = new TestNode("b");
    private final Reconciler atLarge = large.replica.peering().callLocked(Reconciler::new);
    private final Reconciler atSmall = small.replica.peering().callLocked(Reconciler::new);

    ShortfallTest() {
        for (int i = 0; i < 10; i++) {
            large.register(up("i" + i));
        }
        // Room for six instances, or for fewer with some tombstones.
        long room = large.replica.bytes() * 69 / 100;
        small.replica.limitBy(new GrowthLimits() {
            @Override
            public boolean admitsFromPeer(long bytes) {
                return small.replica.bytes() + bytes <= room;
            }
        });
    }

    /** Pulls one record at a time. */
    private void pull() {
        Vector seen = small.replica.peering().vector();
        Cursor after = null;
        do {
            PeerAnswer.Part part = large.replica
                    .peering()
                    .callLocked(PullSource::new)
                    .part(new PeerRequest.Pull(seen, false, after), 1);
            Cursor from = after == null ? new Cursor(0, null) : after;
            small.replica
                    .peering()
                    .runLocked(parts -> parts.streams.merge(part, from, part.upTo(), part.next() == null));
            after = part.next();
        } while (after != null);
    }

    @Test
    void a_first_sync_without_room_measures_what_the_node_lacks() {
        small.replica.peering().synced(false);

        pull();

        assertThat(small.replica.size()).isEqualTo(6);
        assertThat(small.replica.bytes() + small.replica.shortfall().bytes()).isEqualTo(large.replica.bytes());
        assertThat(small.replica.shortfall().isSinceFirstSync()).isTrue();
        small.replica.peering().synced(true);
        PeerAnswer.Part part = small.replica
                .peering()
                .callLocked(PullSource::new)
                .part(new PeerRequest.Pull(Vector.EMPTY, false, null), 1);
        assertThat(part.ready()).isFalse();
    }

    @Test
    void a_digest_round_does_not_take_what_was_left_out_for_deleted() {
        pull();

        PeerAnswer.Listing listing = atLarge.list(atSmall.buckets());
        PeerRequest.Repair repair = atSmall.compare(large.replica.self(), listing);
        small.merge(atLarge.repair(repair).records());

        assertThat(repair.absent()).isEmpty();
        assertThat(repair.wanted()).hasSize(4);
        assertThat(small.replica.size()).isEqualTo(6);
        assertThat(small.replica.shortfall().isSinceFirstSync()).isFalse();
    }

    @Test
    void a_push_without_room_does_not_count_as_merged() {
        List<OutboxItem.Write> writes = large.replica.records().stream()
                .<OutboxItem.Write>map(OutboxItem.Write.Whole::new)
                .toList();

        assertThat(small.hear(large.replica.self(), new OutboxItem.Push(0, 10, writes))
                        .gap())
                .isTrue();

        assertThat(small.replica.peering().vector().of(large.replica.self())).isZero();
    }

    @Test
    void the_node_catches_up_once_cancels_have_made_room() {
        pull();
        for (int i = 0; i < 8; i++) {
            large.cancel("i" + i);
        }

        pull();
        pull();

        assertThat(small.replica.shortfall().bytes()).isZero();
        assertThat(small.replica.records()).containsExactlyInAnyOrderElementsOf(large.replica.records());
        assertThat(small.replica.peering().vector().of(large.replica.self())).isEqualTo(18);
    }
}
