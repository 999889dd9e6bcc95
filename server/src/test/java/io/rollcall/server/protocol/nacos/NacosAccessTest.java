package io.rollcall.server.protocol.nacos;

import static io.rollcall.server.protocol.nacos.GrpcClient.assertRefused;
import static io.rollcall.server.protocol.nacos.GrpcClient.ports;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.grpc.netty.shaded.io.grpc.netty.GrpcSslContexts;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.http.AccessList;
import io.rollcall.server.platform.measurement.MetricPage;
import io.rollcall.server.process.RollcallProcess;
import io.rollcall.server.protocol.nacos.http.OpenApiRoutes;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.HttpTarget;
import io.rollcall.testkit.TestAuthority;
import io.rollcall.testkit.TestIdentity;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Logins, roles and TLS at both ports. */
class NacosAccessTest {
    private static AccessList access;

    @AutoClose
    private static NacosNode node;

    private static String clusterSecret;

    @BeforeAll
    static void start(@TempDir Path folder) {
        access = new AccessList(folder)
                .addShop("register=SHOP*")
                .add("reader", "read@dev")
                .add("leaver", "register=*")
                .add("listener", "read");
        clusterSecret = "cluster-secret-file=" + RollcallProcess.secretFile(folder);
        node = new NacosNode("access.file=" + access.path(), clusterSecret);
    }

    private static HttpAnswer login(HttpTarget at, String name, String password) {
        return at.send("POST", "/auth/users/login?username=" + name, "password=" + password);
    }

    private static String token(HttpTarget at, String name) {
        return login(at, name, AccessList.secret(name))
                .expect(200)
                .json()
                .path("accessToken")
                .asText();
    }

    private static GrpcClient connect(String name) {
        GrpcClient client = node.connect();
        client.token = token(node, name);
        return client;
    }

    @Test
    void without_a_valid_token_nothing_is_read_or_changed() {
        String token = token(node, "shop");
        String changed = token.substring(0, token.lastIndexOf('.') + 1) + "A".repeat(43);
        GrpcClient client = node.connect();
        for (String wrong : List.of("", "anonymous", "a.b.c", changed)) {
            client.token = wrong;
            assertRefused(client.tryRegister("shop-open", 1, ""), 403, "password");
            assertRefused(client.ask("ServiceListRequest", "{}"), 403, "password");
            node.get("/ns/instance/list?serviceName=shop&accessToken=" + wrong).expect(403);
        }
        login(node, "shop", "wrong").expect(403);
        assertThat(node.ids("SHOP-OPEN")).isEmpty();
        assertThat(token).doesNotContain(AccessList.secret("shop"));
    }

    @Test
    void a_token_opens_only_the_protocol_that_issued_it() {
        String ofPage = node.local
                .get("/page/token", "Authorization", AccessList.basic("shop"))
                .json()
                .path("token")
                .asText();
        String ofNacos = token(node, "shop");

        node.get("/ns/service/list?accessToken=" + ofNacos).expect(200);
        node.get("/ns/service/list?accessToken=" + ofPage).expect(403);
        node.get("/ns/service/list", "Authorization", "Bearer " + ofPage).expect(403);
        node.local.get("/api/v1/identity", "Authorization", "Bearer " + ofPage).expect(200);
        node.local.get("/api/v1/identity", "Authorization", "Bearer " + ofNacos).expect(401);
    }

    @Test
    void an_unknown_route_answers_404_only_to_a_valid_token() {
        String token = token(node, "reader");

        node.get("/core/cluster/nodes?accessToken=" + token).expect(404);
        node.get("/auth/users", "accessToken", token).expect(404);
        node.get("/auth/users").expect(401);
        node.get("/auth/users?accessToken=wrong").expect(401);
        node.local.get("/api/v1/identity?accessToken=" + token).expect(401);
        node.local.get("/unknown?accessToken=" + token).expect(401);
    }

