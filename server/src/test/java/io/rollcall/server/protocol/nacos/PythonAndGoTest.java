package io.rollcall.server.protocol.nacos;

import static io.rollcall.server.protocol.nacos.GrpcClient.GO;
import static io.rollcall.server.protocol.nacos.GrpcClient.PYTHON;
import static io.rollcall.server.protocol.nacos.GrpcClient.ports;
import static io.rollcall.server.protocol.nacos.NacosNode.key;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.node.VirtualCluster;
import io.rollcall.server.platform.network.PortConnector;
import io.rollcall.server.registry.routing.Backends;
import io.rollcall.testkit.Eventually;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How two nodes adapt to the Python and Go clients. */
@Tag("system")
class PythonAndGoTest {
    private static final InstanceKey ORDERS = key("orders", 1);

    @AutoClose
    private final VirtualCluster cluster;

    @AutoClose
    private final NacosNode a;

    @AutoClose
    private final NacosNode b;

    PythonAndGoTest(@TempDir Path folder) {
        cluster = new VirtualCluster(folder, 2)
                .set("nacos.port=0", "health.ephemeral=true")
                .start();
        a = new NacosNode(cluster.node("a"));
        b = new NacosNode(cluster.node("b"));
        a.pass(60);
    }

    private List<Integer> offered() {
        return ports(b.json("/ns/instance/list?serviceName=orders&healthyOnly=true"));
    }

    private static GrpcClient provider(NacosNode node, String version, String fields) {
        GrpcClient client = node.connect(version);
        client.register("orders", 1, fields);
        return client;
    }

    @Nested
    class Providers {
        private GrpcClient withPort(String version, PortConnector.Result port) {
            a.local.ports.set("127.0.0.1", 1, port);
            GrpcClient client = registered(version);
            a.pass(10, client);
            return client;
        }

        private GrpcClient registered(String version) {
            return registered(a, version);
        }

        private GrpcClient registered(NacosNode node, String version) {
            GrpcClient client = node.connect(version);
            ask(client, "registerInstance");
            return client;
        }

        private void ask(GrpcClient client, String type) {
            GrpcClient.succeeded(client.ask(
                    "InstanceRequest", "orders", "'type':'" + type + "','instance':{'ip':'127.0.0.1','port':1}"));
        }

        @ParameterizedTest
        @CsvSource({PYTHON + ",45,ACCEPTED", PYTHON + ",45,REFUSED", GO + ",15,ACCEPTED"})
        void an_instance_stays_for_the_time_to_reconnect_if_its_port_answers_as_before(
                String version, int seconds, PortConnector.Result port) {
            a.disconnect(List.of(withPort(version, port)));
            a.pass(seconds - 1);
            assertThat(offered()).containsExactly(1);
            a.pass(2);
            assertThat(b.ids("ORDERS")).isEmpty();
        }

        @ParameterizedTest
        @ValueSource(strings = {PYTHON, GO})
        void a_killed_process_loses_its_calls_within_seconds(String version) {
            GrpcClient client = withPort(version, PortConnector.Result.ACCEPTED);
            a.local.ports.set("127.0.0.1", 1, PortConnector.Result.REFUSED);
            a.disconnect(List.of(client));
            a.pass(4);

            assertThat(offered()).isEmpty();
        }

        @Test
        void an_instance_loses_its_calls_if_one_worker_deregisters_while_the_other_is_killed() {
            GrpcClient killed = withPort(PYTHON, PortConnector.Result.ACCEPTED);
            killed.healthCheck();
            GrpcClient last = registered(PYTHON);
            a.pass(3, last);
            ask(last, "deregisterInstance");
            a.local.ports.set("127.0.0.1", 1, PortConnector.Result.REFUSED);

            a.disconnect(List.of(killed, last));
            a.pass(4);

            assertThat(offered()).isEmpty();
        }

        @ParameterizedTest
        @ValueSource(booleans = {true, false})
        void killed_workers_at_two_nodes_lose_their_calls_within_seconds(boolean beginsAtA) {
            List<NacosNode> nodes = beginsAtA ? List.of(a, b) : List.of(b, a);
            nodes.forEach(node -> node.local.ports.set("127.0.0.1", 1, PortConnector.Result.ACCEPTED));
            GrpcClient first = registered(nodes.get(0), PYTHON);
            a.pass(2, first);
            GrpcClient second = registered(nodes.get(1), PYTHON);
            a.pass(12, first, second);

            nodes.forEach(node -> node.local.ports.set("127.0.0.1", 1, PortConnector.Result.REFUSED));
            nodes.get(0).disconnect(List.of(first));
            nodes.get(1).disconnect(List.of(second));
            a.pass(4);

            assertThat(offered()).isEmpty();
        }

