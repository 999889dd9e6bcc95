package io.rollcall.server.protocol.nacos;

import static io.rollcall.server.protocol.nacos.GrpcClient.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.StatusRuntimeException;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.server.feature.Feature;
import io.rollcall.server.node.Features;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.config.InvalidConfigException;
import io.rollcall.server.platform.memory.HeapBudget;
import io.rollcall.server.platform.memory.Share;
import io.rollcall.testkit.Eventually;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The limits and the heap budget of a node, for Nacos clients. The tests share a node. */
@Tag("system")
class NacosLimitsTest {
    @AutoClose
    private static final NacosNode NODE = new NacosNode(
            LocalNode.with("nacos.port=0", "limits.connections=40", "limits.watchers=2", "limits.instances=2")
                    .heap(16L << 20));

    private final HeapBudget budget = NODE.local.budget;

    @AfterEach
    void clients_leave_nothing_in_the_budget() {
        NODE.closeClients();
        NODE.pass(5);
        Eventually.until(
                () -> Stream.of(Share.CONNECTIONS, Share.REQUEST_BODIES, Share.UNREAD_ANSWERS, Share.UNREAD_FRAMES)
                        .allMatch(share -> budget.used(share) == 0));
    }

    @Test
    void a_full_registry_refuses_and_keeps_the_old_instance_of_the_service() {
        GrpcClient client = NODE.connect();
        client.register("a", 1, "");
        client.register("b", 1, "");

        assertRefused(client.tryRegister("a", 2, ""), 503, "limits.instances");

        assertThat(NODE.ids("A")).containsExactly("10.0.0.1:1");
    }

    @Test
    void a_client_counts_as_one_watcher_and_its_subscriptions_leave_room_for_new_connections() {
        GrpcClient greedy = NODE.connect();
        greedy.subscribe("a");
        NODE.connect().subscribe("a");
        assertRefused(NODE.connect().ask("SubscribeServiceRequest", "a", ""), 503, "2 watchers");

        long filler = budget.capacity(Share.CONNECTIONS) / 100 * 65 - budget.used(Share.CONNECTIONS) - 2_000;
        budget.take(Share.CONNECTIONS, filler);
        greedy.subscribe("b");
        assertRefused(greedy.ask("SubscribeServiceRequest", "c", ""), 503, "heap budget");
        NODE.connect().register("c", 1, "");
        long rest = budget.capacity(Share.CONNECTIONS) / 100 * 75 - budget.used(Share.CONNECTIONS);
        budget.take(Share.CONNECTIONS, rest);
        assertRefused(greedy.tryRegister("d", 1, ""), 503, "heap budget");
        budget.giveBack(Share.CONNECTIONS, filler + rest);
    }

    @Test
    void connections_beyond_the_limit_are_closed() {
        for (int i = 0; i < 40; i++) {
            NODE.connect();
        }

        assertThatThrownBy(() -> NODE.open().ask("ServerCheckRequest", "{}"))
                .isInstanceOf(StatusRuntimeException.class);
        assertThat(NODE.connections()).isEqualTo(40);
    }

    @Test
    void connections_without_a_set_up_make_room_for_new_ones_and_end_soon() {
        GrpcClient settled = NODE.connect();
        for (int i = 0; i < 30; i++) {
            NODE.open().ask("ServerCheckRequest", "{}");
        }
        assertThat(NODE.connections()).isBetween(2, 25);

        NODE.pass(15, settled);

        NODE.awaitConnections(1);
        settled.healthCheck();
    }

    @Test
    void a_message_that_does_not_fit_into_the_budget_closes_its_connection() {
        GrpcClient client = NODE.connect();

        assertThatThrownBy(() -> client.ask(new byte[1 << 20])).isInstanceOf(StatusRuntimeException.class);

        assertThat(client.ended).succeedsWithin(Eventually.PATIENCE);
        assertThat(budget.refusals(Share.REQUEST_BODIES)).isPositive();
    }

    @Test
    void a_long_answer_and_a_push_wait_for_room() {
        GrpcClient client = NODE.connect();
        client.subscribe("long");
        long all = budget.limitBytes();
        budget.take(Share.UNREAD_FRAMES, all);
        budget.take(Share.UNREAD_ANSWERS, all);
        NODE.local.register(LocalNode.instance("long", "one").withMetadata(Map.of("a", "x".repeat(2_000))));
        NODE.pass(1);
        assertRefused(client.ask("ServiceQueryRequest", "long", ""), 503, "unread responses");
        assertThat(client.unread()).isEmpty();

        budget.giveBack(Share.UNREAD_FRAMES, all);
        budget.giveBack(Share.UNREAD_ANSWERS, all);
        NODE.local.pass(Duration.ofMillis(50));

        assertThat(client.nextPush().path("hosts")).hasSize(1);
        NODE.local.cancel(new InstanceKey("long", "one"));
    }

    @ParameterizedTest
    @CsvSource({"65000,use up to 64535", "8761,change one of the two", "7761,change one of the two"})
    void a_port_without_room_for_grpc_is_refused(String port, String message) {
        assertThatThrownBy(() -> Features.config(Map.of("nacos.port", port)))
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageContaining(message);
    }

    @Test
    void doctor_gets_both_ports_and_kubernetes_turns_nothing_on() {
        NacosFeature feature = new NacosFeature();

        assertThat(feature.ports(Features.config(Map.of("nacos.port", "8848"))))
                .extracting(Feature.OwnPort::number)
                .containsExactly(8848, 9848);
        assertThat(feature.isOn(Features.resolve(
                        Optional.empty(), Map.of("ROLLCALL_NACOS_PORT", "tcp://10.0.0.1:8848"), Map.of())))
                .isFalse();
    }
}
