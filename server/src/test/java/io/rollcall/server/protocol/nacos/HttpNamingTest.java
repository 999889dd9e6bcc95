package io.rollcall.server.protocol.nacos;

import static io.rollcall.server.protocol.nacos.GrpcClient.ports;
import static io.rollcall.server.protocol.nacos.NacosNode.key;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.Gzip;
import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.HttpTarget;
import io.rollcall.testkit.JsonText;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The naming API v1 and its pushes by UDP. The tests share a node, and no service. */
class HttpNamingTest {
    @AutoClose
    private static final NacosNode NODE =
            new NacosNode("limits.document-kib=16", "limits.watchers=1", "self-preservation.enabled=false");

    private static String at(String service, int port) {
        return "?serviceName=DEFAULT_GROUP@@" + service + "&ip=10.0.0.1&port=" + port;
    }

    private static HttpAnswer form(String method, String path, String body) {
        return NODE.send(method, path, body, "Content-Type", "application/x-www-form-urlencoded");
    }

    private static void register(String service, int port, String body) {
        assertThat(form("POST", "/ns/instance" + at(service, port), body)
                        .expect(200)
                        .text())
                .isEqualTo("ok");
    }

    private static JsonNode list(String service, String more) {
        return NODE.get("/ns/instance/list?serviceName=" + service + more)
                .expect(200)
                .json();
    }

    private static String encoded(String json) {
        return URLEncoder.encode(json.replace('\'', '"'), UTF_8);
    }

    @Test
    void an_instance_is_registered_read_changed_and_removed() {
        register("orders", 1, "weight=2&metadata=" + encoded("{'city':'Zürich'}"));
        JsonNode service = list("orders", "");
        assertThat(service.path("name").asText()).isEqualTo("DEFAULT_GROUP@@orders");
        assertThat(service.at("/hosts/0/metadata/city").asText()).isEqualTo("Zürich");
        assertThat(NODE.json("/ns/service/list?pageNo=1&pageSize=100")
                        .path("doms")
                        .toString())
                .contains("\"orders\"");

        NODE.put("/ns/instance" + at("orders", 1) + "&enabled=false").expect(200);
        assertThat(NODE.local.stored(key("orders", 1)).status()).isEqualTo(InstanceStatus.OUT_OF_SERVICE);
        assertThat(NODE.json("/ns/instance" + at("orders", 1)).path("enabled").asBoolean(true))
                .isFalse();

        NODE.delete("/ns/instance" + at("orders", 1)).expect(200);
        NODE.delete("/ns/instance" + at("orders", 1)).expect(200);
        NODE.get("/ns/instance" + at("orders", 1)).expect(404);
        NODE.put("/ns/instance" + at("orders", 1)).expect(404);
    }

    @Test
    void beats_keep_an_instance_and_it_goes_15_s_after_the_last() {
        register("beating", 1, "");
        for (int beat = 0; beat < 4; beat++) {
            NODE.pass(10);
            assertThat(NODE.put("/ns/instance/beat" + at("beating", 1)).text())
                    .isEqualTo("{\"clientBeatInterval\":5000,\"code\":10200,\"lightBeatEnabled\":true}");
        }

        NODE.pass(16);

        assertThat(NODE.ids("BEATING")).isEmpty();
        assertThat(NODE.put("/ns/instance/beat" + at("beating", 1))
                        .json()
                        .path("code")
                        .asInt())
                .isEqualTo(20_404);
    }

    @Test
    void a_full_beat_registers_an_unknown_instance() {
        String beat = "beat=" + encoded("{'ip':'10.0.0.1','port':1,'cluster':'east','weight':3,'metadata':{'a':'b'}}");

        assertThat(form("PUT", "/ns/instance/beat?serviceName=revived", beat)
                        .json()
                        .path("code")
                        .asInt())
                .isEqualTo(10_200);

        assertThat(list("revived", "&clusters=east").at("/hosts/0/weight").asInt())
                .isEqualTo(3);
    }

    @Test
    void a_repeated_registration_keeps_its_version() {
        register("again", 1, "");
        long version = NODE.local.stored(key("again", 1)).encoded().lastDirtyTimestamp();
        NODE.pass(1);

        register("again", 1, "");

        assertThat(NODE.local.stored(key("again", 1)).encoded().lastDirtyTimestamp())
                .isEqualTo(version);
    }