        @ParameterizedTest
        @ValueSource(booleans = {true, false})
        void a_silent_host_loses_its_calls_before_its_lease_ends_if_the_node_hears_other_clients(boolean hearsOthers) {
            withPort(PYTHON, PortConnector.Result.ACCEPTED);
            a.local.ports.set("127.0.0.1", 1, PortConnector.Result.UNANSWERED);
            a.pass(10);
            GrpcClient other = a.connect(PYTHON);
            other.register("orders", 2, "");
            if (hearsOthers) {
                a.pass(25, other);
            } else {
                a.pass(25);
            }
            assertThat(offered().contains(1)).isEqualTo(!hearsOthers);
        }

        @Test
        void a_python_instance_stays_if_a_partition_begins_before_its_client_registers_at_the_next_node() {
            a.disconnect(List.of(provider(a, PYTHON, "")));
            a.pass(20);
            cluster.isolate(cluster.member("b"));
            a.pass(10);
            GrpcClient moved = provider(b, PYTHON, "");

            b.pass(120, moved);

            assertThat(a.ids("ORDERS")).containsExactly(ORDERS.id());
        }

        @Test
        void a_python_instance_outlasts_a_move_until_the_timer_of_its_client() {
            GrpcClient client = provider(a, PYTHON, "");
            a.local.state.mayBeRead(false);
            a.pass(1);
            client.next("ConnectResetRequest");
            a.disconnect(List.of(client));
            a.pass(45);
            assertThat(offered()).containsExactly(1);
        }
    }

    @Nested
    class Workers {
        private final List<GrpcClient> workers = new ArrayList<>();
        private final AtomicBoolean wasMissing = new AtomicBoolean();

        private void start(NacosNode... nodes) {
            for (NacosNode node : nodes) {
                workers.add(provider(node, PYTHON, ""));
                pass(6);
            }
        }

        private void startDrained(NacosNode... nodes) {
            start(nodes);
            a.local.override(ORDERS, InstanceStatus.OUT_OF_SERVICE);
            pass(1);
            for (NacosNode node : List.of(a, b)) {
                node.local
                        .node
                        .reader()
                        .changes()
                        .subscribe(
                                key -> wasMissing.compareAndSet(false, node.local.registry.registered(ORDERS) == null));
            }
        }

        /** Each message of a worker also answers the node's detection requests. */
        private void pass(int seconds) {
            for (int step = 0; step < 4 * seconds; step++) {
                workers.forEach(GrpcClient::healthCheck);
                cluster.time.pass(Duration.ofMillis(250));
            }
        }

        private void assertStatus(InstanceStatus expected) {
            assertThat(Stream.of(a, b).map(node -> node.local.stored(ORDERS).status()))
                    .containsOnly(expected);
        }

        @ParameterizedTest
        @CsvSource({"true,0", "true,1", "false,0", "false,1"})
        void an_instance_and_its_drain_end_with_the_last_worker(boolean atOneNode, int first) {
            startDrained(a, atOneNode ? a : b);
            workers.remove(first).deregister("orders", 1, "");
            pass(3);
            assertStatus(InstanceStatus.OUT_OF_SERVICE);
            assertThat(wasMissing).isFalse();

            assertAllEndTogether();
        }

        @Test
        void workers_that_deregister_at_once_cancel_their_instance() {
            startDrained(a, b, a, b);
            assertAllEndTogether();
        }

        private void assertAllEndTogether() {
            workers.forEach(worker -> worker.deregister("orders", 1, ""));
            pass(1);
            assertThat(b.ids("ORDERS")).isEmpty();
            assertThat(wasMissing).isTrue();
            provider(a, PYTHON, "");
            pass(1);
            assertStatus(InstanceStatus.UP);
        }

        @ParameterizedTest
        @CsvSource({"true,0", "true,1", "false,0", "false,1"})
        void a_killed_worker_leaves_no_gap(boolean atOneNode, int killed) {
            startDrained(a, atOneNode ? a : b);
            (atOneNode || killed == 0 ? a : b).disconnect(List.of(workers.remove(killed)));
            pass(50);
            assertStatus(InstanceStatus.OUT_OF_SERVICE);
            assertThat(wasMissing).isFalse();
        }

