package io.rollcall.server.protocol.nacos;

import static io.rollcall.server.protocol.nacos.GrpcClient.assertRefused;
import static io.rollcall.server.protocol.nacos.GrpcClient.ports;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.protocol.nacos.http.OpenApiRoutes;
import io.rollcall.testkit.Ports;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What Nacos clients get from a single node that has restarted. */
@Tag("system")
class NacosRestartTest {
    @TempDir
    Path folder = Path.of(".");

    private final int port = Ports.free();

    private NacosNode start(String remember) {
        return new NacosNode("port=" + port, "data-dir=" + folder, "remember=" + remember);
    }

    @Test
    void the_instances_of_connections_that_the_stop_closed_are_remembered_until_they_register_again() {
        try (NacosNode first = start("auto")) {
            first.connect().register("orders", 1, "");
            first.post("/ns/instance?serviceName=orders&ip=10.0.0.1&port=2", "").expect(200);
            first.local.close();
        }
        try (NacosNode node = start("auto")) {
            GrpcClient client = node.connect();
            assertThat(ports(client.query("orders", "'healthyOnly':true"))).containsExactly(1, 2);
            assertThat(ports(client.query("unknown", ""))).isEmpty();
            assertThat(node.put("/ns/instance/beat?serviceName=orders&ip=10.0.0.1&port=2")
                            .json()
                            .path("code")
                            .asInt())
                    .as("the code that makes a client register again")
                    .isEqualTo(20_404);

            client.register("orders", 1, "");
            node.pass(91, client);

            assertThat(ports(client.query("orders", ""))).containsExactly(1);
        }
    }

    @Test
    void a_python_client_whose_subscription_was_refused_gets_the_first_instance_and_no_empty_list() {
        start("false").close();
        try (NacosNode node = start("false")) {
            GrpcClient client = node.connect(GrpcClient.PYTHON);
            assertRefused(client.ask("SubscribeServiceRequest", "pay", ""), 300, "proxies.restart-grace");
            node.pass(10, client);
            assertThat(client.unread()).isEmpty();

            node.connect().register("pay", 1, "");
            assertThat(ports(client.nextPush())).containsExactly(1);
        }
    }

    @Test
    void without_a_list_unknown_services_get_an_error_until_the_grace_is_over() {
        start("false").close();
        try (NacosNode node = start("false")) {
            GrpcClient client = node.connect();
            client.register("orders", 1, "");
            node.pass(89, client);

            for (String read : List.of("SubscribeServiceRequest", "ServiceQueryRequest", "ServiceListRequest")) {
                assertRefused(client.ask(read, "pay", ""), 300, "proxies.restart-grace");
            }
            for (String read : List.of(
                    "instance/list?", "instance/list?udpPort=9&", "instance?ip=10.0.0.1&port=1&", "service/list?")) {
                assertThat(node.get("/ns/" + read + "serviceName=pay")
                                .expect(503)
                                .text())
                        .contains("has restarted");
            }
            Stream.concat(OpenApiRoutes.ALL.stream(), OpenApiRoutes.NAMESPACES.stream())
                    .filter(route -> route.startsWith("GET"))
                    .forEach(route -> assertThat(
                                    OpenApiRoutes.send(node.port(), route, "?serviceName=pay&ip=10.0.0.1&port=1")
                                            .expect(503)
                                            .text())
                            .contains("has restarted"));
            assertThat(node.gauge("registry_nacos_subscriptions")).isZero();
            assertThat(ports(client.query("orders", ""))).containsExactly(1);

            node.pass(1, client);
            assertThat(ports(client.query("pay", ""))).isEmpty();
        }
    }
}
