package io.rollcall.replication.sim.histories;

import static io.rollcall.client.model.InstanceStatus.OUT_OF_SERVICE;
import static io.rollcall.client.model.InstanceStatus.UP;
import static io.rollcall.replication.InstanceFixtures.key;
import static io.rollcall.replication.replica.state.RequestOrigin.CLIENT;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.replication.sim.Machine;
import io.rollcall.replication.sim.SimSettings;
import java.util.OptionalLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests a client that moves during a partition. Its first request goes to a node that is cut off, and its next request
 * to a node that has not seen the first.
 */
class MovedClientHistoriesTest {
    private static final InstanceKey KEY = key("k");

    private final Story story = Story.of(3, SimSettings.SILENT_HOMES);
    private final Machine first = story.machine(0);
    private final Machine next = story.machine(1);

    @BeforeEach
    void register() {
        story.register(first, "k", Story.START, "hello");
        story.pass(2);
    }

    private void drainUnseen() {
        story.cutOff(first);
        first.replica().setOverride(KEY, OUT_OF_SERVICE, CLIENT);
        story.pass(7);
    }

    private void healsTo(InstanceStatus expected) {
        story.passRenewing(100, next, "k");
        story.network.heal();
        story.passRenewing(60, next, "k");
        assertThat(story.machines())
                .allSatisfy(each -> assertThat(each.replica().get(KEY))
                        .extracting(LiveInstance::status)
                        .isEqualTo(expected));
        story.allAgree();
    }

    @Test
    void a_status_that_a_lost_override_has_written_ends_with_the_next_registration() {
        story.cutOff(first);
        first.replica().setStatus(KEY, InstanceStatus.DOWN, OptionalLong.empty(), CLIENT);
        first.replica().clearStatus(KEY, InstanceStatus.UNKNOWN, OptionalLong.empty(), CLIENT);
        first.replica().setStatus(KEY, OUT_OF_SERVICE, OptionalLong.empty(), CLIENT);
        story.pass(7);
        next.replica().clearOverride(KEY, CLIENT);
        story.network.heal();
        story.pass(25);
        assertThat(next.replica().get(KEY))
                .returns(OUT_OF_SERVICE, LiveInstance::status)
                .returns(InstanceStatus.UNKNOWN, LiveInstance::overriddenStatus);

        story.register(next, "k", Story.START + 9_000, "again");

        healsTo(UP);
    }

    @Test
    void an_undrain_ends_the_drain() {
        drainUnseen();
        next.replica().clearOverride(KEY, CLIENT);
        healsTo(UP);
    }

    @Test
    void a_cancel_ends_the_drain_for_the_next_process() {
        drainUnseen();
        story.cancel(next, "k");
        story.register(next, "k", Story.START + 9_000, "again");
        healsTo(UP);
    }

    @Test
    void a_registration_does_not_end_the_drain() {
        drainUnseen();
        story.register(next, "k", Story.START + 9_000, "again");
        healsTo(OUT_OF_SERVICE);
    }
}