        @Test
        void a_worker_that_deregisters_before_its_timer_has_run_cancels_only_if_it_is_the_last() {
            startDrained(a);
            b.connect(PYTHON).deregister("orders", 1, "");
            pass(2);
            assertThat(wasMissing).isFalse();

            a.disconnect(List.of(workers.remove(0)));
            workers.add(b.connect(PYTHON));
            assertAllEndTogether();
        }

        @Test
        void the_last_worker_ends_the_instance_although_a_node_does_not_answer() {
            start(a, b);
            workers.remove(0).deregister("orders", 1, "");
            pass(2);
            cluster.isolate(cluster.member("a"));
            workers.remove(0).deregister("orders", 1, "");
            pass(2);
            cluster.heal();
            pass(10);
            assertThat(a.ids("ORDERS")).isEmpty();
            assertThat(b.ids("ORDERS")).isEmpty();
        }

        @Test
        void a_worker_at_a_node_that_did_not_answer_brings_the_instance_back() {
            start(a, b);
            cluster.isolate(cluster.member("a"));
            workers.remove(1).deregister("orders", 1, "");
            pass(2);
            cluster.heal();
            pass(10);
            assertStatus(InstanceStatus.UP);
        }

        @Test
        void the_drain_stays_if_the_node_of_the_other_worker_does_not_answer() {
            startDrained(a, b);
            cluster.isolate(cluster.member("a"));
            workers.remove(1).deregister("orders", 1, "");
            pass(2);
            cluster.heal();
            pass(10);
            assertStatus(InstanceStatus.OUT_OF_SERVICE);
        }
    }

    @Nested
    class Callers {
        @ParameterizedTest
        @ValueSource(strings = {PYTHON, GO})
        void a_list_that_would_be_empty_has_the_drained_instance_as_disabled_and_unhealthy(String version) {
            provider(a, version, "");
            GrpcClient caller = a.connect(version);
            caller.subscribe("orders");
            a.local.override(ORDERS, InstanceStatus.OUT_OF_SERVICE);
            assertUnusable(caller.nextPush());
            assertThat(ports(a.connect(GrpcClient.JAVA).query("orders", ""))).isEmpty();

            a.connect().register("orders", 2, "");
            assertThat(ports(caller.nextPush())).containsExactly(2);
        }

        @Test
        void the_weight_0_of_the_last_instance_reaches_callers_that_poll() {
            provider(a, GO, "'weight':0");
            assertUnusable(a.connect(GO).query("orders", ""));
            assertUnusable(a.get("/ns/instance/list?serviceName=orders", "User-Agent", "Nacos-Go-Client:v1.1.4")
                    .json());
        }

        @Test
        void the_client_for_node_js_gets_the_last_instance_too_and_other_old_clients_do_not() {
            provider(a, GO, "'weight':0");
            String list = "/ns/instance/list?serviceName=orders";

            assertUnusable(a.get(list, "User-Agent", "Nacos-Java-Client:v1.0.0").json());
            assertThat(a.get(list, "User-Agent", "Nacos-Java-Client:v1.4.8")
                            .json()
                            .path("hosts"))
                    .isEmpty();
        }

        private void assertUnusable(JsonNode service) {
            assertThat(service.findValuesAsText("enabled")).containsExactly("false");
            assertThat(service.findValuesAsText("healthy")).containsExactly("false");
            assertThat(service.findValuesAsText("serviceName")).containsExactly("DEFAULT_GROUP@@orders");
        }
    }

    @Nested
    class Drains {
        private final GrpcClient caller = a.connect(PYTHON);

        Drains() {
            b.local.register(Backends.at("ORDERS", "one", "10.0.0.1", 1));
            b.local.register(Backends.at("PAY", "one", "10.0.0.2", 1));
            a.pass(1);
            subscribe(a, caller, "orders");
            a.pass(1, caller);
        }

        /** Acknowledges the first push and its repetition. Takes 4 s. */
        private void subscribe(NacosNode node, GrpcClient client, String service) {
            client.subscribe(service);
            node.pass(2, client);
            client.nextPush();
            node.pass(2, client);
        }

