package io.rollcall.server.protocol.eureka.servers;

import static com.github.tomakehurst.wiremock.client.WireMock.aResponse;
import static com.github.tomakehurst.wiremock.client.WireMock.equalTo;
import static com.github.tomakehurst.wiremock.client.WireMock.get;
import static com.github.tomakehurst.wiremock.client.WireMock.okJson;
import static com.github.tomakehurst.wiremock.client.WireMock.post;
import static com.github.tomakehurst.wiremock.client.WireMock.postRequestedFor;
import static com.github.tomakehurst.wiremock.client.WireMock.urlEqualTo;
import static io.rollcall.server.protocol.eureka.servers.NodeBeside.instance;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.github.tomakehurst.wiremock.WireMockServer;
import com.github.tomakehurst.wiremock.client.ResponseDefinitionBuilder;
import com.github.tomakehurst.wiremock.http.Fault;
import io.rollcall.server.node.HandMadePeers;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.node.VirtualTime;
import io.rollcall.server.platform.config.CredentialsFile;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.Ports;
import io.rollcall.testkit.TcpProxy;
import io.rollcall.testkit.TlsMock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node that replicates over real HTTP with a scripted Eureka server. */
class OldPeerOverHttpTest {
    private static final String BATCH = "/eureka/peerreplication/batch/";
    private static final String GONE = "http://127.0.0.1:" + Ports.refusing() + "/eureka/";
    private static final String NOTHING =
            "{\"applications\":{\"versions__delta\":\"1\",\"apps__hashcode\":\"\",\"application\":[]}}";

    private final VirtualTime time = new VirtualTime();

    @AutoClose("stop")
    private final WireMockServer old = new WireMockServer(TlsMock.options());

    private @Nullable NodeBeside running;

    @BeforeEach
    void start() {
        old.start();
        old.stubFor(get(urlEqualTo("/eureka/apps/")).willReturn(okJson(NOTHING)));
        answers(okJson("{\"responseList\":[{\"statusCode\":200}]}"));
    }

    @AfterEach
    void stop() {
        if (running != null) {
            running.close();
        }
    }

    private String address() {
        return "http://127.0.0.1:" + old.port() + "/eureka/";
    }

    private NodeBeside node() {
        return node(address(), Map.of());
    }

    private NodeBeside node(String peers, Map<String, String> more) {
        NodeBeside started = new NodeBeside(time, "new", peers, more);
        running = started;
        return started;
    }

    private NodeBeside ready(NodeBeside node) {
        time.passUntil(node::isReady);
        return node;
    }

    /** Registers the instance o-1, and waits until the server has received it. */
    private NodeBeside withInstance(NodeBeside node) {
        ready(node).register(instance("o-1"));
        time.passUntil(() -> batches().size() == 1);
        return node;
    }

    private void answers(ResponseDefinitionBuilder answer) {
        old.stubFor(post(urlEqualTo(BATCH)).willReturn(answer));
    }

    private void awaitLink(NodeBeside node, String state) {
        time.passUntil(() -> node.peer().path("link").asText().equals(state));
    }

    private List<String> batches() {
        return old.findAll(postRequestedFor(urlEqualTo(BATCH))).stream()
                .map(request -> request.getBodyAsString())
                .toList();
    }

