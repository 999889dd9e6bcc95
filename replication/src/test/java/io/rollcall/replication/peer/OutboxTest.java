package io.rollcall.replication.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.replication.record.Dot;
import io.rollcall.replication.record.InstanceRecord;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.record.OverrideRecord;
import io.rollcall.replication.record.Version;
import io.rollcall.replication.wire.OutboxItem;
import io.rollcall.replication.wire.PeerCodec;
import io.rollcall.replication.wire.PeerRequest;
import io.rollcall.replication.wire.WireLimits;
import io.rollcall.testkit.Instances;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class OutboxTest {
    private static final NodeId SELF = new NodeId("a", 1);

    private final Outbox lane = new Outbox(100);
    private final List<Long> accepted = new ArrayList<>();

    private static OutboxItem.Summary summary(long beat) {
        return new OutboxItem.Summary(
                List.of(new OutboxItem.Summary.Progress(SELF, 0, beat)), new TreeMap<>(), List.of());
    }

    /** A write that was accepted as many seconds after the start as its number says. */
    private static OutboxWrite write(long seq, String id) {
        InstanceKey key = new InstanceKey("ORDERS", id);
        OverrideRecord override = new OverrideRecord(key, InstanceStatus.DOWN, seq, new Dot(SELF, seq));
        return new OutboxWrite(override, false, Duration.ofSeconds(seq).toNanos());
    }

    private Backlog backlog(long merged, int second) {
        return lane.backlog(merged, Duration.ofSeconds(second).toNanos());
    }

    @Test
    void a_summary_that_comes_while_one_is_in_flight_is_sent_after_it() {
        lane.summarize(SELF, summary(1), 0);
        assertThat(lane.take().items()).containsExactly(summary(1));
        lane.summarize(SELF, summary(2), 0);
        lane.arrived(accepted::add);

        assertThat(lane.isDue()).isTrue();
        assertThat(lane.take().items()).containsExactly(summary(2));
        lane.arrived(accepted::add);
        assertThat(lane.isDue()).isFalse();
    }

    @Test
    void a_batch_of_hashes_fits_into_a_message_when_the_peer_asks_for_all_contents() {
        List<InstanceKey> keys = new ArrayList<>();
        for (int seq = 1; seq <= 40; seq++) {
            Instance large = Instances.up("ORDERS", "i" + seq).withMetadata(Map.of("a", "x".repeat(500_000)));
            EncodedInstance encoded = EncodedInstance.of(large);
            Version version = new Version(1, 1, false, 0, false, encoded.contentHash(), SELF);
            lane.offer(new OutboxWrite(
                    new InstanceRecord(large.key(), version, encoded, null, new Dot(SELF, seq)), true, 0));
            keys.add(large.key());
        }
        lane.take();

        byte[] inFull = PeerCodec.encode(SELF, Objects.requireNonNull(lane.again(keys)));

        assertThat(inFull.length).isBetween(500_000, WireLimits.STATEMENT_BYTES);
    }

    @Test
    void a_peer_that_asks_for_what_was_not_sent_gets_nothing() {
        lane.offer(write(1, "sent"));
        lane.take();
        assertThat(lane.again(List.of(new InstanceKey("ORDERS", "another")))).isNull();
        PeerRequest.Batch again = lane.again(List.of(new InstanceKey("ORDERS", "sent")));
        assertThat(again).isNotNull();
        assertThat(lane.again(List.of(new InstanceKey("ORDERS", "sent")))).isNull();
    }

    @Test
    void writes_belong_to_the_backlog_until_the_peer_takes_them() {
        assertThat(backlog(0, 1)).isEqualTo(Backlog.NONE);
        lane.offer(write(1, "first"));
        lane.offer(write(2, "second"));
        lane.take();
        lane.offer(write(3, "third"));
        lane.offer(write(4, "third"));
        assertThat(backlog(0, 11)).isEqualTo(new Backlog(4, Duration.ofSeconds(10)));

        lane.arrived(accepted::add);
        assertThat(accepted)
                .containsExactly(
                        Duration.ofSeconds(1).toNanos(), Duration.ofSeconds(2).toNanos());
        assertThat(backlog(0, 11)).isEqualTo(new Backlog(2, Duration.ofSeconds(8)));

        lane.take();
        lane.arrived(accepted::add);
        assertThat(backlog(0, 11)).isEqualTo(Backlog.NONE);
    }

    @Test
    void writes_of_a_dropped_lane_belong_to_the_backlog_until_the_peer_has_pulled_them() {
        for (int seq = 1; seq <= 5; seq++) {
            lane.offer(write(seq, "i" + seq));
        }
        lane.drop();
        assertThat(lane.queued()).isZero();
        assertThat(backlog(2, 11)).isEqualTo(new Backlog(3, Duration.ofSeconds(10)));

        lane.offer(write(6, "i6"));
        lane.drop();
        assertThat(backlog(5, 11)).isEqualTo(new Backlog(1, Duration.ofSeconds(10)));
        assertThat(backlog(6, 11)).isEqualTo(Backlog.NONE);
    }

    @Test
    void the_writes_of_a_new_incarnation_have_a_backlog_of_their_own() {
        lane.offer(write(1, "i1"));
        lane.offer(write(2, "i2"));
        lane.drop();
        lane.summarize(new NodeId("a", 2), summary(1), 0);

        assertThat(backlog(0, 11)).isEqualTo(Backlog.NONE);
    }
}
