package io.rollcall.replication.replica.cluster;

import static io.rollcall.replication.InstanceFixtures.buried;
import static io.rollcall.replication.InstanceFixtures.key;
import static io.rollcall.replication.InstanceFixtures.saying;
import static io.rollcall.replication.InstanceFixtures.summary;
import static io.rollcall.replication.InstanceFixtures.up;
import static io.rollcall.replication.InstanceFixtures.version;
import static io.rollcall.replication.InstanceFixtures.written;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.replication.record.Dot;
import io.rollcall.replication.record.HoldState;
import io.rollcall.replication.record.InstanceRecord;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.record.OverrideRecord;
import io.rollcall.replication.record.TombstoneReason;
import io.rollcall.replication.replica.ReadStreams;
import io.rollcall.replication.replica.TestNode;
import io.rollcall.replication.wire.OutboxItem;
import io.rollcall.replication.wire.OutboxItem.Summary.Progress;
import io.rollcall.replication.wire.OutboxItem.Write;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Valid and invalid messages of peers. */
class PeerMessagesTest {
    private static final NodeId PEER = new NodeId("b", 1);
    private static final NodeId THIRD = new NodeId("c", 1);

    private final TestNode node = new TestNode();

    private PeerStreams.Received hear(OutboxItem item) {
        return node.hear(PEER, item);
    }

    private static OutboxItem.Summary retiring(NodeId node, Progress... writers) {
        TreeMap<String, Long> retired = new TreeMap<>(Map.of(node.name(), node.incarnation()));
        return new OutboxItem.Summary(List.of(writers), retired, List.of());
    }

    /** The next write of the peer. */
    private static OutboxItem.Push push(long seq, Write... writes) {
        return new OutboxItem.Push(seq - 1, seq + writes.length - 1, List.of(writes));
    }

    @Test
    void a_node_that_has_written_nothing_is_known_once_it_speaks() {
        hear(summary(new Progress(PEER, 0, 1)));
        assertThat(node.replica.peering().nodes()).extracting(KnownNode::id).contains(PEER);
        assertThat(node.replica.peering().summary().writers())
                .extracting(Progress::writer)
                .contains(PEER);
    }

    @Test
    void a_push_that_takes_its_own_content_away_is_not_counted_as_merged() {
        hear(push(1, new Write.Whole(written(PEER, up("i"), 0, 1))));
        long hash = EncodedInstance.of(up("i")).contentHash();
        InstanceRecord evicted = buried("i", version(PEER, 0, true, 0), TombstoneReason.EVICT, new Dot(PEER, 2));
        Write named = new Write.ByHash(key("i"), version(THIRD, 1, false, hash), new Dot(PEER, 3), 0, HoldState.NONE);
        PeerStreams.Received received = hear(push(2, new Write.Whole(evicted), named));

        assertThat(received.gap()).isTrue();
        assertThat(node.replica.peering().vector().of(PEER)).isOne();
    }

    @Test
    void an_override_that_is_written_again_does_not_beat_what_an_operator_said_since() {
        node.register(up("i"));
        long stamp = node.time.millis();
        hear(push(
                1,
                new Write.Whole(new OverrideRecord(key("i"), InstanceStatus.OUT_OF_SERVICE, stamp, new Dot(PEER, 1)))));
        assertThat(node.status("i")).isEqualTo(InstanceStatus.OUT_OF_SERVICE);
        node.pass(Duration.ofSeconds(60));
        node.renew("i");
        // On the other side of a partition it was removed meanwhile.
        OverrideRecord removal = new OverrideRecord(key("i"), null, stamp + 30_000, new Dot(THIRD, 1));
        // Its writer is retired, so it is written again.
        hear(retiring(PEER));
        node.passSeconds(15);
        assertThat(ReadStreams.override(node, "i").orElseThrow().dot().writer()).isEqualTo(node.replica.self());

        node.merge(removal);
        assertThat(node.status("i")).isEqualTo(InstanceStatus.UP);
    }

    @Test
    void retired_incarnations_are_forgotten_and_a_new_one_starts_behind() {
        hear(summary(new Progress(THIRD, 70, 5)));
        hear(retiring(THIRD, new Progress(new NodeId("c", 2), 3, 5)));
        node.passSeconds(1);
        assertThat(node.replica.peering().nodes()).noneMatch(state -> state.id().equals(THIRD));
    }

    @Test
    void a_content_that_is_here_need_not_be_sent() {
        node.register(saying(up("i"), "hello"));
        long hash = node.shown("i").encoded().contentHash();
        PeerStreams.Received received = hear(push(
                1, new Write.ByHash(key("i"), version(PEER, 7, false, hash), new Dot(PEER, 1), 0, HoldState.NONE)));
        assertThat(received.unknownContents()).isEmpty();
        assertThat(received.gap()).isFalse();
        assertThat(node.said("i").metadata()).containsEntry("says", "hello");
    }
}
