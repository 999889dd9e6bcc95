package io.rollcall.server.protocol.nacos;

import static io.rollcall.server.protocol.nacos.GrpcClient.assertRefused;
import static io.rollcall.server.protocol.nacos.GrpcClient.ports;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.node.VirtualCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A running node asks its gRPC clients to move. */
@Tag("system")
class ClientMovesTest {
    private static final String RESET = "ConnectResetRequest";

    @Test
    void a_node_that_refuses_lists_asks_all_to_move_and_keeps_the_instances_of_those_that_cannot() {
        try (NacosNode node = new NacosNode()) {
            GrpcClient client = node.connect();
            client.subscribe("orders");
            node.pass(5, client);
            client.unread().forEach(type -> client.nextPush());

            node.local.state.mayBeRead(false);
            client.register("orders", 1, "");
            node.pass(1);

            assertThat(client.unread()).containsExactly(RESET);
            for (String read : List.of("SubscribeServiceRequest", "ServiceQueryRequest", "ServiceListRequest")) {
                assertRefused(client.ask(read, "orders", ""), 300, "ask another");
            }
            long before = System.nanoTime();
            assertRefused(node.open().ask("ServerCheckRequest", "{}"), 300, "ask another");
            assertThat(Duration.ofNanos(System.nanoTime() - before)).isGreaterThanOrEqualTo(Duration.ofMillis(500));

            node.pass(60, client);
            assertThat(client.unread()).containsOnly(RESET).hasSize(5);
            assertThat(node.ids("ORDERS")).hasSize(1);

            client.unread().forEach(client::next);
            node.local.state.mayBeRead(true);
            node.pass(1);
            assertThat(ports(client.nextPush())).containsExactly(1);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_java_client_gets_no_confirmation_in_the_second_after_a_request_to_move(boolean subscribes) {
        try (NacosNode node = new NacosNode()) {
            GrpcClient client = node.connect(GrpcClient.JAVA);
            long before = System.nanoTime();
            node.local.state.mayBeRead(false);
            node.pass(1);
            client.next(RESET);
            node.local.state.mayBeRead(true);

            if (subscribes) {
                client.subscribe("orders");
            } else {
                client.register("orders", 1, "");
            }

            assertThat(Duration.ofNanos(System.nanoTime() - before)).isGreaterThanOrEqualTo(Duration.ofSeconds(1));
        }
    }

    @Test
    void the_instance_of_a_client_that_moves_stays_until_its_lease_ends() {
        try (NacosNode node = new NacosNode()) {
            GrpcClient client = node.connect();
            client.register("orders", 1, "");
            node.local.state.mayBeRead(false);
            node.pass(1);
            client.next(RESET);

            node.disconnect(List.of(client));

            node.pass(25);
            assertThat(node.ids("ORDERS")).hasSize(1);
            node.pass(10);
            assertThat(node.ids("ORDERS")).isEmpty();
        }
    }

    @Test
    void a_node_passes_its_oldest_java_connections_to_the_peers_that_serve_nacos(@TempDir Path folder) {
        VirtualCluster cluster = new VirtualCluster(folder, 3);
        cluster.member("a").set("nacos.port=0");
        cluster.member("b").set("nacos.port=0");
        cluster.start();
        try (cluster;
                NacosNode a = new NacosNode(cluster.node("a"));
                NacosNode b = new NacosNode(cluster.node("b"))) {
            GrpcClient python = a.connect(GrpcClient.PYTHON);
            GrpcClient go = a.connect(GrpcClient.GO);
            GrpcClient oldest = a.connect(GrpcClient.JAVA);
            a.pass(5, oldest);
            GrpcClient[] all = Stream.concat(
                            Stream.of(oldest, python, go),
                            Stream.generate(() -> a.connect(GrpcClient.JAVA)).limit(3))
                    .toArray(GrpcClient[]::new);

            for (int round = 0; round < 100 && oldest.unread().isEmpty(); round++) {
                a.pass(5, all);
            }
            oldest.next(RESET);
            all[0] = b.connect();
            a.disconnect(List.of(oldest));
            a.pass(40, all);

            assertThat(all).allMatch(client -> client.unread().isEmpty());
        }
    }

    @Test
    void a_lagging_node_asks_its_clients_to_move_once_unless_all_nodes_lag(@TempDir Path folder) {
        try (VirtualCluster cluster =
                        new VirtualCluster(folder, 3).set("nacos.port=0").start();
                NacosNode a = new NacosNode(cluster.node("a"))) {
            GrpcClient client = a.connect();
            cluster.nodes().forEach(each -> each.store.staleBecause("no leader"));
            a.pass(20, client);
            assertThat(client.unread()).isEmpty();

            cluster.node("b").store.staleBecause("");
            awaitRequestToMove(a, client);
            a.disconnect(List.of(client));
            GrpcClient returned = a.connect();
            a.pass(40, returned);
            assertThat(returned.unread()).isEmpty();

            a.local.store.staleBecause("");
            a.pass(5, returned);
            cluster.isolate(cluster.member("a"));
            awaitRequestToMove(a, returned);
        }
    }

    private static void awaitRequestToMove(NacosNode node, GrpcClient client) {
        for (int second = 0; second < 40 && client.unread().isEmpty(); second++) {
            node.pass(1, client);
        }
        assertThat(client.unread()).containsExactly(RESET);
    }

    @Test
    void a_cut_off_node_closes_a_connection_that_stays_keeps_its_instances_and_lets_the_client_return(
            @TempDir Path folder) {
        try (VirtualCluster cluster =
                        new VirtualCluster(folder, 3).set("nacos.port=0").start();
                NacosNode a = new NacosNode(cluster.node("a"))) {
            GrpcClient client = a.connect();
            client.register("orders", 1, "");
            cluster.isolate(cluster.member("a"));
            awaitRequestToMove(a, client);
            a.pass(7, client);
            a.pass(1, client);
            a.awaitConnections(0);

            a.pass(60);
            assertThat(a.ids("ORDERS")).hasSize(1);

            GrpcClient returned = a.connect();
            a.pass(60, returned);
            assertThat(returned.unread()).isEmpty();
        }
    }

    @Test
    void a_java_client_keeps_its_connection_until_it_can_move_and_its_instance_afterwards(@TempDir Path folder) {
        try (VirtualCluster cluster =
                        new VirtualCluster(folder, 3).set("nacos.port=0").start();
                NacosNode a = new NacosNode(cluster.node("a"))) {
            GrpcClient client = a.open().setUp("Nacos-Java-Client:v3.2.1");
            client.register("orders", 1, "");
            a.local.store.staleBecause("no leader");
            awaitRequestToMove(a, client);

            a.pass(60, client);
            assertThat(a.ids("ORDERS")).hasSize(1);

            a.disconnect(List.of(client));
            a.pass(20);
            assertThat(a.ids("ORDERS")).hasSize(1);
        }
    }

    @Test
    void a_node_that_refuses_lists_closes_only_connections_without_instances() {
        try (NacosNode node = new NacosNode()) {
            GrpcClient provider = node.connect();
            provider.register("orders", 1, "");
            node.connect();
            node.local.state.mayBeRead(false);

            node.pass(9);

            node.awaitConnections(1);
            assertThat(provider.unread()).containsExactly(RESET);
        }
    }
}
