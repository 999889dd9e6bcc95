package io.rollcall.replication.replica;

import static io.rollcall.replication.InstanceFixtures.key;
import static io.rollcall.replication.InstanceFixtures.up;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.Destination;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.InstanceFixtures;
import io.rollcall.replication.replica.request.EurekaReconciliation;
import io.rollcall.replication.replica.state.GrowthLimits;
import io.rollcall.replication.replica.state.RequestOrigin;
import io.rollcall.replication.replica.state.SavedInstance;
import io.rollcall.replication.sim.ListCopy;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;

class LoadedListTest {
    private final TestNode before = new TestNode();
    private final TestNode node = new TestNode();
    private final LastList list = node.replica.lastList();

    private void load() {
        list.expect();
        ListCopy.of(before.replica, InstanceFixtures.START).loadInto(list, InstanceFixtures.START, Duration.ZERO);
    }

    @Test
    void a_node_whose_clock_was_set_back_takes_a_later_incarnation_than_its_list_has() {
        load();

        assertThat(node.replica.self()).isGreaterThan(before.replica.self());
    }

    @Test
    void nothing_is_listed_or_expires_before_the_node_answers_reads() {
        before.register(up("a"));
        load();

        node.pass(Duration.ofMinutes(40));
        assertThat(node.changes).isEmpty();
        list.settle(Set.of());

        assertThat(node.shown("a").isRemembered()).isTrue();
    }

    @Test
    void the_copy_of_a_eureka_server_replaces_the_remembered_instances_and_their_overrides() {
        List.of("undrained", "drained", "gone").forEach(id -> before.register(up(id)));
        before.setStatus("undrained", InstanceStatus.OUT_OF_SERVICE);
        load();

        for (RegisteredInstance theirs : List.of(
                InstanceFixtures.claiming(up("undrained"), InstanceStatus.UNKNOWN),
                InstanceFixtures.claiming(up("drained"), InstanceStatus.OUT_OF_SERVICE))) {
            assertThat(node.replica.peering().compare(theirs)).isEqualTo(EurekaReconciliation.Result.LACKED_HERE);
            node.replica.register(theirs, RequestOrigin.EUREKA_PEER);
        }
        list.settle(Set.of(Namespace.PUBLIC));

        assertThat(node.status("undrained")).isEqualTo(InstanceStatus.UP);
        assertThat(node.status("drained")).isEqualTo(InstanceStatus.OUT_OF_SERVICE);
        assertThat(node.replica.has(key("gone"))).isFalse();
    }

    @Test
    void a_new_nacos_process_does_not_inherit_the_drain_of_an_instance_that_expired_before_the_restart() {
        Instance nacos = up("a").withMetadata(Map.of(Destination.PROTOCOL, "nacos"));
        before.register(nacos);
        before.setStatus("a", InstanceStatus.OUT_OF_SERVICE);
        before.passSeconds(200);
        node.startFrom(before);

        node.register(nacos);

        assertThat(node.status("a")).isEqualTo(InstanceStatus.UP);
    }

    @Test
    void an_instance_for_which_an_import_has_no_room_keeps_its_drain_when_it_registers() throws IOException {
        before.register(up("a").withMetadata(Map.of("data", "x".repeat(50_000))));
        before.setStatus("a", InstanceStatus.OUT_OF_SERVICE);
        LastList old = before.replica.lastList();
        SavedInstance saved = Objects.requireNonNull(
                old.saved(old.takeAll().iterator().next()).instance());
        node.replica.limitBy(new GrowthLimits() {
            @Override
            public boolean admitsFromPeer(long bytes) {
                return bytes < 10_000;
            }
        });
        assertThat(list.importAll(action -> action.accept(saved), Duration.ZERO, Duration.ofSeconds(90)))
                .isOne();

        node.passSeconds(30);
        node.register(up("a"));

        assertThat(node.status("a")).isEqualTo(InstanceStatus.OUT_OF_SERVICE);
    }

    @Test
    void a_replica_asks_for_a_whole_list_when_its_unsaved_removals_exceed_their_limit() {
        list.takeAll();
        for (int number = 0; number < 4_000; number++) {
            String id = number + "x".repeat(240);
            node.register(up(id));
            node.cancel(id);
        }
        assertThat(list.takeChanges().orElseThrow().keys()).hasSize(4_000);

        node.pass(Duration.ofMinutes(16));

        assertThat(list.takeChanges()).isEmpty();
    }
}