        /** The clock stands still until the request has taken the application out of service. */
        private JsonNode post(String route, String application) {
            var answer = b.local.sendInBackground("POST", "/api/v1/" + route, "");
            Eventually.until(() -> {
                cluster.settle();
                return ports(b.json("/ns/instance/list?serviceName=" + application))
                        .isEmpty();
            });
            Eventually.until(() -> {
                cluster.time.pass(Duration.ofMillis(100));
                return answer.isDone();
            });
            return answer.join().json();
        }

        private void drainOrders() {
            b.local.override(new InstanceKey("ORDERS", "one"), InstanceStatus.OUT_OF_SERVICE);
        }

        private boolean isDelivered(String application) {
            var report = b.local.drains.begin(Namespace.PUBLIC, Set.of(application), 0, Duration.ofMillis(500));
            cluster.time.passUntil(report::isDone);
            return report.join().complete();
        }

        @ParameterizedTest
        @ValueSource(booleans = {true, false})
        void a_drain_waits_until_a_reconnected_subscriber_of_its_service_has_subscribed_again(boolean moves) {
            a.disconnect(List.of(caller));
            drainOrders();
            assertThat(isDelivered("ORDERS")).isFalse();
            GrpcClient again = (moves ? b : a).connect(PYTHON);
            a.pass(28, again);
            assertThat(isDelivered("ORDERS")).isFalse();
            assertThat(isDelivered("PAY")).isTrue();

            subscribe(a, again, "orders");
            assertThat(isDelivered("ORDERS")).isTrue();
        }

        @ParameterizedTest
        @ValueSource(booleans = {true, false})
        void a_reconnected_subscriber_that_looks_up_a_further_service_still_delays_a_drain(boolean moves) {
            a.disconnect(List.of(caller));
            GrpcClient again = (moves ? b : a).connect(PYTHON);
            a.pass(3, again);
            again.subscribe("pay");
            drainOrders();

            a.pass(20, again);
            assertThat(isDelivered("ORDERS")).isFalse();
            a.pass(11, again);
            assertThat(isDelivered("ORDERS")).isTrue();
        }

        @Test
        void the_successor_of_an_exited_subscriber_delays_no_drain() {
            a.disconnect(List.of(caller));
            GrpcClient successor = b.connect(PYTHON);
            successor.subscribe("pay");
            drainOrders();

            a.pass(9, successor);
            assertThat(isDelivered("ORDERS")).isTrue();
        }

        @ParameterizedTest
        @ValueSource(booleans = {true, false})
        void a_subscriber_that_leaves_after_a_drain_delays_it_only_without_the_change(boolean hasChange) {
            drainOrders();
            a.pass(1);
            if (hasChange) {
                caller.nextPush();
                caller.healthCheck();
            }

            a.disconnect(List.of(caller));

            assertThat(isDelivered("ORDERS")).isEqualTo(hasChange);
        }

        @Test
        void maintenance_waits_only_for_an_absent_subscriber_of_its_application() {
            a.disconnect(List.of(caller));
            b.connect(PYTHON);
            String on = "maintenance/on?wait=3s&delay=0s&take-last=true&app=";
            assertThat(post(on + "orders", "orders").toString()).contains("watchers to confirm");
            assertThat(post(on + "pay", "pay").toString()).contains("safe to continue");
        }

        @Test
        void a_subscriber_that_has_exited_delays_a_drain_for_less_than_the_default_wait() {
            a.disconnect(List.of(caller));
            drainOrders();

            a.pass(9);
            assertThat(isDelivered("ORDERS")).isTrue();
        }

        @ParameterizedTest
        @ValueSource(booleans = {true, false})
        void a_drain_waits_for_the_subscriber_of_a_killed_node(boolean restarts) {
            cluster.member("a").kill();
            GrpcClient again = b.connect(PYTHON);
            if (restarts) {
                cluster.member("a").start();
            }
            b.pass(28, again);
            assertThat(isDelivered("ORDERS")).isFalse();

            subscribe(b, again, "orders");
            assertThat(isDelivered("ORDERS")).isTrue();
        }

        @Test
        void a_drain_ignores_a_subscription_of_another_service_that_is_behind() {
            subscribe(a, caller, "stock");
            drainOrders();
            assertThat(isDelivered("ORDERS")).isFalse();
            assertThat(isDelivered("STOCK")).isTrue();

            JsonNode drain = post("instances/PAY/one/drain", "pay");
            assertThat(drain.findPath("complete")).hasToString("true");
            assertThat(drain.findPath("watchers")).hasToString("0");
        }
    }
}
