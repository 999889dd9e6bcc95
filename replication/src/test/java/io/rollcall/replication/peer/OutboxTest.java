package io.rollcall.replication.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.replication.InstanceFixtures;
import io.rollcall.replication.record.Dot;
import io.rollcall.replication.record.InstanceRecord;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.record.OverrideRecord;
import io.rollcall.replication.record.Version;
import io.rollcall.replication.wire.OutboxItem;
import io.rollcall.replication.wire.PeerCodec;
import io.rollcall.replication.wire.WireLimits;
import io.rollcall.testkit.Instances;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class OutboxTest {
    private static final NodeId SELF = new NodeId("a", 1);

    private final Outbox outbox = new Outbox(100);
    private final List<Long> accepted = new ArrayList<>();

    private static OutboxItem.Summary summary(long beat) {
        return InstanceFixtures.summary(new OutboxItem.Summary.Progress(SELF, 0, beat));
    }

    /** A write that was accepted as many seconds after the start as its number says. */
    private static Outbox.Write write(long seq, String id) {
        InstanceKey key = new InstanceKey("ORDERS", id);
        OverrideRecord override = new OverrideRecord(key, InstanceStatus.DOWN, seq, new Dot(SELF, seq));
        return new Outbox.Write(override, false, Duration.ofSeconds(seq).toNanos());
    }

    private ClusterView.Backlog backlog(long merged, int second) {
        return outbox.backlog(merged, Duration.ofSeconds(second).toNanos());
    }

    @Test
    void a_summary_that_comes_while_one_is_in_flight_is_sent_after_it() {
        outbox.summarize(SELF, summary(1), 0);
        assertThat(outbox.take().items()).containsExactly(summary(1));
        outbox.summarize(SELF, summary(2), 0);
        outbox.arrived(accepted::add);

        assertThat(outbox.isDue()).isTrue();
        assertThat(outbox.take().items()).containsExactly(summary(2));
        outbox.arrived(accepted::add);
        assertThat(outbox.isDue()).isFalse();
    }

    @Test
    void a_batch_of_hashes_fits_into_a_message_when_the_peer_asks_for_all_contents() {
        List<InstanceKey> keys = new ArrayList<>();
        EncodedInstance large =
                EncodedInstance.of(Instances.up("ORDERS", "i").withMetadata(Map.of("a", "x".repeat(500_000))));
        Version version = new Version(1, 1, false, 0, false, large.contentHash(), SELF);
        for (int seq = 1; seq <= 40; seq++) {
            InstanceKey key = new InstanceKey("ORDERS", "i" + seq);
            outbox.offer(new Outbox.Write(new InstanceRecord(key, version, large, null, new Dot(SELF, seq)), true, 0));
            keys.add(key);
        }
        outbox.take();

        byte[] inFull = PeerCodec.encode(SELF, Objects.requireNonNull(outbox.again(keys)));

        assertThat(inFull.length).isBetween(500_000, WireLimits.STATEMENT_BYTES);
    }

    @Test
    void a_peer_that_asks_for_unsent_contents_gets_none() {
        outbox.offer(write(1, "sent"));
        outbox.take();
        assertThat(outbox.again(List.of(new InstanceKey("ORDERS", "another")))).isNull();
        assertThat(outbox.again(List.of(new InstanceKey("ORDERS", "sent")))).isNotNull();
        assertThat(outbox.again(List.of(new InstanceKey("ORDERS", "sent")))).isNull();
    }

    @Test
    void writes_belong_to_the_backlog_until_the_peer_takes_them() {
        assertThat(backlog(0, 1)).isEqualTo(ClusterView.Backlog.NONE);
        outbox.offer(write(1, "first"));
        outbox.offer(write(2, "second"));
        outbox.take();
        outbox.offer(write(3, "third"));
        outbox.offer(write(4, "third"));
        assertThat(backlog(0, 11)).isEqualTo(new ClusterView.Backlog(4, Duration.ofSeconds(10)));

        outbox.arrived(accepted::add);
        assertThat(accepted)
                .containsExactly(
                        Duration.ofSeconds(1).toNanos(), Duration.ofSeconds(2).toNanos());
        assertThat(backlog(0, 11)).isEqualTo(new ClusterView.Backlog(2, Duration.ofSeconds(8)));

        outbox.take();
        outbox.arrived(accepted::add);
        assertThat(backlog(0, 11)).isEqualTo(ClusterView.Backlog.NONE);
    }

    @Test
    void writes_of_a_dropped_outbox_belong_to_the_backlog_until_the_peer_has_pulled_them() {
        for (int seq = 1; seq <= 5; seq++) {
            outbox.offer(write(seq, "i" + seq));
        }
        outbox.drop();
        assertThat(outbox.queued()).isZero();
        assertThat(backlog(2, 11)).isEqualTo(new ClusterView.Backlog(3, Duration.ofSeconds(10)));

        outbox.offer(write(6, "i6"));
        outbox.drop();
        assertThat(backlog(5, 11)).isEqualTo(new ClusterView.Backlog(1, Duration.ofSeconds(10)));
        assertThat(backlog(6, 11)).isEqualTo(ClusterView.Backlog.NONE);
    }

    @Test
    void the_writes_of_a_new_incarnation_have_a_backlog_of_their_own() {
        outbox.offer(write(1, "i1"));
        outbox.offer(write(2, "i2"));
        outbox.drop();
        outbox.summarize(new NodeId("a", 2), summary(1), 0);

        assertThat(backlog(0, 11)).isEqualTo(ClusterView.Backlog.NONE);
    }
}
