package io.rollcall.server.protocol.nacos;

import static io.rollcall.server.protocol.nacos.GrpcClient.ports;
import static io.rollcall.server.protocol.nacos.NacosNode.key;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.server.node.VirtualCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nacos clients at two nodes that replicate. */
@Tag("system")
class NacosClusterTest {
    @AutoClose
    private final VirtualCluster cluster;

    @AutoClose
    private final NacosNode a;

    @AutoClose
    private final NacosNode b;

    NacosClusterTest(@TempDir Path folder) {
        cluster = new VirtualCluster(folder, 2)
                .set("nacos.port=0", "fallback=laptop=public")
                .start();
        a = new NacosNode(cluster.node("a"));
        b = new NacosNode(cluster.node("b"));
    }

    @Test
    void a_client_moves_between_nodes_and_outlives_one_without_a_gap_for_subscribers() {
        GrpcClient subscriber = b.connect();
        subscriber.subscribe("orders");
        a.pass(5, subscriber);

        GrpcClient first = a.connect();
        first.register("orders", 1, "");
        cluster.time.pass(Duration.ofMillis(100));
        assertThat(ports(subscriber.nextPush())).containsExactly(1);

        // The old node must not cancel what the client has registered at the new one.
        GrpcClient second = b.connect();
        a.disconnect(List.of(first));
        a.pass(3, subscriber, second);
        second.register("orders", 1, "");
        a.pass(10, subscriber, second);
        assertThat(a.ids("ORDERS")).hasSize(1);

        GrpcClient third = a.connect();
        b.disconnect(List.of(second));
        third.register("orders", 1, "");
        a.pass(10, subscriber, third);
        a.local.close();
        b.pass(10, subscriber);
        GrpcClient last = b.connect();
        last.register("orders", 1, "");
        b.pass(60, subscriber, last);
        assertThat(subscriber.unread()).isEmpty();

        b.disconnect(List.of(last));
        b.pass(5, subscriber);
        assertThat(ports(subscriber.nextPush())).isEmpty();
    }

    /** A node that was paused processes a request whose client has long moved on, and then finds the connection closed. */
    private void processOldRequest(NacosNode node) {
        GrpcClient old = node.connect();
        old.register("orders", 1, "'weight':2");
        node.disconnect(List.of(old));
    }

    @Test
    void an_open_connection_takes_its_instance_back_from_an_old_request_at_another_node() {
        GrpcClient living = b.connect();
        living.register("orders", 1, "'weight':3");
        a.pass(1);

        processOldRequest(a);
        cluster.time.pass(Duration.ofMillis(100));
        living.answerDetection();
        cluster.time.pass(Duration.ofMillis(100));

        GrpcClient subscriber = a.connect();
        assertThat(subscriber.subscribe("orders").at("/hosts/0/weight").asInt()).isEqualTo(3);
        a.pass(20, living, subscriber);
        assertThat(subscriber.unread()).isEmpty();
    }

    @Test
    void a_node_that_renews_an_instance_refutes_the_end_of_another_connection_and_the_drain_stays() {
        b.connect().register("orders", 1, "");
        b.local.override(key("orders", 1), InstanceStatus.OUT_OF_SERVICE);
        a.pass(1);

        processOldRequest(a);
        a.pass(6);

        assertThat(Stream.of(a, b)
                        .map(node -> node.local.stored(key("orders", 1)).status()))
                .containsOnly(InstanceStatus.OUT_OF_SERVICE);
    }

    @Test
    void the_old_node_does_not_bring_back_a_client_that_dies_soon_after_its_move() {
        GrpcClient before = a.connect();
        before.register("orders", 1, "");
        a.pass(5, before);
        a.disconnect(List.of(before));
        GrpcClient after = b.connect();
        after.register("orders", 1, "");
        a.pass(1);

        b.disconnect(List.of(after));
        a.pass(6);

        assertThat(a.ids("ORDERS")).isEmpty();
        assertThat(b.ids("ORDERS")).isEmpty();
    }

