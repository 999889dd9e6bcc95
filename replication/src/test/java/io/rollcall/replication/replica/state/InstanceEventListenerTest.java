package io.rollcall.replication.replica.state;

import static io.rollcall.replication.InstanceFixtures.up;
import static io.rollcall.replication.InstanceFixtures.written;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.replication.record.InstanceRecord;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.record.RegistryRecord;
import io.rollcall.replication.replica.TestNode;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class InstanceEventListenerTest {
    @Test
    void the_cause_of_a_write_is_reported_before_the_write_and_a_renewal_is_not_reported() {
        TestNode node = new TestNode();
        List<String> events = new ArrayList<>();
        node.replica.onInstanceEvent(new InstanceEventListener() {
            @Override
            public void counted(ReplicationCounter event, InstanceKey key) {
                events.add(event + " " + key.id());
            }

            @Override
            public void replaced(@Nullable RegistryRecord before, @Nullable RegistryRecord now) {
                events.add("home "
                        + (now instanceof InstanceRecord record
                                ? record.version().home().name()
                                : "none"));
            }
        });
        node.merge(written(new NodeId("b", 1), up("i"), 0, 1));
        node.passSeconds(20);

        node.renew("i");
        node.renew("i");

        assertThat(events).containsExactly("home b", "TAKEOVER_DEAD i", "home a");
    }
}
