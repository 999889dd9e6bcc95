package io.rollcall.replication.replica.preservation;

import static io.rollcall.replication.InstanceFixtures.key;
import static io.rollcall.replication.InstanceFixtures.up;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.Port;
import io.rollcall.client.settings.Settings;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.InstanceFixtures;
import io.rollcall.replication.lease.Protection;
import io.rollcall.replication.replica.TestNode;
import io.rollcall.replication.replica.state.ReplicaSettings;
import io.rollcall.replication.replica.state.ReplicationCounter;
import io.rollcall.replication.replica.state.RequestOrigin;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How a hold of self-preservation ends at a single node. All leases last 90 s. */
class ReplacementTest {
    private static final int OLD = 20;
    private static final ReplicaSettings NO_TIME_LIMIT =
            Settings.with(ReplicaSettings.DEFAULT, "longestHold", Duration.ZERO);

    private final Set<InstanceKey> renewing = new LinkedHashSet<>();
    private TestNode node = new TestNode(NO_TIME_LIMIT);

    private void start(Instance instance) {
        node.register(instance);
        renewing.add(instance.key());
    }

    private static Instance payments(String id) {
        return Instance.of("PAYMENTS", id, "host-" + id, "10.0.0.2", new Port(8080, true));
    }

    /** Lets time pass while the clients renew every 10 s. */
    private void live(int seconds) {
        for (int passed = 0; passed < seconds; passed += 10) {
            node.passSeconds(10);
            renewing.forEach(key -> node.replica.renew(key, OptionalLong.empty(), null, RequestOrigin.CLIENT));
        }
        node.pass(TestNode.TICK);
    }

    private void startOld() {
        for (int i = 0; i < OLD; i++) {
            start(up("old-" + i));
        }
        live(300);
    }

    private void killOld() {
        renewing.removeIf(key -> key.id().startsWith("old-"));
    }

    private void holdOld() {
        startOld();
        killOld();
        live(100);
        assertThat(held()).isEqualTo(OLD);
    }

    private int held() {
        return node.replica.expiry().protection().held().size();
    }

    @Test
    void each_replacement_ends_one_hold_once_it_has_renewed_for_a_lease() {
        holdOld();
        for (int i = 0; i < 8; i++) {
            start(up("new-" + i));
        }

        live(80);
        assertThat(held()).isEqualTo(OLD);
        live(10);
        assertThat(held()).isEqualTo(OLD - 8);
        live(3_600);
        assertThat(held()).isEqualTo(OLD - 8);
        assertThat(node.replica.size()).isEqualTo(OLD);
        assertThat(node.replica.counters().of(ReplicationCounter.HOLD_REPLACED)).isEqualTo(8);
    }

    @ParameterizedTest
    @CsvSource({"80, 19", "100, 20"})
    void a_replacement_registers_at_most_one_lease_before_the_last_renewal(int before, int held) {
        startOld();
        start(up("new"));
        live(before);
        killOld();

        live(600);

        assertThat(held()).isEqualTo(held);
    }

    @ParameterizedTest(name = "starts {0} s later, and the others die after {1} s more")
    @CsvSource({"0, 0, 20", "0, 60, 20", "60, 20, 20", "60, 0, 19", "100, 20, 19"})
    void a_sibling_in_a_young_fleet_replaces_nothing(int later, int together, int held) {
        for (int i = 0; i < OLD; i++) {
            start(up("old-" + i));
        }
        live(later);
        start(up("new"));
        live(together);
        killOld();

        live(600);

        assertThat(held()).isEqualTo(held);
    }

    @Test
    void a_replacement_counts_while_renewals_are_doubled() {
        node = TestNode.withEurekaDouble();
        startOld();
        start(up("new"));
        live(80);
        killOld();

        live(200);

        assertThat(held()).isEqualTo(OLD - 1);
    }

    @Test
    void an_instance_of_another_application_replaces_nothing() {
        holdOld();
        start(payments("new"));

        live(600);

        assertThat(held()).isEqualTo(OLD);
    }

    @Test
    void an_instance_replaces_nothing_until_it_is_up() {
        holdOld();
        start(up("new").withStatus(InstanceStatus.STARTING));
        live(600);
        assertThat(held()).isEqualTo(OLD);

        start(up("new"));
        live(10);

        assertThat(held()).isEqualTo(OLD - 1);
    }

    @Test
    void an_instance_that_dies_within_its_first_lease_replaces_nothing() {
        holdOld();
        start(up("new"));
        live(60);
        renewing.clear();

        live(600);

        assertThat(held()).isEqualTo(OLD + 1);
    }

    @Test
    void an_instance_that_registers_again_does_not_count_again() {
        holdOld();
        start(up("new"));
        live(100);

        start(InstanceFixtures.saying(up("new"), "changed"));
        live(100);
        node.cancel("new");
        start(up("new"));
        live(100);

        assertThat(held()).isEqualTo(OLD - 1);
    }

    @Test
    void an_old_instance_that_returns_replaces_nothing() {
        holdOld();
        start(InstanceFixtures.saying(up("old-0"), "back"));

        live(600);

        assertThat(held()).isEqualTo(OLD - 1);
    }

    @Test
    void ten_minutes_end_holds_while_the_application_has_an_instance_that_renews() {
        node = new TestNode();
        start(up("survivor"));
        holdOld();

        live(580);
        assertThat(held()).isEqualTo(OLD);
        live(10);
        assertThat(node.replica.size()).isOne();
        assertThat(node.replica.expiry().protection()).isEqualTo(Protection.NONE);
    }

    @Test
    void the_time_limit_keeps_the_last_instances_of_an_application_even_if_they_are_few() {
        node = new TestNode();
        start(up("survivor"));
        start(payments("old-a"));
        start(payments("old-b"));
        start(payments("unready").withStatus(InstanceStatus.DOWN));
        startOld();
        killOld();

        live(3_600);

        assertThat(node.replica.expiry().protection().held())
                .containsExactlyInAnyOrder(
                        payments("old-a").key(), payments("old-b").key());
        assertThat(node.replica.expiry().protection().reason()).contains("longest-hold");

        start(up("brief"));
        renewing.remove(key("brief"));
        live(100);
        assertThat(node.has("brief")).as("others expire as usual").isFalse();

        node.replica.expiry().releaseProtection(Namespace.PUBLIC);
        live(0);
        assertThat(node.replica.size()).isEqualTo(2);
    }
}
