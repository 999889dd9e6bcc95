package io.rollcall.replication.replica.state;

import static io.rollcall.replication.InstanceFixtures.up;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.replication.record.RegistryRecord;
import io.rollcall.replication.replica.TestNode;
import java.lang.ref.WeakReference;
import org.junit.jupiter.api.Test;

class ReplacedTombstoneTest {
    @Test
    void a_tombstone_that_was_replaced_takes_no_heap() {
        TestNode node = new TestNode();
        node.register(up("job"));
        node.cancel("job");
        WeakReference<RegistryRecord> first =
                new WeakReference<>(node.replica.records().iterator().next());

        node.register(up("job"));
        node.cancel("job");
        System.gc();

        assertThat(first.refersTo(null)).isTrue();
        assertThat(node.replica.records()).hasSize(1);
    }
}
