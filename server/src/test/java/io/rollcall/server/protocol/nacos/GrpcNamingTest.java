package io.rollcall.server.protocol.nacos;

import static io.rollcall.server.protocol.nacos.GrpcClient.assertRefused;
import static io.rollcall.server.protocol.nacos.GrpcClient.instance;
import static io.rollcall.server.protocol.nacos.GrpcClient.ports;
import static io.rollcall.server.protocol.nacos.GrpcClient.succeeded;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.grpc.StatusRuntimeException;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.Port;
import io.rollcall.testkit.Eventually;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The requests of gRPC clients, and what Eureka clients see of them. The tests share a node, and no service. */
class GrpcNamingTest {
    @AutoClose
    private static final NacosNode NODE = new NacosNode("limits.document-kib=4", "limits.batch-kib=16");

    private final GrpcClient client = NODE.connect();

    private static JsonNode eurekaView(String path) {
        return NODE.local.getJson("/eureka/" + path).expect(200).json();
    }

    private static String eurekaStatus(String app) {
        return eurekaView("apps/" + app).at("/application/instance/0/status").asText();
    }

    @Test
    void a_eureka_client_finds_a_nacos_instance_by_its_virtual_address() {
        client.register("orders", 80, "'weight':2,'metadata':{'version':'7'}");

        JsonNode found = eurekaView("vips/orders").at("/applications/application/0/instance/0");
        assertThat(found.path("ipAddr").asText()).isEqualTo("10.0.0.1");
        assertThat(found.at("/port/$").asInt()).isEqualTo(80);
        assertThat(found.path("metadata").toString())
                .isEqualTo("{\"version\":\"7\",\"nacos.weight\":\"2.0\",\"rollcall.protocol\":\"nacos\"}");
    }

    @Test
    void a_nacos_client_finds_a_eureka_instance_in_the_spelling_of_its_request() {
        NODE.local.register(Instance.of("cart", "one", "cart.example", "10.0.0.2", new Port(81, true)));

        JsonNode service = client.query("Cart", "");

        assertThat(service.path("name").asText()).isEqualTo("Cart");
        assertThat(service.path("groupName").asText()).isEqualTo("DEFAULT_GROUP");
        assertThat(service.path("reachProtectionThreshold").asBoolean(true)).isFalse();
        assertThat(service.at("/hosts/0").toString().replace('"', '\''))
                .isEqualTo(
                        "{'instanceId':'10.0.0.2#81#DEFAULT#DEFAULT_GROUP@@Cart','ip':'10.0.0.2','port':81,'weight':1.0,"
                                + "'healthy':true,'enabled':true,'ephemeral':true,'clusterName':'DEFAULT',"
                                + "'serviceName':'DEFAULT_GROUP@@Cart','metadata':{}}");
    }

    @Test
    void groups_and_namespaces_are_apart() {
        GrpcClient dev = NODE.connect();
        dev.namespace = "Dev";
        client.register("apart", 1, "");
        client.register("PAY@@apart", 2, "");
        dev.register("apart", 3, "");

        assertThat(ports(client.query("apart", ""))).containsExactly(1);
        assertThat(ports(client.query("apart", "'groupName':'PAY'"))).containsExactly(2);
        assertThat(ports(dev.query("apart", ""))).containsExactly(3);
        assertThat(NODE.ids("PAY@@APART")).containsExactly("10.0.0.1:2");
        assertRefused(client.ask("ServiceQueryRequest", "dev/apart", ""), 400, "U+002F");
    }

    @Test
    void a_second_registration_replaces_the_first_of_its_connection_and_a_batch_replaces_all() {
        client.register("batch", 1, "");
        client.register("batch", 2, "");
        assertThat(ports(client.query("batch", ""))).containsExactly(2);

        succeeded(client.ask(
                "BatchInstanceRequest", "batch", "'instances':[" + instance(3, "") + "," + instance(4, "") + "]"));
        assertThat(ports(client.query("batch", ""))).containsExactly(3, 4);

        client.deregister("batch", 3, "");
        assertThat(ports(client.query("batch", ""))).containsExactly(4);

        succeeded(client.ask("BatchInstanceRequest", "batch", "'instances':[]"));
        assertThat(ports(client.query("batch", ""))).isEmpty();
    }

