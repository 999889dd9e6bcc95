package io.rollcall.server.protocol.consul;

import static io.rollcall.server.registry.routing.Backends.at;
import static io.rollcall.server.registry.routing.Backends.in;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.ActionType;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.Port;
import io.rollcall.client.model.Vips;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.memory.Allocations;
import io.rollcall.server.registry.routing.Backends;
import io.rollcall.server.registry.view.ViewFixtures;
import io.rollcall.server.registry.view.ViewPublisher;
import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.JsonText;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The documents of the catalog. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class CatalogTest {

    private static final List<Instance> INSTANCES = List.of(
            at("SHOP", "a", "10.0.0.1", 8001, "zone=East", "traefik.enable=true", "weight=2.5", "note=\"<b>\"")
                    .withSecurePort(new Port(8443, true)),
            at("SHOP", "b", "shop-b.example", 8002),
            at("SHOP", "c", "10.0.0.3", 8003).withStatus(InstanceStatus.STARTING),
            at("MY APP", "a", "10.0.0.4", 8004),
            in("dev", at("SHOP", "a", "10.9.0.1", 9001)));

    @AutoClose
    private final LocalNode node = start("name=east-1");

    static LocalNode start(String... settings) {
        Stream<String> defaults = Stream.of("consul.enabled=true", "proxies.restart-grace=0s");
        return new LocalNode(Stream.concat(defaults, Stream.of(settings)).toArray(String[]::new));
    }

    @BeforeAll
    void register() {
        INSTANCES.forEach(node::register);
    }

    @Test
    void the_names_are_in_lower_case_with_the_tags_of_their_instances() {
        HttpAnswer answer = node.get("/v1/catalog/services").expect(200);

        assertThat(answer.text())
                .isEqualTo("{\"my app\":[],\"shop\":[\"secure\",\"traefik.enable=true\",\"zone-east\"]}");
        assertThat(answer.mediaType()).isEqualTo("application/json");
        assertThat(answer.header("X-Consul-KnownLeader")).isEqualTo("true");
        assertThat(answer.header("X-Consul-LastContact")).isEqualTo("0");
        assertThat(node.get("/v1/catalog/services?ns=DEV").text()).isEqualTo("{\"shop\":[]}");
    }

    @Test
    void an_instance_is_a_node_with_a_service_and_a_check() {
        String text = node.get("/v1/health/service/shop?tag=zone-east").text();

        assertThat(JsonText.read(text.replaceFirst("\"UP [0-9a-f]+\"", "\"UP\"")))
                .isEqualTo(JsonText.read("""
                [{"Node": {"Node": "10.0.0.1", "Address": "10.0.0.1", "Datacenter": "dc1"},
                  "Service": {"ID": "a", "Service": "shop", "Address": "10.0.0.1", "Port": 8001,
                    "Tags": ["secure", "zone-east", "traefik.enable=true"],
                    "Meta": {"zone": "East", "traefik.enable": "true", "weight": "2.5", "note": "\\"<b>\\""},
                    "Weights": {"Passing": 25, "Warning": 1}},
                  "Checks": [{"Node": "10.0.0.1", "CheckID": "service:a", "Name": "Status in Rollcall",
                    "Status": "passing", "Output": "UP", "ServiceID": "a", "ServiceName": "shop",
                    "ServiceTags": ["secure", "zone-east", "traefik.enable=true"]}]}]
                """));
    }

    @ParameterizedTest
    @CsvSource({
        "ShOp, 10.0.0.1:8001 shop-b.example:8002 10.0.0.3:8003",
        "shop?passing=false&filter=&stale=&consistent&dc=dc1, 10.0.0.1:8001 shop-b.example:8002 10.0.0.3:8003",
        "shop?passing, 10.0.0.1:8001 shop-b.example:8002",
        "shop?passing=1&tag=, 10.0.0.1:8001 shop-b.example:8002",
        "shop?tag=secure&tag=traefik.enable%3Dtrue, 10.0.0.1:8443",
        "shop?tag=secure&tag=zone-west, ''",
        "shop?tag=zone-East&tag=SECURE&wait=1%C2%B5s, 10.0.0.1:8443",
        "my%20app, 10.0.0.4:8004",
        "shop?ns=dev, 10.9.0.1:9001",
        "shop?ns=other, ''",
        "nobody, ''"
    })
    void a_request_selects_its_instances(String request, String expected) {
        HttpAnswer answer = node.get("/v1/health/service/" + request).expect(200);

        List<String> found = answer.json()
                .valueStream()
                .map(entry -> entry.at("/Service/Address").asText() + ":" + entry.at("/Service/Port"))
                .toList();
        assertThat(String.join(" ", found)).isEqualTo(expected);
        assertThat(Long.parseLong(answer.header("X-Consul-Index"))).isBetween(1L, 1L << 46);
    }

    @Test
    void each_instance_has_one_check_that_passes_only_while_it_is_up() {
        assertThat(node.get("/v1/health/state/any").json())
                .extracting(check -> check.path("ServiceName").asText() + " "
                        + check.path("Status").asText())
                .containsExactly("my app passing", "shop passing", "shop passing", "shop critical");
    }

    @Test
    void the_names_after_a_change_read_only_the_changed_block() {
        assertThat(allocatedForNames(5_000)).isLessThan(2 * allocatedForNames(500));
    }

    private static long allocatedForNames(int instances) {
        ViewPublisher publisher = ViewFixtures.publisher();
        ViewFixtures.fill(publisher, 1, instances);
        Catalog catalog = new Catalog(ViewFixtures.reader(publisher));
        return Allocations.ofReadAfter(
                round -> publisher.changed(
                        ViewFixtures.shown("APP0", "00000", InstanceStatus.UP, ActionType.MODIFIED, round)),
                () -> catalog.document(new CatalogQuery.Names(Namespace.PUBLIC)));
    }

    @Test
    void the_tags_of_a_large_application_follow_a_change_in_one_block() {
        try (LocalNode large = start("cache-mib=16")) {
            IntStream.range(0, 200).forEach(i -> large.register(at("MANY", "n" + i, "10.0.0.1", 80, "zone=b")));
            InstanceKey first = large.register(at("MANY", "a", "10.0.0.1", 80, "zone=c"));
            large.register(at("OTHER", "a", "10.0.0.1", 80));
            assertThat(large.get("/v1/catalog/services").text())
                    .isEqualTo("{\"many\":[\"zone-b\",\"zone-c\"],\"other\":[]}");

            large.cancel(first);
            large.register(at("MANY", "z", "10.0.0.1", 80, "zone=a"));

            assertThat(large.get("/v1/catalog/services").text())
                    .isEqualTo("{\"many\":[\"zone-a\",\"zone-b\"],\"other\":[]}");
        }
    }

    @Test
    void the_path_can_name_the_namespace_too() {
        assertThat(node.get("/ns/dev/v1/catalog/services").text()).isEqualTo("{\"shop\":[]}");
        node.get("/ns/dev/v1/catalog/services?ns=test").expectProblem(400, "ns is test");
    }

    @Test
    void a_header_can_name_the_namespace_and_must_agree_with_the_rest() {
        String names = "/v1/catalog/services";
        assertThat(node.get(names, "X-Consul-Namespace", "dev").text()).isEqualTo("{\"shop\":[]}");
        node.get(names + "?ns=public", "X-Consul-Namespace", "dev").expectProblem(400, "X-Consul-Namespace is dev");
        node.get("/ns/test" + names, "X-Consul-Namespace", "dev").expectProblem(400, "X-Consul-Namespace is dev");
        node.get(names, "X-Consul-Partition", "other").expectProblem(400, "X-Consul-Partition");
        node.get(names, "X-Consul-Partition", "default").expect(200);
    }

    @Test
    void the_namespace_default_is_refused_unless_it_has_instances_or_the_path_names_it() {
        node.get("/v1/health/service/shop?ns=default").expectProblem(400, "public", "/ns/default");
        assertThat(node.get("/ns/default/v1/health/service/shop").text()).isEqualTo("[]");

        InstanceKey key = node.register(in("default", at("SHOP", "d", "10.8.0.1", 80)));
        assertThat(node.json("/v1/health/service/shop?ns=default").findValuesAsText("ID"))
                .containsExactly("d");
        node.cancel(key);
    }

    @ParameterizedTest
    @CsvSource({"a, 0 0.1 0.9, 1 9", "b, 100 50, 100 50", "c, 0 0, 1 1", "d, 0.001 70000, 1 65535"})
    void passing_instances_keep_the_ratio_of_their_weights(String namespace, String registered, String expected) {
        String[] weights = registered.split(" ", -1);
        for (int i = 0; i < weights.length; i++) {
            node.register(in(namespace, at("PAY", "p" + i, "10.0.0.5", 8000 + i, "weight=" + weights[i])));
        }

        assertThat(node.json("/v1/health/service/pay?passing&ns=" + namespace).findValuesAsText("Passing"))
                .containsExactly(expected.split(" ", -1));
    }

    @Test
    void a_virtual_address_counts_while_no_application_has_its_name() {
        node.register(in("vip", at("TILL-BLUE", "a", "10.0.1.1", 8001).withVips(new Vips("till", null))));
        node.register(in("vip", at("TILL-BLUE", "b", "10.0.1.2", 8001)));
        assertThat(node.json("/v1/health/service/till?ns=vip").findValuesAsText("ID"))
                .containsExactly("a");

        node.register(in("vip", at("TILL", "c", "10.0.1.3", 8001)));
        assertThat(node.json("/v1/health/service/till?ns=vip").findValuesAsText("ID"))
                .containsExactly("c");
    }

    @Test
    void the_catalog_lists_a_service_with_flat_fields() {
        assertThat(node.json("/v1/catalog/service/shop?ns=dev")).isEqualTo(JsonText.read("""
                [{"Node": "10.9.0.1", "Address": "10.9.0.1", "Datacenter": "dc1", "ServiceID": "a",
                  "ServiceName": "shop", "ServiceAddress": "10.9.0.1", "ServicePort": 9001, "ServiceTags": [],
                  "ServiceMeta": {}, "ServiceWeights": {"Passing": 1, "Warning": 1}}]
                """));
    }

    @Test
    void the_metadata_marks_the_port_of_the_answer_as_secure() {
        node.register(in("tls", at("PAY", "p", "10.0.0.5", 0, "secure=false").withSecurePort(new Port(8443, true))));

        assertThat(node.json("/v1/health/service/pay?ns=tls").findValuesAsText("secure"))
                .containsExactly("true");
        assertThat(node.json("/v1/catalog/service/shop?tag=secure").findValuesAsText("secure"))
                .containsExactly("true");
        assertThat(node.json("/v1/health/service/shop").findValuesAsText("secure"))
                .isEmpty();
    }

    @Test
    void metadata_gives_free_tags_but_not_that_of_the_secure_port() {
        String large = "note=" + "x".repeat(5_000);
        node.register(in(
                "fabio", at("WEB", "w", "10.0.0.6", 80, "consul.tag.a=urlprefix-/Web", "consul.tag.b=secure", large)));

        assertThat(node.json("/v1/health/state/any?ns=fabio").at("/0/ServiceTags"))
                .hasToString("[\"urlprefix-/Web\"]");
        assertThat(node.json("/v1/catalog/service/web?ns=fabio&tag=urlprefix-/Web"))
                .hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({
        "health/state/passing, 10.0.0.4 10.0.0.1 shop-b.example",
        "health/state/critical, 10.0.0.3",
        "health/state/warning, ''",
        "health/checks/shop, 10.0.0.1 shop-b.example 10.0.0.3",
        "health/checks/nobody, ''"
    })
    void checks_are_selected_by_state_or_service(String path, String nodes) {
        assertThat(String.join(" ", node.json("/v1/" + path).findValuesAsText("Node")))
                .isEqualTo(nodes);
    }

    @Test
    void a_host_with_several_instances_is_one_node() {
        node.register(in("hosts", at("A", "a", "10.0.0.7", 80)));
        node.register(in("hosts", at("B", "b", "10.0.0.7", 81)));

        assertThat(node.get("/v1/catalog/nodes?ns=hosts").text())
                .isEqualTo("[{\"Node\":\"10.0.0.7\",\"Address\":\"10.0.0.7\",\"Datacenter\":\"dc1\"}]");
    }

    @Test
    void the_node_is_the_agent_and_the_leader_of_one_data_center() {
        String address = URI.create(node.url()).getAuthority();

        assertThat(node.get("/v1/agent/self").text())
                .isEqualTo("{\"Config\":{\"Datacenter\":\"dc1\",\"NodeName\":\"east-1\"}}");
        assertThat(node.get("/v1/catalog/datacenters").text()).isEqualTo("[\"dc1\"]");
        assertThat(node.json("/v1/status/leader").textValue()).isEqualTo(address);
        assertThat(node.get("/v1/status/peers").text()).isEqualTo("[\"" + address + "\"]");
        node.get("/v1/status/leader?dc=elsewhere").expectProblem(400, "dc");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "filter=Service.Port%3D%3D1",
                "node-meta=a:b",
                "dc=elsewhere",
                "partition=x",
                "peer=x",
                "sg=x",
                "datacenter=elsewhere",
                "ns=dev&ns=test",
                "index=x",
                "index=-1",
                "wait=x",
                "passing=maybe",
                "ns=*"
            })
    void a_parameter_that_is_wrong_or_not_supported_is_refused_by_name(String parameter) {
        node.get("/v1/health/service/shop?" + parameter).expectProblem(400, parameter.replaceFirst("=.*", ""));
    }

    @Test
    void nothing_can_be_written() {
        node.putJson("/v1/agent/service/register", "{}").expect(404);
        node.putJson("/v1/catalog/services", "{}").expect(405);
        node.putJson("/v1/kv/key", "{}").expect(405);
    }

    @Test
    void nodes_with_the_same_instances_accept_the_index_of_each_other() {
        try (LocalNode other = start("name=other")) {
            other.pass(Duration.ofSeconds(3));
            other.cancel(other.register("GONE", "a"));
            IntStream.range(0, INSTANCES.size()).forEach(i -> other.register(INSTANCES.get(INSTANCES.size() - 1 - i)));

            for (String path : List.of("/v1/catalog/services", "/v1/health/service/shop", "/v1/health/state/any")) {
                long there = Long.parseLong(other.get(path).header("X-Consul-Index"));
                long here = Long.parseLong(node.get(path).header("X-Consul-Index"));

                assertThat(Indexes.forClient(there, here)).isEqualTo(here);
            }
        }
    }

    @Test
    void an_answer_is_rendered_once_for_a_state_of_its_application() {
        node.get("/v1/health/service/shop").expect(200);
        String before = renderings();

        node.register(in("elsewhere", at("OTHER", "a", "10.0.0.1", 80)));
        node.get("/v1/health/service/SHOP?stale").expect(200);

        assertThat(renderings()).isEqualTo(before).isNotEqualTo("registry_consul_renderings_total 0.0");
    }

    private String renderings() {
        return node.get("/metrics")
                .text()
                .lines()
                .filter(line -> line.startsWith("registry_consul_renderings_total"))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void an_answer_that_is_too_large_for_the_cache_is_streamed() {
        IntStream.range(0, 300).forEach(i -> node.register(in("large", Backends.numbered("MANY", i))));

        HttpAnswer answer = node.get("/v1/health/service/many?ns=large").expect(200);

        assertThat(answer.header("Content-Length")).isEmpty();
        assertThat(answer.header("X-Consul-Index")).isNotEmpty();
        assertThat(answer.json()).hasSize(300);

        HttpAnswer compressed = node.get("/v1/health/service/many?ns=large", "Accept-Encoding", "gzip");

        assertThat(compressed.body()).hasSizeLessThan(answer.body().length / 5);
        assertThat(compressed.text()).isEqualTo(answer.text());
    }
}
