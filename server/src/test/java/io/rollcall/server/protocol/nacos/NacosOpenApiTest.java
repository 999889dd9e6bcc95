package io.rollcall.server.protocol.nacos;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.Port;
import io.rollcall.server.platform.memory.Share;
import io.rollcall.server.protocol.nacos.http.OpenApiRoutes;
import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.Ports;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The rules of the Open API that no recording of Nacos can show. The tests share a node, and no service. */
class NacosOpenApiTest {
    @AutoClose
    private static final NacosNode NODE = new NacosNode("self-preservation.enabled=false");

    private static HttpAnswer send(String route, String query) {
        return OpenApiRoutes.send(NODE.port(), route, "?" + query);
    }

    private static HttpAnswer instance(String method, String service, String more) {
        return send(method + " v1/ns/instance", "serviceName=" + service + "&ip=10.0.0.1&port=1" + more);
    }

    private static InstanceStatus status(String service) {
        return Objects.requireNonNull(NODE.local.registry.own(NacosNode.key(service, 1)))
                .status();
    }

    private static int beat(String service, String ip, int port) {
        return send("PUT v1/ns/instance/beat", "serviceName=" + service + "&ip=" + ip + "&port=" + port)
                .json()
                .path("code")
                .asInt();
    }

    @Test
    void beats_without_a_cluster_renew_the_instance_at_their_address() {
        instance("POST", "python", "&clusterName=None").expect(200);
        for (int i = 0; i < 3; i++) {
            NODE.pass(10);
            assertThat(beat("python", "10.0.0.1", 1)).isEqualTo(10_200);
        }
        assertThat(NODE.ids("PYTHON")).containsExactly("10.0.0.1:1:None");
    }

    @Test
    void an_id_that_only_begins_like_an_address_is_not_found() {
        send("POST v1/ns/instance", "serviceName=six&ip=fd00::1:80&port=8&clusterName=east")
                .expect(200);

        assertThat(beat("six", "fd00::1", 80)).isEqualTo(20_404);
        send("DELETE v1/ns/instance", "serviceName=six&ip=fd00::1&port=80").expect(200);

        assertThat(NODE.ids("SIX")).hasSize(1);
    }