    @Test
    void an_update_to_the_registered_metadata_ends_a_value_that_its_node_has_missed() {
        String path = "/ns/instance?serviceName=orders&ip=10.0.0.1&port=1&metadata=version%3D";
        GrpcClient client = a.connect();
        client.register("orders", 1, "'metadata':{'version':'1'}");
        a.pass(2, client);
        cluster.isolate(cluster.member("b"));
        a.send("PUT", path + 2, "").expect(200);
        a.pass(10, client);
        b.send("PUT", path + 1, "").expect(200);
        assertThat(a.local.registry.values(key("orders", 1))).hasSize(1);

        cluster.heal();
        a.pass(10, client);

        assertThat(a.local.registry.values(key("orders", 1))).isEmpty();
    }

    /** Registers instances that send beats. Each port has one. */
    private static void register(NacosNode node, int from, int to) {
        for (int port = from; port <= to; port++) {
            node.send("POST", "/ns/instance?serviceName=fleet&ip=10.0.0.1&port=" + port, "")
                    .expect(200);
        }
    }

    /** Lets time pass while the instances below 20 renew at a, and the others at b. */
    private void passWithBeats(int seconds, int from, int to, GrpcClient... alive) {
        for (int left = seconds; left > 0; left -= 5) {
            IntStream.rangeClosed(from, to).forEach(port -> (port < 20 ? a : b).local.renew(key("fleet", port)));
            a.pass(5, alive);
        }
    }

    private static List<Integer> healthy(JsonNode service) {
        return service.path("hosts")
                .valueStream()
                .filter(host -> host.path("healthy").asBoolean())
                .map(host -> host.path("port").asInt())
                .toList();
    }

    private void assertHealthyAtBothNodes(int from, int to) {
        List<Integer> expected = IntStream.rangeClosed(from, to).boxed().toList();
        for (NacosNode node : List.of(a, b)) {
            assertThat(node.ids("FLEET")).hasSize(16);
            assertThat(healthy(node.json("/ns/instance/list?serviceName=fleet")))
                    .isEqualTo(expected);
            assertThat(ports(node.json("/ns/instance/list?serviceName=fleet&healthyOnly=true")))
                    .isEqualTo(expected);
            assertThat(node.json("/ns/instance?serviceName=fleet&ip=10.0.0.1&port=10")
                            .path("healthy")
                            .asBoolean())
                    .isEqualTo(from == 10);
        }
    }

    @Test
    void held_instances_are_unhealthy_at_all_nodes_and_stay_so_after_a_further_loss() {
        register(a, 10, 19);
        register(b, 20, 25);
        a.pass(1);
        GrpcClient subscriber = b.connect();
        subscriber.subscribe("fleet");

        passWithBeats(30, 18, 25, subscriber);
        assertHealthyAtBothNodes(18, 25);
        assertThat(healthy(subscriber.nextPush())).hasSize(8);

        passWithBeats(30, 19, 25);
        assertHealthyAtBothNodes(18, 25);
    }

    @Test
    void held_instances_are_also_unhealthy_in_a_namespace_that_borrows_them() {
        register(a, 10, 19);
        register(b, 20, 25);

        passWithBeats(30, 18, 25);

        String fleet = "?namespaceId=laptop&serviceName=fleet";
        assertThat(healthy(b.json("/ns/instance/list" + fleet))).containsExactly(18, 19, 20, 21, 22, 23, 24, 25);
        assertThat(b.json("/ns/instance" + fleet + "&ip=10.0.0.1&port=10").path("healthy"))
                .hasToString("false");
    }

    @Test
    void a_held_instance_that_renews_again_is_healthy_again() {
        register(a, 10, 19);
        register(b, 20, 25);
        passWithBeats(30, 17, 25);
        assertHealthyAtBothNodes(17, 25);

        passWithBeats(5, 16, 25);

        assertHealthyAtBothNodes(16, 25);
    }

    @Test
    void the_instances_of_a_silent_node_do_not_count_as_renewing() {
        register(a, 10, 16);
        register(b, 20, 28);
        a.pass(1);

        cluster.member("b").pause();
        a.pass(30);

        assertThat(a.local.registry.protection().held()).hasSize(7);
        assertThat(a.ids("FLEET")).hasSize(16);
        assertThat(healthy(a.json("/ns/instance/list?serviceName=fleet"))).containsAll(List.of(10, 16));
    }
}