    @Test
    void a_bearer_token_counts_unless_the_request_has_other_credentials() {
        String list = "/ns/service/list?namespaceId=";
        String token = token(node, "reader");

        node.get(list + "dev", "Authorization", "Bearer " + token).expect(200);
        node.get(list + "dev", "Authorization", "bearer  " + token).expect(200);
        node.get(list + "public", "Authorization", "Bearer " + token).expect(403);
        node.get(list + "dev", "Authorization", "Bearer").expect(403);
        node.get(list + "dev&accessToken=" + token, "Authorization", "Bearer of-a-proxy")
                .expect(200);
    }

    @Test
    void a_node_with_only_the_same_access_file_refuses_the_token() {
        try (NacosNode stranger = new NacosNode("access.file=" + access.path())) {
            stranger.get("/ns/service/list?accessToken=" + token(node, "shop")).expect(403);
        }
    }

    @Test
    void each_http_route_asks_who_calls() {
        String instance = "?serviceName=shop&ip=10.0.0.1&port=1&healthy=true&metadata=a%3Db";
        String reader = "&accessToken=" + token(node, "reader");
        for (String route : OpenApiRoutes.ALL) {
            OpenApiRoutes.send(node.port(), route, instance).expect(403);
            OpenApiRoutes.send(node.port(), route, instance + reader).expect(403);
            HttpAnswer inOwnNamespace = OpenApiRoutes.send(node.port(), route, instance + reader + "&namespaceId=dev");
            assertThat(inOwnNamespace.status() == 403).as(route).isEqualTo(!route.startsWith("GET"));
        }
    }

    @Test
    void the_list_of_namespaces_has_only_those_of_the_caller_and_probes_need_no_login() {
        node.local.register(new Namespace("dev").stored(LocalNode.instance("listed", "1")));
        node.local.register(new Namespace("secret").stored(LocalNode.instance("listed", "1")));

        for (String route : OpenApiRoutes.NAMESPACES) {
            OpenApiRoutes.send(node.port(), route, "").expect(403);
            assertThat(OpenApiRoutes.send(node.port(), route, "?accessToken=" + token(node, "reader"))
                            .json()
                            .findValuesAsText("namespace"))
                    .singleElement()
                    .asString()
                    .isEqualToIgnoringCase("dev");
        }
        OpenApiRoutes.READINESS.forEach(
                route -> OpenApiRoutes.send(node.port(), route, "").expect(200));
    }

    @Test
    void clients_log_in_often_where_a_restart_ends_their_tokens_and_no_refusal_delays_that() {
        try (NacosNode single = new NacosNode("access.file=" + access.path())) {
            assertThat(Stream.of(single, node)
                            .map(at -> login(at, "shop", AccessList.secret("shop"))
                                    .json()
                                    .path("tokenTtl")
                                    .asInt()))
                    .containsExactly(4, 60);
            assertThat(single.connect().answerType("InstanceRequest")).isEqualTo("ErrorResponse");
        }
    }

    @Test
    void python_keeps_its_token_for_most_of_its_life_unless_a_restart_can_end_it() {
        try (NacosNode single = new NacosNode("access.file=" + access.path());
                NacosNode open = new NacosNode(clusterSecret)) {
            String login = "/auth/users/login?username=shop&password=" + AccessList.secret("shop");
            assertThat(Stream.of(node, single, open)
                            .map(at -> at.send("POST", login, "", "User-Agent", "Python/3.11 aiohttp/3.13.2")
                                    .json()
                                    .path("tokenTtl")
                                    .asInt()))
                    .containsExactly(3_540, 4, 60);
        }
    }

    @Test
    void the_refusal_of_a_request_without_a_login_names_the_first_java_client_that_sends_one() {
        assertThat(node.get("/ns/service/list").expect(403).text()).contains("version 1.2");
    }