    @Test
    void after_a_move_a_deregistration_finds_the_instance_of_the_last_connection() {
        GrpcClient before = NODE.connect();
        before.register("moved", 1, "'clusterName':'east'");
        NODE.disconnect(List.of(before));

        NODE.connect().deregister("moved", 1, "'clusterName':'DEFAULT'");

        assertThat(NODE.ids("MOVED")).isEmpty();
        NODE.closeClients();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void an_update_keeps_the_values_that_out_of_service_hides(boolean ephemeral) {
        String service = "hidden-" + ephemeral;
        instance("POST", service, "&healthy=false&metadata=a%3Db&ephemeral=" + ephemeral)
                .expect(200);
        List<InstanceStatus> seen = new ArrayList<>();

        for (String update : List.of(
                "weight=0", "enabled=false", "weight=5", "enabled=true", "healthy=true", "weight=0", "weight=2")) {
            instance("PATCH", service, "&" + update).expect(200);
            seen.add(status(service));
        }

        InstanceStatus out = InstanceStatus.OUT_OF_SERVICE;
        // A drain leaves an instance DOWN that reports it.
        assertThat(seen)
                .containsExactly(
                        out, out, InstanceStatus.DOWN, InstanceStatus.DOWN, InstanceStatus.UP, out, InstanceStatus.UP);
        JsonNode host = instance("GET", service, "").json();
        assertThat(host.path("metadata")).hasToString("{\"a\":\"b\"}");
        assertThat(host.path("ephemeral").asBoolean()).isEqualTo(ephemeral);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void parallel_updates_all_count(boolean ephemeral) {
        String service = "parallel-" + ephemeral;
        instance("POST", service, "&ephemeral=" + ephemeral).expect(200);

        IntStream.range(0, 8)
                .mapToObj(i -> NODE.sendInBackground(
                        "PUT",
                        "/ns/instance?serviceName=" + service + "&ip=10.0.0.1&port=1&metadata=k" + i + "%3D1",
                        ""))
                .toList()
                .forEach(answer -> answer.join().expect(200));

        assertThat(instance("GET", service, "").json().path("metadata")).hasSize(8);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void each_update_route_changes_the_check_and_takes_more_metadata_than_the_limit_of_values(boolean ephemeral) {
        List<String> routes = OpenApiRoutes.ALL.stream()
                .filter(route -> route.matches("(PUT|PATCH) .*ns/instance(/partial|/metadata/batch)?"))
                .toList();
        String many = IntStream.range(0, 80).mapToObj(i -> ",k" + i + "%3Dv").collect(Collectors.joining());
        assertThat(routes).hasSize(10).allSatisfy(route -> {
            String service = "many-" + ephemeral + routes.indexOf(route);
            String target = "serviceName=" + service + (route.endsWith("batch") ? "" : "&ip=10.0.0.1&port=1");
            instance("POST", service, "&ephemeral=" + ephemeral).expect(200);

            send(route, target + "&metadata=rollcall.check%3Dnone" + many).expect(200);
            instance("PUT", service, "&weight=2&enabled=false").expect(200);
            instance("PUT", service, "&enabled=true").expect(200);

            JsonNode host = instance("GET", service, "").json();
            assertThat(host.path("metadata")).hasSize(81);
            assertThat(host.at("/metadata/rollcall.check").asText()).isEqualTo("none");
            assertThat(host.path("weight").asInt()).isEqualTo(2);
        });
    }

    @Test
    void an_update_of_the_metadata_secure_switches_the_port_of_a_persistent_entry() {
        instance("POST", "vault", "&ephemeral=false").expect(200);

        for (boolean secure : List.of(true, false)) {
            instance("PUT", "vault", "&metadata=secure%3D" + secure).expect(200);

            JsonNode listed = NODE.local.json("/eureka/apps/VAULT").at("/application/instance/0");
            assertThat(listed.at("/securePort/@enabled").asBoolean()).isEqualTo(secure);
            assertThat(listed.at("/port/@enabled").asBoolean()).isEqualTo(!secure);
        }
    }

    @ParameterizedTest
    @CsvSource({"OTHER: none, false", "DB: none, true"})
    void a_dead_persistent_instance_is_unhealthy_unless_a_rule_turns_its_check_off(String rules, boolean isHealthy) {
        try (NacosNode node = new NacosNode("health.enabled=true", "health.checks=" + rules)) {
            String path = "/ns/instance?serviceName=db&ephemeral=false&ip=127.0.0.1&port=" + Ports.refusing();
            node.send("POST", path, "").expect(200);
            // Each of these rewrites the entry, which must keep its check.
            node.send("POST", path, "").expect(200);
            node.send("PUT", path + "&metadata=secure%3Dtrue", "").expect(200);

            node.local.pass(Duration.ofMinutes(1));

            assertThat(node.json(path).path("healthy").asBoolean()).isEqualTo(isHealthy);
            assertThat(node.json(path).path("metadata").fieldNames())
                    .toIterable()
                    .containsExactly("secure");
        }
    }

    @Test
    void an_update_with_an_invalid_check_changes_nothing() {
        instance("POST", "unsound", "&ephemeral=false").expect(200);

        instance("PUT", "unsound", "&enabled=false&metadata=a%3Db,rollcall.check%3Dping")
                .expect(400);

        assertThat(instance("GET", "unsound", "").json().path("metadata")).isEmpty();
        assertThat(status("unsound")).isEqualTo(InstanceStatus.UP);
    }

    @Test
    void only_an_update_that_enables_ends_a_drain() {
        instance("POST", "drained", "&healthy=false").expect(200);
        NODE.local.override(NacosNode.key("drained", 1), InstanceStatus.OUT_OF_SERVICE);

        instance("PUT", "drained", "&weight=2").expect(200);
        assertThat(beat("drained", "10.0.0.1", 1)).isEqualTo(10_200);

        assertThat(status("drained")).isEqualTo(InstanceStatus.OUT_OF_SERVICE);
        instance("PUT", "drained", "&enabled=true").expect(200);
        assertThat(status("drained")).isEqualTo(InstanceStatus.UP);
    }

    @Test
    void a_batch_for_all_instances_refuses_unknown_parameters_but_takes_those_of_clients() {
        String route = " v1/ns/instance/metadata/batch";
        String batch = "serviceName=typo&metadata=color%3Dblue";
        send("POST v1/ns/instance", "serviceName=typo&ip=10.0.0.1&port=1").expect(200);
        send("POST v1/ns/instance", "serviceName=typo&ip=10.0.0.1&port=2").expect(200);

        for (String wrong : List.of("&ip=10.0.0.1&port=1", "&instance=x", "&clusterName=east&instances=%5B%5D")) {
            assertThat(send("PUT" + route, batch + wrong).expect(400).text()).contains("does not know the parameter");
            send("DELETE" + route, batch + wrong).expect(400);
        }
        assertThat(NODE.local.json("/eureka/apps/TYPO").findValues("color")).isEmpty();

        String one = "&other=x&instances=" + URLEncoder.encode("[{\"ip\":\"10.0.0.1\",\"port\":1}]", UTF_8);
        assertThat(send("PUT" + route, batch + one).json().path("updated")).hasSize(1);
        send("PUT" + route, batch + "&app=unknown&encoding=UTF-8&consistencyType=ephemeral")
                .expect(200);
        assertThat(NODE.local.json("/eureka/apps/TYPO").findValues("color")).hasSize(2);
    }

    @Test
    void an_update_finds_instances_with_other_ids_by_address_port_and_cluster() {
        List<Instance> all = List.of(
                Instance.of("other-ids", "first", "host", "10.0.0.1", new Port(1, true)),
                Instance.of("other-ids", "same-port", "host", "10.0.0.1", new Port(1, true)),
                Instance.of("other-ids", "other-port", "host", "10.0.0.1", new Port(2, true)));
        all.forEach(NODE.local::register);

        instance("PUT", "other-ids", "&enabled=false&clusterName=east").expect(404);
        instance("PUT", "other-ids", "&enabled=false&weight=3").expect(200);
        assertThat(all)
                .extracting(each -> Objects.requireNonNull(NODE.local.registry.own(each.key()))
                        .status())
                .containsExactly(InstanceStatus.OUT_OF_SERVICE, InstanceStatus.OUT_OF_SERVICE, InstanceStatus.UP);

        instance("PUT", "other-ids", "&enabled=true").expect(200);
        String named = URLEncoder.encode("[{\"ip\":\"10.0.0.1\",\"port\":1}]", StandardCharsets.UTF_8);
        send("PUT v1/ns/instance/metadata/batch", "serviceName=other-ids&metadata=a%3Db&instances=" + named)
                .expect(200);

        JsonNode host = instance("GET", "other-ids", "").json();
        assertThat(host.path("enabled").asBoolean()).isTrue();
        assertThat(host.path("weight").asDouble()).isEqualTo(3);
        assertThat(host.at("/metadata/a").asText()).isEqualTo("b");
        assertThat(NODE.ids("OTHER-IDS")).containsExactly("first", "other-port", "same-port");
    }

    @Test
    void an_update_cannot_change_the_health_that_a_eureka_client_reports() {
        NODE.local.register(Instance.of("own-health", "first", "host", "10.0.0.1", new Port(1, true)));

        assertThat(instance("PUT", "own-health", "&healthy=false").expect(404).text())
                .contains("only its client reports");
        instance("PUT", "own-health", "&healthy=true&weight=2").expect(200);

        assertThat(instance("GET", "own-health", "").json().path("healthy").asBoolean())
                .isTrue();
        assertThat(NODE.ids("OWN-HEALTH")).containsExactly("first");
    }

    @Test
    void a_batch_keeps_the_fields_of_a_eureka_instance_and_skips_foreign_ids() {
        Instance eureka = Instance.of("mixed", "10.0.0.1:1", "host", "10.0.0.1", new Port(1, true))
                .withStatus(InstanceStatus.STARTING);
        NODE.local.register(eureka);
        NODE.local.register(Instance.of("mixed", "host:mixed:2", "host", "10.0.0.1", new Port(2, true)));
        send("POST v1/ns/instance", "serviceName=mixed&ip=10.0.0.1&port=3&ephemeral=false")
                .expect(200);

        JsonNode answer = send("PUT v1/ns/instance/metadata/batch", "serviceName=mixed&metadata=a%3Db")
                .json();

        assertThat(answer.path("updated"))
                .extracting(JsonNode::asText)
                .containsExactly("10.0.0.1:1:unknown:DEFAULT:ephemeral", "10.0.0.1:3:unknown:DEFAULT:persist");
        Instance changed = Objects.requireNonNull(NODE.local.registry.own(eureka.key()))
                .encoded()
                .instance();
        assertThat(changed)
                .isEqualTo(eureka.withMetadata(Map.of("a", "b")).withLastDirtyTimestamp(changed.lastDirtyTimestamp()));
        assertThat(NODE.local.budget.used(Share.READS)).isZero();
    }

    @Test
    void the_catalog_has_pages_and_filters() {
        List<String> states = List.of("", "&healthy=false", "&enabled=false");
        for (int port = 1; port <= 3; port++) {
            send("POST v2/ns/instance", "serviceName=paged&ip=10.0.0.1&port=" + port + states.get(port - 1))
                    .expect(200);
        }

        Map.of(
                        "pageNo=0&pageSize=2",
                        "1 2",
                        "pageNo=2&pageSize=2",
                        "3",
                        "healthyOnly=false",
                        "2",
                        "healthyOnly=true&enabledOnly=true",
                        "1")
                .forEach((query, ports) -> assertThat(send("GET v2/ns/catalog/instances", "serviceName=paged&" + query)
                                .json()
                                .findValuesAsText("port"))
                        .as(query)
                        .containsExactly(ports.split(" ", -1)));
    }

    @ParameterizedTest
    @CsvSource({
        "POST v1/ns/service,metadata=a%3Db,no metadata",
        "PUT v2/ns/service,selector=%7B%22type%22:%22label%22%7D,no selector",
        "GET v1/ns/catalog/services,withInstances=true,withInstances",
        "POST v1/console/namespaces,namespaceName=dev,does not serve",
        "PUT v1/ns/cluster,clusterName=east,does not serve",
        "GET v3/admin/ns/service/subscribers,pageNo=1,does not serve"
    })
    void a_request_that_would_have_no_effect_is_refused(String route, String query, String why) {
        assertThat(send(route, "serviceName=refused&" + query).expect(501).text())
                .contains(why);
    }

    @Test
    void a_node_that_is_not_ready_fails_its_readiness_probes_and_lists_nothing() {
        NODE.local.state.synced(false);
        NODE.local.state.mayBeRead(false);
        try {
            Stream.of(OpenApiRoutes.ALL, OpenApiRoutes.NAMESPACES, OpenApiRoutes.READINESS)
                    .flatMap(List::stream)
                    .filter(route -> route.startsWith("GET"))
                    .forEach(route -> send(route, "serviceName=any").expect(503));
            send("GET v3/admin/core/state/liveness", "").expect(200);
        } finally {
            NODE.local.state.mayBeRead(true);
            NODE.local.state.synced(true);
        }
        assertThat(OpenApiRoutes.READINESS)
                .map(route -> send(route, "").expect(200).text().replace('"', '\''))
                .containsExactly(
                        "{'status':'UP'}",
                        "OK",
                        "{'code':0,'message':'success','data':'ok'}",
                        "{'code':0,'message':'success','data':'ok'}");
    }
}
