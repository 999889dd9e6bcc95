package io.rollcall.replication.replica.request;

import static io.rollcall.replication.InstanceFixtures.START;
import static io.rollcall.replication.InstanceFixtures.up;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.ActionType;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.replication.record.InstanceRecord;
import io.rollcall.replication.record.OverrideRecord;
import io.rollcall.replication.record.RegistryRecord;
import io.rollcall.replication.record.TombstoneReason;
import io.rollcall.replication.replica.ReadStreams;
import io.rollcall.replication.replica.TestNode;
import io.rollcall.replication.replica.state.ReplicaSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class CancelTest {
    private final TestNode node = new TestNode();

    @Test
    void cancel_of_an_unknown_instance_answers_unknown() {
        assertThat(node.cancel("a")).isEqualTo(RequestOutcome.NOT_FOUND);
    }

    @Test
    void a_cancel_removes_the_instance_at_once_and_reports_its_last_status() {
        node.register(up("a"));
        node.passSeconds(3);
        assertThat(node.cancel("a")).isEqualTo(RequestOutcome.DONE);
        assertThat(node.has("a")).isFalse();
        assertThat(node.replica.size()).isZero();
        assertThat(node.lastChange().action()).isEqualTo(ActionType.DELETED);
        assertThat(node.lastChange().status()).isEqualTo(InstanceStatus.UP);
        assertThat(node.lastChange().lastUpdatedMillis()).isEqualTo(START + 3_000);
        assertThat(node.cancel("a")).isEqualTo(RequestOutcome.NOT_FOUND);
    }

    @Test
    void its_tombstone_says_why() {
        node.register(up("a"));
        node.cancel("a");
        assertThat(ReadStreams.instance(node, "a").reason()).isEqualTo(TombstoneReason.CANCEL);
        assertThat(ReadStreams.instance(node, "a").version().cancelled()).isTrue();
        node.register(up("a"));
        node.passSeconds(91);
        assertThat(ReadStreams.instance(node, "a").reason()).isEqualTo(TombstoneReason.EVICT);
    }

    @Test
    void its_override_goes_with_it() {
        node.register(up("a"));
        node.setStatus("a", InstanceStatus.OUT_OF_SERVICE);
        node.cancel("a");
        assertThat(ReadStreams.override(node, "a").map(OverrideRecord::isLive)).contains(false);
        node.register(up("a"));
        assertThat(node.status("a")).isEqualTo(InstanceStatus.UP);
    }

    /** In the other order, a node with only the first write would list a drained instance as UP. */
    @Test
    void others_hear_that_it_is_gone_before_they_hear_that_its_override_is() {
        List<RegistryRecord> written = new ArrayList<>();
        node.register(up("a"));
        node.setStatus("a", InstanceStatus.OUT_OF_SERVICE);
        node.replica.peering().runLocked(parts -> parts.writer.onWrite(write -> written.add(write.record())));

        node.cancel("a");

        assertThat(written).hasSize(2);
        assertThat(written.get(0)).isInstanceOf(InstanceRecord.class);
        assertThat(written.get(1)).isInstanceOf(OverrideRecord.class);
    }

    /** The reference clears the override of whatever id it is asked to delete, and answers 404. */
    @Test
    void cancelling_what_was_evicted_takes_the_override_that_it_left() {
        node.register(up("a"));
        node.setStatus("a", InstanceStatus.OUT_OF_SERVICE);
        node.passSeconds(91);
        assertThat(node.cancel("a")).isEqualTo(RequestOutcome.NOT_FOUND);
        node.register(up("a"));
        assertThat(node.status("a")).isEqualTo(InstanceStatus.UP);
    }

    @Test
    void the_cancel_of_an_evicted_drained_instance_also_removes_it_at_a_peer_that_still_has_it() {
        TestNode peer = new TestNode("b");
        node.register(up("a"));
        node.setStatus("a", InstanceStatus.OUT_OF_SERVICE);
        peer.merge(node.replica.records());
        peer.register(up("a").withLastDirtyTimestamp(START + 1));
        node.passSeconds(91);

        node.cancel("a");
        peer.merge(node.replica.records());

        assertThat(peer.has("a")).isFalse();
    }

    @Test
    void a_cancel_at_a_node_that_is_not_behind_writes_one_record() {
        node.register(up("a"));
        node.cancel("a");

        assertThat(node.replica.records()).hasSize(1);
    }

    @Test
    void a_tombstone_is_remembered_for_its_time_and_no_longer() {
        node.register(up("a"));
        node.cancel("a");
        Duration ttl = ReplicaSettings.DEFAULT.tombstoneTtl();
        node.pass(ttl.minus(TestNode.TICK));
        assertThat(ReadStreams.instance(node, "a").isLive()).isFalse();
        node.pass(TestNode.TICK);
        assertThat(ReadStreams.isBelowFloor(node)).isTrue();
    }

    @Test
    void no_reader_needs_the_tombstone_of_an_instance_that_registered_again() {
        node.register(up("a"));
        node.cancel("a");
        node.register(up("a"));
        for (int minute = 0; minute < 20; minute++) {
            node.passSeconds(60);
            node.renew("a");
        }
        assertThat(ReadStreams.instance(node, "a").isLive()).isTrue();
    }
}
