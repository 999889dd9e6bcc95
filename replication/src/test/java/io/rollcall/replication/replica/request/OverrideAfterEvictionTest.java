package io.rollcall.replication.replica.request;

import static io.rollcall.client.model.InstanceStatus.OUT_OF_SERVICE;
import static io.rollcall.replication.InstanceFixtures.buried;
import static io.rollcall.replication.InstanceFixtures.key;
import static io.rollcall.replication.InstanceFixtures.up;
import static io.rollcall.replication.InstanceFixtures.version;
import static io.rollcall.replication.InstanceFixtures.written;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.Instance;
import io.rollcall.replication.record.Dot;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.record.TombstoneReason;
import io.rollcall.replication.replica.ReadStreams;
import io.rollcall.replication.replica.TestNode;
import io.rollcall.replication.replica.state.ReplicationCounter;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An override of an instance whose home is another node: it ends only if the instance is known to have gone. */
class OverrideAfterEvictionTest {
    private static final NodeId HOME = new NodeId("b", 1);

    private final TestNode node = new TestNode();
    private final Instance instance = up("a", 5, 20);

    @BeforeEach
    void an_operator_takes_the_instance_out_of_service() {
        node.merge(written(HOME, instance, 0, 1));
        node.setStatus("a", OUT_OF_SERVICE);
        assertThat(node.status("a")).isEqualTo(OUT_OF_SERVICE);
    }

    private void evictedByItsHome() {
        long epoch = ReadStreams.instance(node, "a").version().epoch();
        node.merge(buried("a", version(HOME, epoch, true, 0), TombstoneReason.EVICT, new Dot(HOME, 2)));
    }

    @Test
    void it_ends_when_the_instance_registers_after_an_eviction_by_its_home() {
        evictedByItsHome();
        assertThat(node.has("a")).isFalse();
        node.register(instance);
        assertThat(node.status("a")).isEqualTo(instance.status());
    }

    @Test
    void it_stays_when_this_node_heard_the_instance_and_refutes_the_eviction() {
        node.renew("a");
        evictedByItsHome();
        assertThat(node.replica.counters().of(ReplicationCounter.REFUTED)).isOne();
        node.register(instance);
        assertThat(node.status("a")).isEqualTo(OUT_OF_SERVICE);
    }

    @Test
    void it_ends_when_the_instance_registers_a_lease_after_its_home_has_stopped() {
        node.replica.peering().peerRefusedConnection(HOME);
        node.passSeconds(60);

        node.register(instance);

        assertThat(node.status("a")).isEqualTo(instance.status());
    }

    @Test
    void it_stays_when_the_instance_renews_first_after_its_home_has_stopped() {
        node.replica.peering().peerRefusedConnection(HOME);
        node.passSeconds(60);

        node.renew("a");
        node.register(instance);

        assertThat(node.status("a")).isEqualTo(OUT_OF_SERVICE);
    }

    @Test
    void it_stays_when_the_instance_was_only_hidden() {
        node.passSeconds(60);
        assertThat(node.has("a")).isFalse();
        assertThat(node.replica.has(key("a"))).isTrue();
        node.register(instance);
        assertThat(node.status("a")).isEqualTo(OUT_OF_SERVICE);
    }
}
