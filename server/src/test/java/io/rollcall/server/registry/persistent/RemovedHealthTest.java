package io.rollcall.server.registry.persistent;

import static io.rollcall.client.model.InstanceStatus.DOWN;
import static io.rollcall.client.model.InstanceStatus.UP;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.raft.entry.Command;
import io.rollcall.raft.entry.Expected;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.registry.persistent.MemoryStore.Fault;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The removal of a failed check's health status reaches a member that is cut off from its Raft group. */
class RemovedHealthTest {
    private static final Instance DB = LocalNode.instance("DB", "db-1");

    private final LocalNode node = new LocalNode();
    private final InstanceKey key = node.persist(DB);

    @BeforeEach
    void removeHealthStatusWithoutQuorum() {
        node.healthStatus(key, DOWN);
        node.store.simulate(Fault.NO_QUORUM);
        node.replica.entryKeys().note(key, null);
        node.pass(Duration.ofSeconds(3));
    }

    @AfterEach
    void stop() {
        node.close();
    }

    private void reconnect() {
        node.store.simulate(Fault.NONE);
        node.pass(Duration.ofSeconds(2));
    }

    @Test
    void a_cancelled_entry_stays_down_until_the_member_applies_the_cancel() {
        node.store.commitElsewhere(new Command.Cancel(key, Expected.ANYTHING));
        assertThat(node.stored(key).status()).isEqualTo(DOWN);

        reconnect();

        assertThat(node.find("DB", "db-1")).isNull();
    }

    @Test
    void the_entry_stays_down_while_the_member_applies_earlier_changes() {
        node.store.simulate(Fault.UNANSWERED);
        node.store
                .propose(Command.update(DB.withMetadata(Map.of("version", "2")), Expected.ANYTHING))
                .join();

        assertThat(node.stored(key).encoded().instance().metadata()).containsEntry("version", "2");
        assertThat(node.stored(key).status()).isEqualTo(DOWN);
    }

    @Test
    void an_entry_that_has_only_lost_its_check_is_up_once_the_member_is_current() {
        reconnect();

        assertThat(node.stored(key).status()).isEqualTo(UP);
    }

    @Test
    void a_successful_check_needs_no_quorum() {
        node.healthStatus(key, UP);

        assertThat(node.stored(key).status()).isEqualTo(UP);
    }
}