    @Test
    void a_batch_with_a_refused_address_changes_nothing_and_a_listed_address_may_reconnect() {
        try (NacosNode strict = new NacosNode("addresses.allow=*=10.0.1.0/24")) {
            GrpcClient connected = strict.connect();
            String batch = "'instances':[{'ip':'10.0.1.1','port':1}," + instance(2, "") + "]";

            assertRefused(connected.tryRegister("strict", 2, ""), 403, "addresses.allow");
            assertRefused(connected.ask("BatchInstanceRequest", "strict", batch), 403, "not 10.0.0.1");
            assertThat(strict.ids("strict")).isEmpty();

            strict.local.register(Instance.of("strict", "10.0.0.1:2", "10.0.0.1", "10.0.0.1", new Port(2, true)));
            succeeded(connected.ask("BatchInstanceRequest", "strict", batch));
        }
    }

    @Test
    void a_batch_with_a_wrong_instance_changes_nothing() {
        client.register("whole", 1, "");

        String instances = "'instances':[" + instance(2, "") + "," + instance(3, "'metadata':{'':'x'}") + "]";

        assertRefused(client.ask("BatchInstanceRequest", "whole", instances), 400, "without a name");
        assertThat(ports(client.query("whole", ""))).containsExactly(1);
    }

    @Test
    void a_query_selects_clusters_and_health() {
        String instances = String.join(
                ",",
                instance(1, "'clusterName':'east'"),
                instance(2, "'clusterName':'west','healthy':false"),
                instance(3, ""));
        succeeded(client.ask("BatchInstanceRequest", "select", "'instances':[" + instances + "]"));

        assertThat(ports(client.query("select", "'cluster':'east,west'"))).containsExactly(1, 2);
        assertThat(client.query("select", "'cluster':'east,west'")
                        .path("clusters")
                        .asText())
                .isEqualTo("east,west");
        assertThat(ports(client.query("select", "'healthyOnly':true"))).containsExactly(1, 3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"'enabled':false", "'weight':0"})
    void a_client_takes_itself_out_of_service_and_back_by_registering(String off) {
        client.register("toggle", 1, "");
        client.register("toggle", 1, off);
        assertThat(eurekaStatus("TOGGLE")).isEqualTo("OUT_OF_SERVICE");
        assertThat(ports(client.query("toggle", ""))).isEmpty();

        client.register("toggle", 1, "");
        assertThat(eurekaStatus("TOGGLE")).isEqualTo("UP");
    }

    @Test
    void an_override_hides_an_instance_also_after_it_has_registered_again() {
        client.register("held-back", 1, "");
        NODE.local.override(NacosNode.key("held-back", 1), InstanceStatus.OUT_OF_SERVICE);

        client.register("held-back", 1, "'weight':3");
        assertThat(ports(client.query("held-back", ""))).isEmpty();

        NODE.local.clearOverride(NacosNode.key("held-back", 1), InstanceStatus.UP);
        assertThat(client.query("held-back", "").at("/hosts/0/weight").asInt()).isEqualTo(3);
    }

    @Test
    void an_application_that_registers_by_both_protocols_is_one_host_for_nacos_and_two_for_eureka() {
        NODE.local.register(Instance.of("both", "both:1", "both.example", "10.0.0.1", new Port(1, true)));
        client.register("both", 1, "");

        assertThat(ports(client.query("both", ""))).containsExactly(1);
        assertThat(NODE.ids("BOTH")).hasSize(2);
    }

