package io.rollcall.replication.sim.histories;

import static io.rollcall.replication.InstanceFixtures.key;
import static io.rollcall.replication.sim.histories.Story.START;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.replication.record.HoldReason;
import io.rollcall.replication.record.HoldState;
import io.rollcall.replication.record.HoldState.Conclusion;
import io.rollcall.replication.record.InstanceRecord;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.record.Version;
import io.rollcall.replication.replica.state.RequestOrigin;
import io.rollcall.replication.sim.Machine;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How holds travel in the records of their instances. */
class HoldHistoriesTest {
    private final Story story = Story.of(3);
    private final Machine home = story.machine(0);
    private final Machine peer = story.machine(1);
    private final Machine third = story.machine(2);

    HoldHistoriesTest() {
        story.register(home, "x", START, "hello");
        story.pass(2);
    }

    private static InstanceRecord record(Machine at) {
        return Objects.requireNonNull(at.replica().holds().live(key("x")));
    }

    private void find(HoldReason reason) {
        home.replica().holds().found(Map.of(key("x"), reason), Set.of());
        story.pass(1);
    }

    private void skipAt(Machine at) {
        at.replica().holds().conclude(record(at), Conclusion.WAITED);
    }

    private HoldState commonHold() {
        story.allAgree();
        return record(third).hold();
    }

    @Test
    void a_skip_outlasts_a_change_of_the_reason_and_ends_with_the_finding() {
        Version version = record(home).version();
        find(HoldReason.UNREACHABLE);
        skipAt(peer);
        story.pass(1);
        find(HoldReason.CRASHED);
        assertThat(commonHold())
                .extracting(HoldState::reason, HoldState::conclusion)
                .containsExactly(HoldReason.CRASHED, Conclusion.WAITED);

        home.replica().holds().found(Map.of(), Set.of());
        story.pass(1);

        assertThat(commonHold().isClear()).isTrue();
        assertThat(record(third).version()).isEqualTo(version);
    }

    @Test
    void an_operator_keeps_the_hold_and_a_registration_ends_it() {
        find(HoldReason.CRASHED);
        peer.replica().putMetadata(key("x"), Map.of("owner", "anna"), RequestOrigin.CLIENT);
        assertThat(record(peer).hold().reason()).isEqualTo(HoldReason.CRASHED);
        story.pass(1);

        story.register(home, "x", START + 1, "again");
        story.pass(2);

        assertThat(commonHold()).isEqualTo(HoldState.NONE);
    }

    @Test
    void a_home_clears_a_skip_of_a_running_lease() {
        story.cutOff(home);
        skipAt(peer);
        story.passRenewing(20, home, "x");
        assertThat(record(third).hold().conclusion()).isEqualTo(Conclusion.WAITED);

        story.network.heal();
        story.pass(5);

        assertThat(commonHold().isClear()).isTrue();
    }

    @Test
    void a_takeover_beats_any_number_of_holds() {
        story.cutOff(home);
        story.pass(10);
        story.renew(peer, "x");
        find(HoldReason.UNREACHABLE);
        find(HoldReason.CRASHED);

        story.network.heal();
        story.pass(5);

        assertThat(commonHold()).isEqualTo(HoldState.NONE);
        assertThat(story.home(home, "x")).isEqualTo("n1");
    }

    @ParameterizedTest(name = "the home has ended: {0}")
    @ValueSource(booleans = {false, true})
    void a_skip_from_a_partition_that_outlasts_the_tombstone_brings_no_instance_back(boolean homeEnds) {
        story.cutOff(peer);
        skipAt(peer);
        story.cancel(home, "x");
        while (third.running().record(key("x")) != null) {
            story.pass(1);
        }
        story.pass(2);
        assertThat(record(peer).hold().conclusion()).isEqualTo(Conclusion.WAITED);
        if (homeEnds) {
            home.crash();
        }

        story.network.heal();
        story.kernel.observe(
                host -> assertThat(third.running().record(key("x"))).isNull());
        story.pass(15);

        assertThat(peer.running().record(key("x"))).isNull();
    }

    @Test
    void a_skip_that_a_new_incarnation_writes_again_brings_no_instance_back() {
        story.cutOff(peer);
        skipAt(peer);
        story.cancel(home, "x");
        while (third.running().record(key("x")) != null) {
            story.pass(1);
        }
        NodeId former = peer.replica().self();
        peer.replica().peering().namesakeReported(new NodeId(former.name(), former.incarnation() + 1));
        story.pass(15);
        assertThat(record(peer).dot().writer()).isGreaterThan(former);

        story.network.heal();
        story.kernel.observe(
                host -> assertThat(third.running().record(key("x"))).isNull());
        story.pass(15);

        assertThat(peer.running().record(key("x"))).isNull();
    }

    @Test
    void beside_release_8_a_node_trusts_only_its_own_holds_and_then_writes_them_again() {
        find(HoldReason.CRASHED);
        long number = record(peer).hold().number();

        story.machines().forEach(each -> each.replica().holds().met(8));
        assertThat(peer.replica().holds().trusted(record(peer))).isEqualTo(HoldState.NONE);
        assertThat(home.replica().holds().trusted(record(home)).reason()).isEqualTo(HoldReason.CRASHED);
        story.pass(8);
        assertThat(record(peer).hold().number()).isEqualTo(number + 1);
        assertThat(peer.replica().holds().trusted(record(peer))).isEqualTo(HoldState.NONE);

        story.pass(3);
        assertThat(peer.replica().holds().trusted(record(peer)).reason()).isEqualTo(HoldReason.CRASHED);
    }
}