    @Test
    void the_role_limits_applications_and_namespaces() {
        GrpcClient shop = connect("shop");
        shop.register("shop-cart", 1, "");
        assertRefused(shop.tryRegister("orders", 1, ""), 403, "ORDERS");
        shop.namespace = "dev";
        assertRefused(shop.tryRegister("shop-cart", 1, ""), 403, "dev");

        GrpcClient reader = connect("reader");
        for (String read : List.of("ServiceQueryRequest", "SubscribeServiceRequest", "ServiceListRequest")) {
            assertRefused(reader.ask(read, "shop-cart", ""), 403, "public");
        }
        reader.namespace = "dev";
        assertThat(ports(reader.subscribe("shop-cart"))).isEmpty();
        assertRefused(reader.tryRegister("shop-cart", 1, ""), 403, "register");
    }

    @Test
    void name_and_password_may_come_with_each_request() {
        String path = "/ns/instance?serviceName=shop-node&ip=10.0.0.1&port=1&username=shop&password=";

        node.send("POST", path + "wrong", "").expect(403);
        node.send("POST", path + AccessList.secret("shop"), "").expect(200);
    }

    @Test
    void a_removed_secret_ends_its_tokens_its_connections_and_their_instances() {
        node.closeClients();
        GrpcClient client = connect("leaver");
        client.register("leaving", 1, "");

        access.remove("leaver");
        node.local.time.passUntil(
                () -> node.get("/ns/service/list?accessToken=" + client.token).status() == 403);
        node.pass(5);

        assertThat(client.ended).succeedsWithin(Eventually.PATIENCE);
        node.awaitConnections(0);
        node.pass(5);
        assertThat(node.ids("LEAVING")).isEmpty();
    }

    @Test
    void a_removed_secret_gets_no_further_datagram() throws IOException {
        try (DatagramSocket socket = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            String poll = "/ns/instance/list?serviceName=datagrams&udpPort=" + socket.getLocalPort() + "&accessToken="
                    + token(node, "listener");
            node.get(poll).expect(200);

            access.remove("listener");
            node.local.time.passUntil(() -> node.get(poll).status() == 403);
            double pushes = pushCount();
            node.local.register("datagrams", "one");
            node.pass(5);

            assertThat(pushCount()).isEqualTo(pushes);
        }
    }

    private static double pushCount() {
        MetricPage page = new MetricPage();
        node.local.node.part(NacosPart.class).metrics(page);
        return ((CounterDataPointSnapshot)
                        page.declared("registry_nacos_pushes_total").samples().get(0))
                .getValue();
    }

    @Test
    void a_node_with_tls_accepts_the_token_of_another_node_and_refuses_plain_text(@TempDir Path folder)
            throws Exception {
        TestAuthority authority = TestAuthority.create(folder, "ca");
        TestIdentity identity = authority.issue("node");
        String token = token(node, "shop");
        try (NacosNode secured = new NacosNode(
                        "access.file=" + access.path(),
                        clusterSecret,
                        "tls.key-file=" + identity.key(),
                        "tls.certificates-file=" + identity.certificate());
                GrpcClient client = new GrpcClient(
                        secured.port(),
                        GrpcSslContexts.forClient()
                                .trustManager(authority.certificate().toFile())
                                .build())) {
            client.token = token;
            client.setUp().register("shop-tls", 1, "");

            GrpcClient plain = secured.connect();
            plain.token = token;
            assertRefused(plain.tryRegister("shop-tls", 2, ""), 403, "speaks TLS");
            assertThat(login(secured, "shop", AccessList.secret("shop"))
                            .expect(403)
                            .text())
                    .contains("speaks TLS");

            JsonNode listed = authority
                    .at(secured.port())
                    .json("/nacos/v1/ns/instance/list?serviceName=shop-tls&udpPort=" + secured.port() + "&accessToken="
                            + token);
            assertThat(ports(listed)).containsExactly(1);
            assertThat(secured.gauge("registry_nacos_subscriptions"))
                    .as("pushes without encryption")
                    .isZero();
        }
    }
}