    @Test
    void a_registration_is_sent_with_exactly_the_headers_and_fields_of_eureka() throws Exception {
        NodeBeside node = withInstance(node());

        old.verify(postRequestedFor(urlEqualTo(BATCH))
                .withHeader("Accept", equalTo("application/json"))
                .withHeader("Content-Type", equalTo("application/json"))
                .withHeader("Accept-Encoding", equalTo("gzip"))
                .withHeader("DiscoveryIdentity-Name", equalTo("DefaultServer"))
                .withHeader("DiscoveryIdentity-Version", equalTo("1.0"))
                .withHeader("DiscoveryIdentity-Id", equalTo("127.0.0.1"))
                .withoutHeader("x-netflix-discovery-replication")
                .withoutHeader("Authorization"));
        JsonNode item = new ObjectMapper()
                .readTree(batches().get(0))
                .path("replicationList")
                .path(0);
        assertThat(item.fieldNames())
                .toIterable()
                .containsExactlyInAnyOrder("appName", "id", "lastDirtyTimestamp", "status", "instanceInfo", "action");
        assertThat(item.path("lastDirtyTimestamp").isNumber()).isTrue();
        assertThat(item.path("instanceInfo").path("instanceId").asText()).isEqualTo("o-1");
        assertThat(item.path("instanceInfo").path("dataCenterInfo").has("@class"))
                .isTrue();
        time.passUntil(() -> node.peer().at("/sent/bytesSent").asLong() > 0);
        assertThat(node.peer().path("link").asText()).isEqualTo("UP");
        assertThat(node.peer().at("/sent/items/Register").asInt()).isEqualTo(1);
        assertThat(node.peer().at("/sent/bytesSent").asLong())
                .isEqualTo(batches().get(0).length());
    }

    @Test
    void the_node_has_read_the_server_before_it_is_ready() throws Exception {
        String apps = Files.readString(Path.of("src/test/resources/fixtures/eureka/apps-json-200/response.http"));
        String json = apps.substring(apps.indexOf('{'));
        JsonNode first = new ObjectMapper()
                .readTree(json)
                .path("applications")
                .path("application")
                .path(0);
        old.stubFor(get(urlEqualTo("/eureka/apps/")).willReturn(okJson(json)));
        try (TcpProxy link = new TcpProxy(old.port())) {
            link.drop(TcpProxy.Way.BACK);
            NodeBeside node = node("http://127.0.0.1:" + link.port() + "/eureka/", Map.of());

            node.get("/eureka/apps").expect(503);
            assertThat(node.isReady()).isFalse();
            link.heal();
            time.passUntil(node::isReady);
            String app = first.path("name").asText();
            node.send("GET", "/eureka/apps/" + app, "").expect(200);
            assertThat(node.send("GET", "/api/v1/applications/" + app, "").text())
                    .contains("\"onlyThroughEureka\":true");
            assertThat(node.eureka().path("onlyThroughEureka").asInt()).isPositive();
            assertThat(batches()).isEmpty();
        }
    }

    @Test
    void a_node_becomes_ready_without_any_reachable_eureka_server() {
        NodeBeside node = node(GONE, Map.of());
        assertThat(node.isReady()).isFalse();
        time.passUntil(node::isReady);
        assertThat(node.peer().path("met").path("failure").asText()).isNotEmpty();
    }

    @Test
    void a_malformed_copy_and_a_malformed_reply_are_ignored() {
        NodeBeside node = withInstance(node());
        answers(okJson(
                "{\"responseList\":[{\"statusCode\":409,\"responseEntity\":{\"port\":{\"$\":70000},\"x\":[{}]}}]}"));
        node.renew("o-1");
        time.passUntil(() -> node.peer().at("/sent/counters/conflictsIgnored").asInt() == 1);
        answers(okJson("{\"responseList\":[{"));
        node.renew("o-1");
        time.passUntil(() -> node.peer().at("/sent/counters/unreadableReplies").asInt() == 1);
        assertThat(node.told("o-1").path("hostName").asText()).isEqualTo("o-1.example");
    }

    @Test
    void a_batch_is_repeated_after_503_and_after_a_broken_connection() {
        NodeBeside node = ready(node());
        answers(aResponse().withStatus(503));
        node.register(instance("o-1"));
        awaitLink(node, "CONGESTED");
        answers(aResponse().withFault(Fault.CONNECTION_RESET_BY_PEER));
        awaitLink(node, "DOWN");
        answers(okJson("{\"responseList\":[{\"statusCode\":200}]}"));
        awaitLink(node, "UP");
        assertThat(batches()).allMatch(batch -> batch.contains("\"action\":\"Register\""));
    }

