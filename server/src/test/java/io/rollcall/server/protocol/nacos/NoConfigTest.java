package io.rollcall.server.protocol.nacos;

import static io.rollcall.server.protocol.nacos.GrpcClient.assertRefused;
import static io.rollcall.server.protocol.nacos.GrpcClient.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.server.platform.http.AccessList;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpAnswer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Requests for the configuration service, by HTTP and gRPC. */
class NoConfigTest {
    @AutoClose
    private static final NacosNode NODE = new NacosNode();

    private static JsonNode read(GrpcClient client, String dataId, String group) {
        return client.ask("ConfigQueryRequest", "{'dataId':'" + dataId + "','group':'" + group + "'}");
    }

    private static JsonNode listen(GrpcClient client, String dataId, String group) {
        return client.ask(
                "ConfigBatchListenRequest",
                "{'listen':true,'configListenContexts':[{'dataId':'" + dataId + "','group':'" + group + "'}]}");
    }

    private static HttpAnswer poll(NacosNode node, String configs) {
        node.local.pass(Duration.ZERO);
        long before = node.pollTimers();
        CompletableFuture<HttpAnswer> poll =
                node.sendInBackground("POST", "/cs/configs/listener", "Listening-Configs=" + configs);
        Eventually.until(() -> node.pollTimers() == before + 1);
        node.pass(1);
        return poll.join();
    }

    @ParameterizedTest
    @CsvSource({
        "orders.yaml, DEFAULT_GROUP, 403, 403",
        "orders, DEFAULT_GROUP, 403, 403",
        "orders.properties, dubbo, 403, 403",
        "Dubbo-Nacos-Test, Dubbo-Nacos-Test, 300, 404",
        "dubbo.properties, orders, 300, 404",
        "dubbo.application.migration.step, dubbo, 300, 404",
        "demo.Greeter, mapping, 300, 404",
        "orders.migration, DUBBO_SERVICEDISCOVERY_MIGRATION, 300, 404",
        "orders.tag-router, PAY, 300, 404",
        "demo.Greeter:::provider:orders, PAY, 300, 404",
        "orders, 0123456789abcdef0123456789abcdef, 300, 404"
    })
    void a_read_is_refused_unless_dubbo_sends_it(String dataId, String group, int errorCode, int status) {
        assertRefused(read(NODE.connect(), dataId, group), errorCode, "nacos.refuse-config-reads");
        assertThat(NODE.get("/cs/configs?dataId=" + dataId + "&group=" + group)
                        .expect(status)
                        .text())
                .contains("keep a Nacos server");
    }

    @Test
    void the_setting_lets_each_reader_go_on_without_configuration() {
        try (NacosNode node = new NacosNode("nacos.refuse-config-reads=false")) {
            GrpcClient client = node.connect();

            assertRefused(read(client, "orders.yaml", "DEFAULT_GROUP"), 302, "only the naming service");
            assertRefused(read(client, "dubbo.properties", "dubbo"), 302, "only the naming service");
            node.get("/cs/configs?dataId=orders.yaml&group=DEFAULT_GROUP").expect(404);
            succeeded(listen(client, "orders.yaml", "DEFAULT_GROUP"));
        }
    }

    @Test
    void a_listener_learns_that_nothing_has_changed() {
        GrpcClient client = NODE.connect();

        assertThat(succeeded(listen(client, "a", "b")).path("changedConfigs")).hasToString("[]");
        succeeded(listen(client, "a".repeat(70_000), "b"));
        assertThat(poll(NODE, "a%02b%02%01").expect(200).text()).isEmpty();
    }

    @Test
    void a_write_fails() {
        GrpcClient client = NODE.connect();

        assertRefused(client.ask("ConfigPublishRequest", "{'dataId':'a','content':'b'}"), 302, "keep a Nacos server");
        assertRefused(client.ask("ConfigRemoveRequest", "{'dataId':'a'}"), 302, "keep a Nacos server");
        NODE.send("POST", "/cs/configs", "dataId=a&content=100%").expect(404);
        NODE.delete("/cs/configs?dataId=a").expect(404);
    }

    @Test
    void the_cluster_document_names_each_client_once(@TempDir Path folder) {
        AccessList access = new AccessList(folder).add("ops", "read").add("team", "read@dev");
        try (NacosNode node = new NacosNode("access.file=" + access.path())) {
            GrpcClient client = node.connect();
            read(client, "named.yaml", "DEFAULT_GROUP");
            read(client, "named.yaml", "DEFAULT_GROUP");
            listen(client, "demo.Greeter", "mapping");
            poll(node, "polled%02G%02%01dubbo.properties%02dubbo%02%02dev%01");

            assertThat(clients(node, "", "ops").findValuesAsText("dataId"))
                    .containsExactly("named.yaml", "polled", "dubbo.properties");
            assertThat(clients(node, "/ns/dev", "team")).hasToString("[]");
        }
    }

    private static JsonNode clients(NacosNode node, String prefix, String name) {
        return node.local
                .get(prefix + "/api/v1/cluster", "Authorization", AccessList.basic(name))
                .expect(200)
                .json()
                .path("configClients");
    }
}
