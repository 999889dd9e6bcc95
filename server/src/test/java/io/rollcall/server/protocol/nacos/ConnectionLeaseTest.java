package io.rollcall.server.protocol.nacos;

import static io.rollcall.server.protocol.nacos.GrpcClient.instance;
import static io.rollcall.server.protocol.nacos.GrpcClient.succeeded;
import static io.rollcall.server.protocol.nacos.NacosNode.key;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.platform.Pauses;
import io.rollcall.server.platform.memory.Share;
import io.rollcall.testkit.Eventually;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How the instances of gRPC clients follow their connections. */
class ConnectionLeaseTest {
    @AutoClose
    private final NacosNode node = new NacosNode("shutdown.grace=2m");

    @Test
    void a_live_connection_keeps_its_instances_and_a_closed_one_loses_them_after_the_time_to_reconnect() {
        GrpcClient client = node.connect();
        client.register("orders", 1, "");
        succeeded(client.ask(
                "PersistentInstanceRequest",
                "db",
                "'type':'registerInstance','instance':" + instance(2, "'ephemeral':false")));
        node.pass(120, client);
        assertThat(node.ids("ORDERS")).hasSize(1);

        node.disconnect(List.of(client));
        node.pass(4);
        assertThat(node.ids("ORDERS")).hasSize(1);
        node.pass(1);

        assertThat(node.ids("ORDERS")).isEmpty();
        assertThat(node.ids("DB")).hasSize(1);
        assertThat(node.local.budget.used(Share.CONNECTIONS)).isZero();
        assertThat(node.local.get("/api/v1/instances/ORDERS/10.0.0.1:1/history").text())
                .contains("a Nacos connection that ended");
    }

    @Test
    void a_closed_connection_is_an_outage_and_a_deregistration_is_a_stop() {
        GrpcClient client = node.connect();
        List.of("orders", "retired").forEach(service -> client.register(service, 1, ""));
        client.deregister("retired", 1, "");
        node.disconnect(List.of(client));
        node.pass(7);
        assertThat(node.local
                        .json("/api/v1/verdicts/trouble")
                        .valueStream()
                        .flatMap(JsonNode::valueStream)
                        .map(each -> each.path("name").asText() + " "
                                + each.path("verdict").asText()))
                .containsExactly("ORDERS UNAVAILABLE", "RETIRED STOPPED");
    }

    @Test
    void a_client_that_moves_keeps_what_it_registers_again_and_subscribers_notice_nothing() {
        GrpcClient before = node.connect();
        before.register("orders", 1, "");
        before.register("forgotten", 1, "");
        before.register("deregistered", 1, "");
        GrpcClient subscriber = node.connect();
        subscriber.subscribe("orders");
        GrpcClient after = node.connect();

        node.disconnect(List.of(before));
        node.pass(3, after, subscriber);
        after.register("orders", 1, "");
        after.deregister("deregistered", 1, "");
        assertThat(node.ids("DEREGISTERED")).isEmpty();
        node.pass(60, after, subscriber);

        assertThat(node.ids("ORDERS")).hasSize(1);
        assertThat(node.ids("FORGOTTEN")).isEmpty();
        assertThat(subscriber.unread()).isEmpty();
    }

    @Test
    void a_silent_client_gets_a_detection_request_and_then_loses_connection_and_lease() {
        GrpcClient client = node.connect();
        client.register("orders", 1, "");
        node.pass(15);
        client.next("ClientDetectionRequest");
        client.send("ClientDetectionResponse", "{'requestId':'0'}");
        client.healthCheck();
        node.pass(25);
        assertThat(node.connections()).isOne();

        node.pass(5);
        node.awaitConnections(0);
        assertThat(node.ids("ORDERS")).hasSize(1);
        node.pass(15);

        assertThat(node.ids("ORDERS")).isEmpty();
    }

    @Test
    void a_cancelled_instance_returns_only_after_the_next_message_of_its_client() {
        GrpcClient client = node.connect();
        client.register("orders", 1, "'weight':2");
        node.local.cancel(key("orders", 1));

        node.pass(5);
        client.next("ClientDetectionRequest");
        assertThat(node.ids("ORDERS")).isEmpty();

        assertThat(client.query("orders", "").at("/hosts/0/weight").asInt()).isEqualTo(2);
    }

    @Test
    void a_drain_outlasts_a_closed_connection_and_an_ended_lease_but_not_a_deregistration() {
        GrpcClient closed = node.connect();
        closed.register("orders", 1, "");
        node.local.override(key("orders", 1), InstanceStatus.OUT_OF_SERVICE);
        node.disconnect(List.of(closed));
        node.pass(5);
        assertThat(node.ids("ORDERS")).isEmpty();

        node.connect().register("orders", 1, "");
        assertThat(node.local.stored(key("orders", 1)).status()).isEqualTo(InstanceStatus.OUT_OF_SERVICE);
        node.pass(45);
        assertThat(node.ids("ORDERS")).isEmpty();

        GrpcClient last = node.connect();
        last.register("orders", 1, "");
        assertThat(node.local.stored(key("orders", 1)).status()).isEqualTo(InstanceStatus.OUT_OF_SERVICE);
        last.deregister("orders", 1, "");
        last.register("orders", 1, "");
        assertThat(node.local.stored(key("orders", 1)).status()).isEqualTo(InstanceStatus.UP);
    }