    @Test
    void the_last_changes_are_sent_when_the_node_stops() {
        // The peers close after the Eureka servers. They keep the node's threads alive, which a busy machine may need.
        HandMadePeers patient = new HandMadePeers((query, whenAll) -> {}) {
            @Override
            public void close() {
                Eventually.until(() -> !batches().isEmpty());
            }
        };
        try (LocalNode node = LocalNode.with("eureka-peers=" + address(), "eureka-peers-delay=5s")
                .on(time)
                .peers(patient)
                .start()) {
            time.passUntil(() -> node.get("/health/ready").status() == 200);
            node.register(instance("o-1"));
        }
        assertThat(batches()).hasSize(1).allMatch(batch -> batch.contains("\"action\":\"Register\""));
    }

    @Test
    void a_redirect_is_reported_and_not_followed() {
        NodeBeside node = ready(node());
        answers(aResponse().withStatus(302).withHeader("Location", address() + "elsewhere"));
        node.register(instance("o-1"));
        time.passUntil(() -> node.peer().at("/sent/refusedBatches/302").asInt() == 1);
        assertThat(node.peer().path("detail").asText()).contains("leads elsewhere");
        assertThat(old.getAllServeEvents())
                .noneMatch(event -> event.getRequest().getUrl().endsWith("elsewhere"));
    }

    @Test
    void credentials_are_sent_to_the_server_and_appear_nowhere_else() {
        NodeBeside node = withInstance(node(address().replace("//", "//sam:s%40cret@"), Map.of()));

        old.verify(postRequestedFor(urlEqualTo(BATCH))
                .withHeader("Authorization", equalTo(CredentialsFile.basic("sam:s@cret"))));
        String cluster = node.send("GET", "/api/v1/cluster", "").text();
        assertThat(cluster).contains(address()).doesNotContain("cret").doesNotContain("sam");
        assertThat(node.node.config().describe().toString())
                .contains("http://***@127.0.0.1")
                .doesNotContain("sam", "%40cret", "s@cret");
    }

    @Test
    void credentials_can_come_from_a_file(@TempDir Path folder) throws Exception {
        Path file = Files.writeString(folder.resolve("credentials"), "sam:secret\n");
        withInstance(node(address(), Map.of("eureka-peers-credentials-file", file.toString())));
        old.verify(postRequestedFor(urlEqualTo(BATCH))
                .withHeader("Authorization", equalTo(CredentialsFile.basic("sam:secret"))));
    }

    @Test
    void a_ready_node_stays_ready_when_its_first_eureka_server_appears(@TempDir Path folder) throws Exception {
        old.stubFor(get(urlEqualTo("/eureka/apps/")).willReturn(aResponse().withStatus(503)));
        Path file = Files.writeString(folder.resolve("peers"), "# to come\n");
        NodeBeside node = ready(node("file:" + file, Map.of("sync.timeout", "5m")));

        Files.writeString(file, address());
        time.passUntil(() -> !node.peer().isMissingNode());

        assertThat(node.isReady()).isTrue();
        node.get("/eureka/apps").expect(200);
    }

    @Test
    void servers_can_change_at_run_time_and_the_node_itself_is_ignored(@TempDir Path folder) throws Exception {
        Path file = Files.writeString(folder.resolve("peers"), GONE + "\n");
        NodeBeside node = node("file:" + file, Map.of());
        node.register(instance("o-1"));
        Files.writeString(file, node.serviceUrl() + "\n" + address() + "\n");
        time.passUntil(() -> !batches().isEmpty());

        assertThat(batches().get(0)).contains("o-1");
        time.passUntil(
                () -> node.eureka().path("peers").findValuesAsText("link").equals(List.of("UP", "SELF")));
        Files.writeString(file, node.serviceUrl() + "\n");
        time.passUntil(() -> node.eureka().path("peers").size() == 1);
        int before = batches().size();
        node.register(instance("o-2"));
        time.pass(Duration.ofSeconds(1));
        assertThat(node.has("o-2")).isTrue();
        assertThat(batches()).hasSize(before);
    }
}