    @Test
    void a_persistent_instance_goes_to_the_log_and_refuses_the_other_mode() {
        String persistent = "'instance':" + instance(5432, "'ephemeral':false");
        succeeded(client.ask("PersistentInstanceRequest", "db", "'type':'registerInstance'," + persistent));

        assertThat(NODE.local.registry.entry(NacosNode.key("db", 5432))).isNotNull();
        assertThat(client.query("db", "").at("/hosts/0/ephemeral").asBoolean(true))
                .isFalse();
        assertThat(client.query("db", "").at("/hosts/0/metadata")).isEmpty();
        assertRefused(client.tryRegister("db", 5432, ""), 400, "persistent");

        succeeded(client.ask("PersistentInstanceRequest", "db", "'type':'deregisterInstance'," + persistent));
        assertThat(NODE.ids("DB")).isEmpty();
    }

    @Test
    void services_are_listed_by_group_and_page() {
        client.namespace = "listed";
        for (String service : List.of("a", "Bee", "c", "PAY@@d")) {
            client.register(service, 1, "");
        }

        JsonNode first = client.ask("ServiceListRequest", "", "'pageNo':1,'pageSize':2");
        assertThat(first.path("count").asInt()).isEqualTo(3);
        assertThat(first.path("serviceNames").toString()).isEqualTo("[\"a\",\"Bee\"]");
        assertThat(client.ask("ServiceListRequest", "", "'pageNo':2,'pageSize':2")
                        .path("serviceNames")
                        .toString())
                .isEqualTo("[\"c\"]");
        assertThat(client.ask("ServiceListRequest", "", "'groupName':'PAY'")
                        .path("serviceNames")
                        .toString())
                .isEqualTo("[\"d\"]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"LockOperationRequest", "NamingFuzzyWatchRequest"})
    void other_services_of_nacos_are_refused_as_unknown_requests(String type) {
        assertRefused(client.ask(type, "{}"), 302, "only the naming service");
    }

    @Test
    void a_request_needs_a_set_up_and_old_clients_get_no_abilities() {
        GrpcClient old = NODE.open();
        assertThat(succeeded(old.ask("ServerCheckRequest", "{}"))
                        .path("connectionId")
                        .asText())
                .isNotEmpty();
        assertRefused(old.tryRegister("early", 1, ""), 301, "ConnectionSetupRequest");

        old.send("ConnectionSetupRequest", "{'clientVersion':'Nacos-Java-Client:v2.0.4'}");

        old.register("early", 1, "");
        assertThat(old.unread()).isEmpty();
    }

    @Test
    void broken_and_oversized_requests_get_an_error_and_change_nothing() {
        assertRefused(client.ask(new byte[] {0x12, 0x7f, 1}), 400, "no protobuf");
        assertRefused(client.ask("InstanceRequest", "{'serviceName':"), 400, "not JSON");
        assertRefused(client.ask("InstanceRequest", "broken", "'type':'registerInstance'"), 400, "instance is missing");
        assertRefused(
                client.ask("InstanceRequest", "broken", "'type':'x','instance':" + instance(1, "")),
                400,
                "type is 'x'");
        assertRefused(
                client.tryRegister("broken", 1, "'metadata':{'a':'" + "x".repeat(5_000) + "'}"),
                400,
                "limits.document-kib");
        client.namespace = "no name";
        assertRefused(client.tryRegister("broken", 1, ""), 400, "not a namespace");

        assertThatThrownBy(() -> client.ask(new byte[200_000])).isInstanceOf(StatusRuntimeException.class);

        client.healthCheck();
        assertThat(NODE.ids("BROKEN")).isEmpty();
    }

    @Test
    void a_broken_message_on_the_stream_ends_it_with_the_cause() {
        client.send(new byte[] {0x12, 0x7f, 1});

        assertThat(client.ended).succeedsWithin(Eventually.PATIENCE).asString().contains("no protobuf");
    }

    @Test
    void metrics_and_history_name_the_protocol() {
        client.register("story", 1, "");
        client.ask("MadeUpRequest", "{}");

        assertThat(NODE.local.get("/metrics").text())
                .contains("registry_nacos_requests_total{error=\"0\",type=\"InstanceRequest\"}")
                .contains("registry_nacos_requests_total{error=\"302\",type=\"other\"}")
                .doesNotContain("MadeUp");
        assertThat(NODE.local.get("/api/v1/instances/STORY/10.0.0.1:1/history").text())
                .contains("127.0.0.1 over Nacos");
    }
}