    @Test
    void of_two_open_connections_with_one_address_the_later_wins_and_the_earlier_succeeds_it() {
        GrpcClient earlier = node.connect();
        GrpcClient later = node.connect();
        earlier.register("orders", 1, "'weight':2");
        later.register("orders", 1, "'weight':3");

        earlier.answerDetection();
        later.answerDetection();
        node.pass(30, earlier, later);

        assertThat(earlier.unread()).isEmpty();
        assertThat(later.query("orders", "").at("/hosts/0/weight").asInt()).isEqualTo(3);

        node.disconnect(List.of(later));
        node.pass(5, earlier);
        earlier.answerDetection();

        assertThat(earlier.query("orders", "").at("/hosts/0/weight").asInt()).isEqualTo(2);
    }

    @Test
    void a_connection_that_its_client_has_left_unnoticed_takes_nothing_back() {
        node.connect().register("orders", 1, "'weight':2");
        GrpcClient current = node.connect();
        current.register("orders", 1, "'weight':3");

        node.pass(60, current);

        assertThat(current.unread()).isEmpty();
        assertThat(current.query("orders", "").at("/hosts/0/weight").asInt()).isEqualTo(3);
    }

    @Test
    void an_instance_whose_override_was_removed_states_its_status_again() {
        GrpcClient client = node.connect();
        client.register("orders", 1, "");
        node.local.override(key("orders", 1), InstanceStatus.OUT_OF_SERVICE);
        node.local.clearOverride(key("orders", 1), InstanceStatus.UNKNOWN);

        node.pass(10, client);

        assertThat(node.local.stored(key("orders", 1)).status()).isEqualTo(InstanceStatus.UP);
    }

    @Test
    void many_connections_that_end_together_cancel_nothing_and_self_preservation_holds_their_instances() {
        List<GrpcClient> clients = new ArrayList<>();
        for (int port = 0; port < Integer.getInteger("nacos.connections", 20) + 5; port++) {
            clients.add(node.connect());
            clients.get(port).register("fleet", port, "");
        }
        List<GrpcClient> few = clients.subList(0, 5);
        List<GrpcClient> many = clients.subList(5, clients.size());
        node.disconnect(few);
        node.pass(5);
        assertThat(node.ids("FLEET")).hasSameSizeAs(many);

        node.disconnect(many);
        node.pass(40);

        assertThat(node.ids("FLEET")).hasSameSizeAs(many);
        assertThat(node.local.get("/metrics").text()).contains("registry_nacos_fault_disconnects_total " + many.size());
        node.local.registry.releaseHeld(Namespace.PUBLIC);
        node.pass(5);
        assertThat(node.ids("FLEET")).isEmpty();
    }

    @Test
    void a_stopping_node_asks_its_clients_to_move_and_cancels_nothing() {
        GrpcClient client = node.connect();
        client.register("orders", 1, "");

        CompletableFuture<Void> stopped = CompletableFuture.runAsync(
                node.local.node.part(NacosPart.class)::stopping, task -> new Thread(task).start());
        client.next("ConnectResetRequest");
        client.close();
        stopped.join();
        node.awaitConnections(0);
        node.pass(20);

        assertThat(node.ids("ORDERS")).hasSize(1);
    }

    @Test
    void the_instances_of_a_connection_stay_while_pushes_make_no_progress() {
        try (NacosNode stalled = new NacosNode()) {
            GrpcClient client = stalled.connect();
            client.subscribe("orders");
            stalled.local.time.stall("nacos-push");
            client.register("orders", 1, "");

            stalled.pass(120, client);

            assertThat(client.unread()).isEmpty();
            assertThat(stalled.ids("ORDERS")).hasSize(1);
        }
    }

    private static byte[] write(String type, String service, String fields) {
        return RawCalls.message(
                "InstanceRequest",
                "{'serviceName':'" + service + "','type':'" + type + "','instance':" + GrpcClient.instance(80, fields)
                        + "}");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void after_a_pause_a_write_is_dropped_if_its_call_or_its_connection_has_ended(boolean endsConnection)
            throws IOException {
        node.connect().register("db", 80, "'ephemeral':false");
        node.local.pass(Duration.ZERO);
        node.local.pause();
        node.local.pass(Pauses.LONG_WAIT);
        CompletableFuture<Void> blocked = new CompletableFuture<>();
        CompletableFuture<Void> release = new CompletableFuture<>();
        node.local.replica.onClientChange(change -> {
            blocked.complete(null);
            release.join();
        });
        try (RawCalls calls = new RawCalls(node.port(), 65_535)) {
            calls.setUp();
            // This registration blocks the connection's thread, so that all further input waits in the socket.
            calls.call(write("registerInstance", "other", ""));
            Eventually.until(blocked::isDone);
            int stream = calls.call(write("deregisterInstance", "db", "'ephemeral':false"));
            if (endsConnection) {
                calls.endOutput();
            } else {
                calls.send(RawCalls.RESET, 0, stream, new byte[] {0, 0, 0, 8});
            }
            release.complete(null);

            Eventually.until(() -> node.local.node.http().abandoned().dropped() == 1);
        }
        node.local.resume();
        assertThat(node.ids("DB")).hasSize(1);
    }

    @Test
    void after_a_pause_a_client_that_waits_gets_its_write() {
        node.local.pass(Duration.ZERO);
        node.local.pause();
        node.local.pass(Pauses.LONG_WAIT);
        node.local.resume();
        node.connect().register("shop", 80, "");
        assertThat(node.ids("SHOP")).hasSize(1);
    }
}
