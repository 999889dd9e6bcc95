package io.rollcall.replication.replica.cluster;

import static io.rollcall.replication.InstanceFixtures.summary;
import static io.rollcall.replication.InstanceFixtures.up;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.replication.InstanceFixtures;
import io.rollcall.replication.record.DigestKey;
import io.rollcall.replication.record.InstanceRecord;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.record.RegistryRecord;
import io.rollcall.replication.record.Vector;
import io.rollcall.replication.replica.ReadStreams;
import io.rollcall.replication.replica.TestNode;
import io.rollcall.replication.wire.Cursor;
import io.rollcall.replication.wire.HomeReport;
import io.rollcall.replication.wire.OutboxItem;
import io.rollcall.replication.wire.PeerAnswer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** A node that was set back, as a virtual machine is from a snapshot, and meets what it wrote since. */
class SetBackTest {
    private static final NodeId PEER = new NodeId("b", 1);

    private final TestNode node = new TestNode();
    private final NodeId before = node.replica.self();

    private InstanceRecord written(String id, long seq) {
        return InstanceFixtures.written(before, up(id), 0, seq);
    }

    @Test
    void a_write_of_its_own_that_it_knows_nothing_of_gives_it_another_incarnation() {
        node.register(up("mine"));
        node.merge(written("lost", 5));
        for (int more = 0; more < 8; more++) {
            node.register(up("more" + more));
        }

        assertThat(node.replica.self().incarnation()).isGreaterThan(before.incarnation());
        assertThat(node.has("lost")).isTrue();
        assertThat(ReadStreams.all(node))
                .hasSize(10)
                .extracting(RegistryRecord::dot)
                .doesNotHaveDuplicates();
    }

    @Test
    void it_does_not_claim_to_know_what_it_wrote_since() {
        node.register(up("mine"));
        node.hear(PEER, summary(new OutboxItem.Summary.Progress(before, 3, 50)));
        assertThat(node.replica.peering().vector().of(before)).isZero();

        // Its first write there was another one than its first write here.
        node.merge(written("lost", 1));
        assertThat(node.has("lost")).isTrue();
        assertThat(node.has("mine")).isTrue();
    }

    @Test
    void its_own_summary_that_comes_back_under_its_former_name_does_not_make_that_one_alive() {
        node.replica.peering().runLocked(parts -> parts.identity.countBeat());
        OutboxItem.Summary own = node.replica.peering().summary();
        node.hear(PEER, summary(new OutboxItem.Summary.Progress(before, 3, 50)));
        node.hear(before, own);

        InstanceRecord left = written("left", 3);
        Vector all = new Vector(new TreeMap<>(Map.of(before, 3L)));
        PeerAnswer.Part.HomeAge silent = new PeerAnswer.Part.HomeAge(before, 50, Duration.ofMinutes(11));
        PeerAnswer.Part part = new PeerAnswer.Part(
                true,
                true,
                all,
                Vector.EMPTY,
                new TreeMap<>(),
                List.of(silent),
                new DigestKey(1, 2),
                List.of(left),
                null,
                new HomeReport(Vector.EMPTY, List.of()));
        node.replica.peering().runLocked(parts -> parts.streams.merge(part, new Cursor(0, null), all, true));

        assertThat(node.replica.records()).contains(left);
        assertThat(node.has("left")).isFalse();
    }
}