    @Test
    void a_persistent_instance_needs_no_beats() {
        register("db", 1, "ephemeral=false");
        NODE.pass(60);
        assertThat(list("db", "").at("/hosts/0/ephemeral").asBoolean(true)).isFalse();

        NODE.delete("/ns/instance" + at("db", 1)).expect(400);
        NODE.delete("/ns/instance" + at("db", 1) + "&ephemeral=false").expect(200);

        assertThat(NODE.ids("DB")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "weight=heavy,weight is",
        "metadata={,metadata: not JSON",
        "metadata=%zz,metadata has a %",
        "namespaceId=a.b,not a namespace"
    })
    void a_wrong_parameter_is_named_and_changes_nothing(String parameter, String message) {
        assertThat(form("POST", "/ns/instance" + at("wrong", 1), parameter)
                        .expect(400)
                        .text())
                .contains(message);
        assertThat(NODE.ids("WRONG")).isEmpty();
    }

    @Test
    void a_namespace_in_the_path_is_refused_and_not_ignored() {
        HttpAnswer answer =
                HttpTarget.at(NODE.port()).send("POST", "/ns/dev/nacos/v1/ns/instance" + at("prefixed", 1), "");

        assertThat(answer.expect(400).text()).contains("namespaceId");
    }

    @Test
    void an_oversized_body_is_refused() {
        form("POST", "/ns/instance" + at("large", 1), "metadata=a%3D" + "x".repeat(20_000))
                .expect(413);
        assertThat(NODE.ids("LARGE")).isEmpty();
    }

    @Test
    void polls_for_configuration_have_their_own_limit_and_leave_room_for_beats() {
        try (NacosNode small = new NacosNode("limits.queue=5")) {
            small.local.pass(Duration.ZERO);
            long before = small.pollTimers();
            List<CompletableFuture<HttpAnswer>> polls = Stream.generate(
                            () -> small.sendInBackground("POST", "/cs/configs/listener", "Listening-Configs=a"))
                    .limit(6)
                    .toList();
            Eventually.until(() -> polls.stream().anyMatch(CompletableFuture::isDone));

            small.put("/ns/instance/beat" + at("beating", 1)).expect(200);

            Eventually.until(() -> small.pollTimers() == before + 5);
            small.pass(1);
            assertThat(polls).map(poll -> poll.join().status()).containsExactlyInAnyOrder(200, 200, 200, 200, 200, 503);
        }
    }

    @Test
    void a_node_that_has_not_synchronized_lists_nothing_by_either_transport() {
        GrpcClient client = NODE.connect();
        NODE.local.state.mayBeRead(false);
        try {
            NODE.get("/ns/instance/list?serviceName=orders").expect(503);
            NODE.get("/ns/operator/metrics").expect(503);
            GrpcClient.assertRefused(client.ask("ServerCheckRequest", "{}"), 300, "ask another");
            GrpcClient.assertRefused(client.ask("ServiceQueryRequest", "orders", ""), 300, "ask another");
        } finally {
            NODE.local.state.mayBeRead(true);
        }
        assertThat(NODE.json("/ns/operator/metrics").path("status").asText()).isEqualTo("UP");
    }

    @Test
    void pushes_go_to_the_address_of_the_request_until_the_client_stops_polling() throws IOException {
        try (DatagramSocket socket = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            socket.setSoTimeout((int) Eventually.PATIENCE.toMillis());
            String subscription = "&clientIP=not-the-sender&udpPort=" + socket.getLocalPort();
            assertThat(list("pushed", subscription).path("cacheMillis").asInt()).isEqualTo(10_000);
            // A subscriber beyond the limit still gets its list, and polls more often.
            assertThat(list("pushed", "&udpPort=" + NODE.port())
                            .path("cacheMillis")
                            .asInt())
                    .isEqualTo(3_000);

            register("pushed", 1, "");
            assertThat(ports(receiveAndAcknowledge(socket))).containsExactly(1);
            // The next push is long enough for gzip, and comes only after the acknowledgement.
            register("pushed", 2, "metadata=a%3D" + "x".repeat(2_000));
            assertThat(ports(receiveAndAcknowledge(socket))).containsExactly(1, 2);

            assertThat(NODE.gauge("registry_nacos_subscriptions")).isOne();
            NODE.pass(30);
            assertThat(NODE.gauge("registry_nacos_subscriptions")).isZero();
        }
    }

    private static JsonNode receiveAndAcknowledge(DatagramSocket socket) throws IOException {
        DatagramPacket packet = new DatagramPacket(new byte[65_536], 65_536);
        socket.receive(packet);
        assertThat(packet.getLength()).isLessThanOrEqualTo(1_024);
        byte[] bytes = Arrays.copyOf(packet.getData(), packet.getLength());
        JsonNode push = JsonText.read(bytes[0] == '{' ? bytes : Gzip.unpack(bytes));
        for (String answer :
                List.of("broken", "{\"type\":\"push-ack\",\"lastRefTime\":\"" + push.path("lastRefTime") + "\"}")) {
            socket.send(new DatagramPacket(answer.getBytes(UTF_8), answer.length(), packet.getSocketAddress()));
        }
        return JsonText.read(push.path("data").asText());
    }
}
